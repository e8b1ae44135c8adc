/** The form that sends an operation, with the same call as code, and its answer. */
import { clock } from "../format.js";
import { mark } from "../notes.js";
import { bodyFormatOf, inputOf, isBuiltIn } from "../routes.js";
import { fields } from "../schema.js";
import { withoutSecrets } from "../secrets.js";
import { resolve, steps } from "../shapes.js";
import { cell, computed, effect, html, untracked } from "../view.js";
import { callerLine } from "./caller-views.js";
import { callOf } from "./calls.js";
import { callsAsPublic } from "./channel.js";
import { codeView } from "./code.js";
import { fieldsOf } from "./describe.js";
import { effectOf } from "./facts.js";
import { keepInAddress } from "./form-address.js";
import { isOpen, schemesOf } from "./schemes.js";
import { senderOf } from "./sender.js";

/** @typedef {import("../http.js").Violation} Violation */
/** @typedef {import("./catalogue.js").Described} Described */
/** @typedef {import("./page.js").Host} Host */
/** @typedef {{ state: "ok" | "partial" | "failed" | "stopped", says: string, view?: () => unknown }} Ending how a request has ended */
/** @typedef {ReturnType<typeof panelOf>} Panel */

/**
 * Renders the code of the call, the form and the answer of an operation.
 * @param {Described} described
 * @param {Host} host
 */
export function tryOut(described, host) {
  const { operation, root } = described;
  const { id, method, path, about } = operation;
  const panel = panelOf(described);
  const { form, answer, show } = panel;
  const { send, stop, isRunning, progress } = senderOf(described, host, panel);
  const schemes = schemesOf(about, root);
  const isRead = method === "GET" && effectOf(operation) === "reads";
  // The lock of the dashboard goes by roles. Where it applies, unlocking is the confirmation.
  const refusal = isOpen(about) ? undefined : host.refusal;
  const refused = computed(() => refusal?.(about["x-arsenal-access"] ?? "operate", path, method));
  const needsConfirmation = effectOf(operation) === "destroys" && !refusal;

  keepInAddress(id, form, host);
  showChosenRun(id, panel, host);

  const run = () => {
    if (refused.peek())
      show(() => html`<p>${() => refused.value?.view() ?? html`${mark("ok", "unlocked")}You can run it now.`}</p>`);
    else if (needsConfirmation) show(() => confirmation(id, panel, () => send(false)));
    else void send(false);
  };
  /** @param {SubmitEvent} event */
  const submit = (event) => {
    event.preventDefault();
    if (event.submitter?.dataset.dry === undefined) run();
    else void send(true);
  };
  // The address may ask to run the operation once. Mutating requests are never run this way.
  queueMicrotask(() => {
    if (host.place.peek().run === undefined) return;
    host.choose({ run: undefined });
    if (isRead) run();
  });

  const runLabel = about["x-arsenal-stream"] ? "Follow" : "Run";
  return html`
    ${codeView(() => callOf(described, withoutSecrets(panel.values), serverOf(described, host)))}
    <form class="card" aria-label="Try it" novalidate ref=${panel.attach} @submit=${submit}>
      <header><h2>Try it${host.cluster ? ` in ${host.cluster}` : ""}</h2>${schemes.length > 0 ? callerLine(schemes, about["x-arsenal-scopes"] ?? [], host) : null}</header>
      ${panel.hasInputs ? form.view : null}
      <footer>
        <button class="primary" disabled=${isRunning} aria-disabled=${() => (refused.value ? "true" : null)} title=${() => refused.value?.why}>${() => (isRunning.value ? `Running … ${progress.value}` : runLabel)}</button>
        ${isRead ? null : html`<button data-dry title="Checks the request, and changes nothing" disabled=${isRunning}>Dry run</button>`}
        ${() => (isRunning.value ? html`<button type="button" @click=${stop}>Stop waiting</button>` : null)}
      </footer>
    </form>
    <div class="card answer" hidden=${() => !answer.value}>${() => {
      const view = answer.value;
      return view && untracked(view);
    }}</div>`;
}

/** Creates the fields of an operation, and the place for its answer. @param {Described} described */
function panelOf({ operation, root }) {
  const { schema, hasFields } = inputOf(operation, (unresolved) => resolve(unresolved, root));
  const properties = Object.fromEntries(fieldsOf(schema).map((name) => [name, schema.properties[name]]));
  // Only JSON has null, and no built-in operation tells it from an absent field.
  const offersNull = bodyFormatOf(operation)?.kind === "json" && !isBuiltIn(operation);
  const form = fields({ ...schema, properties }, root, {}, { offersNull, isBuiltIn: isBuiltIn(operation) });
  const answer = cell(/** @type {(() => unknown) | undefined} */ (undefined));
  /** @type {HTMLFormElement} */
  let element;
  const focus = (/** @type {string} */ selector) =>
    /** @type {HTMLElement | null} */ (element.querySelector(selector))?.focus();
  return {
    form,
    answer,
    hasFields,
    hasInputs: Object.keys(properties).length > 0,
    focus,
    attach: (/** @type {HTMLFormElement} */ formElement) => (element = formElement),
    values: () => /** @type {Record<string, unknown>} */ (form.value()),
    /** Shows each violation at its field. @param {readonly Violation[]} violations */
    showViolations(violations = []) {
      for (const { in: place, name, pointer, message } of violations) {
        const path = place === "body" ? steps(pointer || (name ? `/${name}` : "")) : [name];
        form.blame(place === "body" && !hasFields ? ["body", ...path] : path, message);
      }
      queueMicrotask(() => focus("[aria-invalid=true]"));
    },
    /** Shows an answer, which may be below a long form. @param {() => unknown} view */
    show(view) {
      answer.value = view;
      queueMicrotask(() => {
        // An invalid field must stay in view.
        if (element.querySelector(".wrong")) return;
        element.nextElementSibling?.scrollIntoView({ block: "nearest" });
      });
    },
  };
}

/**
 * Returns what the code of a call needs to know about the server and the reader.
 * @param {Described} described
 * @param {Host} host
 * @returns {import("./calls.js").Server}
 */
const serverOf = (described, host) => ({
  address: host.address,
  command: host.catalogue.index.peek()?.command ?? "arsenal",
  rows: host.catalogue.index.peek()?.operations,
  cluster: host.cluster,
  mode: host.modeFor?.(described.operation.path),
  isSignedIn: host.isSignedIn(),
  isCaller: callsAsPublic(described, host),
  scheme: host.callers.chosenOf(schemesOf(described.operation.about, described.root))?.scheme,
});

/**
 * Shows the input and the answer of the run that the reader selects in the history.
 * @param {string} id
 * @param {Panel} panel
 * @param {Host} host
 */
function showChosenRun(id, { form, answer }, host) {
  effect(() => {
    const pastRun = host.history?.chosen.value;
    // The address takes precedence: it may have changed since the run was selected.
    if (pastRun?.operation !== id || JSON.stringify(pastRun.values) !== (host.place.peek().with ?? "{}")) return;
    untracked(() => form.fill(pastRun.values));
    answer.value =
      pastRun.view ??
      (() =>
        html`<p class="note">${pastRun.isDry ? "Dry run" : "Run"} at ${clock(pastRun.at)}: ${pastRun.says}. The answer was not kept; run it again.</p>`);
  });
}

/**
 * Renders the question whether an operation that destroys something is to run.
 * @param {string} id
 * @param {Panel} panel
 * @param {() => void} run
 */
function confirmation(id, { answer, focus }, run) {
  const close = () => {
    answer.value = undefined;
    focus("button.primary");
  };
  const confirm = () => {
    close();
    run();
  };
  // The focus is on the harmless button, because the key that has sent the form may still be down.
  const takeFocus = (/** @type {HTMLElement} */ button) => queueMicrotask(() => button.focus());
  return html`
    <p role="alert">${mark("warning", "warning")}<b>${id}</b> deletes something, or cannot be undone.</p>
    <footer><button type="button" class="danger" @click=${confirm}>Run it</button><button type="button" ref=${takeFocus} @click=${close}>Cancel</button></footer>`;
}

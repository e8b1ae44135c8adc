/** The form that sends an operation, with the same call as code, and its answer. */
import { clock } from "../format.js";
import { problemOf, silentIn } from "../http.js";
import { jsonView } from "../json-view.js";
import { mark, trouble } from "../notes.js";
import { foreignBodyOf, inputOf, parametersOf, requestOf } from "../routes.js";
import { fields } from "../schema.js";
import { withoutSecrets } from "../secrets.js";
import { parseExactly, resolve, steps } from "../shapes.js";
import { cell, computed, effect, html, onEnd, untracked } from "../view.js";
import { failuresOf, outcome, rehearsal } from "./answer.js";
import { callOf } from "./calls.js";
import { codeView } from "./code.js";
import { fieldsOf } from "./describe.js";
import { resultOf, successOf } from "./facts.js";
import { runView } from "./run.js";
import { streamView } from "./stream.js";

/** @typedef {import("../http.js").Violation} Violation */
/** @typedef {import("./page.js").Host} Host */
/** @typedef {{ state: "ok" | "partial" | "failed" | "stopped", says: string, view?: () => unknown }} Ending how a request has ended */

/** @param {import("./catalogue.js").Described} described @param {Host} host */
export function tryOut(described, host) {
  const { operation, root } = described;
  const { id, method, path, about } = operation;
  const { schema, hasFields } = inputOf(operation, (given) => resolve(given, root));
  const { command = "arsenal", has_cluster = false } = host.catalogue.index.peek() ?? {};
  const ordered = fieldsOf(schema).map((name) => [name, schema.properties[name]]);
  const form = fields({ ...schema, properties: Object.fromEntries(ordered) }, root);
  const isStream = Boolean(about["x-arsenal-stream"]);
  const foreign = foreignBodyOf(operation);
  const typed = { schema: resultOf(about, root) ?? successOf(about, root).schema, root };
  const values = () => /** @type {Record<string, unknown>} */ (form.value());
  const answer = cell(/** @type {(() => unknown) | undefined} */ (undefined));
  const isRunning = cell(false);
  const refused = computed(() => host.refusal?.(about["x-arsenal-access"] ?? "operate", path, method));
  /** @type {HTMLFormElement} */
  let element;
  let stop = new AbortController();
  onEnd(() => stop.abort());

  keepInAddress(id, form, host);
  effect(() => {
    const past = host.history?.chosen.value;
    // The address takes precedence: it may have changed since the run was selected.
    if (past?.operation !== id || JSON.stringify(past.values) !== (host.place.peek().with ?? "{}")) return;
    untracked(() => form.fill(past.values));
    answer.value =
      past.view ??
      (() =>
        html`<p class="note">${past.isDry ? "Dry run" : "Run"} at ${clock(past.at)}: ${past.says}. The answer was not kept; run it again.</p>`);
  });

  /** Shows each violation at its field. @param {readonly Violation[]} violations */
  const blame = (violations = []) => {
    for (const { in: place, name, pointer, message } of violations) {
      const path = place === "body" ? steps(pointer || (name ? `/${name}` : "")) : [name];
      form.blame(place === "body" && !hasFields ? ["body", ...path] : path, message);
    }
    queueMicrotask(() => /** @type {HTMLElement | null} */ (element.querySelector("[aria-invalid=true]"))?.focus());
  };
  /** Shows an answer, which may be below a long form. @param {() => unknown} view */
  const show = (view) => {
    answer.value = view;
    queueMicrotask(
      () => element.querySelector(".wrong") ?? element.nextElementSibling?.scrollIntoView({ block: "nearest" }),
    );
  };

  /** @param {boolean} isDry */
  const run = async (isDry) => {
    if (refused.peek() && !isDry)
      return show(
        () => html`<p>${() => refused.value?.view() ?? html`${mark("ok", "unlocked")}You can run it now.`}</p>`,
      );
    form.forgive();
    const sent = values();
    const unfit = unfitForPath(operation, sent);
    if (unfit.length > 0) return blame(unfit);
    const request = requestOf(operation, sent, hasFields);
    const remember = host.history?.begin({ operation: id, values: withoutSecrets(values), isDry }) ?? (() => {});
    if (isStream && !isDry) return show(() => streamView(request, host, remember, blame));
    const { signal } = (stop = new AbortController());
    /** @param {Ending & { view: () => unknown }} ending */
    const end = (ending) => {
      show(ending.view);
      remember(ending);
    };
    isRunning.value = true;
    try {
      const got = await host.send(request, { dryRun: isDry, signal, parse: parseExactly });
      if (about["x-arsenal-long"] && !isDry) {
        show(() => runView(got.data, typed, host, remember));
      } else
        end({
          state: silentIn(failuresOf(got.data)).length > 0 ? "partial" : "ok",
          says: String(got.status),
          view: () => (isDry ? rehearsal(got.data, has_cluster) : outcome(got, typed)),
        });
    } catch (error) {
      const problem = problemOf(error);
      if (signal.aborted) end({ state: "stopped", says: "stopped", view: stopped });
      else {
        blame(problem.document.violations);
        end({ state: "failed", says: problem.document.code ?? "failed", view: () => refusal(problem) });
      }
    }
    isRunning.value = false;
  };
  /** @param {SubmitEvent} event */
  const submit = (event) => {
    event.preventDefault();
    void run(event.submitter?.dataset.dry !== undefined);
  };
  // The address may ask to run the operation once. Mutating requests are never run this way.
  queueMicrotask(() => {
    if (host.place.peek().run === undefined) return;
    host.choose({ run: undefined });
    if (method === "GET") void run(false);
  });

  return html`
    ${codeView(() => callOf(described, withoutSecrets(values), { address: host.address, command, cluster: host.cluster, mode: host.modeFor?.(path), isSignedIn: host.isSignedIn() }))}
    <form class="card" aria-label="Try it" novalidate ref=${(/** @type {HTMLFormElement} */ it) => (element = it)} @submit=${submit}>
      <header><h2>Try it${host.cluster ? ` in ${host.cluster}` : ""}</h2></header>
      ${Object.keys(schema.properties).length > 0 ? form.view : null}
      ${foreign ? html`<p class="note">The form cannot send a body of the type <code>${foreign}</code>. Use the call above.</p>` : null}
      <footer>
        <button class="primary" disabled=${() => isRunning.value || Boolean(foreign)} aria-disabled=${() => (refused.value ? "true" : null)} title=${() => refused.value?.why}>${() => (isRunning.value ? "Running …" : isStream ? "Follow" : "Run")}</button>
        ${method === "GET" || foreign ? null : html`<button data-dry title="Checks the request, and changes nothing" disabled=${isRunning}>Dry run</button>`}
        ${() => (isRunning.value ? html`<button type="button" @click=${() => stop.abort()}>Stop waiting</button>` : null)}
      </footer>
    </form>
    <div class="card answer" hidden=${() => !answer.value}>${() => {
      const view = answer.value;
      return view && untracked(view);
    }}</div>`;
}

const stopped = () =>
  html`<p class="note" role="status">${mark("plain", "stopped")}Stopped waiting. The server stops the operation, too, unless it is a mutating request with an idempotency key.</p>`;

/** The values that would turn the path into that of another route. @param {import("../routes.js").Operation} operation @param {Record<string, unknown>} values @returns {Violation[]} */
const unfitForPath = (operation, values) =>
  parametersOf(operation)
    .filter(
      (each) =>
        each.in === "path" &&
        /^\.{0,2}$/.test(typeof values[each.name] === "object" ? "value" : String(values[each.name] ?? "")),
    )
    .map(({ name }) => {
      const message = values[name]
        ? "cannot be sent: browsers remove it from a path"
        : "is required: it is part of the path";
      return { in: "path", name, pointer: "", message };
    });

/** Keeps the input of a form in the address, so that it can be shared. @param {string} id @param {import("../schema.js").Field} form @param {Host} host */
function keepInAddress(id, form, host) {
  let shown = host.place.peek().with;
  const fill = () => {
    try {
      const values = parseExactly(shown ?? "{}");
      form.fill(typeof values === "object" && values !== null ? values : {});
    } catch {
      form.fill({}); // the address may be truncated
    }
  };
  fill();
  // A link may lead to the same operation with another input.
  effect(() => {
    const text = host.place.value.with;
    if (text === undefined || text === shown) return;
    shown = text;
    untracked(fill);
  });
  let isFirst = true;
  effect(() => {
    const text = JSON.stringify(withoutSecrets(form.value));
    if (isFirst) return void (isFirst = false);
    const timer = setTimeout(() => {
      shown = text === "{}" ? undefined : text;
      host.choose({ operation: id, with: shown });
    }, 300);
    onEnd(() => clearTimeout(timer));
  });
}

/** A problem for people, and its document for those who write a client. @param {import("../http.js").Problem} problem */
function refusal(problem) {
  const { status, code } = problem.document;
  if (!status) return trouble(problem);
  return html`${trouble(problem)}<details class="fold"><summary>${status} <code>${code}</code></summary>${jsonView(problem.document)}</details>`;
}

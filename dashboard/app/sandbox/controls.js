/** The controls of a sandbox. Those that need values open a form below the buttons, one at a time. */
import { many } from "../format.js";
import { topology } from "../live.js";
import { actions } from "../parts.js";
import { cell, computed, html, untracked } from "../view.js";
import { saveAs } from "./files.js";
import { hasOperation, operationForm } from "./form.js";
import { blueprintsOf, fileNameOf, wantedIn } from "./words.js";

/** @typedef {import("../types.d.ts").Sandbox} Sandbox */
/** @typedef {import("./form.js").OperationForm} Form */
/** @typedef {import("./row.js").Panel} Panel */
/**
 * @typedef {object} Control
 * @property {string} operation @property {string} title of the button that opens the form
 * @property {string} label of the button that sends it
 * @property {(sandbox: Sandbox) => Record<string, object>=} change replaces parts of the schemas of its fields
 * @property {string=} sure the text of the confirmation
 * @property {(sandbox: Sandbox) => import("./form.js").Values=} fill the values at the start
 * @property {readonly string[]=} without fields that are left out
 * @property {string=} empty replaces `label` while the form is empty
 * @property {object=} emptyBody the body of the request then
 * @property {(form: Form) => unknown=} more
 * @property {(sandbox: Sandbox) => boolean=} isFor
 */

const NODES_MAX = 200; // a list of more nodes is slower than typing a name

/** Offers these names. @param {readonly string[]} names */
const only = (names) => (names.length > 0 && names.length <= NODES_MAX ? { enum: names } : {});
const nodesOf = (/** @type {Sandbox} */ { shares }) => shares.map(({ node }) => node);
const nodesUp = () =>
  (topology.data.peek()?.nodes ?? []).filter(({ status }) => status === "up").map(({ name }) => name);

/** @type {readonly Control[]} */
const CONTROLS = [
  {
    operation: "sandbox.restart",
    title: "Restart",
    label: "Restart",
    change: (sandbox) => ({ node: only(nodesOf(sandbox)), only: only(blueprintsOf(sandbox.children)) }),
    sure: "The selected actors stop and start again, and lose their state. If you have selected none, all actors do.",
  },
  {
    operation: "sandbox.migrate",
    title: "Move",
    label: "Move",
    change: (sandbox) => ({
      from: only(nodesOf(sandbox)),
      to: only(nodesUp()),
      blueprint: only(blueprintsOf(sandbox.children)),
    }),
    isFor: () => nodesUp().length !== 1,
  },
  {
    operation: "sandbox.extend",
    title: "Extend",
    label: "Set the time to live",
    change: () => ({
      time_to_live_s: {
        examples: [], // an example would look like the value of the empty field
        description:
          "The sandbox is deleted after this time, counted from now; if the field is empty, it stays until you delete it.",
      },
    }),
    fill: ({ time_to_live_s }) => ({ time_to_live_s }),
    without: ["forever"],
    empty: "Keep it for ever",
    emptyBody: { forever: true },
    more: (form) => html`
      <p class="presets">${LIFETIMES.map(
        ([seconds, text]) =>
          html`<button type="button" @click=${() => form.fill({ time_to_live_s: seconds })}>${text}</button>`,
      )}</p>`,
  },
  { operation: "sandbox.clone", title: "Clone", label: "Clone" },
  {
    operation: "sandbox.reload",
    title: "Program",
    label: "Reload",
    without: ["rollback"],
    isFor: ({ isolation }) => isolation === "process",
  },
];

const LIFETIMES = /** @type {const} */ ([
  [600, "10m"],
  [3600, "1h"],
  [86_400, "1d"],
  [undefined, "for ever"],
]);

/** @param {string} id @param {() => Sandbox} sandbox @param {Panel} panel */
export function controls(id, sandbox, panel) {
  const open = cell("");
  const path = `/api/v1/cluster/sandboxes/${id}`;
  const isPaused = () => sandbox().state === "paused";
  const all = CONTROLS.filter(({ operation, isFor }) => hasOperation(operation) && (isFor?.(sandbox()) ?? true));
  return html`
    <div class="controls">
      ${actions([
        hasOperation("sandbox.pause") && {
          label: () => (isPaused() ? "Resume" : "Pause"),
          request: () => ({ method: "POST", path: `${path}/${isPaused() ? "resume" : "pause"}` }),
          done: panel.again,
        },
        hasOperation("sandbox.export") && {
          label: "Export",
          request: () => ({ method: "GET", path: `${path}/definition` }),
          done: (definition) => saveAs(fileNameOf(sandbox().name), definition),
        },
      ])}
      <p class="forms">${all.map(
        ({ operation, title }) =>
          html`<button aria-expanded=${() => String(open.value === operation)} @click=${() => (open.value = open.peek() === operation ? "" : operation)}>${title} …</button>`,
      )}</p>
      ${actions([
        {
          label: "Delete",
          request: () => ({ method: "DELETE", path }),
          sure: () =>
            `This stops ${many(wantedIn(sandbox()), "actor")} of “${sandbox().name}”. All state in the sandbox is lost.`,
          done: (deleted) => panel.gone(sandbox(), deleted),
        },
      ])}
    </div>
    ${() => {
      const control = all.find(({ operation }) => operation === open.value);
      return control ? untracked(() => controlForm(control, id, sandbox, panel)) : null;
    }}`;
}

/** @param {Control} control @param {string} id @param {() => Sandbox} sandbox @param {Panel} panel */
function controlForm(control, id, sandbox, panel) {
  const { operation, label, change, fill, without = [], empty, emptyBody, sure, more } = control;
  const isReload = operation === "sandbox.reload";
  const form = operationForm(operation, { id }, { ...(change && { change: change(sandbox()) }), without });
  if (!form) return null;
  if (fill) form.fill(fill(sandbox()));
  const isEmpty = () => Object.keys(form.value()).length === 0;
  const request = () => (emptyBody && isEmpty() ? { ...form.request(), body: emptyBody } : form.request());
  /** @param {Sandbox} answer */
  const done = (answer) => {
    form.forgive();
    if (operation === "sandbox.clone") panel.created(answer);
    else panel.again();
  };
  return html`
    <div class="control-form" role="group" aria-label=${label}>
      ${isReload ? programNote(sandbox) : null}
      ${form.view}
      ${more?.(form)}
      ${actions([
        {
          label: empty ? () => (isEmpty() ? empty : label) : label,
          request,
          failed: form.failed,
          done,
          ...(sure && { sure }),
        },
      ])}
      ${isReload ? rollBack(id, sandbox, panel) : null}
    </div>`;
}

/** Returns to the program before the last reload, if there was one. @param {string} id @param {() => Sandbox} sandbox @param {Panel} panel */
function rollBack(id, sandbox, panel) {
  const isPossible = computed(() => sandbox().was_reloaded ?? false);
  const button = () =>
    actions([
      {
        label: "Roll back",
        request: () => ({ method: "POST", path: `/api/v1/cluster/sandboxes/${id}/reload`, body: { rollback: true } }),
        sure: "The program before the last reload starts again, and replaces the present one.",
        done: panel.again,
      },
    ]);
  return html`${() => (isPossible.value ? untracked(button) : null)}`;
}

/** @param {import("../types.d.ts").SandboxProgram | null | undefined} program */
const programInWords = (program) => (program ? html`<code>${program.path}</code>` : "the program of the nodes");

/** The present program, and that to which a sandbox can return. @param {() => Sandbox} sandbox */
const programNote = (sandbox) => html`
  <p class="note">The sandbox runs ${() => programInWords(sandbox().program)}. ${() =>
    sandbox().was_reloaded
      ? html`Before the last reload, it ran ${programInWords(sandbox().previous_program)}.`
      : null}</p>`;

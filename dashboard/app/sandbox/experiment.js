/** Experiments with one sandbox: messages at a rate, faults, and the report on what happened. */
import { mode } from "../api.js";
import { list, many } from "../format.js";
import { actions, mark, prose } from "../parts.js";
import { cell, computed, html, untracked } from "../view.js";
import { hasOperation, operationForm, schemaOf } from "./form.js";
import { reportView } from "./report.js";
import { rememberRun } from "./runs.js";
import { blueprintsOf, faultsInWords } from "./words.js";

/** @typedef {import("../types.d.ts").Sandbox} Sandbox */
/** @typedef {import("../types.d.ts").RunReport} Report */

/** The fields of each kind of fault. Kinds of newer nodes show all of them. @type {Record<string, readonly string[]>} */
const FIELDS = {
  kill: ["to", "count"],
  delay: ["to", "count", "delay_ms", "duration_ms"],
  drop: ["to", "count", "percent", "duration_ms"],
  cut: ["between", "duration_ms"],
};

/** The fields of a load, in the order of their use. */
const LOAD = ["message", "to", "rate", "duration_s", "run", "timeout_ms"];

/** @param {string} id @param {() => Sandbox} sandbox @param {() => void} again requests the sandbox now */
export function experiment(id, sandbox, again) {
  if (!hasOperation("sandbox.load")) return null;
  const wanted = { run: cell(""), baseline: cell(""), runs: cell(/** @type {readonly string[]} */ ([])) };
  /** A new run is compared with the one before it. @param {Report} report */
  const started = ({ run }) => {
    const before = wanted.run.peek() || wanted.runs.peek().findLast((name) => name !== run);
    rememberRun({ sandbox: id, name: sandbox().name, run });
    wanted.baseline.value = before && before !== run ? before : "";
    wanted.run.value = run;
  };
  return html`
    <div class="halves experiment">
      <section><h3>Send messages</h3>${loadForm(id, sandbox, started)}</section>
      <div>
        <section><h3>Report</h3>${reportView(id, sandbox, wanted)}</section>
        ${hasOperation("sandbox.fault") ? html`<section><h3>Faults</h3>${faultsNow(id, sandbox, again)}${faultForm(id, sandbox, again)}</section>` : null}
      </div>
    </div>`;
}

/** @param {string} id @param {() => Sandbox} sandbox @param {(report: Report) => void} started */
function loadForm(id, sandbox, started) {
  const blueprints = blueprintsOf(sandbox().children);
  // The descriptions of the API name other operations, and forms of a value that these inputs do not take.
  const change = {
    message: { description: "The message that each actor receives." },
    to: { enum: blueprints, description: "The blueprint whose actors receive the messages." },
    run: { description: "A name for this run, by which reports compare it with others; by default its time." },
  };
  const form = operationForm("sandbox.load", { id }, { only: LOAD, change });
  if (!form) return null;
  if (blueprints.length === 0) return html`<p class="empty">The sandbox has no actors.</p>`;
  form.fill({ to: blueprints[0] }); // the schema of its messages makes their form
  return html`
    ${form.view}
    <p class="note">In the message, <code>$number</code> is replaced by the number of the message, and <code>$process</code> by the id of the actor that receives it.</p>
    ${actions([
      {
        label: "Send",
        request: form.request,
        failed: form.failed,
        done: (report) => {
          form.forgive();
          started(report);
        },
      },
    ])}`;
}

/** The active faults, and the button that ends them. @param {string} id @param {() => Sandbox} sandbox @param {() => void} again */
function faultsNow(id, sandbox, again) {
  const faults = computed(() => faultsInWords(sandbox()));
  const isAny = computed(() => faults.value.length > 0);
  const request = () => ({ method: "DELETE", path: `/api/v1/cluster/sandboxes/${encodeURIComponent(id)}/faults` });
  const view = () => html`
    <ul aria-label="Active faults">${() => faults.value.map((text) => html`<li>${mark("warning", "active")}${text}</li>`)}</ul>
    ${hasOperation("sandbox.end_fault") ? actions([{ label: "End faults", request, done: again }]) : null}`;
  return html`${() => (isAny.value ? untracked(view) : null)}`;
}

/** @param {string} id @param {() => Sandbox} sandbox @param {() => void} again */
function faultForm(id, sandbox, again) {
  const { schema } = schemaOf("sandbox.fault", "kind");
  /** @type {string[]} */
  const kinds = (schema.enum ?? []).filter((/** @type {string} */ kind) => kind !== "cut" || mode() === "simulated");
  const kind = cell(kinds[0] ?? "");
  const about = computed(() => schema["x-enum-descriptions"]?.[schema.enum.indexOf(kind.value)] ?? "");
  const isFinal = () => kind.value === "kill" && (sandbox().restart?.strategy ?? "never") === "never";
  /** @param {import("../types.d.ts").SandboxFaultResult} result */
  const injected = ({ faults }) => {
    const actors = faults.reduce((sum, { actors }) => sum + actors, 0);
    const nodes = list(faults.filter(({ actors }) => actors > 0).map(({ node }) => node));
    return html`<p class="note">${mark("ok", "done")}${actors > 0 ? `The fault affects ${many(actors, "actor")} on ${nodes}.` : "The fault was injected."}</p>`;
  };
  return html`
    <p><span class="choice" role="group" aria-label="Kind of fault">${kinds.map((each) => html`<button aria-pressed=${() => String(kind.value === each)} @click=${() => (kind.value = each)}>${each}</button>`)}</span></p>
    <p class="note">${() => prose(about.value)}${() => (isFinal() ? " This sandbox does not restart failed actors, so use Restart afterwards." : "")}</p>
    ${() => {
      const now = kind.value;
      const only = FIELDS[now];
      const change = {
        to: {
          enum: blueprintsOf(untracked(sandbox).children),
          description: "The blueprint whose actors are affected.",
        },
        duration_ms: { description: "The fault ends by itself after this time." },
        // The description says so in its second sentence, which forms leave out.
        ...(now === "kill" && { count: { description: "The number of actors on each node; by default one." } }),
      };
      return untracked(() => {
        const form = operationForm("sandbox.fault", { id, kind: now }, { change, ...(only && { only }) });
        return form
          ? [
              form.view,
              actions([
                {
                  label: "Inject fault",
                  request: form.request,
                  failed: form.failed,
                  show: injected,
                  done: () => {
                    form.forgive();
                    again();
                  },
                },
              ]),
            ]
          : null;
      });
    }}`;
}

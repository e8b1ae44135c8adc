/** The form that records a profile, and the progress of the recording. */
import { call, Problem } from "../api.js";
import { sentTo } from "../clusters/chosen.js";
import { byName, clock } from "../format.js";
import { sandboxNames, statuses, watchTypes } from "../live.js";
import { actions, trouble } from "../parts.js";
import { choose, link, place } from "../place.js";
import { hasCluster } from "../size.js";
import { cell, html, onEnd } from "../view.js";
import { KINDS } from "./words.js";

/** @typedef {import("../types.d.ts").OperationRun} Run */

export const SECONDS = [5, 10, 30, 60];
const RUNS = "/api/v1/operations/runs";

const query = () => place.value.query;

/** The choices of the form. They are in the address: findings and *Rewind* lead here with theirs. */
function choices() {
  const { kind, seconds, nodes, type, sandbox, operation, moment } = query();
  return { kind, seconds, nodes, type, sandbox, operation, moment };
}

function request() {
  const { kind = "cpu", seconds = "10", nodes, type, sandbox, operation, moment } = choices();
  const body = {
    kind,
    duration_ms: Number(seconds) * 1000,
    nodes: nodes?.split(","),
    type,
    sandbox,
    operation,
    at: moment,
  };
  return { method: "POST", path: "/api/v1/cluster/profiles", body };
}

/** A choice that narrows the profile. @param {string} name @param {string} label @param {string} all @param {() => Iterable<string>} known */
function narrowing(name, label, all, known) {
  const options = () => [...new Set([...known(), query()[name] ?? ""])].filter(Boolean).sort(byName);
  return html`<select aria-label=${label} hidden=${() => options().length === 0} @change=${(/** @type {any} */ event) => choose({ [name]: event.target.value || undefined })}>
    <option value="">${all}</option>${() => options().map((value) => html`<option .selected=${query()[name] === value}>${value}</option>`)}</select>`;
}

/** Follows a recording to its end. @param {Run} begun @param {AbortSignal} signal @param {(run: Run) => void} onProgress @param {string=} cluster */
export async function endOf(begun, signal, onProgress, cluster) {
  const path = `${RUNS}/${encodeURIComponent(begun.id)}?wait_ms=500`;
  let last = begun;
  while (last.state === "running" || last.state === "cancelling") {
    onProgress(last);
    last = (await call(sentTo(cluster, { method: "GET", path }), { signal })).data;
  }
  return last;
}

/** @param {() => void} again reads the list of profiles again */
export function recordForm(again) {
  const types = watchTypes();
  const run = cell(/** @type {Run | undefined} */ (undefined));
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  const stop = new AbortController();
  onEnd(() => stop.abort());
  /** @param {Run} begun */
  const follow = async (begun) => {
    problem.value = undefined;
    try {
      const last = await endOf(begun, stop.signal, (next) => (run.value = next));
      if (last.state === "succeeded")
        location.hash = link("profiles", { ...choices(), profile: /** @type {any} */ (last.result).id });
      else if (last.state !== "cancelled") problem.value = new Problem(/** @type {any} */ (last.error));
    } catch (error) {
      if (!stop.signal.aborted)
        problem.value = error instanceof Problem ? error : new Problem({ detail: String(error) });
    }
    run.value = undefined;
    again();
  };
  const cancel = () =>
    call({ method: "POST", path: `${RUNS}/${encodeURIComponent(run.peek()?.id ?? "")}/cancel` }).catch(
      (error) => (problem.value = error),
    );
  const kind = () => query().kind ?? "cpu";
  const seconds = () => Number(query().seconds ?? 10);
  return html`
    <form class="start" @submit=${(/** @type {Event} */ event) => event.preventDefault()}>
      <span class="choice" role="group" aria-label="What to measure">${Object.entries(KINDS).map(
        ([value, { name }]) =>
          html`<button type="button" aria-pressed=${() => String(kind() === value)} @click=${() => choose({ kind: value, moment: undefined })}>${name}</button>`,
      )}</span>
      <p class="note">${() => KINDS[kind()]?.answers}</p>
      ${hasCluster ? narrowing("nodes", "Nodes", "All nodes", () => statuses.value.keys()) : null}
      ${narrowing("type", "Type", "All actors", () => types.value)}
      ${hasCluster ? narrowing("sandbox", "Sandbox", "In and outside of sandboxes", () => sandboxNames.value.values()) : null}
      ${narrowing("operation", "Operation", "All operations", () => [])}
      <label class="for">for <select aria-label="Duration" @change=${(/** @type {any} */ event) => choose({ seconds: event.target.value })}>${SECONDS.map((each) => html`<option value=${each} .selected=${() => each === seconds()}>${each} s</option>`)}</select>
        ${() => (query().moment ? html` around ${clock(query().moment ?? 0)} <button type="button" class="plain" aria-label="From now instead" @click=${() => choose({ moment: undefined })}>×</button>` : null)}</label>
      <div hidden=${() => Boolean(run.value)}>${actions([{ label: () => (query().moment ? "Show what ran" : "Record"), request, done: follow, show: () => "" }])}</div>
      <p class="recording" hidden=${() => !run.value}><progress aria-label="Progress" max=${() => run.value?.progress?.total ?? 1} value=${() => run.value?.progress?.done ?? 0}></progress>
        <span role="status">${() => run.value?.progress?.step}</span><button type="button" @click=${cancel}>Cancel</button></p>
      ${() => (problem.value ? trouble(problem.value) : null)}
    </form>`;
}

/** The form that records a profile, and the progress of the recording. */
import { call, Problem } from "../api.js";
import { sentTo } from "../clusters/chosen.js";
import { byName, clock, typedDuration } from "../format.js";
import { sandboxNames, statuses, watchTypes } from "../live.js";
import { actions, trouble } from "../parts.js";
import { choose, link, place } from "../place.js";
import { hasCluster } from "../size.js";
import { cell, computed, html, onEnd } from "../view.js";
import { kindChoice, obstacleNote, PROFILES_PATH, watchKinds, watchObstacle } from "./kinds.js";

/** @typedef {import("../types.d.ts").OperationRun} Run */

/** The durations that the form offers. */
export const SECONDS = [5, 10, 30, 60];
const RUNS_PATH = "/api/v1/operations/runs";

const query = () => place.value.query;

/**
 * Returns the choices of the form. They are kept in the address, so that findings and *Rewind* can link to a filled-in
 * form.
 */
function choices() {
  const { kind, seconds, nodes, type, sandbox, operation, moment } = query();
  return { kind, seconds, nodes, type, sandbox, operation, moment };
}

/** Returns the request that records a profile with the current choices. */
function recordRequest() {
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
  return { method: "POST", path: PROFILES_PATH, body };
}

/**
 * Renders a choice that narrows the profile. The value in the address is offered even if it is not a known value.
 * @param {string} name
 * @param {string} label
 * @param {string} unfilteredText
 * @param {() => Iterable<string>} knownValues
 */
function filterSelect(name, label, unfilteredText, knownValues) {
  const options = () => [...new Set([...knownValues(), query()[name] ?? ""])].filter(Boolean).sort(byName);
  return html`<select aria-label=${label} hidden=${() => options().length === 0} @change=${(/** @type {any} */ event) => choose({ [name]: event.target.value || undefined })}>
    <option value="">${unfilteredText}</option>${() => options().map((value) => html`<option .selected=${query()[name] === value}>${value}</option>`)}</select>`;
}

/**
 * Polls the run of a recording until the run has ended, and returns its final state.
 * @param {Run} startedRun
 * @param {AbortSignal} signal
 * @param {(run: Run) => void} onProgress
 * @param {string=} cluster
 */
export async function endOf(startedRun, signal, onProgress, cluster) {
  const path = `${RUNS_PATH}/${encodeURIComponent(startedRun.id)}?wait_ms=500`;
  let latestRun = startedRun;
  while (latestRun.state === "running" || latestRun.state === "cancelling") {
    onProgress(latestRun);
    latestRun = (await call(sentTo(cluster, { method: "GET", path }), { signal })).data;
  }
  return latestRun;
}

/** Renders the form, which shows the progress while a profile is recorded. @param {() => void} reloadList */
export function recordForm(reloadList) {
  const types = watchTypes();
  const run = cell(/** @type {Run | undefined} */ (undefined));
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  const controller = new AbortController();
  onEnd(() => controller.abort());
  /**
   * Shows the progress of a recording, and opens the profile when the recording has succeeded.
   * @param {Run} startedRun
   */
  const follow = async (startedRun) => {
    problem.value = undefined;
    try {
      const latestRun = await endOf(startedRun, controller.signal, (progress) => (run.value = progress));
      if (latestRun.state === "succeeded") {
        const profileId = /** @type {any} */ (latestRun.result).id;
        location.hash = link("profiles", { ...choices(), profile: profileId });
      } else if (latestRun.state !== "cancelled") {
        problem.value = new Problem(/** @type {any} */ (latestRun.error));
      }
    } catch (error) {
      if (!controller.signal.aborted)
        problem.value = error instanceof Problem ? error : new Problem({ detail: String(error) });
    }
    run.value = undefined;
    reloadList();
  };
  const cancel = () =>
    call({ method: "POST", path: `${RUNS_PATH}/${encodeURIComponent(run.peek()?.id ?? "")}/cancel` }).catch(
      (error) => (problem.value = error),
    );
  const kind = () => query().kind ?? "cpu";
  const seconds = () => Number(query().seconds ?? 10);
  const obstacleOf = watchKinds();
  const moment = computed(() => query().moment);
  const pastObstacle = watchObstacle(() => (moment.value ? { at: moment.value } : undefined));
  const obstacle = computed(() => obstacleOf(kind()) ?? pastObstacle.value);
  return html`
    <form class="start" @submit=${(/** @type {Event} */ event) => event.preventDefault()}>
      ${kindChoice(kind, (value) => choose({ kind: value, moment: undefined }), obstacleOf)}
      ${hasCluster ? filterSelect("nodes", "Nodes", "All nodes", () => statuses.value.keys()) : null}
      ${filterSelect("type", "Type", "All actors", () => types.value)}
      ${hasCluster ? filterSelect("sandbox", "Sandbox", "Any sandbox, or none", () => sandboxNames.value.values()) : null}
      ${filterSelect("operation", "Operation", "All operations", () => [])}
      <label class="for">for <select aria-label="Duration" @change=${(/** @type {any} */ event) => choose({ seconds: event.target.value })}>${SECONDS.map((option) => html`<option value=${option} .selected=${() => option === seconds()}>${typedDuration(option * 1000)}</option>`)}</select>
        ${() => (query().moment ? html`${` around ${clock(query().moment ?? 0)} `}<button type="button" class="plain" aria-label="Record from now on instead" title="Record from now on instead" @click=${() => choose({ moment: undefined })}>×</button>` : null)}</label>
      ${() => obstacle.value && obstacleNote(obstacle.value)}
      <div hidden=${() => Boolean(run.value || obstacle.value)}>${actions([{ label: () => (query().moment ? "Show what ran" : "Record"), request: recordRequest, done: follow, show: () => "" }])}</div>
      <p class="recording" hidden=${() => !run.value}><progress aria-label="Progress" max=${() => run.value?.progress?.total ?? 1} value=${() => run.value?.progress?.done ?? 0}></progress>
        <span role="status">${() => run.value?.progress?.step}</span><button type="button" @click=${cancel}>Cancel</button></p>
      ${() => (problem.value ? trouble(problem.value) : null)}
    </form>`;
}

/** The button that ends all faults of the cluster that this tab shows, and reports those that remain. */
import { call, mode, Problem } from "./api.js";
import { hasBuiltIn } from "./catalogue.js";
import { OTHER } from "./clusters/chosen.js";
import { stoppedInWords } from "./experiment/running.js";
import { has, inForce, refresh, silentNodes } from "./faults.js";
import { clock, list, many } from "./format.js";
import { changedLinks } from "./link-quality.js";
import { simulation } from "./live.js";
import { mark, trouble } from "./parts.js";
import { WHOLE } from "./size.js";
import { cell, html } from "./view.js";

/** @typedef {import("./api.js").Request} Request */
/** @typedef {{ done?: string, left?: string }} Told what was ended, and what was not */
/** @typedef {{ request: Request, tell: (data: any) => Told }} Step */

const SAID_MS = 30_000;

/**
 * Summarises the end of the cuts. A node that was not reached keeps its own.
 * @param {{ ended: unknown[], unreached: string[] }} data @returns {Told}
 */
const faultsEnded = ({ ended, unreached }) => ({
  ...(ended.length > 0 && { done: `${many(ended.length, "cut")} ended` }),
  ...(unreached.length > 0 && {
    left: `${list(unreached)} could not be reached. Cuts there end at their time limit, or when you press the button again after ${unreached.length === 1 ? "it answers" : "they answer"}.`,
  }),
});

/** @param {{ sandboxes: string[] }} data @returns {Told} */
const troubleEnded = ({ sandboxes }) => (sandboxes.length > 0 ? { done: "sample problems ended" } : {});

/**
 * The requests that end all faults, in the order in which nodes can recover: the clock, then links,
 * then nodes.
 * @returns {Step[]}
 */
function steps() {
  const simulated = mode() === "simulated" ? simulation.data.peek()?.simulation : undefined;
  /** @type {Step[]} */
  const all = [];
  /** @param {string} method @param {string} path @param {Step["tell"]} tell @param {unknown} body */
  const add = (method, path, tell, body = undefined) =>
    all.push({ request: { method, path: `/api/v1/${path}`, ...(body !== undefined && { body }) }, tell });
  if (simulated) {
    const { clock, links, nodes } = simulated;
    if (clock.paused) add("POST", "simulation/clock/resume", () => ({ done: "clock resumed" }));
    if (links.some(({ cut }) => cut)) add("DELETE", "simulation/partitions", () => ({ done: "cuts ended" }));
    if (changedLinks(links, nodes.length)) add("POST", "simulation/links", () => ({ done: "links reset" }), {});
    for (const { name, state } of nodes) {
      if (state === "frozen") add("POST", `simulation/nodes/${name}/thaw`, () => ({ done: `${name} thawed` }));
      if (state === "failed") add("POST", `simulation/nodes/${name}/recover`, () => ({ done: `${name} restarted` }));
    }
  }
  if (hasBuiltIn("experiment.stop")) add("DELETE", "cluster/running-experiment", stoppedInWords);
  if (has("DELETE", "/api/v1/cluster/faults")) add("DELETE", "cluster/faults", faultsEnded);
  if (has("DELETE", "/api/v1/trouble")) add("DELETE", "trouble", troubleEnded);
  return all;
}

/**
 * Runs all steps, even if some of them fail.
 * @returns {Promise<{ done: string[], left: string[], problems: Problem[] }>}
 */
async function endAll() {
  /** @type {{ done: string[], left: string[], problems: Problem[] }} */
  const told = { done: [], left: [], problems: [] };
  for (const { request, tell } of steps()) {
    try {
      const { done, left } = tell((await call(request)).data);
      if (done) told.done.push(done);
      if (left) told.left.push(left);
    } catch (error) {
      told.problems.push(error instanceof Problem ? error : new Problem({ detail: String(error) }));
    }
  }
  return told;
}

/** The button is never locked and asks for no confirmation: it only restores the normal state. */
export function stopButton() {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const said = cell(/** @type {unknown} */ (null));
  const isRunning = cell(false);
  const count = () => inForce.value.length;
  const about = () =>
    count() > 0
      ? `Ends these faults: ${inForce.value.map(({ text }) => text).join("; ")}`
      : `Ends all faults of ${OTHER ?? `this ${WHOLE}`}, except those inside of sandboxes`;
  const stop = async () => {
    clearTimeout(timer);
    isRunning.value = true;
    const { done, left, problems } = await endAll();
    isRunning.value = false;
    refresh();
    const isClean = left.length === 0 && problems.length === 0;
    said.value = [
      problems.map(trouble),
      left.map((text) => html`<p>${mark("warning", "not ended")}${text}</p>`),
      done.length > 0 ? html`<p class="note">${mark("ok", "done")}${clock(Date.now())}: ${list(done, 6)}.</p>` : null,
      done.length === 0 && isClean
        ? html`<p class="note">${clock(Date.now())}: there were no faults to end.</p>`
        : null,
    ];
    if (isClean) timer = setTimeout(() => (said.value = null), SAID_MS); // remaining faults stay shown
  };
  return html`
      <button class="danger" data-idle=${() => count() === 0 && silentNodes.value.length === 0} disabled=${() => isRunning.value} title=${about} @click=${stop}><i aria-hidden="true"></i>${() => (isRunning.value ? "Ending …" : "End all faults")}${() => (count() > 0 ? html`<span>${count()}</span>` : null)}</button>
      <div role="status">${() => said.value}</div>`;
}

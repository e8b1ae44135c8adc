/** The operations that this tab has run, the newest first. They can be looked at again, and repeated. */
import { madeUp, mode } from "./api.js";
import { OTHER } from "./clusters/chosen.js";
import { parseExactly } from "./shapes.js";
import { cell, computed } from "./view.js";

/**
 * @typedef {object} Run
 * @property {number} id @property {string} operation @property {Record<string, unknown>} values
 * @property {string} cluster the cluster that ran it @property {number} at @property {boolean} isDry
 * @property {"ok" | "partial" | "failed" | "stopped"} state
 * @property {string} says the status, or the code of the problem
 * @property {(() => unknown)=} view renders its answer; absent after a reload
 */

const RUNS_MAX = 50;
const KEY = "arsenal-runs";

/** @returns {Run[]} */
function kept() {
  try {
    return parseExactly(sessionStorage.getItem(KEY) ?? "[]");
  } catch {
    return []; // the storage may be disabled
  }
}

/** The real, the simulated, or a made-up cluster. */
export const cluster = () => `${mode()} ${madeUp()}${OTHER ? ` ${OTHER}` : ""}`;
const all = cell(kept());
/** The runs on the cluster that is shown. The answers of other clusters do not apply to it. */
export const runs = computed(() => all.value.filter((run) => run.cluster === cluster()));
let last = Math.max(0, ...all.peek().map(({ id }) => id));

/** @param {Omit<Run, "id" | "at">} run */
export function remember(run) {
  all.value = [{ ...run, id: ++last, at: Date.now() }, ...all.peek()].slice(0, RUNS_MAX);
  try {
    sessionStorage.setItem(KEY, JSON.stringify(all.peek().map(({ view, ...rest }) => rest)));
  } catch {
    // Without the storage, the list lasts until the page is closed.
  }
}

/** The values as a short text: `pid a.1.2, mode stop`. @param {Record<string, unknown>} values */
export const inWords = (values) =>
  Object.entries(values)
    .map(([name, value]) => `${name} ${typeof value === "string" ? value : JSON.stringify(value)}`)
    .join(", ");

/** Loads measurements of a time range, and keeps them current: a short range with small requests for the newest steps. */
import { call, isDenial, lookedAt, Problem, signIns } from "./api.js";
import { endOf, extended, stepOf } from "./measurements.js";
import { present } from "./rewind.js";
import { cell, effect, onEnd } from "./view.js";

/** @typedef {import("./measurements.js").History} History */
/** @typedef {{ range: import("./measurements.js").Range, series: readonly string[], node: string | undefined, nodes: number }} Wanted */

const SHORT_S = 3600; // ranges that grow with small requests
const LONG_MS = 60_000; // delay between two requests for a longer range
const AGAIN_STEPS = 3; // values of the last steps may still have been incomplete
const FAILED_MS = 3000;

/**
 * The history that `wanted` describes, until the calling effect ends. As with `poll`, the last
 * answer stays after a failure.
 * @param {() => Wanted | undefined} wanted reads its parts from cells
 */
export function watchHistory(wanted) {
  const data = cell(/** @type {History | undefined} */ (undefined));
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  const at = cell(0);
  let again = async () => {};
  let cluster = "";
  effect(() => {
    const now = wanted();
    if (cluster !== lookedAt()) data.value = undefined;
    cluster = lookedAt();
    if (!now) return;
    const { range, series, node, nodes } = now;
    const step_s = stepOf(range, series.length * nodes);
    const step = step_s * 1000;
    const isShort = range.seconds <= SHORT_S;
    signIns.value;
    const stop = new AbortController();
    /** @type {History | undefined} */
    let known;
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer;

    /** Requests the range, or only the steps that are new. */
    const load = async () => {
      const end = Math.floor(present.peek() / step) * step; // the current step is not complete
      const first = Math.ceil((end - range.seconds * 1000) / step) * step + (isShort ? 4 * step : 0);
      const isWhole = !isShort || !known;
      const from = isWhole || !known ? first : Math.max(first, endOf(known) - AGAIN_STEPS * step);
      const query = new URLSearchParams(series.map((name) => ["series", name]));
      query.set("from", new Date(from).toISOString());
      if (isShort) query.set("to", new Date(end - 1000).toISOString());
      query.set("points", String(Math.max(2, Math.round((end - from) / step)) + (isShort ? 0 : 1)));
      if (node) query.set("node", node);
      const answer = await call({ method: "GET", path: `/api/v1/health/history?${query}` }, { signal: stop.signal });
      if (stop.signal.aborted) return;
      const next = /** @type {History} */ (isWhole ? answer.data : extended(known, answer.data, first));
      const isBack = known?.missing.some((name) => !next.missing.includes(name));
      known = isBack ? undefined : next; // a node that answers again fills its gap
      data.value = next;
      problem.value = undefined;
      at.value = Date.now();
    };
    again = async () => {
      clearTimeout(timer);
      if (document.hidden || stop.signal.aborted) return; // resumes when the page is visible again
      let next = isShort ? Math.max(2000, step) : LONG_MS;
      try {
        await load();
      } catch (error) {
        if (stop.signal.aborted) return;
        problem.value = error instanceof Problem ? error : new Problem({ detail: String(error) });
        if (isDenial(problem.peek())) return;
        next = FAILED_MS;
      }
      if (!stop.signal.aborted) timer = setTimeout(again, next);
    };
    void again();
    const look = () => void again();
    document.addEventListener("visibilitychange", look);
    onEnd(() => {
      stop.abort();
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", look);
    });
  });
  return { data, problem, at, again: () => again() };
}

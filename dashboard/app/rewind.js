/** The cluster at a moment of the last 15 minutes, as the pages Now and Cluster can show it. */
import { call, madeUp, Problem, poll, withQuery } from "./api.js";
import { clock } from "./format.js";
import { findings as findingsNow, now, topology as topologyNow } from "./live.js";
import { choose, OF_PAST, place } from "./place.js";
import { parted } from "./sandbox/nodes.js";
import { hasCluster, WHOLE } from "./size.js";
import { computed, html, untracked } from "./view.js";

/** The time for which nodes remember moments. */
export const REMEMBERED_MS = 15 * 60_000;
export const SECOND = 1000;

/** The moment that the page shows, in ms; `undefined` if it shows the present. */
export const past = computed(() => {
  const { page, query } = place.value;
  const at = query.at && OF_PAST.includes(page) ? Date.parse(query.at) : Number.NaN;
  return Number.isNaN(at) ? undefined : at;
});
/** Shows the present again. */
export const back = () => choose({ at: undefined });

/** The query parameter of the operations that know the past. */
export const atPast = computed(() => (past.value === undefined ? undefined : new Date(past.value).toISOString()));

/** The time that the page shows, in ms. Durations such as "for 3 min" end there. */
export const shownNow = computed(() => past.value ?? now.value);

/** The time of the cluster in ms, whatever the clock of this machine shows. */
export const present = computed(() => Date.parse(topologyNow.data.value?.updated_at ?? "") || now.value);

/** The first moment that a node remembers. @param {Problem | undefined} problem */
const sinceIn = (problem) => /\d{4}-\d\d-\d\dT[\d:.]+Z/.exec(problem?.message ?? "")?.[0];

/**
 * Says in the words of the page that a node does not remember the moment.
 * @param {Problem | undefined} problem
 */
function explained(problem) {
  if (problem?.document.code !== "gone") return problem;
  const since = sinceIn(problem);
  const [, node] = /`([^`]+)`/.exec(problem.message) ?? [];
  return new Problem({
    code: "gone",
    title: "This moment is not remembered",
    detail: since
      ? `${hasCluster ? `Node ${node}` : "The program"} remembers the time since ${clock(since)}`
      : hasCluster
        ? "Nodes remember the last 15 minutes, and a node that has restarted only the time since then"
        : "The program remembers the last 15 minutes, and after a restart only the time since then",
  });
}

/** @param {string} path @returns {ReturnType<typeof poll<any>>} */
const pollPast = (path) => poll(() => (atPast.value ? withQuery(path, { at: atPast.value }) : undefined), 60_000);

/**
 * The answers of an operation for the moment that the page shows.
 * @template {ReturnType<typeof poll<any>>} T @param {T} live @param {string} path @returns {T}
 */
function either(live, path) {
  const then = pollPast(path);
  const source = () => (past.value === undefined ? live : then);
  return /** @type {T} */ ({
    data: computed(() => source().data.value),
    problem: computed(() => (past.value === undefined ? live.problem.value : explained(then.problem.value))),
    at: computed(() => source().at.value),
    isOther: computed(() => source().isOther.value),
    again: () => untracked(source).again(),
  });
}

const told = hasCluster ? either(topologyNow, "/api/v1/cluster/topology") : topologyNow;
export const topology = { ...told, data: computed(() => parted(told.data.value)) };
export const findings = either(findingsNow, "/api/v1/cluster/findings");

/** Shows a moment. One that is not yet over is the present. @param {number} at */
export const go = (at) => (at >= present.peek() - SECOND ? back() : choose({ at: new Date(at).toISOString() }));

/** Returns the first moment that can be shown, in ms. The server names it when it is asked for an earlier one. */
export async function firstRemembered() {
  const limit = present.peek() - REMEMBERED_MS;
  const path = hasCluster ? "/api/v1/cluster/topology" : "/api/v1/cluster/findings";
  const problem = await call({ method: "GET", path: withQuery(path, { at: new Date(limit).toISOString() }) }).then(
    () => undefined,
    (error) => error,
  );
  // The first second may be incomplete.
  return (Date.parse(sinceIn(problem) ?? "") || limit) + SECOND;
}

/** Shows the moment a minute ago, or the first one if less is remembered. */
async function begin() {
  const first = await firstRemembered();
  go(Math.max(first, present.peek() - 60 * SECOND));
}

/** A button that begins to show the past. */
export const rewindButton = () =>
  html`${() => (past.value !== undefined || madeUp() ? null : html`<button class="rewind" title=${`Show the ${WHOLE} at a moment of the last 15 minutes`} @click=${begin}>Rewind</button>`)}`;

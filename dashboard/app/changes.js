/**
 * The subject of an event, its lane in the timeline, and the grouping of similar events. Pure
 * functions; the texts are those of `tell` in `findings.js`.
 */
import { often, tell, thingOf } from "./findings.js";

/** @typedef {Record<string, any> & { kind: string }} Change an event, perhaps of a kind that only newer nodes know */
/** @typedef {{ label: string, page: string, query: Record<string, string> }} Subject */

/** The lanes of the timeline. */
export const LANES = /** @type {const} */ ({
  nodes: "Nodes",
  actors: "Actors",
  people: "Requests",
  alerts: "Alerts",
});
/** @typedef {keyof typeof LANES} Lane */

/** @param {Change} change @returns {Lane} */
export function laneOf({ kind }) {
  if (kind === "changed" || kind.startsWith("sandbox_")) return "people";
  if (kind === "alert") return "alerts";
  return kind.startsWith("process_") || kind === "child" ? "actors" : "nodes";
}

/**
 * The page that shows a changed resource, by the kind of resource.
 * @type {Record<string, (name: string) => Omit<Subject, "label">>}
 */
const PLACES = {
  processes: (name) => ({ page: "actors", query: { actor: name } }),
  sandboxes: (name) => ({ page: "lab", query: { sandbox: name } }),
  nodes: (name) => ({ page: "cluster", query: { node: name } }),
  traces: (name) => ({ page: "traces", query: { trace: name } }),
};

/**
 * The link target of an event. For a mutating request, it is the changed resource, not the form
 * that would repeat the request.
 * @param {Change} change @returns {Subject | undefined}
 */
export function subjectOf(change) {
  const { kind, node, pid, id, name, type, operation, path } = change;
  if (pid) return { label: name || type || pid, page: "actors", query: { actor: pid } };
  if (kind === "child") return { label: name, page: "actors", query: { name } };
  if (kind === "alert") return { label: "alerts", page: "health", query: { view: "alerts" } };
  if (kind.startsWith("sandbox_"))
    return { label: name || id, page: "lab", query: kind === "sandbox_deleted" ? {} : { sandbox: id } };
  if (node) return { label: node, page: "cluster", query: { node } };
  if (operation) {
    const thing = thingOf(change);
    const label = thing?.name ?? operation;
    if (path?.startsWith("/api/v1/simulation"))
      return { label, page: "lab", query: { simulated: "", ...(thing && { node: thing.name }) } };
    const isGone = operation === "sandbox.delete";
    const place = thing && !isGone && PLACES[thing.kind]?.(thing.name);
    if (place) return { label, ...place };
    return /^(sandbox|fault|trouble)\./.test(operation)
      ? { label, page: "lab", query: {} }
      : { label, page: "operations", query: { operation } };
  }
  return ["verdict", "voters", "split_brain", "split_brain_resolved"].includes(kind)
    ? { label: "nodes", page: "cluster", query: {} }
    : undefined;
}

/** The text of an event without its count: counts are summed up separately. @param {Change} change */
export const onceOf = (change, text = tell(change).text) => text.replace(often(change.times), "");

/** Total number of occurrences: one event may stand for several. @param {readonly Change[]} changes */
export const timesOf = (changes) => changes.reduce((sum, { times = 1 }) => sum + times, 0);

/**
 * Returns a key that is equal for events that differ only in numbers. Events of different nodes
 * (`node-1`, `node-2`) and changes to different resources have different keys.
 * @param {Change} change
 */
export const likeOf = (change) =>
  [
    change.kind,
    change.node,
    change.by,
    change.type || change.name,
    change.missing,
    change.lost_messages,
    change.voters,
    thingOf(change)?.name,
    onceOf(change).replace(/\d+(\.\d+)? ?(m?s|min|h)?\b/g, "#"),
  ].join(" ");

/** The reason why events before this one are missing. @param {Change} change */
export function gapOf({ kind, why }) {
  if (kind !== "events_missed") return undefined;
  /** @type {Record<string, string>} */
  const reasons = {
    restarted: "the node was restarted",
    other_node: "another node answers now, and numbers its events separately",
    forgotten: "the node no longer stores them",
  };
  return `Events are missing here: ${reasons[why] ?? String(why).replaceAll("_", " ")}.`;
}

const HEIGHTS = /** @type {Record<string, number>} */ ({
  critical: 1,
  down: 1,
  partitioned: 1,
  warning: 0.7,
  suspect: 0.7,
});

/** The relative height of an event in the timeline: the more severe, the higher. @param {string} state */
export const heightOf = (state) => HEIGHTS[state] ?? 0.35;

/** The longest time for which a node combines repeated events, in ms. */
const COMBINED_MS = 60_000;

/** Maximum number of marks for one combined event. */
const MARKS_MAX = 60;

/**
 * Spreads each combined event over the time since the one before it. A steady failure would otherwise seem to thin out.
 * @param {readonly { at: number, state: string, seen: string, change: Change }[]} events the newest first
 */
export function occurrences(events) {
  /** @type {Map<string, number>} */
  const lastAt = new Map();
  return events.toReversed().flatMap(({ at, state, seen, change }) => {
    const streak = [seen, change.kind, change.type, change.operation, change.step].join(" ");
    const covered = Math.min(COMBINED_MS, at - (lastAt.get(streak) ?? 0));
    lastAt.set(streak, at);
    const length = Math.min(MARKS_MAX, change.times ?? 1);
    return Array.from({ length }, (_, index) => ({ at: at - (covered * index) / length, state }));
  });
}

/**
 * Returns a lane of the timeline as SVG paths. Events at the same position are one stroke, as high
 * as the most severe of them.
 * @param {readonly { at: number, state: string }[]} events @param {number} from @param {number} to @param {number} width @param {number} height
 * @returns {{ state: "critical" | "warning" | "plain", path: string }[]}
 */
export function strokes(events, from, to, width, height) {
  /** @type {Map<number, number>} */
  const worst = new Map();
  for (const { at, state } of events) {
    if (at < from || at > to) continue;
    const x = Math.round(((at - from) / Math.max(1, to - from)) * (width - 2));
    worst.set(x, Math.max(worst.get(x) ?? 0, heightOf(state)));
  }
  return /** @type {const} */ ([
    ["critical", 1],
    ["warning", 0.7],
    ["plain", 0.35],
  ]).map(([state, share]) => ({
    state,
    path: [...worst]
      .filter(([, high]) => high === share)
      .map(([x]) => `M${x} ${height}v${-height * share}h2v${height * share}z`)
      .join(""),
  }));
}

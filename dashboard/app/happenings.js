/** Finds the moments at which something happened, for the marks of the rewind bar. Pure functions. */
import { likeOf, onceOf } from "./changes.js";
import { tell } from "./findings.js";

/** @typedef {{ at: number, level: "critical" | "warning" | "ok", text: string }} Happening */

/** The level for each state of an event. Events in other states are routine. @type {Record<string, Happening["level"]>} */
const EVENT_LEVELS = {
  critical: "critical",
  down: "critical",
  partitioned: "critical",
  warning: "warning",
  suspect: "warning",
};
const WORST_FIRST = ["critical", "warning", "ok"];

/**
 * Returns the starts of findings, the starts and ends of past alerts, and the first event of each kind that reports a problem.
 * @param {readonly import("./findings.js").Finding[]} findings
 * @param {readonly import("./types.d.ts").Alert[]} endedAlerts
 * @param {readonly import("./types.d.ts").ClusterEvent[]} events the newest first
 * @returns {Happening[]}
 */
export function happeningsOf(findings, endedAlerts, events) {
  const plain = (/** @type {string} */ summary) => summary.replaceAll("`", "");
  const all = [...findings, ...endedAlerts.map(({ finding, since }) => ({ ...finding, since }))];
  const starts = all.flatMap(({ since, level, summary }) =>
    since ? [{ at: Date.parse(since), level, text: `Began: ${plain(summary)}` }] : [],
  );
  const ends = endedAlerts.map(({ finding, ended_at_ms }) => ({
    at: ended_at_ms ?? 0,
    level: /** @type {const} */ ("ok"),
    text: `Ended: ${plain(finding.summary)}`,
  }));
  // An actor that fails every few seconds would otherwise cover the whole bar.
  const oldestOfEachKind = new Map(events.map((event) => [likeOf(event.change), event]));
  const reported = [...oldestOfEachKind.values()].flatMap(({ at, change }) => {
    const level = EVENT_LEVELS[tell(change).state];
    const isListedAbove = /** @type {string} */ (change.kind) === "alert";
    return level && !isListedAbove ? [{ at: Date.parse(at), level, text: onceOf(change) }] : [];
  });
  return [...starts, ...ends, ...reported];
}

/**
 * Combines the happenings between two moments into marks that do not touch each other. A mark has the worst level of
 * its happenings, and leads to the last of them, when all of them had happened.
 * @param {readonly Happening[]} happenings @param {number} from @param {number} to
 * @param {number} marksMax
 * @returns {(Happening & { firstAt: number })[]}
 */
export function marksOf(happenings, from, to, marksMax) {
  const distance = (to - from) / marksMax;
  /** @type {[Happening, ...Happening[]][]} */
  const groups = [];
  for (const happening of happenings.toSorted((one, other) => one.at - other.at)) {
    if (happening.at < from || happening.at > to) continue;
    const group = groups.at(-1);
    if (group && happening.at - group[0].at < distance) group.push(happening);
    else groups.push([happening]);
  }
  return groups.map((group) => {
    const [worst = group[0]] = group.toSorted(
      (one, other) => WORST_FIRST.indexOf(one.level) - WORST_FIRST.indexOf(other.level),
    );
    const text = group.length > 1 ? `${worst.text} (and ${group.length - 1} more)` : worst.text;
    return { firstAt: group[0].at, at: (group.at(-1) ?? worst).at, level: worst.level, text };
  });
}

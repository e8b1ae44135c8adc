/** What the Lab says about sandboxes: states, counts, times and files. Pure functions. */
import { clock, count, list, span } from "../format.js";

/**
 * @typedef {import("../types.d.ts").Sandbox} Sandbox
 * @typedef {import("../types.d.ts").Share} Share
 * @typedef {import("../types.d.ts").ChildRequest} Child
 * @typedef {{ node: string, level: string, word: string, running: number | undefined, wanted: number }} Part
 */

/** The mark of each state. Newer nodes may know others. @type {Record<string, string>} */
const LEVELS = { running: "ok", degraded: "warning", paused: "plain", failed: "critical" };

/** @param {Pick<Sandbox, "state">} sandbox */
export const levelOf = ({ state }) => LEVELS[state] ?? "plain";

/**
 * The actors on a node. Lists have no reports, so the number that runs is known only after an
 * actor has failed.
 * @param {Share} share @param {boolean} hasEnded true if the whole sandbox has failed, which ends all its actors
 * @returns {Part}
 */
export function partOf({ node, state, processes, failed, report }, hasEnded = false) {
  const wanted = report?.wanted ?? processes;
  if (hasEnded) return { node, wanted, running: 0, level: "plain", word: "ended" };
  if (state === "lost") return { node, wanted, running: 0, level: "critical", word: "lost" };
  if (state === "unreachable") return { node, wanted, running: undefined, level: "warning", word: "does not answer" };
  const running = report?.running ?? Math.max(0, processes - (failed ?? 0));
  if (report?.gave_up) return { node, wanted, running, level: "critical", word: "given up" };
  return running < wanted
    ? { node, wanted, running, level: "warning", word: "incomplete" }
    : { node, wanted, running, level: "ok", word: "running" };
}

/** "3", "2 of 3", or "? of 3" if the node does not answer. @param {Part} part */
export const partInWords = ({ running, wanted }) =>
  running === wanted ? count(wanted) : `${running === undefined ? "?" : count(running)} of ${count(wanted)}`;

const URGENCY = ["critical", "warning", "ok", "plain"];

/** The parts of a sandbox, those with problems first. @param {Pick<Sandbox, "shares" | "state">} sandbox */
export const partsOf = ({ shares, state }) =>
  shares
    .map((share) => partOf(share, state === "failed"))
    .toSorted((one, other) => URGENCY.indexOf(one.level) - URGENCY.indexOf(other.level));

/**
 * The active faults, each kind once: "delay on a and b since 14:03:05 UTC".
 * @param {Pick<Sandbox, "shares">} sandbox
 */
export const faultsInWords = ({ shares }) =>
  [
    ...Map.groupBy(
      shares.flatMap(({ report }) => report?.faults ?? []),
      ({ kind }) => kind,
    ),
  ].map(([kind, all]) => {
    const nodes = [...new Set(all.map(({ node }) => node))];
    return `${kind} on ${list(nodes)} since ${clock(Math.min(...all.map(({ at }) => Date.parse(at))))}`;
  });

/** Number of actors that should run. @param {Pick<Sandbox, "shares">} sandbox */
export const wantedIn = ({ shares }) => shares.reduce((sum, share) => sum + partOf(share).wanted, 0);

/** "58 min left" or "3 h old" @param {Pick<Sandbox, "created_at" | "expires_at">} sandbox @param {number} now */
export function ageInWords({ created_at, expires_at }, now) {
  const seconds = (/** @type {number} */ ms) => span(Math.max(0, Math.floor(ms / 1000)) * 1000);
  return expires_at ? `${seconds(Date.parse(expires_at) - now)} left` : `${seconds(now - Date.parse(created_at))} old`;
}

/** "counter × 3, tree" @param {readonly Child[]} children @returns {string} */
export const childrenInWords = (children) =>
  children.map(({ blueprint, count: n }) => (n === 1 ? blueprint : `${blueprint} × ${count(n)}`)).join(", ");

/** The blueprints that requests can name. Those of nested children are out of their reach. @param {readonly Child[]} children */
export const blueprintsOf = (children) => [...new Set(children.map(({ blueprint }) => blueprint))];

/**
 * The name of a child in requests: its blueprint, or its position if several have the same.
 * @param {readonly Child[]} children @param {number} i
 */
export function keyOfChild(children, i) {
  const blueprint = children[i]?.blueprint ?? "";
  return children.filter((each) => each.blueprint === blueprint).length === 1 ? blueprint : String(i);
}

/** The name of the file for a definition. Names of sandboxes may have any characters. @param {string} name */
export const fileNameOf = (name) =>
  `${
    name
      .replace(/[^\p{L}\p{N}._-]+/gu, "-")
      .replace(/^[-.]+|[-.]+$/g, "")
      .slice(0, 60) || "sandbox"
  }.json`;

/**
 * Reads a definition from the text of a file.
 * @param {string} text @param {(text: string) => unknown} parse @returns {Record<string, unknown>}
 */
export function readDefinition(text, parse = JSON.parse) {
  let value;
  try {
    value = parse(text.replace(/^\uFEFF/, "")); // some editors begin a file with a byte order mark
  } catch (error) {
    throw new Error(`The file is not valid JSON: ${/** @type {Error} */ (error).message}`);
  }
  if (typeof value !== "object" || value === null || Array.isArray(value) || !("children" in value || "name" in value))
    throw new Error("The file has no definition of a sandbox: `name` and `children` are missing.");
  return /** @type {Record<string, unknown>} */ (value);
}

/** True for a value that a form leaves out: it means the same as none. @param {unknown} value */
const isNothing = (value) =>
  value === null || value === undefined || (typeof value === "object" && Object.keys(value).length === 0);

/**
 * Paths of values that a form did not keep, so that nothing of a file is lost without notice.
 * @param {unknown} given @param {unknown} kept @param {string} path @returns {string[]}
 */
export function lostIn(given, kept, path = "") {
  if (isNothing(given)) return [];
  if (kept === undefined) return [path];
  if (typeof given !== "object" || typeof kept !== "object") return [];
  return Object.entries(/** @type {object} */ (given)).flatMap(([name, value]) =>
    lostIn(value, /** @type {any} */ (kept)?.[name], path ? `${path}.${name}` : name),
  );
}

/** "counter × 2, tree": what a node runs. Older nodes do not say. @param {readonly Child[]} children @param {readonly import("../types.d.ts").Assigned[]} plan */
export function placementInWords(children, plan = []) {
  const counts = new Map();
  for (const { child, count: n } of plan) counts.set(child, (counts.get(child) ?? 0) + n);
  return childrenInWords(
    [...counts]
      .toSorted(([one], [other]) => one - other)
      .flatMap(([i, n]) => (children[i] ? [{ .../** @type {Child} */ (children[i]), count: n }] : [])),
  );
}

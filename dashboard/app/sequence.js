/** Turns the events of a trace into rows and life lines. No browser needed. */
import { byName } from "./format.js";

/**
 * @typedef {import("./types.d.ts").TraceEvent & { cluster?: string }} TraceEvent
 * @typedef {{ pid: string, type: string, node: string, cluster?: string }} Party an actor that takes part; with a cluster, its node is `CLUSTER/NODE`
 * @typedef {object} Row one message with its outcome, or the start or end of an actor
 * @property {string} id
 * @property {"message" | "spawned" | "stopped"} kind
 * @property {number} index its place among all rows
 * @property {number} at µs since 1970, by the clock of its node
 * @property {string} title the name of the message, or the event
 * @property {Party=} from the sender; absent if it is not traced
 * @property {Party=} to the receiver
 * @property {number=} waited µs in the mailbox
 * @property {number=} took µs in the handler
 * @property {number=} replied µs from the start of the handler to its reply
 * @property {string=} error @property {string=} payload
 * @property {string=} request the W3C trace id: shared by all messages that one request causes
 * @property {string=} parent the message whose handler sent it
 * @property {number=} begin the row at which its handler began
 * @property {number=} end the row at which its handler ended; absent while it runs
 * @typedef {{ key: string, title: string, node: string, count: number }} Line a life line
 * @typedef {"actor" | "type" | "node"} By the grouping of life lines
 */

/** @param {string} pid */
const nodeOf = (pid) => pid.split(".")[0] ?? "";

/** Ids and names of nodes repeat between clusters. @param {string | undefined} cluster @param {string} name */
const within = (cluster, name) => (cluster ? `${cluster}/${name}` : name);

/** The label of an actor. Traces contain no names. @param {Party} party */
export const titleOf = ({ pid, type }) => `${type || "actor"} ${pid.split(".").at(-1)}`;

/** @param {readonly TraceEvent[]} events in order @returns {Row[]} */
export function rowsOf(events) {
  /** @type {Row[]} */
  const rows = [];
  /** @type {Map<string, Row>} */
  const messages = new Map();
  /** @type {Map<string, string>} */
  const types = new Map();
  for (const { cluster, pid, type } of events) if (pid && type) types.set(within(cluster, pid), type);
  /** @param {TraceEvent} event @param {string | null | undefined} pid @returns {Party | undefined} */
  const party = ({ cluster }, pid) =>
    pid
      ? {
          pid,
          type: types.get(within(cluster, pid)) ?? "",
          node: within(cluster, nodeOf(pid)),
          ...(cluster && { cluster }),
        }
      : undefined;
  /** @param {TraceEvent} event @param {Row["kind"]} kind @param {string} title @returns {Row} */
  const add = (event, kind, title) => {
    /** @type {Row} */
    const row = {
      id: event.span_id && kind === "message" ? event.span_id : `${within(event.cluster, event.node)} ${event.number}`,
      kind,
      title,
      index: rows.length,
      at: event.at_us,
    };
    if (event.trace_id) row.request = event.trace_id;
    if (event.parent_span_id) row.parent = event.parent_span_id;
    rows.push(row);
    return row;
  };
  for (const event of events) {
    if (event.kind === "spawned" || event.kind === "stopped") {
      const row = add(event, event.kind, event.kind === "spawned" ? "starts" : event.error ? "fails" : "ends");
      row.to = party(event, event.pid);
      row.from = messages.get(event.parent_span_id ?? "")?.to;
      if (event.error) row.error = event.error;
      continue;
    }
    const id = event.span_id ?? `${within(event.cluster, event.node)} ${event.number}`;
    const row = messages.get(id) ?? add(event, "message", event.message ?? "a message");
    messages.set(id, row);
    if (event.message) row.title = event.message;
    if (event.payload) row.payload = event.payload;
    if (event.kind === "sent") {
      row.from ??= party(event, event.pid);
      row.to ??= party(event, event.to);
      continue;
    }
    row.to = party(event, event.pid) ?? row.to;
    if (event.kind === "replied") row.replied = event.duration_us ?? 0;
    if (event.kind === "received") {
      row.waited = event.waited_us ?? undefined;
      row.begin = rows.length - 1;
    }
    if (event.kind === "handled" || event.kind === "failed") {
      row.took = event.duration_us ?? undefined;
      row.begin ??= row.index;
      row.end = rows.length - 1;
      if (event.kind === "failed") row.error = event.error ?? "its handler failed";
    }
  }
  for (const row of rows) row.from ??= messages.get(row.parent ?? "")?.to; // its handler sent it
  return rows;
}

/** @param {Party} party @param {By} by */
export const keyOf = (party, by) =>
  by === "actor" ? within(party.cluster, party.pid) : by === "node" ? party.node : `${party.node} ${party.type}`;

/**
 * The life lines, grouped by node. If there are more than `most`, the busiest keep their own and
 * the others share the last, whose key is "".
 * @param {readonly Row[]} rows @param {By} by @param {number} most @returns {Line[]}
 */
export function linesOf(rows, by, most) {
  /** @type {Map<string, Line>} */
  const all = new Map();
  for (const { from, to } of rows)
    for (const party of [from, to]) {
      if (!party) continue;
      const key = keyOf(party, by);
      const line = all.get(key) ?? {
        key,
        node: party.node,
        count: 0,
        title: by === "actor" ? titleOf(party) : by === "type" ? party.type || "actors" : party.node,
      };
      line.count++;
      all.set(key, line);
    }
  let kept = [...all.values()];
  if (kept.length > most) {
    const busiest = new Set(kept.toSorted((one, other) => other.count - one.count).slice(0, Math.max(1, most - 1)));
    const others = kept.length - busiest.size;
    kept = kept.filter((line) => busiest.has(line));
    return [...sorted(kept), { key: "", title: `${others} others`, node: "", count: 0 }];
  }
  return sorted(kept);
}

/** Groups lines by node, in order of appearance. @param {Line[]} lines */
const sorted = (lines) => lines.toSorted((one, other) => byName(one.node, other.node));

/** The most detailed grouping that fits. @param {readonly Row[]} rows @param {number} most @returns {By} */
export function finest(rows, most) {
  const fits = (/** @type {By} */ by) =>
    new Set(rows.flatMap(({ from, to }) => [from, to].flatMap((party) => (party ? keyOf(party, by) : [])))).size <=
    most;
  return fits("actor") ? "actor" : fits("type") ? "type" : "node";
}

/** The measurements that nodes keep of themselves: their titles, units and time ranges. Pure functions. */
import { byName, bytes, count, isUtc, partsOfTime, percent, rate, span } from "./format.js";

/**
 * @typedef {import("./types.d.ts").Series} Series
 * @typedef {import("./types.d.ts").MeasurementHistory} History
 * @typedef {import("./types.d.ts").SeriesHistory["unit"]} Unit
 * @typedef {readonly (number | null)[]} Line the values of one node, one for each step
 * @typedef {{ title: string, seconds: number, fine: number }} Range `fine`: nodes keep a value for each of these seconds
 */

/** The titles of all series. @type {Record<Series, string>} */
export const TITLES = {
  cpu_percent: "CPU",
  memory_bytes: "Memory",
  runtime_busy_percent: "Runtime busy",
  mailbox_messages: "Waiting messages",
  messages_per_s: "Messages handled",
  handler_p99_ms: "Handlers, p99",
  operations_per_s: "Operations",
  operation_errors_per_s: "Failed operations",
  operation_p99_ms: "Operations, p99",
  round_trip_ms: "Longest round trip",
  disk_percent: "Disk used",
  open_files_percent: "Open files",
  actors: "Actors",
  disk_free_bytes: "Free disk space",
  failures_per_s: "Failures of actors",
  frames_per_s: "Frames sent to nodes",
  gossip_nodes: "Nodes known from gossip",
  load: "Load of the machine",
  memory_percent: "Memory of the machine used",
  open_files: "Number of open files",
  received_bytes_per_s: "Received by the machine",
  restarts_per_s: "Restarts of actors",
  runtime_delay_ms: "Delay of tasks",
  runtime_queue: "Tasks that wait for a thread",
  runtime_tasks: "Tasks",
  sent_bytes_per_s: "Sent by the machine",
  threads: "Threads",
};

/** The series that the page shows by default. */
export const IMPORTANT = /** @type {Series[]} */ (Object.keys(TITLES).slice(0, 12));

/** The same without a cluster, where most operations are those of the dashboard itself. @type {Series[]} */
export const IMPORTANT_FOR_ACTORS = [
  "actors",
  "messages_per_s",
  "handler_p99_ms",
  "failures_per_s",
  "cpu_percent",
  "memory_bytes",
  "runtime_tasks",
  "open_files",
  "runtime_busy_percent",
  "runtime_delay_ms",
  "threads",
  "memory_percent",
  "mailbox_messages",
];

const KNOWN = new Set(Object.keys(TITLES));
/** The series in a text such as `load,threads`; unknown names are left out. @param {string | undefined} text */
export const seriesIn = (text) => /** @type {Series[]} */ ((text ?? "").split(",").filter((name) => KNOWN.has(name)));

/** @type {Record<string, Range>} */
export const RANGES = {
  "15m": { title: "15 min", seconds: 900, fine: 1 },
  "1h": { title: "1 h", seconds: 3600, fine: 10 },
  "6h": { title: "6 h", seconds: 21_600, fine: 60 },
  "24h": { title: "24 h", seconds: 86_400, fine: 60 },
  "7d": { title: "7 days", seconds: 604_800, fine: 60 },
};

const POINTS_MAX = 360; // steps of a chart
const VALUES_MAX = 400_000; // of an answer: with hundreds of nodes, the steps are longer

/**
 * Length of a step in seconds, so that a request for this many lines stays small.
 * @param {Range} range @param {number} lines
 */
export function stepOf({ seconds, fine }, lines) {
  const points = Math.max(20, Math.min(POINTS_MAX, Math.floor(VALUES_MAX / Math.max(1, lines))));
  return Math.ceil(seconds / points / fine) * fine;
}

/** The time after the last step, in ms. @param {History} history */
export const endOf = ({ from_ms, step_s, series }) => from_ms + (series[0]?.all.length ?? 0) * step_s * 1000;

/**
 * Appends newer steps to a history, and drops those before `from_ms`. Steps that both have are those
 * of `next`. If they do not fit together, the result is `next`.
 * @param {History | undefined} known @param {History} next @param {number} from_ms @returns {History}
 */
export function extended(known, next, from_ms) {
  const step = next.step_s * 1000;
  const kept = known ? (next.from_ms - known.from_ms) / step : -1;
  if (!known || known.step_s !== next.step_s || kept < 0 || !Number.isInteger(kept) || next.from_ms > endOf(known))
    return next;
  const dropped = Math.min(kept, Math.max(0, Math.ceil((from_ms - known.from_ms) / step)));
  const length = next.series[0]?.all.length ?? 0;
  /** @param {Line | undefined} old @param {Line | undefined} fresh */
  const join = (old, fresh) => [
    ...(old?.slice(dropped, kept) ?? new Array(kept - dropped).fill(null)),
    ...(fresh ?? new Array(length).fill(null)),
  ];
  const before = new Map(known.series.map((series) => [series.name, series]));
  const series = next.series.map((fresh) => {
    const old = before.get(fresh.name);
    const names = Object.keys({ ...old?.nodes, ...fresh.nodes }).sort(byName);
    const nodes = Object.fromEntries(names.map((name) => [name, join(old?.nodes[name], fresh.nodes[name])]));
    return { ...fresh, nodes, all: join(old?.all, fresh.all) };
  });
  return { ...next, from_ms: known.from_ms + dropped * step, series };
}

const SHOWN_STEPS_MIN = 30;

/**
 * The history from its first value on: nodes that have just started would fill only the end of a chart.
 * @param {History} history @returns {History}
 */
export function withoutEmptyStart(history) {
  const firsts = history.series.map(({ all }) => all.findIndex((value) => value !== null)).filter((at) => at >= 0);
  const dropped = Math.min(...firsts, (history.series[0]?.all.length ?? 0) - SHOWN_STEPS_MIN);
  if (dropped <= 0) return history;
  const series = history.series.map((each) => ({
    ...each,
    all: each.all.slice(dropped),
    nodes: Object.fromEntries(Object.entries(each.nodes).map(([name, line]) => [name, line.slice(dropped)])),
  }));
  return { ...history, from_ms: history.from_ms + dropped * history.step_s * 1000, series };
}

/** True if at least one value is known. @param {Line} line */
export const hasValues = (line) => line.some((value) => value !== null);

/** A calm node measures itself every ten seconds. A longer time without a value is a gap. */
const GAP_MS = 21_000;
/** Number of steps without a value that are not yet a gap. @param {number} step_s */
export const reachOf = (step_s) => Math.max(0, Math.floor(GAP_MS / 1000 / step_s) - 1);

/**
 * The parts of a line between its gaps, each as a list of steps with a value.
 * @param {Line} line @param {number} reach @returns {number[][]}
 */
export function partsOf(line, reach) {
  /** @type {number[][]} */
  const parts = [];
  let last = -Infinity;
  line.forEach((value, step) => {
    if (value === null) return;
    if (step - last > reach + 1) parts.push([]);
    parts.at(-1)?.push(step);
    last = step;
  });
  return parts;
}

/**
 * The value at a step, or the last one before it that still counts.
 * @param {Line | undefined} line @param {number} step @param {number} reach
 */
export function valueAt(line, step, reach) {
  for (let at = step; at >= Math.max(0, step - reach); at--) {
    const value = line?.[at];
    if (value !== null && value !== undefined) return value;
  }
  return null;
}

/** @param {number | null} value @param {Unit} unit */
export function written(value, unit) {
  if (value === null) return "–";
  if (unit === "percent") return percent(value / 100);
  if (unit === "bytes") return bytes(value);
  if (unit === "bytes_per_s") return value < 1e6 ? `${Math.round(value / 1000)} KB/s` : `${bytes(value)}/s`;
  if (unit === "ms") return span(value);
  return `${Number.isInteger(value) ? count(value) : rate(value)}${unit === "per_s" ? "/s" : ""}`;
}

/** The upper end of an axis that begins at 0: a round number, with a line at its half. @param {number} most @param {Unit} unit */
export function topOf(most, unit) {
  if (!(most > 0)) return unit === "percent" ? 10 : unit === "bytes" ? 1e6 : 1;
  const size = 10 ** Math.floor(Math.log10(most));
  const top = ([1, 2, 4, 6, 8, 10].find((each) => most <= each * size * 1.0001) ?? 10) * size;
  return unit === "bytes" ? Math.max(top, 2e6) : top;
}

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const STEPS = [MINUTE, 2 * MINUTE, 5 * MINUTE, 15 * MINUTE, HOUR, 3 * HOUR, 6 * HOUR, 12 * HOUR, 24 * HOUR, 48 * HOUR];

/**
 * Round times of the chosen zone between two moments, at most `most`, with their texts.
 * @param {number} from @param {number} to @param {number} most @returns {{ at: number, text: string }[]}
 */
export function timesOf(from, to, most) {
  const step = STEPS.find((each) => (to - from) / each <= most) ?? 7 * 24 * HOUR;
  const offset = isUtc.value ? 0 : new Date(from).getTimezoneOffset() * MINUTE;
  const write = (/** @type {number} */ at) => partsOfTime(at)[step < 24 * HOUR ? "minute" : "date"];
  const all = [];
  for (let at = Math.ceil((from - offset) / step) * step + offset; at <= to; at += step)
    all.push({ at, text: write(at) });
  return all;
}

/** The unit of a threshold, as the last part of its name says it. @param {string} name */
export const unitOf = (name) => ({ ms: "ms", s: "s", percent: "%", mb: "MB" })[name.split("_").at(-1) ?? ""] ?? "";

/** @param {number} value @param {string} name */
export function writtenOf(value, name) {
  const unit = unitOf(name);
  if (unit === "%" || unit === "MB") return `${count(value)} ${unit}`;
  return unit ? span(unit === "s" ? value * 1000 : value) : count(value);
}

/** Names that say little without their description. @type {Record<string, string>} */
const THRESHOLDS = {
  handling_ms: "Duration of a handler",
  memory_percent: "Memory used",
  disk_percent: "Disk used",
  operation_errors_percent: "Failed operations",
  operation_slow_percent: "Slow operations",
  alert_after_s: "Start of an alert",
  alert_ends_after_s: "End of an alert",
};

/** The name as text: `open_files_percent` is "Open files". @param {string} name */
export const titleOf = (name) =>
  THRESHOLDS[name] ??
  name
    .replace(/_(ms|s|percent|mb)$/, "")
    .replace(/^./, (letter) => letter.toUpperCase())
    .replaceAll("_", " ");

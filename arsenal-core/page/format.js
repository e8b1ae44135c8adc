/** Formats numbers, times and names. Unknown values are a dash, never zero. */
import { cell } from "./view.js";

// The first use of `Intl` loads its data, which would delay the start of a page.
/** @template T @param {() => T} make */
function once(make) {
  /** @type {T | undefined} */
  let cached;
  return () => (cached ??= make());
}
const whole = once(() => new Intl.NumberFormat("en", { maximumFractionDigits: 0 }));
const short = once(() => new Intl.NumberFormat("en", { notation: "compact", maximumFractionDigits: 1 }));
const collator = once(() => new Intl.Collator("en", { numeric: true }));
export const UNKNOWN = "–";

/** @typedef {number | null | undefined} Maybe */

/** @param {Maybe} n */
export const count = (n) => (n == null ? UNKNOWN : n < 100_000 ? whole().format(n) : short().format(n));

/** @param {Maybe} n */
export const rate = (n) => (n == null ? UNKNOWN : n === 0 ? "0" : n < 0.1 ? "<0.1" : n < 10 ? n.toFixed(1) : count(n));

/** @param {Maybe} share */
export const percent = (share) =>
  share == null
    ? UNKNOWN
    : share === 0
      ? "0 %"
      : share < 0.001
        ? "<0.1 %"
        : `${(share * 100).toFixed(share < 0.1 ? 1 : 0)} %`;

/** @param {Maybe} n */
export const bytes = (n) =>
  n == null ? UNKNOWN : n < 1e9 ? `${Math.round(n / 1e6)} MB` : `${(n / 1e9).toFixed(1)} GB`;

/** A duration in a single unit. @param {Maybe} ms */
export function span(ms) {
  if (ms == null) return UNKNOWN;
  if (ms === 0) return "0 s";
  if (ms < 1) return `${Math.round(ms * 1000)} µs`;
  if (ms < 1000) return `${ms < 10 ? ms.toFixed(1) : Math.round(ms)} ms`;
  const s = ms / 1000;
  if (s < 90) return `${s < 10 ? Number(s.toFixed(1)) : Math.round(s)} s`;
  if (s < 5400) return `${Math.round(s / 60)} min`;
  return s < 129_600 ? `${Math.round(s / 3600)} h` : `${Math.round(s / 86_400)} d`;
}

/** The length in ms of each unit of a typed duration, the longest first. @type {Record<string, number>} */
export const UNIT_MS = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 };

/** Writes a duration exactly, as people type it: `500ms`, `90s`, `7d`. @param {number} ms */
export function typedDuration(ms) {
  if (ms === 0) return "0s";
  const [unit, length] = Object.entries(UNIT_MS).find(([, length]) => ms % length === 0) ?? ["ms", 1];
  return `${ms / length}${unit}`;
}

/**
 * Returns the milliseconds of a duration such as `30s` or `1h 30m`, or `undefined` if the text is no duration. Every
 * number but a single 0 needs a unit.
 * @param {string} text
 */
export function parseDuration(text) {
  const PART = /(\d+(?:\.\d+)?) *(ms|s|min|m|h|d) */g;
  const trimmed = text.trim();
  if (trimmed === "0") return 0;
  if (trimmed === "" || trimmed.replace(PART, "") !== "") return undefined;
  // `span` writes minutes as `min`, so a reader may type that.
  const lengthOf = (unit = "") => UNIT_MS[unit === "min" ? "m" : unit] ?? 0;
  const parts = [...trimmed.matchAll(PART)].map(([, amount, unit]) => Number(amount) * lengthOf(unit));
  return Math.round(parts.reduce((sum, part) => sum + part));
}

/** @typedef {string | number | Date} Time */

const ZONE_KEY = "arsenal-zone";
/** True if times are shown in UTC, and false for the zone of the browser. Whatever formats a time reads this cell. */
export const isUtc = cell(globalThis.document !== undefined && localStorage.getItem(ZONE_KEY) === "utc");

/** Switches between UTC and local time, and stores the choice. */
export function switchZone() {
  isUtc.value = !isUtc.peek();
  localStorage.setItem(ZONE_KEY, isUtc.peek() ? "utc" : "local");
}

/** Returns the minutes by which the chosen zone is ahead of UTC at a time. @param {Time} at */
export const offsetAt = (at) => (isUtc.value ? 0 : -new Date(at).getTimezoneOffset());

/** Names the chosen zone at a time: `UTC`, `UTC+1`, `UTC-3:30`. @param {Time} at */
export function zoneAt(at) {
  const offset = offsetAt(at);
  if (offset === 0) return "UTC";
  const hours = Math.floor(Math.abs(offset) / 60);
  const minutes = Math.abs(offset) % 60;
  return `UTC${offset < 0 ? "-" : "+"}${hours}${minutes ? `:${String(minutes).padStart(2, "0")}` : ""}`;
}

/**
 * Returns the parts of a time in the chosen zone. They are for the ticks of an axis and the cells of a column, whose
 * head names the zone once.
 * @param {Time} at
 */
export function partsOfTime(at) {
  // `toJSON` returns null for an invalid date, where `toISOString` would throw.
  const text = new Date(new Date(at).getTime() + offsetAt(at) * 60_000).toJSON() ?? "";
  return { date: text.slice(0, 10), minute: text.slice(11, 16), second: text.slice(11, 19), ms: text.slice(11, 23) };
}

/**
 * Writes a time with its date and its zone: `2027-01-05 09:30:12 UTC+1`.
 * @param {Time} at
 * @param {"minute" | "second" | "ms"} precision
 */
export function dateAndTime(at, precision = "second") {
  const parts = partsOfTime(at);
  return parts.date ? `${parts.date} ${parts[precision]} ${zoneAt(at)}` : UNKNOWN;
}

/**
 * Writes a time like `dateAndTime`, but leaves out the date if it is today's.
 * @param {Time} at
 * @param {"minute" | "second" | "ms"} precision
 */
export const clock = (at, precision = "second") =>
  dateAndTime(at, precision).replace(`${partsOfTime(Date.now()).date} `, "");

/** The time since `at`, in whole seconds. @param {string | number | undefined | null} at @param {number} now */
export const ago = (at, now) =>
  at ? span(Math.max(0, Math.floor((now - new Date(at).getTime()) / 1000)) * 1000) : UNKNOWN;

/** "a, b and 3 more" @param {readonly string[]} names @param {number} most */
export function list(names, most = 4) {
  if (names.length > most) return `${names.slice(0, most - 1).join(", ")} and ${names.length - most + 1} more`;
  return names.length < 2 ? (names[0] ?? "") : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
}

/** Turns a clause of the server into a sentence. @param {string} text */
export const asSentence = (text) =>
  text.replace(/^[a-z]+(?= )/, (word) => word.charAt(0).toUpperCase() + word.slice(1)).replace(/[^.!?]$/, "$&.");

/** "1 actor", "3 actors" @param {number} n @param {string} one @param {string} many */
export const many = (n, one, many = `${one}s`) => `${count(n)} ${n === 1 ? one : many}`;

/** Compares names in natural order: n2 comes before n10. @param {string} one @param {string} other */
export const byName = (one, other) => collator().compare(one, other);

/** The words of the fields of a form: their labels, and their durations as people type them. Pure functions. */
import { parseDuration, typedDuration, UNIT_MS } from "./format.js";
import { unitOf } from "./reference/columns.js";
import { DURATION_FLAGS } from "./reference/vocabulary.js";
import { brief, numberOf, ruleOf } from "./shapes.js";

/** @typedef {import("./shapes.js").Schema} Schema */
/** @typedef {{ name: string, isBuiltIn?: boolean | undefined }} Named a field; `isBuiltIn` if Arsenal defines it, and not the program */

/** The labels of those fields of built-in operations whose names are no words. @type {Record<string, string>} */
const BUILT_IN_LABELS = {
  cpu_percent: "CPU (%)",
  memory_mib: "Memory (MiB)",
  min_ms: "At least",
  of_node: "Only the node",
  pid: "Actor id",
  rate_hz: "Samples per second",
  sha256: "SHA-256",
  time_to_live_s: "Time to live",
  ttl: "Time to live",
};
/** Matches the names of numbers that have the unit of a duration, but are moments. */
const MOMENT_NAME = /(^|_)(at|from|to|since|until|time|timestamp)_m?s$/;
/** @type {Record<string, string>} */
const UNIT_NAMES = { ms: "milliseconds", s: "seconds", m: "minutes" };

/**
 * Returns the unit of a number that is a duration, and `undefined` for any other field.
 * @param {Named} field
 * @param {Schema} schema resolved
 */
export function durationUnitOf({ name, isBuiltIn }, schema) {
  if (schema.type !== "integer" && schema.type !== "number") return undefined;
  const unit = (isBuiltIn && DURATION_FLAGS[name]?.unit) || unitOf(name, schema);
  return unit in UNIT_NAMES && !MOMENT_NAME.test(name) ? unit : undefined;
}

/** Splits a name in snake case or camel case into words. @param {string} name */
export const wordsOf = (name) =>
  name.replaceAll("_", " ").replace(/(?<=[a-z])[A-Z](?=[a-z])/g, (letter) => ` ${letter.toLowerCase()}`);

/**
 * Returns the label of a field. That of a duration has no unit, because the value has one.
 * @param {Named} field
 * @param {Schema} schema resolved
 */
export function labelOf(field, schema) {
  const { name, isBuiltIn } = field;
  if (isBuiltIn && Object.hasOwn(BUILT_IN_LABELS, name)) return BUILT_IN_LABELS[name] ?? name;
  const isDuration = durationUnitOf(field, schema) !== undefined;
  const flagWords = isBuiltIn && isDuration ? DURATION_FLAGS[name]?.flag.replaceAll("-", " ") : undefined;
  const words = flagWords ?? wordsOf(isDuration ? name.replace(/_m?s$/, "") : name);
  return words.replace(/^[a-z]/, (letter) => letter.toUpperCase());
}

/** Writes a number of units as a duration. @param {number} amount @param {string} unit */
export const durationText = (amount, unit) => typedDuration(amount * (UNIT_MS[unit] ?? 1));

/**
 * Returns the number of units in a typed duration. A number without a unit is in the unit of the field, as in the API.
 * Any other text is returned unchanged, so that the server refuses it.
 * @param {string} text
 * @param {string} unit
 */
export function amountOf(text, unit) {
  const ms = parseDuration(text);
  return ms === undefined ? numberOf(text) : ms / (UNIT_MS[unit] ?? 1);
}

/**
 * Says what is wrong with a duration. The server would name the limits as numbers, which the reader has not typed.
 * @param {unknown} amount
 * @param {string} unit
 * @param {Schema} schema resolved
 */
export function durationFault(amount, unit, schema) {
  if (typeof amount === "string") return "must be a duration, such as `500ms`, `30s` or `1h 30m`";
  if (typeof amount !== "number") return undefined;
  const range = ruleOf(schema, (limit) => durationText(limit, unit));
  if (range && (amount < schema.minimum || amount > schema.maximum)) return `must be ${range}`;
  if (schema.type === "integer" && !Number.isInteger(amount)) return `must be a whole number of ${UNIT_NAMES[unit]}`;
  return undefined;
}

/**
 * Returns the texts below an input: the first sentence of its description, and its limits with its default.
 * @param {Named} field
 * @param {Schema} schema resolved
 */
export function aboutOf(field, schema) {
  const unit = durationUnitOf(field, schema);
  const write = (/** @type {unknown} */ value) => {
    if (typeof value === "boolean") return value ? "yes" : "no";
    return unit && typeof value === "number" ? durationText(value, unit) : String(value);
  };
  const hasDefault = "default" in schema && typeof schema.default !== "object";
  const limits = [ruleOf(schema, write), hasDefault && `default ${write(schema.default)}`].filter(Boolean).join(", ");
  const sentence = brief(schema.description);
  if (!unit) return { sentence, limits };
  // The description names the unit of the JSON number, which the input does not ask for.
  const withoutUnit = sentence.replace(/,? in (ms|milliseconds|seconds|minutes)\b/, "");
  const repeatsLabel = withoutUnit === `${labelOf(field, schema)}.`;
  return { sentence: repeatsLabel ? "" : withoutUnit, limits: limits || "such as 30s or 5m" };
}

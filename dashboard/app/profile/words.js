/** The texts for the kinds of profiles and for their numbers. Pure functions. */
import { bytes, span } from "../format.js";

/**
 * The name of each kind of profile, and the question that the kind answers.
 * @type {Record<string, { name: string, answers: string }>}
 */
export const KINDS = {
  cpu: { name: "CPU", answers: "Which functions use the processor?" },
  waits: { name: "Waits", answers: "At which lines do handlers and operations wait for locks, replies or sockets?" },
  busy: { name: "Busy", answers: "Which actors keep threads busy, and which supervisors do they belong to?" },
  allocations: { name: "Memory", answers: "Which functions allocate memory?" },
};

/**
 * Formats the value of a stack, which is in bytes for allocations and otherwise in microseconds.
 * @param {number} value
 * @param {string} kind
 */
export const amount = (value, kind) => (kind === "allocations" ? bytes(value) : span(value / 1000));

/**
 * Formats a part of a whole as a percentage with one decimal.
 * @param {number} part
 * @param {number} whole
 */
export const shareOf = (part, whole) => `${((100 * part) / (whole || 1)).toFixed(1)} %`;

/**
 * Returns the title of a profile, or else a name made of its kind and its filters.
 * @param {import("../types.d.ts").ProfileSummary} summary
 */
export function nameOfProfile({ title, kind, type, sandbox, operation }) {
  const subject = [type, sandbox, operation].filter(Boolean).join(" in ");
  return title ?? `${KINDS[kind]?.name ?? kind}${subject ? ` of ${subject}` : ""}`;
}

/**
 * Returns the legend that is shown below a flame graph.
 * @param {string} kind
 * @param {boolean} isOfCallers
 * @param {boolean} isCompared
 */
export function legendOf(kind, isOfCallers, isCompared) {
  if (isCompared)
    return "A red box has a larger share than in the baseline, and a blue box a smaller one. A stronger colour means a larger difference.";
  if (kind === "busy")
    return "The width of a box is its share of the total. The box above an actor is its supervisor. Click a box to zoom in.";
  const waitsNote = kind === "waits" ? " The times of all handlers add up. An olive box says what is waited for." : "";
  return `The width of a box is its share of the total, and the box ${isOfCallers ? "below" : "above"} it is its caller.${waitsNote} Actors, messages and operations are teal, your code is blue, and libraries are grey. Click a box to zoom in.`;
}

/** The words for the kinds of profiles and their numbers. Pure. */
import { bytes, span } from "../format.js";

/** @type {Record<string, { name: string, answers: string }>} */
export const KINDS = {
  cpu: { name: "CPU", answers: "Which functions use the processor?" },
  waits: { name: "Waits", answers: "At which lines do handlers and operations wait: for locks, replies, sockets?" },
  busy: { name: "Busy", answers: "Which actors keep threads busy, below which supervisors?" },
  allocations: { name: "Memory", answers: "Which functions allocate? The program needs Arsenal's allocator." },
};

/** A value of a stack with its unit. @param {number} value @param {string} kind */
export const amount = (value, kind) => (kind === "allocations" ? bytes(value) : span(value / 1000));

/** A part of a whole, to a tenth of a percent. @param {number} part @param {number} whole */
export const shareOf = (part, whole) => `${((100 * part) / (whole || 1)).toFixed(1)} %`;

/** @param {import("../types.d.ts").ProfileSummary} summary */
export function nameOfProfile({ title, kind, type, sandbox, operation }) {
  const subject = [type, sandbox, operation].filter(Boolean).join(" in ");
  return title ?? `${KINDS[kind]?.name ?? kind}${subject ? ` of ${subject}` : ""}`;
}

/** The sentences below a graph. @param {string} kind @param {boolean} isOfCallers @param {boolean} isCompared */
export function legendOf(kind, isOfCallers, isCompared) {
  if (isCompared) return "Red has a larger share than in the baseline, blue a smaller one; the stronger, the more.";
  if (kind === "busy") return "Width is share; an actor is supervised by the one above it. Click a box to zoom in.";
  const sum = kind === "waits" ? " The times of all handlers add up. Olive is the kind of a wait." : "";
  return `Width is share; a box is called by the one ${isOfCallers ? "below" : "above"} it.${sum} Teal is an actor, message or operation, blue your code, grey a library. Click a box to zoom in.`;
}

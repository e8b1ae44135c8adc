/** The dashboard's additions to the forms and answers that it shares with `/docs`, which has its own `host.js`. */
import { choose } from "./place.js";

export { decidedBy, offersOf, schemaFor, sourceOf } from "./offers.js";

const PID_PATTERN = /^[a-z0-9][a-z0-9-]*\.\d{9,}\.\d+$/;

/** Returns the action for a click on a text in an answer: an actor id opens its actor. @param {string} text */
export const actionOf = (text) =>
  PID_PATTERN.test(text) ? { title: "Open this actor", go: () => choose({ actor: text }) } : undefined;

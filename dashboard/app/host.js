/** What the dashboard adds to the forms and answers that it shares with `/docs`, which has a `host.js` of its own. */
import { choose } from "./place.js";

export { decidedBy, offersOf, schemaFor, sourceOf } from "./offers.js";

const PID = /^[a-z0-9][a-z0-9-]*\.\d{9,}\.\d+$/;

/** An id in an answer opens its actor. @param {string} text */
export const actionOf = (text) =>
  PID.test(text) ? { title: "Open this actor", go: () => choose({ actor: text }) } : undefined;

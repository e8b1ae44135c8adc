/** A field for a duration, which people type as `30s` or `2h`. */
import { parseDuration, typedDuration } from "./format.js";
import { cell, html } from "./view.js";

const HINT = "Write a duration with its unit, such as 500ms, 30s, 5m, 2h or 7d.";

/**
 * Returns the field, and a cell with its value in ms. The value is `undefined` while the text is no duration.
 * @param {number} initialMs
 */
export function durationField(initialMs) {
  const ms = cell(/** @type {number | undefined} */ (initialMs));
  /** @param {{ target: HTMLInputElement }} event */
  const read = ({ target }) => (ms.value = parseDuration(target.value));
  const view = html`<input class="duration" type="text" required spellcheck="false" autocomplete="off" title=${HINT} aria-invalid=${() => String(ms.value === undefined)} .value=${typedDuration(initialMs)} @input=${read}>`;
  return { ms, view };
}

/** Renders the reason why a form with an unreadable duration has no button. */
export const durationHint = () => html`<p class="note hint" role="status">${HINT}</p>`;

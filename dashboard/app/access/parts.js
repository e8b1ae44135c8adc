/** What the tokens and the audit share. */
import { catalogue, hasBuiltIn } from "../catalogue.js";
import { OTHER } from "../clusters/chosen.js";
import { refusedNote } from "../parts.js";
import { choose, place } from "../place.js";
import { caller, readRefusal } from "../session.js";
import { loadSheet } from "../sheets.js";
import { html, untracked } from "../view.js";

await loadSheet("access");

/**
 * Shows a view only to a caller who may read it, so that no visit leaves a refusal in the audit. Another
 * caller gets a new view.
 * @param {string} operation that the view reads @param {import("../session.js").Role} access its role
 * @param {string} what the things that it lists @param {() => unknown} view
 */
export const guarded = (operation, access, what, view) =>
  html`${() => {
    const isOffered = hasBuiltIn(operation);
    if (isOffered === false) return absent(operation.split(".")[0], what);
    if (!isOffered || !caller.value) return html`<p class="empty waiting">Loading …</p>`;
    const refused = readRefusal(access, operation);
    return refused ? html`<p>${refusedNote(refused)}</p>` : untracked(view);
  }}`;

/** @param {string | undefined} tag @param {string} what */
const absent = (tag, what) =>
  catalogue.index.value?.operations.some(({ name, is_own }) => is_own && name.startsWith(`${tag}.`))
    ? html`<p class="empty">This program has operations of its own with the tag <code>${tag}</code>. They replace those for ${what}.</p>`
    : OTHER
      ? html`<p class="empty">Not in this version of <bdi>${OTHER}</bdi>, or it has no data directory for ${what}.</p>`
      : html`<p class="empty">This program has no data directory for ${what}. Start it with a folder in <code>ARSENAL_DATA_DIR</code>.</p>`;

/**
 * Buttons for a filter in the address.
 * @param {string} title @param {string} name @param {Record<string, string>} values with their titles
 */
export const choice = (title, name, values) => html`
  <span class="choice" role="group" aria-label=${title}>${Object.entries({ "": "All", ...values }).map(
    ([value, text]) =>
      html`<button aria-pressed=${() => String((place.value.query[name] ?? "") === value)} @click=${() => choose({ [name]: value || undefined })}>${text}</button>`,
  )}</span>`;

/** A date with its time. @param {string} at */
export const moment = (at) =>
  html`<time datetime=${at} title=${at}>${new Date(at).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "medium" })}</time>`;

/** Components that the page of the tokens and the view of the audit log share. */
import { catalogue, hasBuiltIn } from "../catalogue.js";
import { OTHER } from "../clusters/chosen.js";
import { dateAndTime } from "../format.js";
import { refusedNote } from "../parts.js";
import { choose, place } from "../place.js";
import { caller, readRefusal } from "../session.js";
import { loadSheet } from "../sheets.js";
import { html, untracked } from "../view.js";

await loadSheet("access");

/**
 * Renders a view only if the caller may read its data, so that a mere visit leaves no refusal in the audit log. The
 * view is built again when the caller changes.
 * @param {string} operation the operation that the view calls
 * @param {import("../session.js").Role} access the role that the operation requires
 * @param {string} subject the name of the listed things, such as "named tokens"
 * @param {() => unknown} view
 */
export const guarded = (operation, access, subject, view) =>
  html`${() => {
    const isOffered = hasBuiltIn(operation);
    if (isOffered === false) return unavailableNote(operation.split(".")[0], subject);
    if (!isOffered || !caller.value) return html`<p class="empty waiting">Loading …</p>`;
    const refused = readRefusal(access, operation);
    return refused ? html`<p>${refusedNote(refused)}</p>` : untracked(view);
  }}`;

/**
 * Explains why the program does not have the built-in operations with this tag.
 * @param {string | undefined} tag
 * @param {string} subject
 */
function unavailableNote(tag, subject) {
  const operations = catalogue.index.value?.operations;
  const isReplaced = operations?.some(({ name, is_own }) => is_own && name.startsWith(`${tag}.`));
  if (isReplaced)
    return html`<p class="empty">This program has operations of its own with the tag <code>${tag}</code>. They replace Arsenal's operations for ${subject}.</p>`;
  if (OTHER)
    return html`<p class="empty"><bdi>${OTHER}</bdi> runs a version without ${subject}, or has no data directory to keep ${subject} in.</p>`;
  return html`<p class="empty">This program has no data directory to keep ${subject} in. Set <code>ARSENAL_DATA_DIR</code> to a folder, and start the program again.</p>`;
}

/**
 * Renders a group of buttons that set the filter `name` in the address.
 * @param {string} title
 * @param {string} name
 * @param {Record<string, string>} values the title of each value
 */
export const choice = (title, name, values) => html`
  <span class="choice" role="group" aria-label=${title}>${Object.entries({ "": "All", ...values }).map(
    ([value, text]) =>
      html`<button aria-pressed=${() => String((place.value.query[name] ?? "") === value)} @click=${() => choose({ [name]: value || undefined })}>${text}</button>`,
  )}</span>`;

/** Renders a timestamp with its date and its zone. @param {string} timestamp */
export const moment = (timestamp) =>
  html`<time datetime=${timestamp} title=${timestamp}>${() => dateAndTime(timestamp)}</time>`;

/** Descriptions, which are doc comments: paragraphs, lists and code of Markdown. All else stays text. */
import { prose } from "../notes.js";
import { html } from "../view.js";

/** @param {string | undefined} text */
export const paragraphs = (text = "") =>
  text.split(/^```.*\n?/m).flatMap((part, i) =>
    i % 2
      ? html`<pre tabindex="0">${part.trimEnd()}</pre>`
      : part
          .split(/\n{2,}/)
          .map((each) => each.trim())
          .filter(Boolean)
          .map(block),
  );

/** @param {string} text */
function block(text) {
  if (text.startsWith("|")) return html`<pre tabindex="0">${text}</pre>`;
  if (/^#+ .*$/.test(text)) return html`<p><b>${prose(text.replace(/^#+ /, ""))}</b></p>`;
  const [first, ...items] = text.split(/^[*-] /m);
  return html`${first ? html`<p>${prose(first)}</p>` : null}${items.length > 0 ? html`<ul>${items.map((item) => html`<li>${prose(item)}</li>`)}</ul>` : null}`;
}

/** A log that is loaded, with its code, only when somebody unfolds it. */
import { cell, html, untracked } from "../view.js";

/** @param {string} title @param {Record<string, string | undefined>} filter the parameters of `log.search` */
export function foldedLog(title, filter) {
  const lines = cell(/** @type {typeof import("./lines.js") | undefined} */ (undefined));
  const isOpen = cell(false);
  const toggle = async (/** @type {{ target: HTMLDetailsElement }} */ { target }) => {
    isOpen.value = target.open;
    lines.value = await import("./lines.js");
  };
  const content = () => {
    if (!isOpen.value) return null;
    const loaded = lines.value;
    return loaded ? untracked(() => loaded.logExcerpt(filter)) : html`<p class="waiting">Loading …</p>`;
  };
  return html`<details class="folded" @toggle=${toggle}><summary>${title}</summary>${content}</details>`;
}

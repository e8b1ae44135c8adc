/** The lines at which a handler waits. The functions of the program come first. */
import { prose } from "./parts.js";
import { link, place } from "./place.js";
import { html } from "./view.js";

/** @typedef {import("./types.d.ts").WaitStack} WaitStack */

/** @type {Record<string, string>} */
const DOING = { blocked: "blocks its thread", computing: "computes", unknown: "waits" };

/** @param {import("./types.d.ts").StackFrame} frame */
const frameRow = ({ function: name, file, line, is_own }) =>
  html`<li data-own=${is_own}><code>${name}</code> ${file && line ? html`<code class="line">${file}:${line}</code>` : null}</li>`;

/** @param {string} pid */
const actor = (pid) => html`<a href=${() => link(place.value.page, { ...place.value.query, actor: pid })}>${pid}</a>`;

/** @param {WaitStack | null | undefined} stack */
export function waitStack(stack) {
  if (!stack) return null;
  return html`
    <div class="stack">${stack.waits.map(
      ({ handler, kind, callee, frames }) => html`
      <p><b><bdi>${handler}</bdi></b> ${DOING[kind] ?? `waits for a ${kind}`}${callee ? [" from ", actor(callee)] : null}</p>
      <ol>${frames.map(frameRow)}</ol>`,
    )}${stack.note ? html`<p class="note">${prose(stack.note)}</p>` : null}</div>`;
}

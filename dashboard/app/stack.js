/** Renders the source lines at which a handler waits. The functions of the program come first. */
import { linkInto } from "./clusters/chosen.js";
import { prose, rustPath } from "./parts.js";
import { link, place } from "./place.js";
import { html } from "./view.js";

/** @typedef {import("./types.d.ts").WaitStack} WaitStack */

/** The texts for the kinds of waits that do not fit the pattern "waits for a KIND". @type {Record<string, string>} */
const ACTIVITY_TEXTS = { blocked: "blocks its thread", computing: "computes", unknown: "is waiting" };

/**
 * Renders one stack frame: its function, and its file and line if they are known.
 * @param {import("./types.d.ts").StackFrame} frame
 */
const frameRow = ({ function: name, file, line, is_own }) =>
  html`<li data-own=${is_own}><code>${rustPath(name)}</code> ${file && line ? html`<code class="line">${file}:${line}</code>` : null}</li>`;

/**
 * Returns the link that opens an actor.
 * @param {string} pid
 * @param {string=} cluster its cluster, on a page of several
 */
export const actorLink = (pid, cluster) =>
  cluster
    ? linkInto(cluster, link("now", { actor: pid }))
    : link(place.value.page, { ...place.value.query, actor: pid });

/**
 * Renders each wait of a stack, with a link to the actor whose reply is awaited.
 * @param {WaitStack | null | undefined} stack
 * @param {string=} cluster its cluster, on a page of several
 */
export function waitStack(stack, cluster) {
  if (!stack) return null;
  return html`
    <div class="stack">${stack.waits.map(
      ({ handler, kind, callee, frames }) => html`
      <p><b><bdi>${handler}</bdi></b> ${ACTIVITY_TEXTS[kind] ?? `waits for a ${kind}`}${callee ? [" from ", html`<a href=${() => actorLink(callee, cluster)}>${callee}</a>`] : null}</p>
      <ol>${frames.map(frameRow)}</ol>`,
    )}${stack.note ? html`<p class="note">${prose(stack.note)}</p>` : null}</div>`;
}

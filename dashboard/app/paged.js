/** A list that the server filters and sends in pages. */
import { poll } from "./api.js";
import { count } from "./format.js";
import { cell, computed, effect, html } from "./view.js";

/** The rows of a page. */
export const LIMIT = 100;

/** @typedef {{ items: any[], next_cursor?: string | null }} Page */

/** @param {(cursor: string | undefined) => string} path @param {number} every interval in ms */
export function paged(path, every = 3000) {
  const cursors = cell(/** @type {string[]} */ ([])); // start of each page after the first
  const question = computed(() => path(undefined));
  effect(() => {
    question.value; // a new query starts at its first page
    cursors.value = [];
  });
  /** @type {ReturnType<typeof poll<Page & { data?: Page, unanswered?: string[] }>>} */
  const list = poll(() => path(cursors.value.at(-1)), every);
  const page = () => list.data.value?.data ?? list.data.value; // an answer of several nodes has an envelope
  const next = () => page()?.next_cursor;
  const pages = html`
    <p class="pages" hidden=${() => cursors.value.length === 0 && !next()}>
      <span>${() => `${count(cursors.value.length * LIMIT + 1)}–${count(cursors.value.length * LIMIT + (page()?.items.length ?? 0))}`}</span>
      <button disabled=${() => cursors.value.length === 0} @click=${() => (cursors.value = cursors.value.slice(0, -1))}>Previous</button>
      <button disabled=${() => !next()} @click=${() => (cursors.value = [...cursors.value, next() ?? ""])}>Next</button>
    </p>`;
  return { list, pages, items: () => page()?.items ?? [] };
}

/** The messages of a trace: filters, the sequence diagram, and the details of one message. */
import { count, span } from "./format.js";
import { lifelines, route } from "./lifelines.js";
import { choose, place } from "./place.js";
import { detail } from "./trace.js";
import { cell, computed, html } from "./view.js";

/**
 * Renders the messages of a trace session that pass the filters in the address.
 * @param {Pick<import("./trace.js").Session, "rows" | "isRunning">} session
 * @param {boolean} hasNodes
 */
export function messages(session, hasNodes) {
  const query = () => place.value.query;
  const selectedId = cell(/** @type {string | undefined} */ (undefined));
  const rows = computed(() => {
    const { find = "", failed, request } = query();
    const searchText = find.toLowerCase();
    const allRows = session.rows.value;
    if (!searchText && !failed && !request) return allRows;
    return allRows.filter((row) => {
      if (failed && !row.error) return false;
      if (request && row.request !== request) return false;
      if (!searchText) return true;
      const text = `${row.title} ${route(row)} ${row.to?.pid} ${row.payload ?? ""} ${row.error ?? ""}`;
      return text.toLowerCase().includes(searchText);
    });
  });
  const lifelineGrouping = () => /** @type {import("./sequence.js").By | undefined} */ (query().lines);
  const slowestUs = computed(() => Math.max(0, ...rows.value.map(({ waited, took }) => (waited ?? 0) + (took ?? 0))));
  const requestFilterButton = (/** @type {string} */ request) =>
    html`<button @click=${() => choose({ request: query().request ? undefined : request })}>${query().request ? "Show all messages" : "Show only this request"}</button>`;
  return html`
      <div class="filters" hidden=${() => session.rows.value.length === 0}>
        <input type="search" data-filter aria-label="Find" placeholder="Search the messages" .value=${() => query().find ?? ""} @input=${(/** @type {any} */ event) => choose({ find: event.target.value || undefined })}>
        <label><input type="checkbox" .checked=${() => query().failed === "1"} @change=${(/** @type {any} */ event) => choose({ failed: event.target.checked ? "1" : undefined })}> only failed</label>
        <select aria-label="Life lines" @change=${(/** @type {any} */ event) => choose({ lines: event.target.value || undefined })}>
          ${[
            ["", "Lines: automatic"],
            ["actor", "A line per actor"],
            ["type", "A line per type"],
            ...(hasNodes ? [["node", "A line per node"]] : []),
          ].map(
            ([value, text]) =>
              html`<option value=${value} .selected=${() => (lifelineGrouping() ?? "") === value}>${text}</option>`,
          )}
        </select>
        ${() => (query().request ? html`<button class="plain" @click=${() => choose({ request: undefined })}>one request ×</button>` : null)}
        <span class="pages">${() => `${count(rows.value.length)} shown; the slowest took ${span(slowestUs.value / 1000)}`}</span>
      </div>
      ${() => (session.rows.value.length > 0 && rows.value.length === 0 ? html`<p class="empty">No message matches.</p>` : null)}
      <div class="sequence" hidden=${() => rows.value.length === 0}>${lifelines({ rows: () => rows.value, by: lifelineGrouping, chosen: () => selectedId.value, choose: (id) => (selectedId.value = id), isLive: () => session.isRunning.value })}</div>
      ${() => {
        const row = session.rows.value.find(({ id }) => id === selectedId.value);
        return row ? detail(row, requestFilterButton) : null;
      }}`;
}

/** The list of the operations and types, with its search. */
import { count } from "../format.js";
import { problemOf } from "../http.js";
import { sign, trouble } from "../notes.js";
import { brief } from "../shapes.js";
import { cell, computed, effect, html, untracked } from "../view.js";
import { found } from "./search.js";
import { COMMANDS } from "./vocabulary.js";

/** @typedef {import("./catalogue.js").Row} Row */
/** @typedef {import("./page.js").Host} Host */
/** @typedef {{ name: string, summary: string }} TypeRow */

const MATCHES_MAX = 50;
const TYPES_MAX = 300;

/** Returns the hint of a row. It has the name, because the row cuts a long one off. @param {string} name @param {string} summary */
const hintOf = (name, summary) => (summary ? `${name}: ${summary}` : name);

/**
 * Renders the navigation of the reference: the search, the tabs, and the rows of the current tab.
 * @param {Host} host
 * @param {import("../view.js").Cell<import("./page.js").Place>} chosen
 */
export function listView(host, chosen) {
  const { catalogue, history } = host;
  const search = cell("");
  const tab = cell(chosen.peek().type === undefined ? "Operations" : "Types");
  const problem = cell(/** @type {import("../http.js").Problem | undefined} */ (undefined));
  const operations = () => catalogue.index.value?.operations ?? [];
  const types = computed(() =>
    Object.entries(catalogue.whole.value?.components?.schemas ?? {}).map(([name, { description }]) => {
      return { name, summary: brief(description) };
    }),
  );
  const visibleList = computed(() => (search.value && tab.value !== "Runs" ? "Found" : tab.value));
  effect(() => {
    if (visibleList.value !== "Types" && visibleList.value !== "Found") return;
    operations(); // a change of the operations may change the types, so it reruns this effect
    problem.value = undefined;
    catalogue.loadWhole().catch((error) => (problem.value = problemOf(error)));
  });
  const typesState = () =>
    problem.value
      ? trouble(problem.value)
      : !catalogue.whole.value && html`<p class="empty waiting">Loading the types …</p>`;

  // There may be thousands of rows: they are plain elements, and one effect marks the chosen one.
  /** @param {Row} row @param {string} title */
  const operationRow = ({ name, method, summary, is_stream, is_deprecated }, title) =>
    html`<a data-row data-operation=${name} data-deprecated=${is_deprecated} href=${host.link({ operation: name })} title=${hintOf(name, summary)}><span>${title}</span><i data-method=${method}>${is_stream ? "stream" : method}</i></a>`;
  /** @param {TypeRow} row */
  const typeRow = ({ name, summary }) =>
    html`<a data-row data-type=${name} href=${host.link({ type: name })} title=${hintOf(name, summary)}><span>${name}</span></a>`;
  /** @param {string | null} title @param {DocumentFragment[]} rows */
  const group = (title, rows) =>
    rows.length > 0 && html`<div class="group" --rows=${rows.length}>${title && html`<h2>${title}</h2>`}${rows}</div>`;

  /** Renders the operations in groups by their tags, with a divider before the built-in operations. */
  const allOperations = () => {
    const groups = [...Map.groupBy(operations(), ({ name, is_own }) => `${is_own} ${name.split(".")[0]}`).values()];
    const groupViews = groups.map((rows, index) => [
      groups[index - 1]?.[0]?.is_own && !rows[0]?.is_own && html`<p class="divider">Built in</p>`,
      group(
        rows[0]?.name.split(".")[0] ?? "",
        rows.map((row) => operationRow(row, row.name.replace(/^.*?\./, ""))),
      ),
    ]);
    const overviewRow = () =>
      html`<a data-row data-overview href=${host.link({ overview: "yes" })}><span>Overview</span></a>`;
    return [catalogue.index.value?.info && overviewRow(), groupViews];
  };
  const allTypes = () => [
    group(null, types.value.slice(0, TYPES_MAX).map(typeRow)),
    types.value.length > TYPES_MAX &&
      html`<p class="empty">${count(types.value.length - TYPES_MAX)} more types are not listed. Search for their names.</p>`,
  ];
  /** Renders the matches of the search, with the kind of the current tab first. */
  const results = () => {
    const matchingOperations = found(
      operations(),
      ({ name, is_own, method, path, summary }) => `${method} ${path} ${summary} ${(!is_own && COMMANDS[name]) || ""}`,
      search.value,
    );
    const matchingTypes = found(types.value, ({ summary }) => summary, search.value);
    const omittedCount =
      Math.max(0, matchingOperations.length - MATCHES_MAX) + Math.max(0, matchingTypes.length - MATCHES_MAX);
    const groups = [
      group(
        "Operations",
        matchingOperations.slice(0, MATCHES_MAX).map((row) => operationRow(row, row.name)),
      ),
      group("Types", matchingTypes.slice(0, MATCHES_MAX).map(typeRow)),
    ];
    const isEmpty = matchingOperations.length + matchingTypes.length === 0;
    const note =
      omittedCount > 0
        ? `${count(omittedCount)} more matches are not listed. Add a word to the search.`
        : isEmpty && "Nothing matches.";
    return [
      tab.value === "Types" ? groups.reverse() : groups,
      note && html`<p class="empty" role="status">${note}</p>`,
      typesState(),
    ];
  };

  /** @type {HTMLElement | undefined} */
  let nav;
  const rows = () =>
    /** @type {HTMLElement[]} */ ([...(nav?.querySelectorAll(".entries > :not([hidden]) [data-row]") ?? [])]);
  effect(() => {
    const { operation, type, overview } = chosen.value;
    // The rows change with these values, so reading them makes the effect mark the new rows.
    [visibleList.value, search.value, types.value, operations()];
    const focusedOperation = document.activeElement?.getAttribute("data-operation");
    queueMicrotask(() => {
      for (const row of nav?.querySelectorAll("a[aria-current]") ?? []) row.removeAttribute("aria-current");
      const row = rows().find(({ dataset }) => {
        if (overview) return "overview" in dataset;
        return type ? dataset.type === type : operation && dataset.operation === operation;
      });
      row?.setAttribute("aria-current", "true");
      if (!search.peek()) row?.scrollIntoView({ block: "nearest" });
      // Rebuilding the rows drops the focus, which goes back to the row of the same operation.
      if (focusedOperation && document.activeElement === document.body) {
        const focusedRow = rows().find(({ dataset }) => dataset.operation === focusedOperation);
        focusedRow?.focus();
      }
    });
  });

  /**
   * Moves the focus through the search and the rows with the arrow keys. Enter in the search opens the first row.
   * @param {KeyboardEvent} event
   */
  const onKeyDown = (event) => {
    const isSearch = event.target instanceof HTMLInputElement;
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      const visibleRows = rows();
      const nextIndex = visibleRows.indexOf(/** @type {HTMLElement} */ (event.target)) + step;
      (nextIndex < 0 ? nav?.querySelector("input") : visibleRows[nextIndex])?.focus();
    } else if (isSearch && event.key === "Enter" && !event.isComposing) rows()[0]?.click();
    else return;
    event.preventDefault();
  };
  /**
   * Starts to load an operation when its link is pressed, before the click opens the operation.
   * @param {Event} event
   */
  const preload = ({ target }) => {
    const name = /** @type {HTMLElement | null} */ (/** @type {Element} */ (target).closest("a"))?.dataset.operation;
    if (name) catalogue.prepare(name);
  };

  return html`
    <nav aria-label="Operations and types" ref=${(/** @type {HTMLElement} */ element) => (nav = element)} @keydown=${onKeyDown} @pointerdown=${preload}>
      <label class="find">${sign("search")}<input type="search" data-filter placeholder="Search" aria-label="Find an operation or a type" spellcheck="false" @input=${(/** @type {any} */ event) => (search.value = event.target.value.trim())}><kbd aria-hidden="true">/</kbd></label>
      <span class="choice" role="group" aria-label="List">${["Operations", "Types", ...(history ? ["Runs"] : [])].map((name) => html`<button aria-pressed=${() => String(tab.value === name)} @click=${() => (tab.value = name)}>${name}</button>`)}</span>
      <div class="entries">
        <div hidden=${() => visibleList.value !== "Operations"}>${allOperations}</div>
        <div>${() => {
          if (visibleList.value === "Found") return results();
          if (visibleList.value === "Types") return [typesState(), allTypes()];
          return visibleList.value === "Runs" && history && untracked(() => history.view(search));
        }}</div>
      </div>
    </nav>`;
}

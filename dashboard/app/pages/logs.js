/** Searches and follows the log lines of all nodes. */
import { poll } from "../api.js";
import { clock, many } from "../format.js";
import { topology } from "../live.js";
import { hasOwnLogger, logLines, searchLog, unlessMonitor } from "../log/lines.js";
import { actions, mark } from "../parts.js";
import { choose, link, place } from "../place.js";
import { hasCluster } from "../size.js";
import { html, onEnd, steady, untracked } from "../view.js";

/** @typedef {import("../log/lines.js").Filter} Filter */

const LINES = 200;
const TYPING_MS = 250;
const LEVELS_PATH = "/api/v1/cluster/logs/levels";

/** The conditions that links set, and that have no field of their own. */
const LINKED = ["message", "operation", "request", "trace", "since"];

/** In the address, `actor` opens the drawer, so the condition of that name is called `of`. */
const CONDITIONS = ["text", "level", "node", "type", "of", "grouped", "until", ...LINKED];

const query = () => place.value.query;

/** @returns {Filter} */
function filterOfPlace() {
  const { of, ...rest } = Object.fromEntries(CONDITIONS.map((name) => [name, query()[name]]));
  return { ...rest, actor: of };
}

export const logsPage = () => html`<section class="logs-page"><h1>Logs</h1>${unlessMonitor(searchView)}</section>`;

function searchView() {
  const filter = steady(filterOfPlace);
  const search = searchLog(() => filter.value, LINES, 1000);
  const found = () => search.data.value?.data;
  const nodes = steady(() => (topology.data.value?.nodes ?? []).map(({ name }) => name));
  const isFiltered = () => CONDITIONS.some((name) => query()[name]);
  const pause = () => {
    const newest = found()?.lines.at(-1)?.at;
    choose({ until: new Date(newest ? Date.parse(newest) + 1 : Date.now()).toISOString() });
  };
  return html`
    <form class="filters" role="search" hidden=${() => hasOwnLogger(search)} @submit=${(/** @type {Event} */ event) => event.preventDefault()}>
      ${textField("text", "Text")}${textField("type", "Type")}${textField("of", "Actor")}
      ${choice("level", "Any level", () => ["error", "warn", "info", "debug"])}
      ${hasCluster ? choice("node", "Any node", () => nodes.value) : null}
      <label><input type="checkbox" .checked=${() => query().grouped === "true"} @change=${(/** @type {any} */ event) => choose({ grouped: event.target.checked ? "true" : undefined })}> group equal lines</label>
      ${() => LINKED.filter((name) => query()[name]).map((name) => html`<button type="button" title="Remove this condition" @click=${() => choose({ [name]: undefined })}>${name} <bdi>${query()[name]}</bdi> ×</button>`)}
      <a hidden=${() => !isFiltered()} href=${link("logs")}>Show all</a>
      <span class="following">
        <span role="status">${() => (query().until ? `Until ${clock(query().until ?? 0)}` : [mark("ok", "live"), "Live"])}</span>
        <button type="button" @click=${() => (query().until ? choose({ until: undefined }) : pause())}>${() => (query().until ? "Follow" : "Pause")}</button>
      </span>
    </form>
    ${levels()}
    ${logLines(search, () => (isFiltered() ? "No line matches." : "Nothing has been logged."))}
    <p hidden=${() => !found()?.omitted}><button @click=${() => choose({ until: found()?.lines[0]?.at })}>${() => `Show ${many(found()?.omitted ?? 0, "earlier line")}`}</button></p>`;
}

/** @param {string} name @param {string} label */
function textField(name, label) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let typing;
  onEnd(() => clearTimeout(typing));
  const input = (/** @type {{ target: HTMLInputElement }} */ { target }) => {
    clearTimeout(typing);
    typing = setTimeout(() => choose({ [name]: target.value || undefined }), TYPING_MS);
  };
  const value = steady(() => query()[name] ?? "");
  return html`<input type="search" data-filter=${name === "text"} maxlength="256" placeholder=${label} aria-label=${label} .value=${value} @input=${input}>`;
}

/** @param {string} name @param {string} anyLabel @param {() => readonly string[]} options */
const choice = (name, anyLabel, options) => html`
  <select aria-label=${anyLabel} @change=${(/** @type {any} */ event) => choose({ [name]: event.target.value || undefined })}>
    <option value="" .selected=${() => !query()[name]}>${anyLabel}</option>
    ${() => options().map((option) => html`<option value=${option} .selected=${() => query()[name] === option}>${option}</option>`)}
  </select>`;

/** The levels that are raised, and the button that raises that of the chosen type or actor. */
function levels() {
  /** @type {ReturnType<typeof poll<{ data: import("../types.d.ts").RaisedLevel[] }>>} */
  const raised = poll(() => LEVELS_PATH, 5000);
  const sentences = steady(() => {
    const bySubject = Map.groupBy(raised.data.value?.data ?? [], ({ type, actor }) => actor ?? type);
    return [...bySubject].map(
      ([subject, [first]]) => `${subject} logs at ${first?.level} until ${clock(first?.until ?? 0)}.`,
    );
  });
  const subject = steady(() => ({ type: query().type, actor: query().of }));
  const buttons = () => {
    const body = subject.value;
    const isRaised = sentences.value.length > 0;
    const common = { show: () => "", done: raised.again };
    return untracked(() =>
      actions([
        Boolean(body.type ?? body.actor) && {
          label: "Keep debug lines for 10 min",
          request: () => ({ method: "PUT", path: LEVELS_PATH, body }),
          ...common,
        },
        isRaised && {
          label: "Reset the log levels",
          request: () => ({ method: "DELETE", path: LEVELS_PATH }),
          ...common,
        },
      ]),
    );
  };
  return html`<div class="levels">${buttons}<p class="note">${() => sentences.value.join(" ")}</p></div>`;
}

/** The view of the audit log: changes, refusals and sign-ins, and the verification of the log's hash chains. */
import { withQuery } from "../api.js";
import { callerInWords } from "../callers.js";
import { count, list as inWords, many, offsetAt, partsOfTime, zoneAt } from "../format.js";
import { copyButton, jsonView } from "../json-view.js";
import { LIMIT, paged } from "../paged.js";
import { actions, mark, prose, state } from "../parts.js";
import { choose, place } from "../place.js";
import { hasCluster, onNode } from "../size.js";
import { cell, each, html, steady, untracked } from "../view.js";
import { choice, guarded, moment } from "./parts.js";

/** @typedef {import("../types.d.ts").AuditEntry} AuditEntry */

const PATH = "/api/v1/access/audit";
const POLL_INTERVAL_MS = 5000;
const KINDS = { change: "Changes", refusal: "Refusals", sign_in: "Sign-ins" };
const TEXT_FILTERS = {
  text: "Any text",
  by: "Caller",
  operation: "Operation or tag",
  outcome: "Outcome",
  ...(hasCluster && { node: "Node" }),
};
const TIME_FILTERS = { since: "From", until: "Before" };
/** The names of all filters. A filter has the same name in the address of the page and in the request. */
const FILTERS = ["kind", ...Object.keys(TEXT_FILTERS), ...Object.keys(TIME_FILTERS)];
/** The status mark for each outcome that is not an error. @type {Record<string, string>} */
const OUTCOME_MARKS = {
  ok: "ok",
  started: "ok",
  replayed: "plain",
  begun: "plain",
  signed_out: "plain",
  partial: "warning",
  cancelled: "warning",
  omitted: "warning",
};

/** Renders the audit log if the caller is an administrator. */
export const auditView = () =>
  html`<div class="access">${guarded("audit.list", "admin", "the audit log", auditTable)}</div>`;

/** Renders the filters, the button that verifies the log, and one page of entries. */
function auditTable() {
  const filters = () => Object.fromEntries(FILTERS.map((name) => [name, place.value.query[name]]));
  const isFiltered = () => Object.values(filters()).some(Boolean);
  const { list, pages, items } = paged(
    (cursor) => withQuery(PATH, { ...filters(), limit: LIMIT, cursor }),
    POLL_INTERVAL_MS,
  );
  // The table shows the callers in words, but the filter takes their names.
  const callers = steady(() => [...new Set(/** @type {AuditEntry[]} */ (items()).map(({ by }) => by))].sort());
  const emptyText = () => {
    if (items().length > 0) return undefined;
    return isFiltered() ? "No entry matches." : "Nothing has been recorded yet.";
  };
  return html`
    <div class="filters">
      ${choice("Kind", "kind", KINDS)}${Object.entries(TEXT_FILTERS).map(textFilter)}${Object.entries(TIME_FILTERS).map(timeFilter)}
      <datalist id="audit-callers">${() => callers.value.map((name) => html`<option value=${name}>${callerInWords(name)}</option>`)}</datalist>
      <button class="plain" hidden=${() => !isFiltered()} @click=${() => choose(Object.fromEntries(FILTERS.map((name) => [name, undefined])))}>Show all</button>
    </div>
    ${actions([{ label: "Verify", request: () => ({ method: "GET", path: `${PATH}/verification` }), show: verificationView }])}
    <div>
      ${state(list, emptyText)}
      <table aria-label="Audit" data-old=${list.isOther} hidden=${() => items().length === 0}>
        <thead><tr><th>Time</th><th>Caller</th><th>Operation</th><th>Outcome</th><th>Target</th><th>Through</th><td></td></tr></thead>
        ${each(
          /** @type {() => AuditEntry[]} */ (items),
          ({ node, kind, sequence }) => `${node} ${kind} ${sequence}`,
          (entry) => entryRow(entry.peek()),
        )}
      </table>
      ${pages}
    </div>`;
}

/**
 * Renders a text filter. The filter applies on Enter or when the field loses the focus, not on each key, because a
 * search may read all files of the log.
 * @param {[string, string]} filter
 */
function textFilter([name, title]) {
  const apply = (/** @type {any} */ { target }) => choose({ [name]: target.value.trim() || undefined });
  return html`<input type="search" data-filter list=${name === "by" && "audit-callers"} spellcheck="false" maxlength="200" aria-label=${title} placeholder=${title} .value=${() => place.value.query[name] ?? ""} @change=${apply} @search=${apply}>`;
}

/**
 * Renders a time filter. The field shows the chosen zone, but the address holds UTC, so that a shared link means the
 * same moment to every reader.
 * @param {[string, string]} filter
 */
function timeFilter([name, title]) {
  const shownTime = () => {
    const { date, minute } = partsOfTime(place.value.query[name] ?? "");
    return date && `${date}T${minute}`;
  };
  /** @param {any} event */
  const apply = ({ target }) => {
    if (!target.validity.valid) return;
    // The field has no zone, so its text is read as UTC and then shifted. `toJSON` returns null for an empty field.
    const time = Date.parse(`${target.value}Z`) - offsetAt(target.value) * 60_000;
    choose({ [name]: new Date(time).toJSON() ?? undefined });
  };
  const zone = () => zoneAt(shownTime() || Date.now());
  return html`<label>${title} <input type="datetime-local" min="1970-01-02T00:00" max="9999-01-01T00:00" .value=${shownTime} @change=${apply}> ${zone}</label>`;
}

/**
 * Returns an entry as its details show it. A program without a cluster has no simulated one either, so its mode says
 * nothing.
 * @param {AuditEntry} entry
 */
function detailsOf(entry) {
  const { mode: _, ...withoutMode } = entry;
  return hasCluster ? entry : withoutMode;
}

/** Renders one entry of the log, with a button that shows the whole entry as JSON. @param {AuditEntry} entry */
function entryRow(entry) {
  const { time, kind, by, operation, outcome, omitted, reason, target, surface, address, node, mode } = entry;
  const isOpen = cell(false);
  const argumentsText = entry.arguments === undefined ? "" : JSON.stringify(entry.arguments);
  return html`
    <tbody>
      <tr>
        <th scope="row">${moment(time)}</th>
        <td data-title="Caller" class="long" title=${by}><bdi>${callerInWords(by)}</bdi></td>
        <td data-title="Operation">${operation ?? html`<span class="faint">${kind === "sign_in" ? "sign-in" : "unknown"}</span>`} ${mode === "simulated" ? html`<b class="is-simulated">simulated</b>` : null}</td>
        <td data-title="Outcome">${mark(OUTCOME_MARKS[outcome] ?? (kind === "refusal" ? "warning" : "critical"), kind.replace("_", "-"))}${omitted ? `${count(omitted)} ` : ""}${outcome.replaceAll("_", " ")}</td>
        <td data-title="Target" class="long"><bdi>${target}</bdi>${argumentsText && html`<p class="note" title=${argumentsText}><code>${argumentsText}</code></p>`}${reason && html`<p class="note" title=${reason}>${prose(reason)}</p>`}</td>
        <td data-title="Through" class="long">${surface}${address && ` from ${address}`}${hasCluster && html`<span class="note">on node ${node}</span>`}</td>
        <td><button data-row aria-expanded=${() => String(isOpen.value)} @click=${() => (isOpen.value = !isOpen.peek())}>Details</button></td>
      </tr>
      ${() => (isOpen.value ? untracked(() => html`<tr><td colspan="7" class="long">${jsonView(detailsOf(entry), "The whole entry")}</td></tr>`) : null)}
    </tbody>`;
}

/**
 * Renders the result of a verification, including the omitted entries and the nodes that were not checked.
 * @param {{ data: import("../types.d.ts").AuditReport, failures?: import("../http.js").Failure[] }} answer
 */
function verificationView({ data: { items }, failures = [] }) {
  const sum = (/** @type {"entries" | "omitted"} */ name) => items.reduce((total, check) => total + check[name], 0);
  /** @param {string} level @param {unknown} text */
  const notice = (level, text) => html`<p class="notice">${mark(level)}<span>${text}</span></p>`;
  const hashes = items
    .filter((check) => check.last_hash)
    .map(({ node, kind, last_hash }) => `${node} ${kind} ${last_hash}`);
  return [
    items.every(({ intact }) => intact)
      ? notice(
          "ok",
          html`Checked ${many(sum("entries"), "entry", "entries")}: none was changed or removed. ${copyButton(() => hashes.join("\n"), "Copy the last hashes")}`,
        )
      : notice("critical", html`<b>The audit log is not intact.</b>`),
    items.map(({ node, kind, problems }) =>
      problems.map((problem) => html`<p>${KINDS[kind]}${onNode(node)}: ${prose(problem)}</p>`),
    ),
    sum("omitted") > 0 &&
      notice(
        "warning",
        `${many(sum("omitted"), "entry was", "entries were")} counted but not written, because too many arrived or the disk failed.`,
      ),
    failures.length > 0 &&
      notice("warning", `The log of ${inWords(failures.map(({ node }) => node))} could not be checked.`),
  ];
}

/**
 * Renders the answer to a form: a list as a table, any value as JSON, text, a file, a redirect or a problem, with
 * its headers and the nodes that are missing from the answer.
 */
import { count, list, many, span } from "../format.js";
import { silentIn } from "../http.js";
import { copyButton, jsonView } from "../json-view.js";
import { mark, prose, trouble } from "../notes.js";
import { textOf } from "../shapes.js";
import { cell, html } from "../view.js";
import { readable, tableOf, valueAt } from "./columns.js";
import { fileView } from "./download.js";

/** @typedef {{ schema: import("../shapes.js").Schema | undefined, root: import("../shapes.js").Schema }} Typed the schema of an answer */

/** The number of rows that a table shows at first, and adds with each click. */
const ROWS_PER_STEP = 50;
const FAILURES_MAX = 20;
/** The members of every problem document. All others are fields of the program's error. */
const PROBLEM_MEMBERS = new Set(
  "type title status detail code request_id violations failures failures_omitted cluster suggestion".split(" "),
);
/** The quorum verdicts with which a node has a majority of the voters. */
const MAJORITY_VERDICTS = ["solo", "whole", "majority"];

/**
 * Returns the failures in an answer that was gathered from several nodes, and none for any other answer.
 * @param {any} data
 * @returns {import("../http.js").Failure[]}
 */
export const failuresOf = (data) =>
  Array.isArray(data?.failures) && data?.nodes?.asked !== undefined ? data.failures : [];

/**
 * Renders a successful answer, with notices if the answer is stale or partial.
 * @param {import("../http.js").Answer} answer
 * @param {readonly import("./facts.js").Success[]} successes the responses that the operation declares
 * @param {import("../shapes.js").Schema} root
 * @param {unknown} remark
 */
export function outcome({ data, status, took, node, isStale, headers }, successes, root, remark = null) {
  if (status === 0) return redirectView(successes, took, remark);
  const declared = successes.find((success) => success.status === String(status)) ?? successes[0];
  const failures = failuresOf(data);
  const silentNodes = silentIn(failures).map((failure) => failure.node);
  const state = silentNodes.length > 0 ? mark("warning", "partial") : mark("ok", "done");
  const declaredHeaders = (declared?.headers ?? []).map(({ name }) => ({ name, value: headers?.get(name) }));
  const notes = html`
    ${pairs(declaredHeaders, "Headers")}${remark}
    ${isStale ? html`<p class="notice">${mark("warning", "stale")}This may be outdated: the answering node is cut off from the majority.</p>` : null}
    ${silentNodes.length > 0 ? html`<p class="notice">${mark("warning", "partial")}${list(silentNodes)} did not answer, so this answer may be incomplete.</p>` : null}
    ${failures.slice(0, FAILURES_MAX).map((failure) => html`<p class="note"><b>${failure.node}</b> ${prose(failure.detail)}</p>`)}`;
  const title = html`${state}<b>${status}</b>${node ? ` from node ${node}` : ""} in ${span(took)}`;
  if (data instanceof File)
    return html`<header><p role="status">${title}</p></header>${notes}${fileView(data, headers?.get("Content-Type"))}`;
  return valueView(data, { schema: declared?.schema, root }, title, notes);
}

/**
 * Renders a redirect. The page does not follow it: its target may be another operation or another site, which must get
 * neither a request nor a credential that the reader has not chosen to send.
 * @param {readonly import("./facts.js").Success[]} successes
 * @param {number} took
 * @param {unknown} remark
 */
function redirectView(successes, took, remark) {
  const statuses = successes.filter(({ isRedirect }) => isRedirect).map(({ status }) => status);
  return html`
    <header><p role="status">${mark("ok", "done")}<b>${statuses.join(" or ")}</b> redirect in ${span(took)}</p></header>
    ${remark}
    <p class="note">The page has not followed it. Browsers hide the address and the headers of a redirect from pages; the call with curl prints them.</p>`;
}

/**
 * Renders names with their values, as far as they have one.
 * @param {readonly { name: string, value: unknown }[]} entries
 * @param {string} label
 */
function pairs(entries, label) {
  const present = entries.filter(({ value }) => value !== undefined && value !== null);
  if (present.length === 0) return null;
  return html`<dl class="limits" aria-label=${label}>${present.map(({ name, value }) => html`<div><dt>${name}</dt><dd><code><bdi>${textOf(value)}</bdi></code></dd></div>`)}</dl>`;
}

/** Renders a problem with the fields of the program's error. @param {import("../http.js").Problem} problem */
export function troubleWithFields(problem) {
  const members = Object.entries(problem.document).map(([name, value]) => ({ name, value }));
  const fields = members.filter(({ name }) => !PROBLEM_MEMBERS.has(name));
  return [trouble(problem), pairs(fields, "Fields of the error")];
}

/**
 * Renders a problem for people, followed by its JSON document for the authors of clients.
 * @param {import("../http.js").Problem} problem
 * @param {boolean} hasOwnShape true if the program gives other clients its errors in another shape
 */
export function problemView(problem, hasOwnShape) {
  const { status, code } = problem.document;
  if (!status) return trouble(problem);
  return html`
    ${troubleWithFields(problem)}
    <details class="fold"><summary>${status} <code>${code}</code></summary>${jsonView(problem.document)}</details>
    ${hasOwnShape ? html`<p class="note">This page asks for <code>application/problem+json</code>. Other clients get the status and the type that are listed under Errors.</p>` : null}`;
}

/**
 * Renders a value below its title: as a table if the value has rows, and always as JSON.
 * @param {any} data
 * @param {Typed} typed
 * @param {unknown} title
 * @param {unknown} notes
 */
export function valueView(data, { schema, root }, title, notes = null) {
  const table = tableOf(data, schema, root);
  const isRaw = cell(!table?.rows.length);
  const text = () => (typeof data === "string" ? data : JSON.stringify(data, null, 2));
  const tabButton = (/** @type {string} */ name, /** @type {boolean} */ showsJson) =>
    html`<button type="button" aria-pressed=${() => String(isRaw.value === showsJson)} @click=${() => (isRaw.value = showsJson)}>${name}</button>`;
  return html`
    <header>
      <p role="status">${title}${table ? `, ${many(table.rows.length, "row")}` : ""}</p>
      ${table?.rows.length ? html`<span class="choice" role="group" aria-label="Show as">${tabButton("Table", false)}${tabButton("JSON", true)}</span>` : null}
      ${data === "" ? null : copyButton(text)}
    </header>
    ${notes}
    ${table?.rows.length ? html`<div class="listing" tabindex="0" role="group" aria-label="Answer as a table" hidden=${isRaw}>${tableView(table)}</div>` : null}
    <div hidden=${() => !isRaw.value}>${typeof data === "string" ? html`<pre class="json" tabindex="0">${data || "The answer has no body."}</pre>` : jsonView(data)}</div>`;
}

/** Renders a table, with a button that shows more rows. @param {NonNullable<ReturnType<typeof tableOf>>} table */
function tableView({ columns, rows }) {
  const visibleCount = cell(ROWS_PER_STEP);
  const now = Date.now();
  const tableRow = (/** @type {unknown} */ row) =>
    html`<tr>${columns.map(({ path, unit, isNumber, whenEmpty }) => {
      const value = valueAt(row, path);
      const isEmptyList = Array.isArray(value) && value.length === 0;
      const text = isEmptyList && whenEmpty ? whenEmpty : readable(value, unit, now);
      return html`<td data-right=${isNumber} title=${value === undefined ? null : textOf(value)}><bdi>${text}</bdi></td>`;
    })}</tr>`;
  return html`
    <table>
      <thead><tr>${columns.map(({ heading, isNumber }) => html`<th scope="col" data-right=${isNumber}>${heading}</th>`)}</tr></thead>
      <tbody>${() => rows.slice(0, visibleCount.value).map(tableRow)}</tbody>
    </table>
    <button type="button" class="plain" hidden=${() => visibleCount.value >= rows.length} @click=${() => (visibleCount.value += ROWS_PER_STEP)}>${() => count(rows.length - visibleCount.value)} more</button>`;
}

/**
 * Renders the result of a dry run.
 * @param {{ nodes?: { node: string, reachable: boolean }[], partition?: { needs: string, verdict: string } }} data
 * @param {boolean} hasCluster
 */
export function rehearsal(data, hasCluster) {
  if (!hasCluster)
    return html`<header><p role="status">${mark("ok", "dry run")}<b>It would run.</b> Nothing was changed.</p></header>`;
  const { nodes = [], partition } = data;
  const names = nodes.map(({ node }) => node);
  const unreachable = nodes.filter(({ reachable }) => !reachable).map(({ node }) => node);
  return html`
    <header><p role="status">${mark("ok", "dry run")}<b>It would run</b>${names.length > 0 ? ` on ${list(names, 12)}` : ""}. Nothing was changed.</p></header>
    ${unreachable.length > 0 ? html`<p class="notice">${mark("warning", "not reachable")}${list(unreachable, 12)} cannot be reached now, and would be missing from the answer.</p>` : null}
    ${partition ? html`<p class="note">${partition.needs === "majority" ? `It needs a majority of the voters, which this node ${MAJORITY_VERDICTS.includes(partition.verdict) ? "has" : `does not have (${partition.verdict})`}.` : "It does not need a majority of the voters."}</p>` : null}
    <details><summary>As JSON</summary>${jsonView(data)}</details>`;
}

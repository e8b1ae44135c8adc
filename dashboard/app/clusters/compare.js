/** The view that shows the differences between two clusters, or between the nodes of one cluster. */
import { call, withQuery } from "../api.js";
import { commandFold } from "../command/fold.js";
import { count, list, many, typedDuration, UNIT_MS } from "../format.js";
import { problemOf } from "../http.js";
import { unitOf } from "../measurements.js";
import { mark, prose, trouble } from "../parts.js";
import { choose, place } from "../place.js";
import { cell, computed, effect, html, onEnd, steady } from "../view.js";
import { clusters, home, sentTo } from "./chosen.js";

/** @typedef {import("../types.d.ts").ClusterComparison} Comparison */

/** Renders the choice of two clusters, and their comparison. The choice is kept in the address. */
export function compareView() {
  const query = () => place.value.query;
  const from = computed(() => query().from ?? home.value);
  const to = computed(() => query().to ?? clusters.value.find(({ name }) => name !== from.value)?.name ?? from.value);
  /** Returns true if a cluster is compared with itself, which compares its nodes with each other. */
  const isDrift = () => from.value === to.value;
  const request = steady(() => {
    const options = { built_in: query()["built-in"] ? true : undefined };
    if (isDrift()) return sentTo(from.value, { method: "GET", path: withQuery("/api/v1/clusters/drift", options) });
    const path = `/api/v1/clusters/${encodeURIComponent(from.value)}/differences/${encodeURIComponent(to.value)}`;
    return { method: "GET", path: withQuery(path, options) };
  });
  const reloadCount = cell(0);
  const content = cell(/** @type {unknown} */ (null));
  // The descriptions of clusters are large and seldom change, so the comparison is not polled.
  effect(() => {
    reloadCount.value; // the button "Compare again" reruns this effect
    const sideTitles = isDrift() ? ["Most nodes", "Other nodes"] : [from.value, to.value];
    const controller = new AbortController();
    onEnd(() => controller.abort());
    content.value = html`<p class="empty waiting">Comparing …</p>`;
    call(request.value, { signal: controller.signal })
      .then(({ data }) => comparisonView(data, sideTitles))
      .catch((error) => trouble(problemOf(error)))
      .then((view) => {
        if (!controller.signal.aborted) content.value = view;
      });
  });
  /** @param {string} label @param {"from" | "to"} side @param {import("../view.js").Cell<string>} chosen */
  const clusterSelect = (label, side, chosen) =>
    html`<label>${label} <select @change=${(/** @type {any} */ event) => choose({ [side]: event.target.value })}>${() => clusters.value.map(({ name }) => html`<option value=${name} .selected=${() => name === chosen.value}>${() => (side === "to" && name === from.value ? "itself, node by node" : name)}</option>`)}</select></label>`;
  return html`
    <div class="filters">
      ${clusterSelect("Compare", "from", from)}${clusterSelect("with", "to", to)}
      <label><input type="checkbox" .checked=${() => Boolean(query()["built-in"])} @change=${(/** @type {any} */ event) => choose({ "built-in": event.target.checked ? "1" : undefined })}> include built-in operations</label>
      <button @click=${() => reloadCount.value++}>Compare again</button>
      ${commandFold(() => request.value)}
    </div>
    ${content}`;
}

/**
 * Renders the summary, the table of differences, and the parts that could not be compared.
 * @param {Comparison} comparison
 * @param {readonly string[]} sideTitles
 */
function comparisonView({ is_equal, differences, not_compared }, sideTitles) {
  const breakingCount = differences.filter(({ breaks_clients }) => breaks_clients).length;
  const summary = summaryOf({ is_equal, differences, not_compared }, breakingCount);
  return html`
    <p role="status">${mark(breakingCount > 0 ? "critical" : is_equal ? "ok" : "warning")}<b>${summary}</b></p>
    <table class="differences" aria-label="Differences" hidden=${differences.length === 0}>
      <thead><tr><th>Part</th><th>Name</th>${sideTitles.map((side) => html`<th><bdi>${side}</bdi></th>`)}</tr></thead>
      ${differences.map(differenceRow)}
    </table>
    <div hidden=${not_compared.length === 0}><h2>Not compared</h2><ul>${not_compared.map((text) => html`<li>${prose(text)}</li>`)}</ul></div>`;
}

/**
 * Summarises a comparison in one sentence.
 * @param {Pick<Comparison, "is_equal" | "differences" | "not_compared">} comparison
 * @param {number} breakingCount the number of differences that would break a client
 */
function summaryOf({ is_equal, differences, not_compared }, breakingCount) {
  if (differences.length > 0)
    return `${many(differences.length, "difference")}; ${breakingCount > 0 ? count(breakingCount) : "none"} would break a client.`;
  if (is_equal && not_compared.length === 0) return "No differences.";
  return "No differences in the parts that could be compared.";
}

/**
 * Renders the value that one side of a comparison has, or a note that the value is absent. A threshold that is a
 * duration gets its unit.
 * @param {string | null | undefined} text @param {string} part @param {string} name
 */
function sideValue(text, part, name) {
  if (typeof text !== "string") return html`<i class="faint">absent</i>`;
  const unitMs = part === "thresholds" && /^\d+$/.test(text) ? UNIT_MS[unitOf(name)] : undefined;
  return html`<bdi>${unitMs ? typedDuration(Number(text) * unitMs) : text}</bdi>`;
}

/** Renders one difference as a row of the table. @param {Comparison["differences"][number]} difference */
const differenceRow = ({ part, name, field, from, to, breaks_clients, nodes }) => html`
  <tbody><tr>
    <td>${part}</td>
    <th scope="row"><bdi>${name}</bdi> <code>${field}</code>${breaks_clients ? html`<small>${mark("critical")}breaks clients</small>` : null}</th>
    <td>${sideValue(from, part, name)}</td>
    <td>${sideValue(to, part, name)}${nodes?.length ? html`<small>on ${list(nodes, 8)}</small>` : null}</td>
  </tr></tbody>`;

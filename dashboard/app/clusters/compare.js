/** The differences between two clusters, or between the nodes of one. */
import { call, withQuery } from "../api.js";
import { count, list, many } from "../format.js";
import { problemOf } from "../http.js";
import { curlLine, mark, prose, trouble } from "../parts.js";
import { choose, place } from "../place.js";
import { cell, computed, effect, html, onEnd, steady } from "../view.js";
import { clusters, home, sentTo } from "./chosen.js";

/** @typedef {import("../types.d.ts").ClusterComparison} Comparison */

export function compareView() {
  const query = () => place.value.query;
  const from = computed(() => query().from ?? home.value);
  const to = computed(() => query().to ?? clusters.value.find(({ name }) => name !== from.value)?.name ?? from.value);
  const isDrift = () => from.value === to.value;
  const request = steady(() => {
    const options = { built_in: Boolean(query()["built-in"]) };
    if (isDrift()) return sentTo(from.value, { method: "GET", path: withQuery("/api/v1/clusters/drift", options) });
    const path = `/api/v1/clusters/${encodeURIComponent(from.value)}/differences/${encodeURIComponent(to.value)}`;
    return { method: "GET", path: withQuery(path, options) };
  });
  const attempt = cell(0);
  const answer = cell(/** @type {unknown} */ (null));
  // Descriptions are large and seldom change, so they are not polled.
  effect(() => {
    attempt.value;
    const sides = isDrift() ? ["Most nodes", "Other nodes"] : [from.value, to.value];
    const stop = new AbortController();
    onEnd(() => stop.abort());
    answer.value = html`<p class="empty waiting">Comparing …</p>`;
    call(request.value, { signal: stop.signal })
      .then(({ data }) => result(data, sides))
      .catch((error) => trouble(problemOf(error)))
      .then((view) => stop.signal.aborted || (answer.value = view));
  });
  /** @param {string} label @param {"from" | "to"} side @param {import("../view.js").Cell<string>} chosen */
  const select = (label, side, chosen) =>
    html`<label>${label} <select @change=${(/** @type {any} */ event) => choose({ [side]: event.target.value })}>${() => clusters.value.map(({ name }) => html`<option value=${name} .selected=${() => name === chosen.value}>${() => (side === "to" && name === from.value ? "itself, node by node" : name)}</option>`)}</select></label>`;
  return html`
    <div class="filters">
      ${select("Compare", "from", from)}${select("with", "to", to)}
      <label><input type="checkbox" .checked=${() => Boolean(query()["built-in"])} @change=${(/** @type {any} */ event) => choose({ "built-in": event.target.checked ? "1" : undefined })}> also built-in operations</label>
      <button @click=${() => attempt.value++}>Compare again</button>
    </div>
    ${answer}
    ${curlLine(() => request.value)}`;
}

/** @param {Comparison} comparison @param {readonly string[]} sides */
function result({ is_equal, differences, not_compared }, sides) {
  const breaking = differences.filter(({ breaks_clients }) => breaks_clients).length;
  const found = `${many(differences.length, "difference")}; ${breaking > 0 ? count(breaking) : "none"} would break a client.`;
  const summary =
    differences.length > 0
      ? found
      : is_equal && not_compared.length === 0
        ? "No differences."
        : "No differences in what could be compared.";
  return html`
    <p role="status">${mark(breaking > 0 ? "critical" : is_equal ? "ok" : "warning")}<b>${summary}</b></p>
    <table class="differences" aria-label="Differences" hidden=${differences.length === 0}>
      <thead><tr><th>Part</th><th>Name</th>${sides.map((side) => html`<th><bdi>${side}</bdi></th>`)}</tr></thead>
      ${differences.map(differenceRow)}
    </table>
    <div hidden=${not_compared.length === 0}><h2>Not compared</h2><ul>${not_compared.map((text) => html`<li>${prose(text)}</li>`)}</ul></div>`;
}

/** @param {string | null | undefined} text */
const side = (text) => (typeof text === "string" ? html`<bdi>${text}</bdi>` : html`<i class="faint">not there</i>`);

/** @param {Comparison["differences"][number]} difference */
const differenceRow = ({ part, name, field, from, to, breaks_clients, nodes }) => html`
  <tbody><tr>
    <td>${part}</td>
    <th scope="row"><bdi>${name}</bdi> <code>${field}</code>${breaks_clients ? html`<small>${mark("critical")}breaks clients</small>` : null}</th>
    <td>${side(from)}</td>
    <td>${side(to)}${nodes?.length ? html`<small>on ${list(nodes, 8)}</small>` : null}</td>
  </tr></tbody>`;

/** A row for each cluster, and the findings of all. */
import { poll } from "../api.js";
import { count, list, many, span } from "../format.js";
import { findingRow } from "../pages/now.js";
import { mark, prose } from "../parts.js";
import { computed, each, html, steady } from "../view.js";
import { linkInto } from "./chosen.js";
import { loading } from "./parts.js";

/** @typedef {import("./chosen.js").Row} Row */
/** @typedef {import("./parts.js").Failure} Failure */

const WAIT_MS = 300; // a slower cluster is in one of the next answers
const LIST = `/api/v1/clusters?wait_ms=${WAIT_MS}`;

/** @type {Record<string, string>} */
const MARKS = { healthy: "ok", warning: "warning", degraded: "critical", critical: "critical" };
/** @type {Record<string, string>} */
const FAILED = {
  cluster_unreachable: "unreachable",
  cluster_unanswered: "no answer",
  cluster_refused: "token refused",
  cluster_mismatch: "wrong cluster",
  cluster_unreadable: "unreadable",
  not_in_cluster: "not in this version",
};

export function overview() {
  /** @type {ReturnType<typeof poll<import("../types.d.ts").ClusterList>>} */
  const told = poll(() => LIST, 1000);
  const rows = () => told.data.value?.clusters ?? [];
  const isPending = computed(() => rows().some(({ state }) => state === "pending"));
  poll(() => (isPending.value ? LIST : undefined), 100); // the same watch, sooner
  const failureOf = (/** @type {string} */ name) => told.data.value?.failures.find(({ cluster }) => cluster === name);
  return html`
    ${loading(told)}
    <table class="states" aria-label="Clusters" hidden=${() => rows().length === 0}>
      <thead><tr><th>Name</th><th>State</th><th class="number">Findings</th><th class="number wide">Alerts</th><th class="number wide">Nodes</th><th class="wide">Quorum</th><th class="wide">Version</th><th class="number wide">Answer</th><th>Changes</th></tr></thead>
      ${each(
        rows,
        ({ name }) => name,
        (row) => clusterRow(row, failureOf),
      )}
    </table>
    ${findings(rows)}`;
}

/** @param {import("../view.js").Cell<Row>} row @param {(name: string) => Failure | undefined} failureOf */
function clusterRow(row, failureOf) {
  const { name, is_here } = row.peek();
  const it = () => row.value;
  const word = () =>
    ({ answered: it().health, pending: "waiting …", failed: FAILED[failureOf(name)?.code ?? ""] ?? "failed" })[
      it().state
    ];
  const note = computed(() => failureOf(name)?.detail ?? it().note);
  return html`
    <tbody data-name=${name} data-state=${() => it().state}>
      <tr>
        <th scope="row"><a data-row href=${linkInto(name, "#/now")}><bdi>${name}</bdi></a>${is_here ? html`<small class="wide">serves this page</small>` : null}</th>
        <td>${mark(() => (it().state === "failed" ? "critical" : (MARKS[it().health] ?? "plain")), word)}${word}</td>
        <td class="number">${() => count(it().findings)}</td>
        <td class="number wide">${() => count(it().alerts)}</td>
        <td class="number wide">${() => count(it().nodes)}</td>
        <td class="wide">${() => it().verdict?.replace("_", " ") ?? "–"}</td>
        <td class="wide">${() => it().versions?.join(", ") || "–"}</td>
        <td class="number wide">${() => span(it().answer_ms)}</td>
        <td>${() => (is_here || it().allows_changes ? "allowed" : "read-only")}</td>
      </tr>
      <tr hidden=${() => !note.value}><td></td><td colspan="8" class="note">${() => prose(note.value)}</td></tr>
    </tbody>`;
}

/** @param {() => readonly Row[]} rows */
function findings(rows) {
  /** @type {ReturnType<typeof poll<{ findings: import("../findings.js").Finding[], unlisted: number, not_judged: string[], failures: Failure[] }>>} */
  const told = poll(() => `/api/v1/clusters/findings?wait_ms=${WAIT_MS}`, 1000);
  const all = () => told.data.value?.findings ?? [];
  const unlisted = () => told.data.value?.unlisted ?? 0;
  const notJudged = steady(() => told.data.value?.not_judged ?? []);
  const missing = steady(() => [
    ...new Set([
      ...rows().flatMap(({ name, state }) => (state === "answered" ? [] : name)),
      ...(told.data.value?.failures ?? []).map(({ cluster }) => cluster),
    ]),
  ]);
  /** @param {import("../view.js").Cell<import("../findings.js").Finding>} finding */
  const row = (finding) => {
    const hasNodes = () => rows().some(({ name, verdict }) => name === finding.peek().cluster && verdict);
    return findingRow(
      finding,
      () => undefined,
      () => null,
      hasNodes,
    );
  };
  return html`
    <div class="now"><div class="findings">
      <h2>Needs attention <span>${() => (all().length > 0 ? count(all().length + unlisted()) : "")}</span></h2>
      ${loading(told)}
      <p class="notice" hidden=${() => missing.value.length === 0}>${mark("warning", "partial")}<span>The findings of <b>${() => list(missing.value)}</b> are missing.</span></p>
      <p class="empty" hidden=${() => !told.data.value || all().length > 0}>No cluster reports a problem.</p>
      <ol>${each(all, ({ cluster, id }) => `${cluster} ${id}`, row)}</ol>
      <p class="empty" hidden=${() => unlisted() === 0}>${() => many(unlisted(), "more finding")}: open a cluster to see its own.</p>
      <div class="not-judged" hidden=${() => notJudged.value.length === 0}><h2>Not checked</h2><ul>${() => notJudged.value.map((text) => html`<li>${prose(text)}</li>`)}</ul></div>
    </div></div>`;
}

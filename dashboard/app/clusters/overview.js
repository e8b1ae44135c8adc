/** The overview of the page Fleet: a row for each cluster, and the findings of all clusters. */
import { poll } from "../api.js";
import { findingRow } from "../finding/row.js";
import { count, list, many, span } from "../format.js";
import { mark, prose } from "../parts.js";
import { computed, each, html, steady } from "../view.js";
import { linkInto } from "./chosen.js";
import { loading } from "./parts.js";

/** @typedef {import("./chosen.js").Row} Row */
/** @typedef {import("./parts.js").Failure} Failure */

/** The time that the server waits for the clusters. A slower cluster appears in a later answer. */
const WAIT_MS = 300;
const LIST_PATH = `/api/v1/clusters?wait_ms=${WAIT_MS}`;

/** The status mark for each level of a cluster's health. @type {Record<string, string>} */
const HEALTH_MARKS = { healthy: "ok", warning: "warning", degraded: "critical", critical: "critical" };
/** The short text for each error code of a cluster that could not be read. @type {Record<string, string>} */
const FAILURE_TEXTS = {
  cluster_unreachable: "unreachable",
  cluster_unanswered: "no answer",
  cluster_refused: "token refused",
  cluster_mismatch: "wrong cluster",
  cluster_unreadable: "unreadable answer",
  not_in_cluster: "not in this version",
};

/** Renders the table of the clusters, followed by their findings. */
export function overview() {
  /** @type {ReturnType<typeof poll<import("../types.d.ts").ClusterList>>} */
  const clusterList = poll(() => LIST_PATH, 1000);
  const rows = () => clusterList.data.value?.clusters ?? [];
  const isPending = computed(() => rows().some(({ state }) => state === "pending"));
  // While a cluster is pending, a second reader of the same path shortens the interval of the shared poll.
  poll(() => (isPending.value ? LIST_PATH : undefined), 100);
  const failureOf = (/** @type {string} */ name) =>
    clusterList.data.value?.failures.find(({ cluster }) => cluster === name);
  return html`
    ${loading(clusterList)}
    <table class="states" aria-label="Clusters" hidden=${() => rows().length === 0}>
      <thead><tr><th>Name</th><th>State</th><th class="number">Findings</th><th class="number wide">Alerts</th><th class="number wide">Nodes</th><th class="wide">Quorum</th><th class="wide">Version</th><th class="number wide">Answered in</th><th>Changes</th></tr></thead>
      ${each(
        rows,
        ({ name }) => name,
        (row) => clusterRow(row, failureOf),
      )}
    </table>
    ${findingsView(rows)}`;
}

/**
 * Renders the state of one cluster, with a second row for its failure or note.
 * @param {import("../view.js").Cell<Row>} row
 * @param {(name: string) => Failure | undefined} failureOf
 */
function clusterRow(row, failureOf) {
  const { name, is_here } = row.peek();
  const current = () => row.value;
  const stateText = () => {
    const textByState = {
      answered: current().health,
      pending: "waiting …",
      failed: FAILURE_TEXTS[failureOf(name)?.code ?? ""] ?? "failed",
    };
    return textByState[current().state];
  };
  const note = computed(() => failureOf(name)?.detail ?? current().note);
  return html`
    <tbody data-name=${name} data-state=${() => current().state}>
      <tr>
        <th scope="row"><a data-row href=${linkInto(name, "#/now")}><bdi>${name}</bdi></a>${is_here ? html`<small class="wide">serves this page</small>` : null}</th>
        <td>${mark(() => (current().state === "failed" ? "critical" : (HEALTH_MARKS[current().health] ?? "plain")), stateText)}${stateText}</td>
        <td class="number">${() => count(current().findings)}</td>
        <td class="number wide">${() => count(current().alerts)}</td>
        <td class="number wide">${() => count(current().nodes)}</td>
        <td class="wide">${() => current().verdict?.replace("_", " ") ?? "–"}</td>
        <td class="wide">${() => current().versions?.join(", ") || "–"}</td>
        <td class="number wide">${() => span(current().answer_ms)}</td>
        <td>${() => (is_here || current().allows_changes ? "allowed" : "read-only")}</td>
      </tr>
      <tr hidden=${() => !note.value}><td></td><td colspan="8" class="note">${() => prose(note.value)}</td></tr>
    </tbody>`;
}

/**
 * Renders the findings of all clusters, and names the clusters whose findings are missing.
 * @param {() => readonly Row[]} rows
 */
function findingsView(rows) {
  /** @type {ReturnType<typeof poll<{ findings: import("../findings.js").Finding[], unlisted: number, not_judged: string[], failures: Failure[] }>>} */
  const findingList = poll(() => `/api/v1/clusters/findings?wait_ms=${WAIT_MS}`, 1000);
  const listedFindings = () => findingList.data.value?.findings ?? [];
  const unlisted = () => findingList.data.value?.unlisted ?? 0;
  const notJudged = steady(() => findingList.data.value?.not_judged ?? []);
  const missingClusters = steady(() => {
    const unanswered = rows().filter(({ state }) => state !== "answered");
    const failures = findingList.data.value?.failures ?? [];
    return [...new Set([...unanswered.map(({ name }) => name), ...failures.map(({ cluster }) => cluster)])];
  });
  /** @param {import("../view.js").Cell<import("../findings.js").Finding>} finding */
  const renderFinding = (finding) => {
    const hasNodes = () => rows().some(({ name, verdict }) => name === finding.peek().cluster && verdict);
    return findingRow(finding, { hasNodes });
  };
  return html`
    <div class="findings">
      <h2>Needs attention <span>${() => (listedFindings().length > 0 ? count(listedFindings().length + unlisted()) : "")}</span></h2>
      ${loading(findingList)}
      <p class="notice" hidden=${() => missingClusters.value.length === 0}>${mark("warning", "partial")}<span>The findings of <b>${() => list(missingClusters.value)}</b> are missing.</span></p>
      <p class="empty" hidden=${() => !findingList.data.value || listedFindings().length > 0}>No cluster reports a problem.</p>
      <ol>${each(listedFindings, ({ cluster, id }) => `${cluster} ${id}`, renderFinding)}</ol>
      <p class="empty" hidden=${() => unlisted() === 0}>The list leaves out ${() => many(unlisted(), "more finding")}. Open a cluster to see all of its findings.</p>
      <div class="not-judged" hidden=${() => notJudged.value.length === 0}><h2>Not checked</h2><ul>${() => notJudged.value.map((text) => html`<li>${prose(text)}</li>`)}</ul></div>
    </div>`;
}

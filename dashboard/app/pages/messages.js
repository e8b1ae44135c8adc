/** What became of messages and calls, by type, message and node, and the actors that get the most. */
import { poll, withQuery } from "../api.js";
import { hasBuiltIn } from "../catalogue.js";
import { clock, count, many, rate, span } from "../format.js";
import { nameOf, watchTypes } from "../live.js";
import { mark, prose, state } from "../parts.js";
import { choose, link, place } from "../place.js";
import { loadSheet } from "../sheets.js";
import { hasCluster } from "../size.js";
import { actorLink } from "../stack.js";
import { each, html, steady } from "../view.js";

await loadSheet("logs");

/**
 * @typedef {import("../types.d.ts").MessageRow} MessageRow
 * @typedef {import("../types.d.ts").MessageProblem} MessageProblem
 */

const ROWS = 200;

/** @type {Record<string, string>} */
const OUTCOME_TEXTS = { left_in_mailbox: "left in a mailbox", handled_late: "handled after the caller gave up" };

export function messagesPage() {
  const chosenType = steady(() => place.value.query.type);
  /** @type {ReturnType<typeof poll<{ data: import("../types.d.ts").MessageTable }>>} */
  const table = poll(() => withQuery("/api/v1/cluster/messages", { type: chosenType.value, limit: ROWS }), 3000);
  const rows = () => table.data.value?.data.messages ?? [];
  const busiest = () => table.data.value?.data.busiest ?? [];
  const omitted = () => table.data.value?.data.omitted ?? 0;
  const runningTypes = watchTypes();
  const types = steady(() => [...new Set([...runningTypes.value, chosenType.value ?? ""])].filter(Boolean));
  return html`
    <section class="messages-page">
      <header class="filters">
        <h1>Messages</h1>
        <select aria-label="Type" @change=${(/** @type {any} */ event) => choose({ type: event.target.value || undefined })}>
          <option value="">Any type</option>
          ${() => types.value.map((type) => html`<option value=${type} .selected=${() => chosenType.value === type}>${type}</option>`)}
        </select>
        <span class="note">Rates and durations are those of the last minute.</span>
      </header>
      <div>
        ${state(table, () => (rows().length === 0 ? "No message has been counted yet." : undefined))}
        <table hidden=${() => rows().length === 0}>
          <thead><tr>
            <th scope="col">Handler</th><th scope="col" hidden=${!hasCluster}>Node</th>
            <th scope="col" class="number">Rate /s</th><th scope="col" class="number">Mean</th>
            <th scope="col" class="number" title="An upper bound: the true value is at least half of it">p99</th><th scope="col" class="number">Handled</th>
          </tr></thead>
          ${each(rows, ({ type, message, node }) => `${type} ${message} ${node}`, messageRow)}
        </table>
        <p class="note" hidden=${() => omitted() === 0}>${() => many(omitted(), "more row")}. Choose a type to see them.</p>
      </div>
      <div class="busiest" hidden=${() => busiest().length === 0}>
        <h2>Actors that get the most</h2>
        <ol>${each(busiest, ({ pid }) => pid, busyRow)}</ol>
      </div>
    </section>`;
}

/** @param {import("../view.js").Cell<MessageRow>} row */
function messageRow(row) {
  const { type, message, node } = row.peek();
  return html`
    <tbody>
      <tr>
        <th scope="row"><a data-row href=${link("actors", { type })}><bdi>${type}</bdi></a>${message ? html`<wbr>.${message}` : null}</th>
        <td hidden=${!hasCluster}>${node}</td>
        <td class="number">${() => rate(row.value.per_s)}</td>
        <td class="number">${() => span(row.value.mean_ms)}</td>
        <td class="number">${() => span(row.value.p99_ms)}</td>
        <td class="number">${() => count(row.value.handled)}</td>
      </tr>
      ${each(
        () => withoutRepeats(row.value.problems ?? []),
        ({ outcome }) => outcome,
        problemRow,
      )}
    </tbody>`;
}

/** Leaves out the slow calls if they are only those that later timed out. @param {readonly MessageProblem[]} problems */
function withoutRepeats(problems) {
  const timedOut = problems.find(({ outcome }) => outcome === "timed_out")?.count ?? 0;
  return problems.filter(({ outcome, count }) => outcome !== "slow" || count > timedOut);
}

/** The link to the log of the request, or else of the recipient. @param {MessageProblem["last"]} example */
function logLink({ request, recipient }) {
  if (!hasBuiltIn("log.search")) return null;
  if (request) return html`<a href=${link("logs", { request })}>Log of that request</a>`;
  return recipient ? html`<a href=${link("logs", { of: recipient })}>Log of that actor</a>` : null;
}

/** @param {import("../view.js").Cell<MessageProblem>} problem */
function problemRow(problem) {
  const { outcome } = problem.peek();
  const last = () => problem.value.last;
  const share = () =>
    problem.value.last_minute < problem.value.count ? `, ${count(problem.value.last_minute)} of them` : "";
  const example = () => {
    const { at, caller, recipient, detail } = last();
    return [
      `The last one was at ${clock(at)}`,
      caller && `, from ${caller}`,
      recipient && [" to ", html`<bdi>${recipient}</bdi>`],
      ": ",
      prose(detail),
    ];
  };
  return html`
    <tr class="outcome"><td colspan="6">
      ${mark(() => (problem.value.last_minute > 0 ? "warning" : "plain"))}<b>${() => count(problem.value.count)} ${OUTCOME_TEXTS[outcome] ?? outcome.replaceAll("_", " ")}</b>${share} in the last minute. ${example}. ${() => logLink(last())}
    </td></tr>`;
}

/** @param {import("../view.js").Cell<import("../types.d.ts").BusyActor>} actor */
function busyRow(actor) {
  const { pid } = actor.peek();
  const called = () => nameOf(actor.value);
  return html`<li><span><a href=${() => actorLink(pid)}><bdi>${() => called().name}</bdi></a> <bdi class="note">${() => called().sandbox}</bdi></span><span>${() => rate(actor.value.per_s)}/s</span></li>`;
}

/** The report on a run of messages: latencies as bars, failures, and the comparison with another run. */
import { poll, withQuery } from "../api.js";
import { clock, count, list, many, span } from "../format.js";
import { actions, mark, named, prose } from "../parts.js";
import { cell, computed, effect, html, untracked } from "../view.js";
import { barsOf, baselineInWords, errorsOf, outcomeInWords, timeInWords } from "./comparison.js";
import { hasOperation } from "./form.js";
import { knownRuns, rememberRun } from "./runs.js";

/** @typedef {import("../types.d.ts").Sandbox} Sandbox */
/** @typedef {import("../types.d.ts").RunReport & { runs?: string[] }} Report */
/**
 * @typedef {object} Wanted
 * @property {import("../view.js").Cell<string>} run empty for the last one
 * @property {import("../view.js").Cell<string>} baseline empty for no comparison
 * @property {import("../view.js").Cell<readonly string[]>} runs all runs of the sandbox that are remembered, the latest last
 */

/** @param {string} id @param {() => Sandbox} sandbox @param {Wanted} wanted */
export function reportView(id, sandbox, { run, baseline, runs }) {
  const path = computed(() =>
    withQuery(`/api/v1/cluster/sandboxes/${encodeURIComponent(id)}/report`, {
      run: run.value,
      baseline: baseline.value,
    }),
  );
  /** The path whose answer is final: a run that is over does not change, but another can become the last one. */
  const final = cell("");
  const shown = cell(/** @type {Report | undefined} */ (undefined));
  /** @type {ReturnType<typeof poll<Report>>} */
  const source = poll(() => (final.value === path.value ? undefined : path.value), 1000);
  const wrong = cell("");
  /** The run without which the comparison ended, because the nodes do not have it. */
  const lost = cell(/** @type {{ run: string, baseline: string, why: string } | undefined} */ (undefined));
  effect(() => {
    const [report, problem] = [source.data.value, source.problem.value];
    if (source.isOther.value) return;
    if (problem) {
      const isMissing = problem.document.status === 404;
      if (isMissing && baseline.peek()) {
        lost.value = { run: run.peek(), baseline: baseline.peek(), why: problem.message };
        baseline.value = ""; // the report itself may exist
      } else wrong.value = isMissing && !run.peek() ? "" : problem.message;
    } else if (report) {
      wrong.value = "";
      shown.value = report;
      runs.value = report.runs ?? [report.run]; // older nodes do not name the others
      untracked(() => rememberRun({ sandbox: id, name: sandbox().name, run: report.run }));
      if (report.state === "done" && run.peek()) final.value = path.peek();
    }
  });
  const lostNote = () => {
    const lostComparison = lost.value;
    if (!lostComparison || lostComparison.run !== run.value || baseline.value || wrong.value) return null;
    return html`<p class="note" role="status">${mark("warning", "no comparison")}Not compared with <b>${named(lostComparison.baseline)}</b>: ${prose(lostComparison.why)}.</p>`;
  };
  const isRunning = computed(() => shown.value?.state === "running");
  const stopButton = () =>
    actions([
      {
        label: "Stop",
        request: () => ({ method: "DELETE", path: `/api/v1/cluster/sandboxes/${encodeURIComponent(id)}/load` }),
        done: source.again,
      },
    ]);
  return html`
    <p class="inline-form">
      ${picker("Run", run, "the last one", () => runs.value.toReversed().map((value) => ({ value, hint: "" })))}
      ${picker("Compare with", baseline, "run, or sandbox/run", () => [
        ...runs.value
          .toReversed()
          .filter((name) => name !== shown.value?.run)
          .map((value) => ({ value, hint: "" })),
        ...knownRuns.value
          .filter((each) => each.sandbox !== id)
          .map((each) => ({ value: `${each.sandbox}/${each.run}`, hint: each.name })),
      ])}
    </p>
    ${() => (wrong.value ? html`<p class="wrong" role="alert">${prose(wrong.value)}</p>` : null)}
    ${lostNote}
    ${() => (isRunning.value && hasOperation("sandbox.stop_load") ? untracked(stopButton) : null)}
    ${() => (shown.value ? reportOf(shown.value) : html`<p class="empty">No messages have been sent yet. Send some to see their latencies and failures.</p>`)}`;
}

let made = 0;

/** An input for the name of a run. Known ones are offered. @param {string} label @param {import("../view.js").Cell<string>} value @param {string} hint @param {() => { value: string, hint: string }[]} offers */
function picker(label, value, hint, offers) {
  const listId = `runs-${made++}`;
  return html`<label>${label} <input type="text" list=${listId} placeholder=${hint} spellcheck="false" autocomplete="off" .value=${() => value.value} @change=${(/** @type {any} */ { target }) => (value.value = target.value.trim())}><datalist id=${listId}>${() => offers().map(({ value, hint }) => html`<option value=${value}>${hint}</option>`)}</datalist></label>`;
}

/** @param {Report} report */
function reportOf(report) {
  const { run, state, started_at, failed, process_failures, faults = [], missing = [], baseline, longest_ms } = report;
  const errors = errorsOf(report);
  return html`
    <div class="report" data-state=${state}>
      <p>${mark(failed > 0 ? "warning" : "ok", failed > 0 ? "with failures" : "without failures")}<b>${named(run)}</b> ${state === "running" ? "has been running" : "ran"} ${timeInWords(report)}, starting at ${clock(started_at)}</p>
      <p>${outcomeInWords(report)}</p>
      ${report.has_no_reply ? html`<p class="note">This message has no reply, so there are no latencies.</p>` : null}
      ${report.replied > 0 ? latencies(report) : null}
      ${longest_ms == null ? null : html`<p class="note">The longest reply took ${span(longest_ms)}.</p>`}
      ${baseline ? html`<p>Compared with <b>${named(baseline.run)}</b>: ${baselineInWords(report)}.</p>` : null}
      ${errors.length > 0 ? html`<ul class="errors" aria-label="Errors">${errors.map(([error, times]) => html`<li><b>${count(times)} ×</b><span>${prose(error)}</span></li>`)}</ul>` : null}
      ${process_failures > 0 ? html`<p>${mark("warning", "failures")}${many(process_failures, "actor")} failed during the run.</p>` : null}
      ${faults.length > 0 ? html`<p class="note">Faults during the run: ${list([...new Set(faults.map(({ kind, at }) => `${kind} at ${clock(at)}`))])}.</p>` : null}
      ${missing.length > 0 ? html`<p class="note">${mark("warning", "incomplete")}The report lacks the numbers of ${list(missing)}.</p>` : null}
    </div>`;
}

/** The latencies as a table, so that screen readers have the numbers of the bars. @param {Report} report */
const latencies = (report) => html`
  <table class="latencies"><caption class="unseen">Time to the reply</caption>
    <tbody>${barsOf(report).map(
      ({ title, hint, ms, share, before, beforeShare, change }) => html`
      <tr title=${hint}><th scope="row">${title}</th>
        <td class="bars"><i --share=${String(share)}></i>${before === undefined ? null : html`<i data-before --share=${String(beforeShare)}></i>`}</td>
        <td class="number">${span(ms)}${before === undefined ? null : html`<small>other run ${span(before)}</small>`}</td>
        <td>${change}</td></tr>`,
    )}</tbody></table>`;

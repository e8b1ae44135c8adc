/** The view of one experiment: its replay, its differences from a baseline, and its downloads. */
import { poll, withQuery } from "../api.js";
import { clock, count, dateAndTime } from "../format.js";
import { actions, state } from "../parts.js";
import { choose, link, place } from "../place.js";
import { save } from "../sandbox/files.js";
import { cell, computed, each, effect, html, untracked } from "../view.js";
import { duration, replay, table } from "./replay.js";

/** @typedef {import("../types.d.ts").ExperimentSummary} Summary */

export const EXPERIMENTS = "/api/v1/cluster/experiments";

/** The titles of those measures of a comparison whose names do not read well. @type {Record<string, string>} */
const MEASURE_TITLES = { detect_ms: "time to detect", recover_ms: "time to recover" };

/**
 * Renders an experiment, and keeps its replay current until the experiment has ended.
 * @param {string} id
 * @param {() => readonly Summary[]} experiments
 * @param {() => void} reloadList
 */
export function report(id, experiments, reloadList) {
  const path = `${EXPERIMENTS}/${encodeURIComponent(id)}`;
  const isOver = cell(false); // a finished replay never changes
  /** @type {ReturnType<typeof poll<import("../types.d.ts").ExperimentReplay>>} */
  const source = poll(() => (isOver.value ? undefined : `${path}/replay`), 1000);
  const replayView = cell(/** @type {ReturnType<typeof replay> | undefined} */ (undefined));
  effect(() => {
    const data = source.data.value;
    const view = replayView.peek();
    if (!data) return;
    if (view) view.update(data);
    else replayView.value = replay(data, dateAndTime);
    isOver.value = data.report.verdict !== "running";
  });
  const baseline = computed(() => (isOver.value ? place.value.query.baseline : undefined));
  return html`
    <div class="trace-page">
      <header>
        <a class="back" href=${() => link("experiments")}>‹ All experiments</a>
        ${() => (isOver.value ? untracked(() => [baselineChoice(id, experiments), controls(path, reloadList)]) : null)}
      </header>
      ${() => (isOver.value ? null : untracked(() => state(source)))}
      ${() => {
        const baselineId = baseline.value;
        return baselineId
          ? untracked(() => comparisonView(withQuery(`${path}/comparison`, { baseline: baselineId })))
          : null;
      }}
      ${replayView}
    </div>`;
}

/**
 * Renders the buttons that save or delete the report at `path`.
 * @param {string} path
 * @param {() => void} reloadList
 */
function controls(path, reloadList) {
  /** @param {string} label @param {string} format @returns {import("../parts.js").Action} */
  const download = (label, format) => ({
    label,
    request: () => ({ method: "GET", path: withQuery(`${path}/export`, { format }) }),
    done: ({ name, text, media_type }) => save(name, text, media_type),
  });
  const onDeleted = () => {
    reloadList();
    choose({ experiment: undefined, baseline: undefined });
  };
  return html`<div class="end">${actions([
    download("Save as HTML", "html"),
    download("Save as JUnit", "junit"),
    {
      label: "Delete",
      sure: "Delete this report and its replay?",
      request: () => ({ method: "DELETE", path }),
      done: onDeleted,
    },
  ])}</div>`;
}

/**
 * Renders the choice of another finished experiment as the baseline of a comparison.
 * @param {string} id
 * @param {() => readonly Summary[]} experiments
 */
function baselineChoice(id, experiments) {
  const candidates = () => experiments().filter((other) => other.id !== id && other.verdict !== "running");
  /** @param {import("../view.js").Cell<Summary>} other */
  const option = (other) => {
    const { id, name, verdict, started_at } = other.peek();
    return html`<option value=${id} .selected=${() => place.value.query.baseline === id}>Against ${name}, ${verdict}, ${() => clock(started_at)}</option>`;
  };
  return html`
    <select aria-label="Baseline" hidden=${() => candidates().length === 0} @change=${(/** @type {any} */ event) => choose({ baseline: event.target.value || undefined })}>
      <option value="">Compare with …</option>${each(candidates, ({ id }) => id, option)}
    </select>`;
}

/** Renders the comparison with a baseline as a table, with the two verdicts in the first row. @param {string} path */
function comparisonView(path) {
  /** @type {ReturnType<typeof poll<import("../types.d.ts").ExperimentComparison>>} */
  const source = poll(() => path, 60_000);
  return html`${state(source)}${() => {
    if (!source.data.value) return null;
    const { verdict, baseline_verdict, rows } = source.data.value;
    const verdictRow = { Subject: "Experiment", Measure: "verdict", Baseline: baseline_verdict, "This run": verdict };
    const measureRows = rows.map(({ subject, measure, baseline, value }) => {
      const format = measure.endsWith("_ms") ? duration : count;
      const name = MEASURE_TITLES[measure] ?? measure.replace(/_ms$/, "").replaceAll("_", " ");
      return { Subject: subject, Measure: name, Baseline: format(baseline), "This run": format(value) };
    });
    return html`<div class="compared">${table("Comparison", [verdictRow, ...measureRows], ["Subject", "Measure"])}</div>`;
  }}`;
}

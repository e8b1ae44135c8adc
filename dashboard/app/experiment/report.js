/** One experiment: its replay, its differences from a baseline, and its files. */
import { poll, withQuery } from "../api.js";
import { count, when } from "../format.js";
import { actions, state } from "../parts.js";
import { choose, link, place } from "../place.js";
import { save } from "../sandbox/files.js";
import { cell, computed, each, effect, html, untracked } from "../view.js";
import { duration, replay, table } from "./replay.js";

/** @typedef {import("../types.d.ts").ExperimentSummary} Summary */

export const EXPERIMENTS = "/api/v1/cluster/experiments";

/** Display texts for the measures of a comparison. @type {Record<string, string>} */
const MEASURES = { detect_ms: "time to detect", recover_ms: "time to recover" };

/** @param {string} id @param {() => readonly Summary[]} all @param {() => void} again reads the list again */
export function report(id, all, again) {
  const path = `${EXPERIMENTS}/${encodeURIComponent(id)}`;
  const isOver = cell(false); // a finished replay never changes
  /** @type {ReturnType<typeof poll<import("../types.d.ts").ExperimentReplay>>} */
  const source = poll(() => (isOver.value ? undefined : `${path}/replay`), 1000);
  const shown = cell(/** @type {ReturnType<typeof replay> | undefined} */ (undefined));
  effect(() => {
    const [data, view] = [source.data.value, shown.peek()];
    if (!data) return;
    if (view) view.update(data);
    else shown.value = replay(data);
    isOver.value = data.report.verdict !== "running";
  });
  const baseline = computed(() => (isOver.value ? place.value.query.baseline : undefined));
  return html`
    <div class="trace-page">
      <header>
        <a class="back" href=${() => link("experiments")}>‹ All experiments</a>
        ${() => (isOver.value ? untracked(() => [baselineChoice(id, all), controls(path, again)]) : null)}
      </header>
      ${() => (isOver.value ? null : untracked(() => state(source)))}
      ${() => {
        const other = baseline.value;
        return other ? untracked(() => comparison(withQuery(`${path}/comparison`, { baseline: other }))) : null;
      }}
      ${shown}
    </div>`;
}

/** @param {string} path @param {() => void} again */
function controls(path, again) {
  /** @param {string} label @param {string} format @returns {import("../parts.js").Action} */
  const download = (label, format) => ({
    label,
    request: () => ({ method: "GET", path: withQuery(`${path}/export`, { format }) }),
    done: ({ name, text, media_type }) => save(name, text, media_type),
  });
  const done = () => {
    again();
    choose({ experiment: undefined, baseline: undefined });
  };
  return html`<div class="end">${actions([
    download("Save as HTML", "html"),
    download("Save as JUnit", "junit"),
    { label: "Delete", sure: "Delete this report and its replay?", request: () => ({ method: "DELETE", path }), done },
  ])}</div>`;
}

/** @param {string} id @param {() => readonly Summary[]} all */
function baselineChoice(id, all) {
  const others = () => all().filter((other) => other.id !== id && other.verdict !== "running");
  /** @param {import("../view.js").Cell<Summary>} other */
  const option = (other) => {
    const { id, name, verdict, started_at } = other.peek();
    return html`<option value=${id} .selected=${() => place.value.query.baseline === id}>Against ${name}, ${verdict}, ${when(Date.parse(started_at), Date.now())}</option>`;
  };
  return html`
    <select aria-label="Baseline" hidden=${() => others().length === 0} @change=${(/** @type {any} */ event) => choose({ baseline: event.target.value || undefined })}>
      <option value="">Compare with …</option>${each(others, ({ id }) => id, option)}
    </select>`;
}

/** @param {string} path */
function comparison(path) {
  /** @type {ReturnType<typeof poll<import("../types.d.ts").ExperimentComparison>>} */
  const source = poll(() => path, 60_000);
  return html`${state(source)}${() => {
    if (!source.data.value) return null;
    const { verdict, baseline_verdict, rows } = source.data.value;
    const first = { Subject: "Experiment", Measure: "verdict", Baseline: baseline_verdict, "This run": verdict };
    const others = rows.map(({ subject, measure, baseline, value }) => {
      const format = measure.endsWith("_ms") ? duration : count;
      const name = MEASURES[measure] ?? measure.replace(/_ms$/, "").replaceAll("_", " ");
      return { Subject: subject, Measure: name, Baseline: format(baseline), "This run": format(value) };
    });
    return html`<div class="compared">${table("Comparison", [first, ...others], ["Subject", "Measure"])}</div>`;
  }}`;
}

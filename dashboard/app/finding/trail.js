/** The curve beside a finding: how its main number has changed since this tab first saw the finding. */
import { lookedAt } from "../api.js";
import { rate } from "../format.js";
import { findings } from "../live.js";
import { curve } from "../parts.js";
import { cell, computed, effect, html } from "../view.js";

/** @typedef {import("../findings.js").Finding} Finding */

const VALUES_MAX = 60;
/** A slope over a shorter time would be noise. */
const SLOPE_AFTER_MS = 5000;

/** The measured values of each current finding. */
const trails = cell(/** @type {Map<string, { at: number, value: number }[]>} */ (new Map()));

/** Findings of the real and of the simulated cluster may have the same id. @param {Finding} finding */
const keyOf = ({ id }) => `${lookedAt()} ${id}`;

/** Returns the number that the curve shows, if there is one. Durations only grow. @param {Finding} finding */
const measuredValueOf = ({ measure, numbers }) =>
  measure && !measure.endsWith("_ms") ? numbers?.[measure] : undefined;

effect(() => {
  const at = findings.at.value;
  const extended = new Map();
  for (const finding of findings.data.peek()?.findings ?? []) {
    const value = measuredValueOf(finding);
    if (value === undefined) continue;
    const earlier = (trails.peek().get(keyOf(finding)) ?? []).filter((point) => point.at !== at);
    extended.set(keyOf(finding), [...earlier, { at, value }].slice(-VALUES_MAX));
  }
  trails.value = extended;
});

/** Renders the curve of a finding, and the change per second since the curve began. @param {Finding} finding */
export function trailOf(finding) {
  const trail = computed(() => trails.value.get(keyOf(finding)) ?? []);
  const slope = () => {
    const first = trail.value[0];
    const last = trail.value.at(-1);
    if (!first || !last || last.at - first.at < SLOPE_AFTER_MS) return "";
    const perSecond = ((last.value - first.value) * 1000) / (last.at - first.at);
    return Math.abs(perSecond) < 0.05 ? "steady" : `${perSecond > 0 ? "+" : "−"}${rate(Math.abs(perSecond))}/s`;
  };
  const hasValues = computed(() => trail.value.length > 0);
  return html`${() => hasValues.value && [curve(() => trail.value.map(({ value }) => value)), html`<span>${slope}</span>`]}`;
}

/** Compares runs of messages: bars of their latencies, and the differences in words. Pure functions. */
import { count, rate, span } from "../format.js";

/**
 * @typedef {import("../types.d.ts").RunReport} Report
 * @typedef {import("../types.d.ts").Baseline} Baseline
 * @typedef {{ title: string, hint: string, ms: number | undefined, share: number, before: number | undefined, beforeShare: number, change: string }} Bar
 */

const SAME = 0.1; // smaller differences are noise

/**
 * A ratio of two times in words. @param {number | null | undefined} ratio
 */
export function slowerBy(ratio) {
  if (ratio === null || ratio === undefined || !(ratio > 0)) return "";
  if (Math.abs(ratio - 1) <= SAME) return "about the same";
  const factor = ratio > 1 ? ratio : 1 / ratio;
  const by =
    factor < 2 ? `${Math.round((factor - 1) * 100)} %` : `${factor < 10 ? factor.toFixed(1) : count(factor)} ×`;
  return `${by} ${ratio > 1 ? "slower" : "faster"}`;
}

/**
 * The latencies as bars on one scale, so that their lengths can be compared.
 * @param {Report} report @returns {Bar[]}
 */
export function barsOf(report) {
  const baseline = report.baseline ?? undefined;
  /** @type {[string, string, number | null | undefined, number | null | undefined, number | null | undefined][]} */
  const rows = [
    ["p50", "Half of the replies were faster.", report.p50_ms, baseline?.p50_ms, baseline?.p50_ratio],
    ["p90", "90 % of the replies were faster.", report.p90_ms, undefined, undefined],
    ["p99", "99 % of the replies were faster.", report.p99_ms, baseline?.p99_ms, baseline?.p99_ratio],
  ];
  const most = Math.max(...rows.flatMap(([, , ms, before]) => [ms ?? 0, before ?? 0]), Number.MIN_VALUE);
  return rows.map(([title, hint, ms, before, ratio]) => ({
    title,
    hint,
    ms: ms ?? undefined,
    share: (ms ?? 0) / most,
    before: before ?? undefined,
    beforeShare: (before ?? 0) / most,
    change: slowerBy(ratio),
  }));
}

/**
 * What became of the messages, in a sentence. Many messages have no reply, so a run without any
 * does not mean that something is wrong.
 * @param {Report} report
 */
export function outcomeInWords({ sent, replied, replies_per_second, failed, skipped, has_no_reply }) {
  const speed = replies_per_second ? ` (${rate(replies_per_second)} per second)` : "";
  const answered = has_no_reply ? "" : replied > 0 ? `, ${count(replied)} answered${speed}` : ", no replies";
  const missed = skipped ? `, ${count(skipped)} skipped because too many were waiting for a reply` : "";
  return `${count(sent)} sent${answered}, ${count(failed)} failed${missed}`;
}

/** The other run, compared in a sentence. @param {Report} report */
export function baselineInWords({ failed, baseline }) {
  if (!baseline) return "";
  const failures =
    failed === baseline.failed
      ? "the same number of failures"
      : `${count(Math.abs(failed - baseline.failed))} ${failed > baseline.failed ? "more" : "fewer"} failures`;
  const ratio = baseline.replies_per_second_ratio;
  const replies =
    ratio === null || ratio === undefined || Math.abs(ratio - 1) <= SAME
      ? ""
      : `, ${Math.round(Math.abs(ratio - 1) * 100)} % ${ratio > 1 ? "more" : "fewer"} replies per second`;
  return `${failures}${replies}`;
}

/** "1 s of 10 s" while messages are sent @param {Report} report */
export const timeInWords = ({ ran_ms, state }) =>
  state === "running" ? `for ${span(ran_ms)} so far` : `for ${span(ran_ms)}`;

/** The errors, the most frequent first. @param {Report} report */
export const errorsOf = ({ errors = {} }) => Object.entries(errors).toSorted((one, other) => other[1] - one[1]);

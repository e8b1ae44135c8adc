import assert from "node:assert/strict";
import { test } from "node:test";
import {
  extended,
  IMPORTANT,
  partsOf,
  RANGES,
  reachOf,
  seriesIn,
  stepOf,
  timesOf,
  titleOf,
  topOf,
  unitOf,
  valueAt,
  withoutEmptyStart,
  written,
  writtenOf,
} from "../../app/measurements.js";

/** @typedef {import("../../app/measurements.js").History} History */

/** @param {number} from_s @param {Record<string, (number | null)[]>} nodes @returns {History} */
const history = (from_s, nodes) => {
  const lines = Object.values(nodes);
  const all = (lines[0] ?? []).map((_, step) => lines.reduce((sum, line) => sum + (line[step] ?? 0), 0));
  const series = [{ name: /** @type {const} */ ("load"), unit: /** @type {const} */ ("count"), nodes, all }];
  return { from: "", from_ms: from_s * 1000, step_s: 3, series, missing: [] };
};

test("newer steps replace the last ones, and old steps are dropped", () => {
  const known = history(0, { a: [1, 2, 3, 4], b: [5, 6, 7, 8] });
  const next = history(9, { a: [40, 50], c: [1, 1] });
  const { from_ms, series } = extended(known, next, 3000);
  assert.equal(from_ms, 3000);
  assert.deepEqual(series[0]?.nodes, { a: [2, 3, 40, 50], b: [6, 7, null, null], c: [null, null, 1, 1] });
  assert.deepEqual(series[0]?.all, [8, 10, 41, 51]);
});

test("a history that does not continue the known one replaces it", () => {
  const known = history(0, { a: [1, 2] });
  const later = history(9, { a: [9] }); // a step is missing between them
  assert.equal(extended(known, later, 0), later);
  const coarse = { ...history(3, { a: [9] }), step_s: 10 };
  assert.equal(extended(known, coarse, 0), coarse);
  assert.equal(extended(undefined, later, 0), later);
  const whole = extended(known, history(6, { a: [3, 4] }), 60_000);
  assert.deepEqual(whole.series[0]?.nodes.a, [3, 4], "new steps stay even if they are older than the range");
});

test("a line has a gap only if a value is missing for longer than a calm node needs", () => {
  assert.deepEqual([reachOf(3), reachOf(10), reachOf(60)], [6, 1, 0]);
  assert.deepEqual(partsOf([1, null, 2, null, null, 3], 1), [[0, 2], [5]]);
  assert.deepEqual(partsOf([null, null], 1), []);
  assert.deepEqual(
    [valueAt([1, null, null], 1, 1), valueAt([1, null, null], 2, 1), valueAt(undefined, 0, 1)],
    [1, null, null],
  );
  assert.equal(valueAt([0], 0, 0), 0);
});

test("answers stay small for any number of nodes", () => {
  for (const range of Object.values(RANGES)) {
    for (const nodes of [1, 20, 1000]) {
      const step = stepOf(range, nodes * IMPORTANT.length);
      assert.equal(step % range.fine, 0);
      assert.ok((range.seconds / step) * nodes * IMPORTANT.length <= 400_000, `${nodes} nodes, ${range.title}`);
    }
    assert.ok(range.seconds / stepOf(range, 3) >= 200, `${range.title} is fine enough for three nodes`);
  }
});

test("values have units, and axes round numbers", () => {
  assert.deepEqual(
    [
      written(12.4, "percent"),
      written(2.5e9, "bytes"),
      written(0, "per_s"),
      written(3.25, "per_s"),
      written(null, "ms"),
    ],
    ["12 %", "2.5 GB", "0/s", "3.3/s", "–"],
  );
  assert.deepEqual(
    [written(1500, "ms"), written(3, "count"), written(12_000, "bytes_per_s")],
    ["1.5 s", "3", "12 KB/s"],
  );
  assert.deepEqual([topOf(37, "percent"), topOf(0.9, "ms"), topOf(0, "count"), topOf(1000, "count")], [40, 1, 1, 1000]);
  assert.ok(Math.abs(topOf(0.13, "ms") - 0.2) < 1e-9);
});

test("the times of an axis are round", () => {
  const from = Date.parse("2026-12-24T09:58:30Z");
  const times = timesOf(from, from + 900_000, 4);
  assert.deepEqual(
    times.map(({ at }) => (at / 60_000) % 5),
    [0, 0, 0],
  );
  assert.ok(timesOf(from, from + 7 * 86_400_000, 5).length <= 5);
});

test("names of series that this page does not know are left out", () => {
  assert.deepEqual(seriesIn("load,nonsense,threads"), ["load", "threads"]);
  assert.deepEqual(seriesIn(undefined), []);
});

test("thresholds have a title and a unit", () => {
  assert.deepEqual([titleOf("clock_skew_ms"), titleOf("memory_percent")], ["Clock skew", "Memory used"]);
  assert.deepEqual([unitOf("clock_skew_ms"), unitOf("mailbox_depth")], ["ms", ""]);
  assert.deepEqual(
    [
      writtenOf(5000, "handling_ms"),
      writtenOf(60, "alert_after_s"),
      writtenOf(85, "disk_percent"),
      writtenOf(1000, "x"),
    ],
    ["5 s", "60 s", "85 %", "1,000"],
  );
});

test("a chart begins with the first value, but keeps room for some steps", () => {
  /** @param {number} values at the end of 200 steps */
  const shown = (values) => {
    const line = Array.from({ length: 200 }, (_, at) => (at < 200 - values ? null : at));
    const whole = /** @type {any} */ ({ from_ms: 0, step_s: 2, series: [{ all: line, nodes: { a: line } }] });
    const { from_ms, series } = withoutEmptyStart(whole);
    return [from_ms, series[0]?.all.length, series[0]?.nodes.a?.[0]];
  };
  assert.deepEqual(shown(60), [280_000, 60, 140]);
  assert.deepEqual(shown(5), [340_000, 30, null]);
  assert.deepEqual(shown(200), [0, 200, 0]);
});

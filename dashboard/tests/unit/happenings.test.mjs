import assert from "node:assert/strict";
import { test } from "node:test";
import { happeningsOf, marksOf } from "../../app/happenings.js";

const timeOf = (/** @type {number} */ ms) => new Date(ms).toISOString();

test("findings, ended alerts and the first of equal failures are happenings", () => {
  /** @type {any} */
  const finding = { level: "critical", summary: "`stock` is stuck", since: timeOf(5000) };
  /** @type {any} */
  const alert = { finding: { level: "warning", summary: "b is slow" }, since: timeOf(1000), ended_at_ms: 2000 };
  const failure = { kind: "process_failed", type: "Mailer", error: "no route" };
  /** @type {any[]} */
  const events = [
    { at: timeOf(9000), change: failure },
    { at: timeOf(8000), change: { kind: "sandbox_created", name: "demo" } },
    { at: timeOf(7000), change: failure },
  ];
  assert.deepEqual(happeningsOf([finding], [alert], events), [
    { at: 5000, level: "critical", text: "Began: stock is stuck" },
    { at: 1000, level: "warning", text: "Began: b is slow" },
    { at: 2000, level: "ok", text: "Ended: b is slow" },
    { at: 7000, level: "warning", text: "Mailer failed: no route" },
  ]);
});

test("close happenings share a mark with the worst level, and forgotten ones have none", () => {
  /** @type {import("../../app/happenings.js").Happening[]} */
  const happenings = [
    { at: 50, level: "critical", text: "forgotten" },
    { at: 180, level: "ok", text: "over" },
    { at: 115, level: "critical", text: "down" },
    { at: 110, level: "warning", text: "silent" },
  ];
  assert.deepEqual(marksOf(happenings, 100, 200, 10), [
    { firstAt: 110, at: 115, level: "critical", text: "down (and 1 more)" },
    { firstAt: 180, at: 180, level: "ok", text: "over" },
  ]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { finest, linesOf, rowsOf } from "../../app/sequence.js";

/** @typedef {import("../../app/types.d.ts").TraceEvent} TraceEvent */

let number = 0;
/** @param {string} kind @param {string} pid @param {string} span @param {Partial<TraceEvent>} more */
const event = (kind, pid, span, more = {}) =>
  /** @type {TraceEvent} */ ({
    kind,
    pid,
    span_id: span,
    node: pid[0],
    number: ++number,
    at: "",
    at_us: number * 10,
    type: "Cart",
    ...more,
  });

const events = [
  event("received", "a.1.1", "s1", { message: "add", waited_us: 5 }),
  event("sent", "a.1.1", "s2", { message: "pay", to: "b.1.1", parent_span_id: "s1" }),
  event("received", "b.1.1", "s2", { message: "pay", waited_us: 7, type: "Till" }),
  event("failed", "b.1.1", "s2", { duration_us: 30, error: "no money", type: "Till" }),
  event("handled", "a.1.1", "s1", { duration_us: 90 }),
  event("stopped", "b.1.1", "", { error: "no money", type: "Till", span_id: null }),
];

test("all events of a message are one row", () => {
  const rows = rowsOf(events);
  assert.deepEqual(
    rows.map(({ title, from, to, took, error }) => [title, from?.pid, to?.pid, took, error]),
    [
      ["add", undefined, "a.1.1", 90, undefined],
      ["pay", "a.1.1", "b.1.1", 30, "no money"],
      ["fails", undefined, "b.1.1", undefined, "no money"],
    ],
  );
});

test("each actor has a life line, if there is room", () => {
  const rows = rowsOf(events);
  assert.equal(finest(rows, 2), "actor");
  assert.deepEqual(
    linesOf(rows, "actor", 2).map(({ key, node }) => [key, node]),
    [
      ["a.1.1", "a"],
      ["b.1.1", "b"],
    ],
  );
  assert.deepEqual(
    linesOf(rows, "actor", 1)
      .map(({ title }) => title)
      .at(-1),
    "1 others",
  );
});

test("a trace that begins in the middle is shown", () => {
  assert.equal(rowsOf([event("handled", "a.1.1", "s9", { duration_us: 1 })]).length, 1);
  assert.deepEqual(rowsOf([]), []);
});

test("actors with the same id in two clusters stay apart, and a call between them is one row", () => {
  const same = { at: "", at_us: 1, node: "a", number: 1, pid: "a.1.7", span_id: "call" };
  const rows = rowsOf([
    { ...same, cluster: "one", kind: "sent", type: "Till" },
    { ...same, cluster: "eu", kind: "received", type: "Stock" },
  ]);
  assert.deepEqual(
    rows.map(({ from, to }) => [from?.cluster, to?.cluster]),
    [["one", "eu"]],
  );
  assert.deepEqual(
    linesOf(rows, "actor", 9).map(({ node, title }) => `${node} ${title}`),
    ["eu/a Stock 7", "one/a Till 7"],
  );
});

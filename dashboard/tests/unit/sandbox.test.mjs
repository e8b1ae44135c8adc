import assert from "node:assert/strict";
import { test } from "node:test";
import { barsOf, baselineInWords, errorsOf, outcomeInWords, slowerBy } from "../../app/sandbox/comparison.js";
import {
  ageInWords,
  blueprintsOf,
  childrenInWords,
  faultsInWords,
  fileNameOf,
  keyOfChild,
  lostIn,
  partInWords,
  partOf,
  partsOf,
  placementInWords,
  readDefinition,
  wantedIn,
} from "../../app/sandbox/words.js";

/** @typedef {import("../../app/types.d.ts").Share} Share */
/** @typedef {import("../../app/types.d.ts").ChildRequest} Child */

/** @param {string} node @param {Partial<Share>} rest @returns {Share} */
const share = (node, rest = {}) => ({ node, generation: 1, processes: 3, state: "started", ...rest });
const report = { wanted: 4, running: 2, actors: 2, restarts: 0, waiting_messages: 0 };
/** @param {string} blueprint @param {number} count @param {Child[]} children @returns {Child} */
const child = (blueprint, count = 1, children = []) => ({ blueprint, count, arguments: {}, nodes: null, children });

test("the processes on a node are told with their number", () => {
  /** @type {[Share, string, string][]} */
  const all = [
    [share("a"), "3", "running"],
    [share("a", { failed: 1 }), "2 of 3", "incomplete"],
    [share("a", { report }), "2 of 4", "incomplete"],
    [share("a", { report: { ...report, gave_up: "too many restarts" } }), "2 of 4", "given up"],
    [share("a", { state: "unreachable" }), "? of 3", "does not answer"],
    [share("a", { state: "lost" }), "0 of 3", "lost"],
  ];
  for (const [given, text, word] of all) {
    const part = partOf(given);
    assert.deepEqual([partInWords(part), part.word], [text, word]);
  }
});

test("nodes with problems come first", () => {
  const shares = [share("a"), share("b", { failed: 1 }), share("c", { state: "lost" }), share("d")];
  assert.equal(
    partsOf({ shares, state: "running" })
      .map(({ node }) => node)
      .join(""),
    "cbad",
  );
  assert.ok(partsOf({ shares, state: "failed" }).every(({ running, word }) => running === 0 && word === "ended"));
  assert.equal(wantedIn({ shares }), 12);
});

test("the faults that go on are named, each kind once", () => {
  const kind = /** @type {const} */ ("delay");
  const shares = ["a", "b"].map((node) =>
    share(node, { report: { ...report, faults: [{ kind, node, at: "2026-01-01T00:00:00Z", actors: 1 }] } }),
  );
  assert.match(
    faultsInWords({ shares: [...shares, share("c")] }).join(),
    /^delay on a and b since [\d-]+ [\d:]+ UTC\S*$/,
  );
});

test("a sandbox has an age, or a time that is left", () => {
  const now = Date.parse("2026-01-01T01:00:00Z");
  const created_at = "2026-01-01T00:00:00Z";
  assert.equal(ageInWords({ created_at }, now), "60 min old");
  assert.equal(ageInWords({ created_at, expires_at: "2026-01-01T01:00:30Z" }, now), "30 s left");
  assert.equal(ageInWords({ created_at, expires_at: "2025-01-01T00:00:00Z" }, now), "0 s left");
});

test("children are named by their blueprints, or by their positions", () => {
  const children = [child("tree", 1, [child("ticker", 2)]), child("counter", 3), child("counter")];
  assert.equal(childrenInWords(children), "tree, counter × 3, counter");
  assert.deepEqual(blueprintsOf(children), ["tree", "counter"]);
  assert.deepEqual(
    children.map((_, i) => keyOfChild(children, i)),
    ["tree", "1", "2"],
  );
  const plan = [
    { child: 1, first: 0, count: 1 },
    { child: 0, first: 0, count: 1 },
    { child: 1, first: 2, count: 1 },
    { child: 9, first: 0, count: 1 },
  ];
  assert.equal(placementInWords(children, plan), "tree, counter × 2");
  assert.equal(placementInWords(children), "");
});

test("any name of a sandbox makes a file name", () => {
  const names = ["shop", "../../etc/passwd", "<b>a & b</b>", "Läden 1", "   ", "x".repeat(100)];
  assert.deepEqual(names.map(fileNameOf), [
    "shop.json",
    "etc-passwd.json",
    "b-a-b-b.json",
    "Läden-1.json",
    "sandbox.json",
    `${"x".repeat(60)}.json`,
  ]);
});

test("a file is a definition, or the reason is told", () => {
  assert.deepEqual(readDefinition('\uFEFF{"name": "shop", "children": []}'), { name: "shop", children: [] });
  assert.throws(() => readDefinition("name: shop"), /not valid JSON/);
  for (const text of ["[]", "null", "3", '{"openapi": "3.1.0"}'])
    assert.throws(() => readDefinition(text), /no definition/);
});

test("fields that a form does not keep are found", () => {
  const given = { name: "shop", colour: "red", program: null, labels: {}, children: [{ blueprint: "a", size: 3 }] };
  assert.deepEqual(lostIn(given, { name: "shop", children: [{ blueprint: "a" }] }), ["colour", "children.0.size"]);
});

/** @type {import("../../app/types.d.ts").RunReport} */
const run = {
  run: "second",
  sandbox: "a-1",
  state: "done",
  started_at: "2026-01-01T00:00:00Z",
  ran_ms: 1000,
  processes: 2,
  sent: 20,
  replied: 18,
  replies_per_second: 18,
  failed: 2,
  p50_ms: 1,
  p90_ms: 2,
  p99_ms: 4,
  process_failures: 0,
  errors: { rare: 1, frequent: 5 },
};

test("latencies have bars on one scale", () => {
  const baseline = { sandbox: "a-1", run: "first", failed: 0, p50_ms: 1, p99_ms: 8, p50_ratio: 1, p99_ratio: 0.5 };
  const bars = barsOf({ ...run, baseline });
  assert.deepEqual(
    bars.map(({ title, share, beforeShare, change }) => [title, share, beforeShare, change]),
    [
      ["p50", 0.125, 0.125, "about the same"],
      ["p90", 0.25, 0, ""],
      ["p99", 0.5, 1, "2.0 × faster"],
    ],
  );
  const none = barsOf({ ...run, p50_ms: null, p90_ms: null, p99_ms: null });
  assert.ok(none.every(({ ms, share }) => ms === undefined && share === 0));
});

test("runs are described and compared in words", () => {
  assert.equal(outcomeInWords(run), "20 sent, 18 answered (18 per second), 2 failed");
  assert.match(outcomeInWords({ ...run, skipped: 7 }), /7 skipped/);
  assert.equal(outcomeInWords({ ...run, replied: 0, failed: 0 }), "20 sent, no replies, 0 failed");
  assert.equal(outcomeInWords({ ...run, replied: 0, has_no_reply: true }), "20 sent, 2 failed");
  assert.deepEqual([1.5, 0.2, 25, 0, null, undefined].map(slowerBy), [
    "50 % slower",
    "5.0 × faster",
    "25 × slower",
    "",
    "",
    "",
  ]);
  const baseline = { sandbox: "a-1", run: "first", failed: 0, replies_per_second_ratio: 0.5 };
  assert.equal(baselineInWords({ ...run, baseline }), "2 more failures, 50 % fewer replies per second");
  assert.equal(
    baselineInWords({ ...run, failed: 0, baseline: { ...baseline, replies_per_second_ratio: null } }),
    "the same number of failures",
  );
  assert.equal(errorsOf(run)[0]?.[0], "frequent");
});

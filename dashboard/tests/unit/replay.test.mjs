import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { merged, stoppedInWords } from "../../app/experiment/running.js";

const read = (/** @type {string} */ path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
const script = read("crates/experiments/page/replay.js");
/** Loaded from its text, as in an exported file: an import in it would fail. @type {typeof import("../../app/experiment/replay.js")} */
const { barsOf, duration, latestAt, packed, ticksOf, timelineOf, viewAt, withOutages } = await import(
  `data:text/javascript,${encodeURIComponent(script)}`
);

/** The timeline of node a over 100 ms. @param {[number, string, string, string, string?][]} changes @param {object[]} faults */
function timeline(changes, faults = []) {
  const events = changes.map(([at_ms, kind, subject, state, text = ""]) => {
    return { at_ms, node: "a", kind, subject, state, text, is_bad: state === "failed" };
  });
  const { lanes, stops } = timelineOf(
    /** @type {any} */ ({ report: { duration_ms: 100, faults }, nodes: ["a"], events }),
  );
  assert.ok(lanes[0]);
  return { lane: lanes[0], stops };
}

test("the latest change of a subject holds, and a finding can go", () => {
  const { lane, stops } = timeline([
    [5, "member", "b", "up"],
    [10, "member", "b", "down"],
    [10, "finding", "b", "critical", "b is down"],
    [30, "finding", "b", "gone"],
  ]);
  const states = [0, 9, 10, 30, 100].map((at) => viewAt(lane, at).beliefs.map(({ state }) => state));
  assert.deepEqual(states, [[], ["up"], ["down", "critical"], ["down"], ["down"]]);
  assert.equal(latestAt(stops, 4), "");
  assert.equal(latestAt(stops, 50), "0.03 s: a stops reporting “b is down”");
});

test("a node does not run while it is frozen or killed, up to the last moment", () => {
  const faults = Object.entries({ isolate: 0, freeze: 10, kill: 80, restart: 200 }).map(([kind, at_ms]) => {
    return { fault: kind, kind, nodes: ["a"], at_ms, for_ms: 20 };
  });
  const { lane, stops } = timeline([], faults);
  const stills = [5, 10, 30, 100].map((at) => viewAt(lane, at).still);
  assert.deepEqual(stills, [undefined, "frozen", undefined, "killed"]);
  assert.equal(stops.map(({ at }) => at).join(), "0,10,20,30,80");
});

test("a new value continues a bar, and a new state starts one", () => {
  const { lane } = timeline(
    ["held", "held", "failed", "held"].map((state, at) => [at, "check", "sum", state, `${at}`]),
  );
  const bars = barsOf(lane.beliefs, "check", () => "").map(({ from, to, tone }) => `${from} ${to} ${tone}`);
  assert.deepEqual(bars, ["0 2 ok", "2 3 critical", "3 Infinity ok"]);
});

test("a node believes nothing while it is killed", () => {
  const faults = Object.entries({ isolate: 0, kill: 40 }).map(([kind, at_ms]) => {
    return { fault: kind, kind, nodes: ["a"], at_ms, for_ms: 20 };
  });
  const { lane } = timeline([[0, "quorum", "", "whole"]], faults);
  const bars = withOutages(
    barsOf(lane.beliefs, "quorum", () => ""),
    lane.faults,
  );
  assert.deepEqual(
    bars.map(({ from, to, tone }) => `${from} ${to} ${tone}`),
    ["0 40 ok", "60 Infinity ok", "40 60 outage"],
  );
});

test("a check that must hold finally has failed only if the experiment has failed by it", () => {
  /** @param {string} holds @param {string} verdict @param {string} state the result of the check */
  const statesOf = (holds, verdict, state) => {
    const events = ["failed", "held", "failed"].map((reading, at_ms) => {
      return {
        at_ms,
        node: "a",
        kind: "check",
        subject: "sum",
        state: reading,
        text: "",
        is_bad: holds !== "sometimes",
      };
    });
    const report = { duration_ms: 9, faults: [], verdict, checks: [{ name: "sum", holds, state }] };
    const { lanes } = timelineOf(/** @type {any} */ ({ report, nodes: ["a"], events }));
    return lanes[0]?.beliefs.map((belief) => belief.state).join();
  };
  assert.equal(statesOf("finally", "running", "failed"), "not yet,held,not yet");
  assert.equal(statesOf("finally", "passed", "held"), "not yet,held,not yet");
  assert.equal(statesOf("finally", "failed", "failed"), "not yet,held,failed");
  assert.equal(statesOf("sometimes", "passed", "held"), "not held,held,not held");
  assert.equal(statesOf("always", "failed", "failed"), "failed,held,failed");
});

test("overlapping bars take further rows, up to a limit", () => {
  const periods = [0, 1, 2, 10].map((from) => ({ from, to: from + 10 }));
  const rows = (/** @type {number} */ most) => packed(periods, most).map(({ row }) => row);
  assert.deepEqual(rows(8), [0, 1, 2, 0]);
  assert.deepEqual(rows(2), [0, 1, 1, 0]);
});

test("ticks are round, and an absent time is not zero", () => {
  assert.deepEqual(ticksOf(1), [0, 1]);
  assert.deepEqual(ticksOf(23_456), [0, 5000, 10_000, 15_000, 20_000]);
  assert.deepEqual([undefined, null, 0, 0.25, 1234].map(duration), ["–", "–", "0 ms", "0.25 ms", "1.23 s"]);
});

test("the script fits into the template, which has the colours of the dashboard", () => {
  assert.doesNotMatch(script, /<\/script|<!--|\/\*(STYLE|SCRIPT|DATA)\*\//i);
  const base = read("arsenal-core/page/base.css");
  for (const [rule] of read("crates/experiments/page/replay.html").matchAll(/--[a-z]+: .*;/g))
    assert.ok(base.includes(rule), rule);
});

test("an experiment counts once, however many nodes report it", () => {
  const data = [["cut a b"], ["cut a b", "stall b"]].map((faults) => ({ id: "1", name: "x", faults }));
  assert.deepEqual(merged(data), [data[1]]);
  assert.deepEqual(stoppedInWords({ data, failures: [] }), { done: "experiment “x” stopped" });
  assert.match(stoppedInWords({ data, failures: [{ node: "c" }] }).left ?? "", /^c did not confirm/);
  assert.deepEqual(stoppedInWords({ data: [], failures: [] }), {});
});

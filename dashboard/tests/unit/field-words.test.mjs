import assert from "node:assert/strict";
import { test } from "node:test";
import { aboutOf, amountOf, durationFault, durationUnitOf, labelOf } from "../page/field-words.js";

const integer = { type: "integer" };
const lifetime = {
  ...integer,
  minimum: 1,
  maximum: 2_592_000,
  default: 3600,
  description: "Time in seconds until the end.",
};

test("labels are words, and only built-in fields have Arsenal's meanings", () => {
  const names = ["node_count", "coverText", "X-Trace", "hang_ms", "max_seconds", "pid", "constructor"];
  /** @param {boolean} isBuiltIn */
  const labels = (isBuiltIn) => names.map((name) => labelOf({ name, isBuiltIn }, integer)).join();
  assert.equal(labels(true), "Node count,Cover text,X-Trace,Hang,Restart window,Actor id,Constructor");
  assert.equal(labels(false), "Node count,Cover text,X-Trace,Hang,Max seconds,Pid,Constructor");
});

test("a moment, a rate and a text are no durations", () => {
  const names = ["delay_ms", "after_s", "minutes", "since_ms", "seen_at_ms", "calls_per_s"];
  const units = names.map((name) => durationUnitOf({ name, isBuiltIn: true }, integer));
  assert.deepEqual(units, ["ms", "s", "m", undefined, undefined, undefined]);
  assert.equal(durationUnitOf({ name: "delay_ms" }, { type: "string" }), undefined);
});

test("a duration is sent in the unit of its field, and its limits are durations", () => {
  const amounts = ["1h 30m", "90", "soon"].map((text) => amountOf(text, "s"));
  assert.deepEqual(amounts, [5400, 90, "soon"]);
  assert.deepEqual(aboutOf({ name: "time_to_live_s" }, lifetime), {
    sentence: "Time until the end.",
    limits: "1s to 30d, default 1h",
  });
  const faults = ["31d", "1500ms", "2s"].map((text) => durationFault(amountOf(text, "s"), "s", lifetime));
  assert.deepEqual(faults, ["must be 1s to 30d", "must be a whole number of seconds", undefined]);
});

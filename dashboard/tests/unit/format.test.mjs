import assert from "node:assert/strict";
import { test } from "node:test";
import {
  ago,
  byName,
  bytes,
  clock,
  count,
  dateAndTime,
  isUtc,
  list,
  many,
  parseDuration,
  percent,
  rate,
  span,
  typedDuration,
} from "../../app/format.js";

test("unknown values are a dash, never zero", () => {
  for (const write of [count, rate, percent, bytes, span]) {
    assert.equal(write(undefined), "–", write.name);
    assert.equal(write(null), "–", write.name);
    assert.notEqual(write(0), "–", write.name);
  }
  assert.equal(ago(undefined, 0), "–");
});

test("numbers have up to three significant digits", () => {
  assert.deepEqual([0, 12_431, 99_999, 1_200_000].map(count), ["0", "12,431", "99,999", "1.2M"]);
  assert.deepEqual([0, 0.04, 3.149, 431.2].map(rate), ["0", "<0.1", "3.1", "431"]);
  assert.deepEqual([0, 0.0004, 0.034, 0.5, 1].map(percent), ["0 %", "<0.1 %", "3.4 %", "50 %", "100 %"]);
});

test("a span of time has one unit", () => {
  const all = [0.034, 1.5, 999, 1500, 61_000, 600_000, 7_200_000, 172_800_000].map(span);
  assert.deepEqual(all, ["34 µs", "1.5 ms", "999 ms", "1.5 s", "61 s", "10 min", "2 h", "2 d"]);
  assert.equal(ago("2026-01-01T00:00:00Z", Date.parse("2026-01-01T00:01:00Z")), "60 s");
  assert.equal(ago(2000, 1000), "0 s", "no negative age if the other clock is ahead");
});

test("a duration is written exactly, and read as it is typed", () => {
  const all = [0, 500, 1500, 90_000, 300_000, 5_400_000, 7_200_000, 604_800_000];
  assert.deepEqual(all.map(typedDuration), ["0s", "500ms", "1500ms", "90s", "5m", "90m", "2h", "7d"]);
  assert.deepEqual(all.map(typedDuration).map(parseDuration), all);
  assert.deepEqual(["1h 30m", "1h30m", " 1.5h ", "90 min", "0"].map(parseDuration), [5.4e6, 5.4e6, 5.4e6, 5.4e6, 0]);
  for (const text of ["", "30", "s", "-5s", "1h 30", "5 months", "1.5.5s"])
    assert.equal(parseDuration(text), undefined, text);
});

test("a time names its zone, and has its date unless that is today", (t) => {
  const zone = process.env.TZ;
  t.after(() => {
    if (zone === undefined) delete process.env.TZ;
    else process.env.TZ = zone;
    isUtc.value = false;
  });
  t.mock.method(Date, "now", () => Date.parse("2027-01-05T12:00:00Z"));
  process.env.TZ = "America/St_Johns";
  assert.equal(clock("2027-01-05T09:30:12.345Z"), "06:00:12 UTC-3:30");
  assert.equal(clock("2027-01-05T01:00:00Z", "minute"), "2027-01-04 21:30 UTC-3:30");
  assert.equal(dateAndTime("2026-07-01T12:00:00Z"), "2026-07-01 09:30:00 UTC-2:30");
  isUtc.value = true;
  assert.equal(clock("2027-01-05T01:00:00.045Z", "ms"), "01:00:00.045 UTC");
  assert.equal(clock("no time"), "–");
});

test("names are listed and sorted naturally", () => {
  assert.deepEqual(
    [[], ["a"], ["a", "b"], ["a", "b", "c", "d"], ["a", "b", "c", "d", "e"]].map((names) => list(names)),
    ["", "a", "a and b", "a, b, c and d", "a, b, c and 2 more"],
  );
  assert.deepEqual(["n10", "n2", "n1"].sort(byName), ["n1", "n2", "n10"]);
  assert.deepEqual(
    [many(1, "actor"), many(1500, "actor"), many(2, "entry", "entries")],
    ["1 actor", "1,500 actors", "2 entries"],
  );
});

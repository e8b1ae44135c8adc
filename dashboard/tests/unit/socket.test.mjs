import assert from "node:assert/strict";
import { mock, test } from "node:test";

/** A WebSocket whose server is played by the test. */
class FakeSocket {
  static OPEN = 1;
  /** @type {FakeSocket[]} */
  static all = [];
  readyState = 0;
  /** @type {any[]} */
  sent = [];
  /** @type {any} */
  onopen;
  /** @type {any} */
  onmessage;
  /** @type {any} */
  onclose;
  constructor() {
    FakeSocket.all.push(this);
  }
  /** @param {string} text */
  send(text) {
    this.sent.push(JSON.parse(text));
  }
  close() {
    this.readyState = 3;
  }
  open() {
    this.readyState = 1;
    this.onopen();
  }
  /** @param {object} frame */
  say(frame) {
    this.onmessage({ data: JSON.stringify(frame) });
  }
}

mock.timers.enable({ apis: ["setTimeout", "setInterval", "Date"] });
Object.assign(globalThis, {
  WebSocket: FakeSocket,
  document: Object.assign(new EventTarget(), { hidden: false }),
  addEventListener: () => {},
});
const { connect } = await import("../../app/socket.js");
const last = () => FakeSocket.all.at(-1) ?? assert.fail("there was no connection attempt");

test("watches are requested again on the next connection", () => {
  const { isOpen, watch } = connect(new URL("ws://node/-/live"));
  /** @type {unknown[]} */
  const seen = [];
  const topology = watch({ path: "/topology", mode: "cluster", every_ms: 1000 }, ({ whole }) => seen.push(whole));
  const other = watch({ path: "/other", mode: "cluster" }, () => {});
  last().open();
  assert.equal(isOpen.value, true);
  const first = last();
  assert.deepEqual(
    first.sent.map(({ path }) => path),
    ["/topology", "/other"],
  );
  first.say({ watch: first.sent[0].watch, whole: 1 });
  other.end();
  assert.deepEqual(first.sent.at(-1), { end: first.sent[1].watch });

  first.close();
  first.onclose();
  assert.equal(isOpen.value, false);
  mock.timers.tick(10_000);
  assert.notEqual(last(), first, "it connects again");
  last().open();
  assert.deepEqual(
    last().sent.map(({ path }) => path),
    ["/topology"],
  );
  first.say({ watch: first.sent[0].watch, whole: "late" });
  last().say({ watch: last().sent[0].watch, whole: 2 });
  assert.deepEqual(seen, [1, 2], "the old connection is ignored");
  topology.change({ path: "/topology?links=broken", mode: "cluster" });
  assert.equal(last().sent.at(-1).path, "/topology?links=broken");
  topology.end();
});

test("a connection without frames for a long time is replaced", () => {
  const { isOpen, watch } = connect(new URL("ws://node/-/live"));
  watch({ path: "/status", mode: "cluster", every_ms: 1000 }, () => {});
  const first = last();
  first.open();
  mock.timers.tick(30_000);
  assert.notEqual(last(), first);
  assert.equal(isOpen.value, false);
});

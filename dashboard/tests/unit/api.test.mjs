import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { cell, effect } from "../../app/view.js";

/** The last connection. The test plays the server. */
class FakeSocket {
  static OPEN = 1;
  /** @type {FakeSocket | undefined} */
  static last;
  readyState = 1;
  /** @type {any[]} */
  sent = [];
  /** @type {any} */
  onopen;
  /** @type {any} */
  onmessage;
  constructor() {
    FakeSocket.last = this;
  }
  /** @param {string} text */
  send(text) {
    this.sent.push(JSON.parse(text));
  }
  close() {}
  /** @param {object} frame */
  say(frame) {
    this.onmessage({ data: JSON.stringify(frame) });
  }
}

mock.timers.enable({ apis: ["setTimeout", "setInterval", "Date"] });
Object.assign(globalThis, {
  WebSocket: FakeSocket,
  PerformanceObserver: class {
    observe() {}
  },
  document: Object.assign(new EventTarget(), { hidden: false, baseURI: "http://node/" }),
  location: { hash: "" },
  addEventListener: () => {},
});
const { entry, follow, poll, signIns } = await import("../../app/api.js");
const { place } = await import("../../app/place.js");
const server = FakeSocket.last ?? assert.fail("there was no connection attempt");
server.onopen();
const settled = () => new Promise((done) => setImmediate(done));

test("a stream continues after its last event if its node is gone", () => {
  /** @type {unknown[]} */
  const seen = [];
  const end = effect(() =>
    follow(
      "/events",
      (event) => seen.push(event),
      (problem) => seen.push(problem?.document.status),
    ),
  );
  const { watch } = server.sent.at(-1);
  server.say({ watch, event: 1, id: "a-1" });
  server.say({ watch, over: true, problem: { status: 503, code: "distributed_exit" } });
  mock.timers.tick(3000);
  assert.deepEqual(server.sent.at(-1), { watch, path: "/events", mode: "cluster", last: "a-1" });
  server.say({ watch, event: 2, id: "a-2" });
  server.say({ watch, over: true, problem: { status: 404 } });
  const asked = server.sent.length;
  mock.timers.tick(10_000);
  assert.deepEqual(seen, [1, 2, 404]);
  assert.equal(server.sent.length, asked, "a refused request is not repeated");
  end();
});

test("the shortest interval of all readers applies, as long as its reader exists", async () => {
  const isImpatient = cell(true);
  const pauses = () => server.sent.filter(({ path }) => path === "/status").map(({ every_ms }) => every_ms);
  const end = effect(() => void poll(() => "/status", 5000));
  effect(() => void (isImpatient.value && poll(() => "/status", 1000)));
  await settled();
  assert.equal(pauses().at(-1), 1000);
  isImpatient.value = false;
  await settled();
  assert.equal(pauses().at(-1), 5000);
  end();
});

test("a repeated problem keeps its object", async () => {
  /** @type {ReturnType<typeof poll> | undefined} */
  let source;
  const end = effect(() => void (source = poll(() => "/broken")));
  await settled();
  const { watch } = server.sent.at(-1);
  const told = async (/** @type {object} */ problem) => {
    server.say({ watch, problem });
    await settled();
    return source?.problem.peek();
  };
  const first = await told({ status: 503, detail: "no quorum", request_id: "1" });
  assert.equal(first?.message, "no quorum");
  assert.equal(await told({ status: 503, detail: "no quorum", request_id: "2" }), first);
  assert.notEqual(await told({ status: 503, detail: "no answer", request_id: "3" }), first);
  end();
});

test("an answer disappears if the next query is refused", async () => {
  const filter = cell("a");
  /** @type {ReturnType<typeof poll> | undefined} */
  let source;
  const end = effect(() => void (source = poll(() => `/actors?below=${filter.value}`)));
  await settled();
  server.say({ watch: server.sent.at(-1).watch, whole: ["a.1"] });
  await settled();
  filter.value = "b";
  await settled();
  assert.deepEqual(
    [source?.data.peek(), source?.isOther.peek()],
    [["a.1"], true],
    "it stays until the next answer arrives",
  );
  const { watch } = server.sent.findLast(({ path }) => path === "/actors?below=b");
  server.say({ watch, problem: { status: 404, detail: "b has ended" } });
  await settled();
  assert.deepEqual([source?.data.peek(), source?.problem.peek()?.message], [undefined, "b has ended"]);
  end();
});

test("readers of `entry` are not notified of other changes in the URL", async () => {
  /** @type {unknown[]} */
  const seen = [];
  const end = effect(() => void seen.push(entry()));
  for (const query of [{ simulated: "n1" }, { simulated: "n1", actor: "n1.1" }, { simulated: "n2" }]) {
    place.value = { page: "now", query };
    await settled();
  }
  assert.deepEqual(seen, [undefined, "n1", "n2"]);
  end();
  place.value = { page: "now", query: {} };
});

test("a refused path is watched again only for another caller", async () => {
  const end = effect(() => void poll(() => "/refused"));
  await settled();
  const watches = () => server.sent.filter(({ path }) => path === "/refused");
  const [{ watch }] = watches();
  server.say({ watch, problem: { status: 403, code: "forbidden" } });
  await settled();
  assert.deepEqual(server.sent.at(-1), { end: watch });
  assert.equal(watches().length, 1);
  signIns.value++;
  await settled();
  assert.equal(watches().length, 2);
  end();
});

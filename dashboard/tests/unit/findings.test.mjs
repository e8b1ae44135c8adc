import assert from "node:assert/strict";
import { test } from "node:test";
import { coverage, headline, levelOf, pairsIn, silentIn, tell, verdict, withAwaited } from "../../app/findings.js";

/** @typedef {import("../../app/findings.js").NodeInfo} NodeInfo */
/** @typedef {import("../../app/findings.js").Quorum} Quorum */

/** @param {string} name @param {string} status */
const node = (name, status = "up") => /** @type {NodeInfo} */ (/** @type {unknown} */ ({ name, status }));
/** @param {string} verdict @param {string[]} missing */
const quorum = (verdict, missing = []) => /** @type {Quorum} */ (/** @type {unknown} */ ({ verdict, missing }));

test("the state of the cluster is described in a sentence", () => {
  const [a, b, c, d, e] = ["a", "b", "c", "d", "e"].map((name) => node(name));
  const gone = ["b", "c", "d", "e"].map((name) => node(name, "down"));
  /** @type {[Quorum, (NodeInfo | undefined)[], string][]} */
  const all = [
    [quorum("solo"), [a], "The only node is up"],
    [quorum("whole"), [a, b, c, d, e], "All 5 nodes are up"],
    [quorum("whole"), [a, b, node("c", "left")], "All 2 nodes are up"],
    [quorum("majority"), [a, b, node("c", "down")], "Node c is down"],
    [quorum("majority"), [a, node("b", "suspect"), node("c", "down")], "Nodes b and c are not reachable"],
    [quorum("majority"), [a, ...gone], "4 of 5 nodes are down"],
    [quorum("minority", ["b", "c"]), [a], "Cut off from b and c"],
    [quorum("forming", ["b"]), [a], "Waiting for b"],
  ];
  for (const [verdicts, nodes, text] of all)
    assert.equal(
      verdict(
        verdicts,
        nodes.flatMap((each) => each ?? []),
      ),
      text,
    );
});

test("problems other than those of nodes are counted", () => {
  const finding = {
    id: "1",
    code: "stuck_handler",
    level: /** @type {const} */ ("critical"),
    summary: "",
    nodes: [],
    evidence: "",
    advice: "",
  };
  const nodes = [node("a"), node("b")];
  assert.deepEqual(headline(quorum("whole"), nodes, []), { level: "ok", text: "All 2 nodes are up" });
  const one = headline(quorum("whole"), nodes, [finding]);
  assert.equal(one.level, "critical");
  assert.match(one.text, /^All 2 nodes are up, but 1 problem/);
  const cut = { ...finding, code: "link_cut" };
  assert.match(headline(quorum("whole"), nodes, [finding, cut]).text, /2 problems/, "all listed problems are counted");
});

test("a missing node is never reported as ok", () => {
  assert.equal(levelOf(quorum("whole"), [node("a"), node("b", "down")]), "warning");
  assert.equal(levelOf(quorum("a later verdict"), [node("a")]), "warning");
  assert.equal(levelOf(quorum("split_brain"), [node("a")]), "critical");
});

test("nodes that have not started yet are not down", () => {
  const nodes = withAwaited([node("a"), node("b", "down"), node("c", "suspect"), node("d", "left")]);
  assert.deepEqual(
    nodes.map(({ status }) => status),
    ["up", "awaited", "awaited", "left"],
  );
});

test("a node that reports a missing resource has answered", () => {
  const failures = ["gone", "not_found", "node_unavailable", "distributed_timeout"].map((code) => ({
    code,
    node: code,
    ran: /** @type {const} */ ("unknown"),
    detail: "",
  }));
  assert.deepEqual(
    silentIn(failures).map(({ node }) => node),
    ["node_unavailable", "distributed_timeout"],
  );
  assert.deepEqual(silentIn(undefined), []);
});

test("each event has a text, even one of a later version", () => {
  const down = { kind: "node_status", node: "b", generation: 1, before: "up", status: "down", reason: "it was silent" };
  assert.deepEqual(tell(down), { state: "down", text: "Node b is down: it was silent" });
  assert.equal(tell({ kind: "sandbox_created", name: "<b>x</b>" }).text, "Sandbox <b>x</b> was created");
  const stopped = { kind: "changed", by: "ada", operation: "process.stop", path: "/api/v1/processes/a.1.2" };
  assert.equal(tell(stopped).text, "ada ran process.stop on a.1.2");
  assert.equal(tell({ ...stopped, times: 3 }).text, "ada ran process.stop 3 times");
  assert.equal(tell({ kind: "of_a_later_version" }).text, "of a later version");
});

test("the broken links of a past moment are those of its problems", () => {
  const finding = { id: "", level: /** @type {const} */ ("critical"), summary: "", evidence: "", advice: "" };
  const { pairs } = pairsIn([
    { ...finding, code: "link_cut", nodes: ["b", "a", "c"] },
    { ...finding, code: "node_down", nodes: ["d", "e"] },
  ]);
  assert.deepEqual(
    pairs.map(({ one, other }) => `${one}-${other}`),
    ["b-a", "b-c"],
  );
});

test("a silence says what it covers", () => {
  const alerts = [{ id: "link_cut:b-c", finding: { summary: "b does not reach c" } }];
  assert.equal(coverage({ alert: "link_cut:b-c" }, alerts), "b does not reach c");
  assert.equal(coverage({ alert: "gone:x" }, alerts), "The alert gone:x");
  assert.equal(coverage({ code: "disk_short" }), "All alerts of the kind “disk short”");
  assert.equal(coverage({ node: "a", code: null }), "All alerts of node a");
  assert.equal(coverage({}), "All alerts");
});

test("what happens to a sandbox by itself is not told as a request", () => {
  const event = { kind: "changed", by: "arsenal", operation: "sandbox.failed", outcome: "node `d` was lost" };
  assert.deepEqual(tell({ ...event, path: "/api/v1/cluster/sandboxes/a-1" }), {
    state: "critical",
    text: "Sandbox a-1 has failed: node `d` was lost",
  });
  assert.equal(tell(event).text, "The sandbox has failed: node `d` was lost");
  assert.match(tell({ ...event, operation: "sandbox.scale", outcome: "ok" }).text, /^Arsenal ran sandbox.scale/);
});

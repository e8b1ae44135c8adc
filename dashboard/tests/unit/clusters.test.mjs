import assert from "node:assert/strict";
import { test } from "node:test";

Object.assign(globalThis, { location: new URL("http://node/inner/?cluster=eu#/actors?actor=stock") });
const { clusterOf, clusters, linkInto } = await import("../../app/clusters/chosen.js");

test("only the paths of the server itself are not relayed", () => {
  for (const path of ["/-/session", "/api/v1/clusters?wait_ms=0", "/api/v1/clusters/drift/differences/eu"])
    assert.equal(clusterOf({ path }), undefined, path);
  for (const path of [
    "/api/v1/cluster/status",
    "/api/v1/clusters/drift?built_in=true",
    "/api/v1/clusters/%2e%2e/processes/stock",
  ])
    assert.equal(clusterOf({ path }), "eu", path);
});

test("a link into a cluster keeps the prefix, and nothing of the cluster that is shown", () => {
  clusters.value = [{ name: "one", is_here: true, allows_changes: true }];
  assert.equal(linkInto("us", "#/now"), "http://node/inner/?cluster=us#/now");
  assert.equal(linkInto("one", "#/now"), "http://node/inner/#/now");
});

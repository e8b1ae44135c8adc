// The official suite against the program without a cluster.

import assert from "node:assert/strict";
import test from "node:test";
import { assertSuitePasses } from "./bruno.mjs";
import { run } from "./programs.mjs";
import { startAlone, variable } from "./servers.mjs";

test("the program has the smallest size", async () => {
  // In a build of the whole workspace, the example gets the features of a cluster.
  const { stdout } = await run(variable("CONDUIT"), ["serve", "--help"]);
  assert.match(stdout, /--database /);
  assert.doesNotMatch(stdout, /--voters/);
});

test("the official suite passes", async (context) => {
  await assertSuitePasses(context, await startAlone(context));
});

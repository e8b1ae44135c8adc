// Runs the official suite with the official runner.

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { installed, run } from "./programs.mjs";
import { environmentIn, temporaryFolder, variable } from "./servers.mjs";

/** The number of requests in the suite. */
const REQUESTS = 154;

/**
 * Asserts that every request of the suite passes.
 * @param {import("node:test").TestContext} test
 * @param {string} url The address of the server.
 */
export async function assertSuitePasses(test, url) {
  const folder = await temporaryFolder(test);
  const environmentFile = join(folder, "server.bru");
  await writeFile(environmentFile, `vars {\n  host: ${url}\n}\n`);
  const reportFile = join(folder, "report.json");
  // The other mode of Bruno starts an interpreter for each script, which takes several times as long.
  const flags = ["run", "-r", "--sandbox", "developer", "--env-file", environmentFile, "--reporter-json", reportFile];
  const suite = join(variable("ARSENAL_REALWORLD"), "bruno");
  const { hasSucceeded, output } = await run(installed("bru"), flags, { cwd: suite, env: environmentIn(folder) });
  assert(hasSucceeded, output);

  const [{ summary }] = JSON.parse(await readFile(reportFile, "utf8"));
  const { totalRequests, passedRequests, passedAssertions } = summary;
  assert.deepEqual(
    { totalRequests, passedRequests, passedAssertions },
    { totalRequests: REQUESTS, passedRequests: REQUESTS, passedAssertions: REQUESTS },
  );
  test.diagnostic(`${passedRequests} of ${totalRequests} requests passed`);
}

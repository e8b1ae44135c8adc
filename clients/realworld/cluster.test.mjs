// The official suite against three nodes that share one database.

import assert from "node:assert/strict";
import test from "node:test";
import { assertSuitePasses } from "./bruno.mjs";
import { startCluster } from "./servers.mjs";

test("three nodes serve one API", async (context) => {
  const nodes = await startCluster(context);

  // At the same time, so that the nodes compete for the database.
  await Promise.all(nodes.map((url) => assertSuitePasses(context, url)));

  const user = { username: "ada", email: "ada@example.org", password: "correct horse" };
  const registered = await fetch(`${nodes[0]}/api/users`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ user }),
  });
  const account = /** @type {{ user: { token: string } }} */ (await registered.json());
  for (const url of nodes) {
    const shown = await fetch(`${url}/api/user`, { headers: { authorization: `Token ${account.user.token}` } });
    assert.deepEqual(await shown.json(), account, "each node accepts the token of the first one");
  }
});

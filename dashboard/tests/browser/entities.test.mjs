// The entities of the example `shop`, on a cluster of its own.
import assert from "node:assert/strict";
import { dirname, join } from "node:path";
import { program, startCluster } from "./cluster.mjs";
import { findBarriers, scene } from "./stage.mjs";

scene("entities have one line for each blueprint, which lists them", {}, async (page) => {
  const env = { ARSENAL_DATABASE: ":memory:" };
  const shop = await startCluster({ http: 4590, listen: 7590, program: join(dirname(program), "webshop"), env });
  try {
    for (const cart of ["ada", "bob", "eve"]) await shop.call("GET", `/carts/${cart}`);
    await page.goto(`${shop.url}/#/actors`);
    const row = (/** @type {string} */ name) => page.getByRole("row").filter({ hasText: name });
    const lines = page.getByRole("group", { name: "Entities" });
    await lines.getByText(/3 of at most \S+ entities run/).waitFor();
    await row("payer/1").waitFor();
    assert.deepEqual(await findBarriers(page, "light"), []);

    await lines.getByRole("button", { name: "cart" }).click();
    await row("payer/1").waitFor({ state: "detached" });
    await row("cart/ada").waitFor();

    await page.goto(`${shop.url}/#/supervision`);
    const branches = (/** @type {string} */ text) => page.getByRole("treeitem").filter({ hasText: text });
    await branches("entities").first().waitFor();
    assert.equal(await branches("cart/").count(), 0);
    await branches("entities").first().locator(".turn").click();
    await branches("cart/").first().waitFor();
  } finally {
    await shop.stop();
  }
});

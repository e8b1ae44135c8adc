// The children that the cluster keeps running, and what it knows of names.
import assert from "node:assert/strict";
import { cluster, findBarriers, scene } from "./stage.mjs";

const CHILDREN = "/api/v1/supervisor/children";

scene("children are shown with their nodes, or with the reason why they do not run", {}, async (page) => {
  const started = await cluster.call("POST", CHILDREN, { name: "stock", blueprint: "counter" });
  await cluster.call("POST", CHILDREN, { name: "lost", blueprint: "counter", labels: { disk: "gold" } });
  try {
    await page.goto("/#/supervision?view=children");
    const row = (/** @type {string} */ name) => page.locator("tr[data-row]").filter({ hasText: name });
    await row("stock").getByText("running").waitFor();
    await row("stock").getByRole("cell", { name: started.node, exact: true }).waitFor();
    await row("lost").getByText("no live node has the label disk=gold").waitFor();
    assert.equal((await findBarriers(page, "light")).join("\n"), "");
    await page.getByLabel("Only children that are not running").check();
    await row("stock").waitFor({ state: "detached" });
    await row("lost").waitFor();
  } finally {
    for (const name of ["stock", "lost"]) await cluster.call("DELETE", `${CHILDREN}/${name}`);
  }
});

scene("a name is shown with its class and value, and each node with what it knows", {}, async (page) => {
  const { pid } = await cluster.call("POST", "/api/v1/processes", { blueprint: "counter" });
  const named = { name: "shop/shelf", class: "strict", value: { shelf: 7 } };
  await cluster.call("POST", `/api/v1/processes/${pid}/names`, named);
  await page.goto("/#/registry?name=shop/");
  const row = page.locator("tr[data-row]").filter({ hasText: "shop/shelf" });
  await row.getByRole("cell", { name: "strict" }).waitFor();
  await row.getByText('{"shelf":7}').waitFor();
  await page.getByRole("button", { name: "Replication" }).click();
  await page.getByText("up to date").nth(2).waitFor();
  assert.equal((await findBarriers(page, "dark")).join("\n"), "");
});

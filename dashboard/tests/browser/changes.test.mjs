// Changes in the cluster, and their display in the pages.
import assert from "node:assert/strict";
import { cluster, says, scene } from "./stage.mjs";

scene("a page reports that its node is gone, and recovers by itself", {}, async (page) => {
  await says(page, "All 3 nodes are up");
  const start = cluster.kill("a");
  await says(page, "No connection");
  await start();
  await says(page, "All 3 nodes are up");
});

scene("a page reports that the browser is offline, and recovers by itself", {}, async (page) => {
  await says(page, "All 3 nodes are up");
  await page.context().setOffline(true);
  await says(page, "No connection");
  await page.context().setOffline(false);
  await says(page, "All 3 nodes are up");
});

scene(
  "the simulated cluster cannot be mistaken for the real one, and selections are kept",
  { at: "#/cluster?node=b" },
  async (page) => {
    await cluster.call("POST", "/api/v1/simulation", { node_count: 5 });
    const choice = page.getByRole("group", { name: "Which cluster" });
    const real = choice.getByRole("button", { name: "Real" });
    const simulated = choice.getByRole("button", { name: "Simulated" });
    try {
      await says(page, "All 3 nodes are up");
      assert.equal(await real.getAttribute("aria-pressed"), "true");

      await simulated.click();
      await page.getByText("Simulated cluster", { exact: true }).waitFor();
      await says(page, "All 5 nodes are up");
      assert.equal(await simulated.getAttribute("aria-pressed"), "true");
      assert.match(await page.title(), /simulated/i);
      await page.reload();
      await says(page, "All 5 nodes are up");

      await real.click();
      await says(page, "All 3 nodes are up");
      assert.equal(await page.getByText("Simulated cluster", { exact: true }).count(), 0);
      assert.match(page.url(), /#\/cluster/);
    } finally {
      await cluster.call("DELETE", "/api/v1/simulation");
    }
  },
);

scene(
  "selections of the real cluster are kept after a visit to the simulated cluster",
  { at: "#/cluster?node=b" },
  async (page) => {
    await cluster.call("POST", "/api/v1/simulation", { node_count: 5 });
    const choice = page.getByRole("group", { name: "Which cluster" });
    try {
      await says(page, "All 3 nodes are up");
      await choice.getByRole("button", { name: "Simulated" }).click();
      await says(page, "All 5 nodes are up");
      await choice.getByRole("button", { name: "Real" }).click();
      await says(page, "All 3 nodes are up");
      assert.match(page.url(), /#\/cluster\?(.*&)?node=b/);
    } finally {
      await cluster.call("DELETE", "/api/v1/simulation");
    }
  },
);

for (const at of ["#/now", "#/events"])
  scene(`events of the simulated cluster are not shown as real at ${at}`, { at }, async (page) => {
    await cluster.call("POST", "/api/v1/simulation", { node_count: 4 });
    const choice = page.getByRole("group", { name: "Which cluster" });
    const events = page.locator("main ol");
    try {
      await events.getByText("3 voters").first().waitFor();
      await choice.getByRole("button", { name: "Simulated" }).click();
      await events.getByText("4 voters").first().waitFor();
      await choice.getByRole("button", { name: "Real" }).click();
      await events.getByText("3 voters").first().waitFor();
      assert.equal(await events.getByText("4 voters").count(), 0);
    } finally {
      await cluster.call("DELETE", "/api/v1/simulation");
    }
  });

// A proposal on the page Now, its link, and its attempt in the view Remedies.
import assert from "node:assert/strict";
import { cluster, findBarriers, scene, unlock } from "./stage.mjs";

const HEALTH = "/api/v1/health";

scene("a proposal is refused, then approved, and its link says so", { isSignedIn: true }, async (page) => {
  await cluster.call("PUT", `${HEALTH}/thresholds/alert_after_s`, { warning: 0, critical: 0 });
  await cluster.call("PUT", `${HEALTH}/thresholds/handling_ms`, { warning: 1000, critical: 2000 });
  try {
    await cluster.call("POST", "/api/v1/trouble");
    await unlock(page);
    const finding = page.getByRole("listitem").filter({ hasText: "rule trouble-stuck" });
    await finding.getByText("process.restart").waitFor();
    const [{ id }] = await cluster.call("GET", `${HEALTH}/remedy-proposals`);
    const top = page.getByRole("region", { name: `Proposal ${id}` });

    await cluster.call("PUT", `${HEALTH}/remedy-pause`, {});
    await finding.getByRole("button", { name: /^Approve/ }).click();
    await top.getByRole("alert").getByText("paused").waitFor();
    await cluster.call("DELETE", `${HEALTH}/remedy-pause`);
    await top.getByRole("button", { name: /^Approve/ }).click();
    await top.getByText("approved by").waitFor();

    await top.getByRole("link", { name: "Remedies" }).click();
    await page.getByRole("list", { name: "History" }).getByText(", approved by").waitFor();
    await page
      .locator('[data-rule="trouble-stuck"]')
      .getByText(/1 attempt, \d helped/)
      .waitFor();
    assert.deepEqual(await findBarriers(page, "light"), []);

    await page.goto(`/#/now?proposal=${id}`);
    await top.getByText("The proposal was approved").waitFor();
    await top.getByText(/^Attempt \d+ of the rule trouble-stuck, .* UTC.*, approved by a dashboard user$/).waitFor();
    assert.equal(await top.getByRole("button", { name: /^Approve/ }).count(), 0);
    await page.goto("/#/now?proposal=999999");
    await page.getByText("There is no such proposal").waitFor();
  } finally {
    await cluster.call("DELETE", "/api/v1/trouble");
    for (const path of ["remedy-pause", "thresholds/alert_after_s", "thresholds/handling_ms"])
      await cluster.call("DELETE", `${HEALTH}/${path}`);
  }
});

scene("a program without a data directory offers no change of its rules", { at: "healthz" }, async (page) => {
  await page.routeWebSocket(/live/, (socket) => socket.close());
  /** Changes members of the answers at an address. @param {string} address @param {object} members */
  const alter = (address, members) =>
    page.route(address, async (route) => {
      const json = await (await route.fetch()).json();
      await route.fulfill({ json: { ...json, ...members } });
    });
  await alter("**/docs/index.json", { has_cluster: false });
  await alter(`**${HEALTH}/remedies`, { blocked: "remedies need a data directory" });
  await page.goto("/#/health?view=remedies");
  assert.equal(await page.getByLabel("Mode of deadlock").isDisabled(), true);
  assert.equal(await page.getByRole("button", { name: "Pause all" }).count(), 0);
  await page.unrouteAll({ behavior: "wait" });
});

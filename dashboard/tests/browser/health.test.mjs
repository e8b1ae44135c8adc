// The page Health, and the cluster at a past moment.
import assert from "node:assert/strict";
import { until } from "./cluster.mjs";
import { cluster, findBarriers, says, scene, unlock } from "./stage.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** @param {string} name */
const thresholdOf = async (name) =>
  (await cluster.call("GET", "/api/v1/health/thresholds")).find((/** @type {any} */ row) => row.name === name);

/** @param {Page} page */
async function hasNoBarriers(page) {
  for (const scheme of /** @type {const} */ (["light", "dark"]))
    assert.equal((await findBarriers(page, scheme)).join("\n"), "");
}

/** Waits until this node remembers a moment, and returns it. @returns {Promise<string>} */
const remembered = () =>
  until("a moment is remembered", async () => {
    const at = new Date(Date.now() - 3000).toISOString();
    const { nodes } = await cluster.call("GET", `/api/v1/cluster/topology?at=${at}`).catch(() => ({ nodes: [] }));
    return nodes.length === 3 ? at : undefined;
  });

scene("charts show the measurements of all nodes, and a cursor their values", { at: "#/health" }, async (page) => {
  const chart = page.locator('[data-series="memory_bytes"]');
  await chart
    .locator(".values")
    .getByText(/^\d+ MB$/)
    .nth(2)
    .waitFor();
  const plot = chart.getByRole("slider");
  await plot.focus();
  await page.keyboard.press("End");
  await page.keyboard.press("ArrowLeft");
  await page
    .locator(".moment")
    .getByText(/\d\d:\d\d:\d\d/)
    .waitFor();
  await until("the values have a time", async () =>
    /^\d\d:\d\d:\d\d UTC\S*: a (\d+ MB|–), b/.test((await plot.getAttribute("aria-valuetext")) ?? ""),
  );
  await page.keyboard.press("Enter"); // keeps the cursor
  await page.getByRole("link", { name: "Show the cluster at this time" }).waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: /^b\b/ }).click();
  await until("only node b has a line", async () => (await chart.locator(".values > span").count()) === 1);
  await page.getByRole("button", { name: "1 h", exact: true }).click();
  await page.waitForURL(/range=1h/);
  await chart
    .locator(".values")
    .getByText(/^\d+ MB$/)
    .waitFor();
});

scene("a threshold can be changed and restored", { at: "#/health?view=thresholds", isSignedIn: true }, async (page) => {
  await unlock(page);
  const row = page.locator('[data-threshold="clock_skew_ms"]');
  await row.getByRole("button", { name: "Change Clock skew" }).click();
  await row.getByLabel("Warning at").fill("2000");
  await row.getByText("Write a duration with its unit").waitFor();
  assert.equal(await row.getByRole("button", { name: "Save" }).count(), 0);
  await row.getByLabel("Warning at").fill("2s");
  try {
    await row.getByRole("button", { name: "Save" }).click();
    await row.getByText("changed").waitFor();
    assert.equal((await thresholdOf("clock_skew_ms")).warning, 2000);
    await row.getByRole("button", { name: "Change Clock skew" }).click();
    await row.getByRole("button", { name: "Restore the default" }).click();
    await row.getByText("default", { exact: true }).waitFor();
    assert.equal((await thresholdOf("clock_skew_ms")).warning, 1000);
  } finally {
    await cluster.call("DELETE", "/api/v1/health/thresholds/clock_skew_ms");
  }
});

scene("without the role, a threshold cannot be changed", { at: "#/health?view=thresholds" }, async (page) => {
  const row = page.locator('[data-threshold="clock_skew_ms"]');
  await row.getByRole("button", { name: "Change Clock skew" }).click();
  await row.getByRole("button", { name: "Save" }).click();
  await row.getByText("Sign in to make changes").waitFor();
  assert.equal((await thresholdOf("clock_skew_ms")).is_changed, false);
});

scene("a finding has the same controls wherever it is shown", { isSignedIn: true, ms: 90_000 }, async (page) => {
  await cluster.call("PUT", "/api/v1/health/thresholds/alert_after_s", { warning: 1, critical: 1 });
  await cluster.call("POST", "/api/v1/trouble");
  try {
    // An alert may be left from an earlier test, with an actor that has ended, so the findings are asked.
    const stuck = await until("the stuck handler is found", async () => {
      const { findings } = await cluster.call("GET", "/api/v1/cluster/findings");
      return findings.find((/** @type {{ code: string }} */ { code }) => code === "stuck_handler");
    });
    /** Opens an address, and returns the finding in one part of it. @param {string} at @param {string} part */
    const findingAt = async (at, part) => {
      await page.goto(`/#/${at}`);
      const finding = page.locator(`${part} .findings > ol > li`).filter({ hasText: /stuck\.0/ });
      await finding.getByRole("button", { name: /^Restart/ }).waitFor();
      return finding;
    };
    await unlock(page);

    const onNow = await findingAt("now", ".now");
    await onNow.getByRole("button", { name: "Acknowledge" }).click();
    await onNow.getByLabel("Note").fill("I am reading its code");
    await onNow.getByRole("button", { name: "I will take care of it" }).click();
    await onNow.getByText(/acknowledged this at .* UTC.*: I am reading its code/).waitFor();

    const onNode = await findingAt(`cluster?node=${stuck.nodes[0]}`, ".node");
    await onNode.getByRole("button", { name: "Silence", exact: true }).click();
    await onNode.getByLabel("Duration").fill("2h");
    await onNode.getByRole("button", { name: "Start the silence" }).click();
    await onNode.getByText(/^Silenced until/).waitFor();
    const [{ until_ms }] = await cluster.call("GET", "/api/v1/health/silences");
    assert.equal(Math.round((until_ms - Date.now()) / 3_600_000), 2);

    const onActor = await findingAt(`actors?actor=${stuck.processes[0]}`, ".drawer");
    await onActor.getByRole("button", { name: "Take over" }).waitFor();
    await onActor.getByText(/^Silenced until/).waitFor();

    const onAlerts = await findingAt("health?view=alerts", ".alerts");
    await onAlerts.getByText(/^Silenced until/).waitFor();
    await hasNoBarriers(page);
    await page.getByRole("button", { name: "End the silence" }).click();
    await onAlerts.getByText(/^Silenced until/).waitFor({ state: "hidden" });

    await page.goto("/#/now");
    await page.getByRole("button", { name: "Rewind" }).click();
    const bar = page.getByRole("group", { name: "Past moment" });
    const before = page.url();
    await bar.getByRole("group", { name: "What happened" }).getByRole("button").last().click();
    await page.waitForURL((url) => url.href !== before && url.hash.includes("at="));
    await page.getByText("as nodes remember it").waitFor();
    // These nodes do not sample all the time.
    await bar.getByRole("link", { name: "What ran" }).waitFor({ state: "hidden" });
  } finally {
    await cluster.call("DELETE", "/api/v1/trouble");
    await cluster.call("DELETE", "/api/v1/health/thresholds/alert_after_s");
    for (const { id } of await cluster.call("GET", "/api/v1/health/silences"))
      await cluster.call("DELETE", `/api/v1/health/silences/${id}`);
  }
});

scene("a finding can be silenced before it is an alert", { isSignedIn: true }, async (page) => {
  await cluster.call("PUT", "/api/v1/health/thresholds/alert_after_s", { warning: 3600, critical: 3600 });
  await cluster.call("POST", "/api/v1/supervisor/children", {
    name: "homeless",
    blueprint: "counter",
    labels: { disk: "gold" },
  });
  try {
    await unlock(page);
    const finding = page.locator(".findings > ol > li").filter({ hasText: "homeless" });
    await finding.getByRole("button", { name: "Silence", exact: true }).click();
    assert.equal(await finding.getByRole("button", { name: "Acknowledge" }).count(), 0);
    await finding.getByRole("button", { name: "Start the silence" }).click();
    await finding.getByText(/^Silenced until/).waitFor();
  } finally {
    await cluster.call("DELETE", "/api/v1/supervisor/children/homeless");
    await cluster.call("DELETE", "/api/v1/health/thresholds/alert_after_s");
    for (const { id } of await cluster.call("GET", "/api/v1/health/silences"))
      await cluster.call("DELETE", `/api/v1/health/silences/${id}`);
  }
});

scene("the slider of the past begins with the first remembered moment", {}, async (page) => {
  await remembered();
  await says(page, "All 3 nodes are up");
  await page.getByRole("button", { name: "Rewind" }).click();
  const slider = page.getByRole("slider", { name: "Moment" });
  const { nodes } = await cluster.call("GET", "/api/v1/cluster/topology");
  const startedAt = Date.parse(nodes[0].started_at);
  await until("the slider covers no time before the start of the node", async () => {
    const firstMoment = Date.now() + Number(await slider.getAttribute("min")) * 1000;
    return firstMoment >= startedAt - 1000;
  });
});

scene("the cluster is shown as it was, with all controls locked", { isSignedIn: true }, async (page) => {
  const at = await remembered();
  await page.goto(`/#/cluster?node=a&at=${at}`);
  const bar = page.getByRole("group", { name: "Past moment" });
  await bar.getByText(new Date(at).toLocaleTimeString("en-GB")).waitFor();
  await page.getByRole("heading", { name: "3 nodes" }).waitFor();
  await page.getByRole("heading", { name: "Actors at this moment" }).waitFor();
  await page.getByRole("button", { name: "Leave the cluster", exact: true }).click();
  await page.getByText("This page shows the past.").waitFor();
  await hasNoBarriers(page);
  await page.getByRole("navigation").getByRole("link", { name: "Now", exact: true }).click();
  await page.getByText("as nodes remember it").waitFor();
  await bar.getByRole("button", { name: "Back to now" }).click();
  await bar.waitFor({ state: "hidden" });
  assert.doesNotMatch(page.url(), /at=/);
  await says(page, "All 3 nodes are up");
  await page.getByRole("button", { name: "Rewind" }).click();
  await page.waitForURL(/at=/);
});

scene("a moment that no node remembers is reported", { at: "#/now?at=2026-01-01T00:00:00Z" }, async (page) => {
  await remembered();
  await page.getByText("This moment is not remembered").first().waitFor();
  await page.getByRole("button", { name: "Go to the first moment" }).click();
  await page.getByText("as nodes remember it").waitFor();
  await page.getByRole("heading", { level: 1, name: /node/i }).waitFor();
});

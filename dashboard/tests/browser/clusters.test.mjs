// Several clusters in the dashboard of one of them.
import assert from "node:assert/strict";
import { after, before, describe } from "node:test";
import { until } from "./cluster.mjs";
import { startFleet } from "./fleet.mjs";
import { skipped } from "./programs.mjs";
import { findBarriers, says, scene, unlock } from "./stage.mjs";

/** @typedef {import("playwright-core").Page} Page */

const lone = process.env.ARSENAL_RACTOR_15_PROGRAM ?? "";
const skip = !lone && skipped("the pages for several clusters", "ARSENAL_RACTOR_15_PROGRAM");
const SCENE = { at: "readyz" }; // they do not use the shared cluster

/** @param {Page | import("playwright-core").Locator} within @param {string} name */
const press = (within, name) => within.getByRole("button", { name, exact: true }).click();
/** @param {Page} page @param {string | RegExp} text */
const shows = (page, text) => page.locator("main").getByText(text).filter({ visible: true }).first().waitFor();
/** @param {Page} page */
const pagesOf = (page) => page.locator("#rail li a").allInnerTexts();
/** @param {Page} page @param {string} name */
async function switchTo(page, name) {
  await page.locator(".switch").click();
  await page.locator("#clusters").getByText(name, { exact: true }).click();
  await page.locator(".switch").getByText(name, { exact: true }).waitFor();
}

describe("several clusters", { skip }, () => {
  /** @type {Awaited<ReturnType<typeof startFleet>>} */
  let fleet;
  before(async () => void (fleet = await startFleet(lone)));
  after(() => fleet?.stop());
  /** @param {Page} page @param {string} at */
  const open = async (page, at) => {
    await page.request.post(`${fleet.one.url}/-/session`, { data: { token: fleet.one.token } });
    await page.goto(`${fleet.one.url}/${at}`);
  };

  scene("the pages and controls fit each kind of cluster", SCENE, async (page) => {
    await page.goto(`${fleet.one.url}/?cluster=old#/actors?actor=stock`);
    await press(page.locator("main"), "Sign in");
    await page.getByLabel("Token", { exact: true }).fill(fleet.one.token);
    await page.keyboard.press("Enter");
    await press(page.locator(".drawer"), "Kill");
    await page.getByText("old is read-only here").waitFor();
    await page.locator("#banner").getByText("Read-only").waitFor();
    assert.equal((await pagesOf(page)).includes("Profiles"), !fleet.hasRelease);

    await switchTo(page, "lone");
    await page.getByRole("cell", { name: "Blocker", exact: true }).waitFor();
    assert.equal(await page.locator(".drawer").count(), 0);
    assert.equal((await pagesOf(page)).includes("Lab"), false);
    await switchTo(page, "shop");
    await press(page, "Command");
    assert.match(await page.getByRole("group", { name: "Code" }).innerText(), /--cluster shop/);
    assert.deepEqual((await pagesOf(page)).slice(0, 2), ["Fleet", "Operations"]);
    await switchTo(page, "gone");
    await shows(page, "gone cannot be shown");
  });

  scene("a stuck actor is found from the overview, and actions reach only its cluster", SCENE, async (page) => {
    const stocks = () =>
      Promise.all(
        [fleet.eu, fleet.one, fleet.old].map(({ call }) =>
          call("GET", "/api/v1/processes/stock").then(
            ({ pid }) => pid,
            () => undefined,
          ),
        ),
      );
    /** @param {() => Promise<void>} act */
    const replacesOnlyThatOfEu = async (act) => {
      const [stuck, ...others] = await stocks();
      await act();
      await until("eu has another stock", async () => ((await stocks())[0] ?? stuck) !== stuck);
      assert.deepEqual((await stocks()).slice(1), others.filter(Boolean));
    };
    await open(page, "#/clusters");
    await page.locator('[data-name="gone"]').getByText("unreachable", { exact: true }).waitFor();
    await page.locator('[data-state="answered"]').nth(4).waitFor();
    const findings = page.locator(".findings > ol > li");
    await findings
      .filter({ hasText: /lone .*Blocker/ })
      .getByText(/\.rs:\d+/)
      .first()
      .waitFor();
    await fleet.lone.stop(); // it keeps a core busy
    const finding = findings.filter({ hasText: /eu .*Stuck/ });
    await finding.getByText("It waits for a timer").waitFor();
    assert.deepEqual(await findBarriers(page, "dark"), []);
    await unlock(page);

    await finding.locator(".what").click();
    const drawer = page.locator(".drawer");
    await drawer.locator(".stack").getByText("Stuck::handle").first().waitFor();
    assert.equal(await page.title(), "eu – Now");
    await drawer.getByRole("button", { name: "Copy as command" }).first().click();
    await drawer.locator(".command", { hasText: "--cluster eu" }).first().waitFor();
    await press(drawer, "curl");
    await drawer.locator(".command", { hasText: "Arsenal-Cluster: eu" }).first().waitFor();

    await page.goBack();
    await finding.getByRole("button", { name: /^Kill/ }).click();
    await replacesOnlyThatOfEu(() => finding.getByRole("button", { name: / in eu$/ }).click());

    await open(page, "?cluster=eu#/actors?actor=stock");
    await unlock(page); // each cluster has its own lock
    await press(drawer, "Kill");
    await replacesOnlyThatOfEu(() => press(drawer, "Kill in eu"));
  });

  scene("clusters are compared, traced and profiled together", SCENE, async (page) => {
    const both = [fleet.one, fleet.eu];
    for (const { call } of both) await call("POST", "/api/v1/processes", { blueprint: "counter", name: "till" });
    await open(page, "#/clusters?view=compare&to=eu");
    await page.getByRole("row", { name: /stock.*counter.*stuck/ }).waitFor();
    await page.getByRole("combobox", { name: "with" }).selectOption("one");
    await shows(page, "No differences");

    await unlock(page);
    await press(page, "Trace");
    for (const name of ["one", "eu"]) await page.getByLabel(`Type in ${name}`).selectOption("Counter");
    await press(page, "Start");
    await shows(page, "Waiting for messages");
    for (const { call } of both) await call("POST", "/api/v1/processes/till/message", { message: "get" });
    await press(page, "Stop");
    await shows(page, "2 messages; ended");
    await page.getByRole("option", { name: "on one/a" }).waitFor();
    await page.getByRole("option", { name: "on eu/a" }).click();
    assert.match((await page.locator(".detail a").getAttribute("href")) ?? "", /\?cluster=eu#/);

    await press(page, "Profile");
    await press(page, "Memory");
    await shows(page, "global_allocator");
    await press(page, "Waits");
    await page.getByLabel("Duration").selectOption("1s");
    await press(page, "Record");
    await page.getByRole("row", { name: /Stuck::handle timer/ }).waitFor();
  });

  scene("a page that polls says when its cluster is lost", SCENE, async (page) => {
    await page.routeWebSocket(/live/, (socket) => socket.close());
    await open(page, "?cluster=eu#/actors");
    await page.getByRole("row", { name: /stock.*Stuck/ }).waitFor();
    await fleet.eu.kill();
    await says(page, "Showing the state at");
    assert.equal(await page.getByRole("dialog").count(), 0);
  });
});

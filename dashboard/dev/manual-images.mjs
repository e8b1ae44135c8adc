// Takes the pictures of the manual again, in docs/images: `node dev/manual-images.mjs`, after a change of the pages.
// Use an idle machine that has the font Inter, and set ARSENAL_PROGRAM to `arsenal`, which adds no page of its own.
import { fileURLToPath } from "node:url";
import { launch } from "../tests/browser/chromium.mjs";
import { program, startCluster, until } from "../tests/browser/cluster.mjs";
import { startService } from "../tests/browser/service.mjs";

/** @typedef {import("../tests/browser/chromium.mjs").Page} Page */

/** The sample problems: a cut link, a crash loop, a stuck handler and a growing mailbox. */
const PROBLEM_COUNT = 4;
const folder = fileURLToPath(new URL("../../docs/images/", import.meta.url));
const cluster = await startCluster({ http: 4530, listen: 7530 });
const service = await startService();
const browser = await launch();

/** @param {string} name @param {"light" | "dark"} colorScheme @param {(page: Page) => Promise<void>} prepare */
async function take(name, colorScheme, prepare) {
  const viewport = { width: 1280, height: 820 };
  const page = await browser.newPage({ viewport, colorScheme, deviceScaleFactor: 1.5 });
  await prepare(page);
  await page.mouse.move(0, 0); // a row under the pointer is highlighted, and freezes the order of its table
  await page.waitForTimeout(3000); // curves need a few values
  await page.screenshot({ path: `${folder}${name}.png` });
  await page.close();
}

/**
 * Opens a page with a sign-in and with unlocked controls.
 * @param {Page} page @param {{ url: string, token: string }} server @param {string} address
 */
async function openUnlocked(page, { url, token }, address) {
  await page.request.post(`${url}/-/session`, { data: { token } });
  await page.goto(`${url}/${address}`);
  await page.getByRole("button", { name: "Unlock controls" }).click();
}

/** True if all sample problems are alerts, so that their findings have all controls. */
async function areProblemsAlerts() {
  const { firing } = await cluster.call("GET", "/api/v1/health/alerts");
  return firing.length >= PROBLEM_COUNT;
}

/** The cluster with the trouble, the service and an address without a server, as another node shows them. */
async function takeClusters() {
  const others = { eu: cluster, shop: service, us: { ...cluster, url: "http://127.0.0.1:4536" } };
  const settings = Object.entries(others).flatMap(([name, { url, tokenFile }]) => [
    `${name}.servers=${url}`,
    `${name}.token-file=${tokenFile}`,
  ]);
  const flags = [...settings, "eu.changes=true"].flatMap((each) => ["--clusters", each]);
  const args = ["serve", "--listen", "127.0.0.1:7535", "--cluster-name", "staging", ...flags];
  const staging = await startService({ file: program, port: 4535, args });
  await take("clusters", "light", (page) => openUnlocked(page, staging, "#/clusters")).finally(staging.stop);
}

try {
  await take("documentation", "light", async (page) => {
    await page.goto(`${service.url}/docs/#/operations/item.create?with={"name":"Tea","cents":250}`);
  });
  await cluster.call("POST", "/api/v1/trouble");
  await take("now", "light", async (page) => {
    // The page is open while the problems grow, so that its curves get their values.
    await openUnlocked(page, cluster, "#/now");
    await until("the sample problems are alerts", areProblemsAlerts, 120_000);
  });
  await take("actors", "dark", async (page) => {
    await openUnlocked(page, cluster, "#/actors");
    await page.getByText("leaky.0").first().click();
  });
  await takeClusters();
  await cluster.call("POST", "/api/v1/simulation", { node_count: 5 });
  const groups = [
    ["a", "b"],
    ["c", "d", "e"],
  ];
  await cluster.call("POST", "/api/v1/simulation/partitions", { groups });
  await take("simulated", "light", async (page) => {
    await page.goto(`${cluster.url}/#/cluster`);
    await page.getByText("Simulated", { exact: true }).click();
    await page.waitForTimeout(5000); // until the nodes consider each other down
  });
} finally {
  await browser.close();
  await service.stop();
  await cluster.stop();
}

// Takes the pictures of the manual again, in docs/images: `node dev/manual-images.mjs`, after a change of the pages.
import { fileURLToPath } from "node:url";
import { launch } from "../tests/browser/chromium.mjs";
import { program, startCluster } from "../tests/browser/cluster.mjs";
import { startService } from "../tests/browser/service.mjs";

const folder = fileURLToPath(new URL("../../docs/images/", import.meta.url));
const cluster = await startCluster({ http: 4530, listen: 7530 });
const service = await startService();
const browser = await launch();

/** @param {string} name @param {"light" | "dark"} colorScheme @param {(page: import("../tests/browser/chromium.mjs").Page) => Promise<void>} prepare */
async function take(name, colorScheme, prepare) {
  const viewport = { width: 1280, height: 760 };
  const page = await browser.newPage({ viewport, colorScheme, deviceScaleFactor: 1.5 });
  await prepare(page);
  await page.waitForTimeout(3000); // curves need a few values
  await page.screenshot({ path: `${folder}${name}.png` });
  await page.close();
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
  const { url, token, stop } = await startService({ file: program, port: 4535, args });
  await take("clusters", "light", async (page) => {
    await page.request.post(`${url}/-/session`, { data: { token } });
    await page.goto(`${url}/#/clusters`);
  }).finally(stop);
}

try {
  await take("documentation", "light", async (page) => {
    await page.goto(`${service.url}/docs/#/operations/item.create?with={"name":"Tea","cents":250}`);
  });
  await cluster.call("POST", "/api/v1/trouble");
  await new Promise((done) => setTimeout(done, 35_000)); // a mailbox grows, a handler is stuck
  await take("now", "light", async (page) => void (await page.goto(`${cluster.url}/#/now`)));
  await take("actors", "dark", async (page) => {
    await page.goto(`${cluster.url}/#/actors`);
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

// Takes screenshots of all pages for review: `node dev/screenshots.mjs [PART OF A NAME] …`
//
// They are written to dashboard/screenshots/, which is not committed, as STATE-PAGE-WIDTH-SCHEME.png: light and dark,
// wide and narrow. The states are `calm`, `signed-out`, `trouble`, `opened` (trouble, with each part of a page opened),
// `node-down`, and 40 and 1,000 made-up nodes. If ARSENAL_ACTORS_PROGRAM names a program without a cluster, the state
// `actors` shows that program.
import { mkdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { launch } from "../tests/browser/chromium.mjs";
import { until } from "../tests/browser/cluster.mjs";
import { openEverything, unfold } from "../tests/browser/opening.mjs";
import { startLone } from "../tests/browser/programs.mjs";
import { allStops, makeTrouble, NARROW, PAGE_STOPS, startToured, visit, WIDE } from "../tests/browser/tour.mjs";

/** @typedef {import("../tests/browser/chromium.mjs").Page} Page */
/** @typedef {import("../tests/browser/tour.mjs").Stop} Stop */
/** @typedef {{ url: string, signIn?: (page: Page) => Promise<unknown> }} Visitor */

/** Time in which the lists and curves of a page get their values. */
const FILLING_MS = 1500;
/** Time in which an opened part appears, or begins to load. */
const OPENING_MS = 150;
const folder = fileURLToPath(new URL("../screenshots/", import.meta.url));
const wanted = process.argv.slice(2);
mkdirSync(folder, { recursive: true });

const cluster = await startToured({ http: 4530, listen: 7530 });
const browser = await launch();
/** @type {Visitor} */
const admin = {
  url: cluster.url,
  signIn: (page) => page.request.post("/-/session", { data: { token: cluster.token } }),
};

/** @param {Page} page @param {string} name */
async function shoot(page, name) {
  for (const colorScheme of /** @type {const} */ (["light", "dark"])) {
    const path = `${folder}${name}-${page.viewportSize()?.width}-${colorScheme}.png`;
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path });
    console.log(path);
  }
}

/** Runs in the page, and scrolls each pressed control near the top, so that a picture shows what it has opened. */
function followClicks() {
  document.addEventListener("click", ({ target }) => {
    const control = /** @type {HTMLElement} */ (target);
    control.style.scrollMarginTop = "200px";
    setTimeout(() => control.scrollIntoView());
  });
}

/** Takes pictures of a part that has just been opened. @param {Page} page @param {string} name @param {string} part */
async function shootPart(page, name, part) {
  await page.waitForTimeout(OPENING_MS);
  await unfold(page);
  await shoot(page, `${name}-${part.replace(/\W+/g, "_")}`);
}

/** @param {string} state @param {readonly Stop[]} stops @param {Visitor} visitor */
async function take(state, stops, { url, signIn }) {
  const isWanted = (/** @type {Stop} */ { name }) =>
    wanted.length === 0 || wanted.some((part) => `${state}-${name}`.includes(part));
  if (!stops.some(isWanted)) return;
  const page = await browser.newPage({ baseURL: url });
  await page.addInitScript(followClicks);
  await signIn?.(page);
  for (const viewport of [WIDE, NARROW]) {
    await page.setViewportSize(viewport);
    for (const stop of stops.filter(isWanted)) {
      const name = `${state}-${stop.name}`;
      await visit(page, stop);
      await page.waitForTimeout(FILLING_MS);
      if (state !== "opened") await shoot(page, name);
      else await openEverything(page, (part) => shootPart(page, name, part), stop.scope);
    }
  }
  await page.close();
}

/** @param {readonly string[]} names */
const pagesNamed = (names) => PAGE_STOPS.filter(({ name }) => names.includes(name));

/** @param {number} size */
const madeUpStops = (size) =>
  pagesNamed(["now", "health", "actors", "supervision", "nodes", "registry"]).map((stop) => ({
    ...stop,
    at: `${stop.at}?made-up=${size}`,
  }));

/** Shows a program without a cluster. @param {string} program */
async function takeWithoutCluster(program) {
  const { url, address, stop } = await startLone(program);
  const lacking = pagesNamed(["events", "nodes", "registry", "fleet", "lab"]);
  const stops = PAGE_STOPS.filter((each) => !lacking.includes(each));
  /** @type {Visitor["signIn"]} */
  const signIn = async (page) => {
    await page.goto(address);
    await page.locator(".who[popovertarget]").waitFor();
  };
  await take("actors", stops, { url, signIn }).finally(stop);
}

try {
  await take("calm", PAGE_STOPS, admin);
  await take("signed-out", PAGE_STOPS, { url: cluster.url });
  for (const size of [40, 1000]) await take(String(size), madeUpStops(size), admin);
  await makeTrouble(cluster);
  const stops = await allStops(cluster);
  await take("trouble", stops, admin);
  await take("opened", stops, admin);
  cluster.kill("c");
  await until("node c is down", async () => {
    const { nodes } = await cluster.call("GET", "/api/v1/cluster/topology");
    return nodes.some((/** @type {{ status: string }} */ { status }) => status === "down");
  });
  await take("node-down", [...PAGE_STOPS, { name: "node", at: "#/cluster?node=c", shows: ".node" }], admin);
  if (process.env.ARSENAL_ACTORS_PROGRAM) await takeWithoutCluster(process.env.ARSENAL_ACTORS_PROGRAM);
} finally {
  await browser.close();
  await cluster.stop();
}

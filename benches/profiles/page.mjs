#!/usr/bin/env node
// Measures how long the page Profiles takes to draw a flame graph of 50,000 frames. See README.md.
import { launch } from "../../dashboard/tests/browser/chromium.mjs";

const server = process.argv[2];
if (!server) throw new Error("give the address of a server, such as http://127.0.0.1:4000");
const [STACKS, DEPTH, FUNCTIONS] = [10_000, 30, 5000];

/** Stacks that share their outer frames, and each end in five of their own. */
function profile() {
  const frames = Array.from({ length: FUNCTIONS }, (_, at) => ({
    kind: at === 0 ? "node" : "function",
    name: `shop::module_${at % 70}::function_${at}`,
    is_own: at % 3 === 0,
  }));
  const frameOf = (/** @type {number} */ stack, /** @type {number} */ level) =>
    1 + ((level * 131 + (level < DEPTH - 5 ? stack % 7 : Math.floor(stack / 7))) % (FUNCTIONS - 1));
  const stacks = Array.from({ length: STACKS }, (_, stack) => ({
    frames: Array.from({ length: DEPTH }, (_, level) => (level === 0 ? 0 : frameOf(stack, level))),
    value: Math.ceil(1e6 / (1 + stack)),
  }));
  const summary = { id: "a.1", kind: "cpu", started_at: new Date().toISOString(), duration_ms: 1, nodes: [], failures: [] };
  return JSON.stringify({ summary, frames, stacks });
}

const [browser, body] = [await launch(), profile()];
const times = [];
for (let visit = 0; visit < 5; visit++) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.route("**/profiles/a.1/stacks", (route) => route.fulfill({ body, contentType: "application/json" }));
  await page.route("**/profiles/a.1?*", (route) => route.fulfill({ json: { functions: [], owners: [] } }));
  await page.goto(`${server}/#/profiles`);
  await page.getByRole("button", { name: "Record" }).waitFor();
  const took = await page.evaluate(async () => {
    location.hash = "#/profiles?profile=a.1";
    while (!document.querySelector("canvas[data-boxes]")) await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    const entries = /** @type {PerformanceResourceTiming[]} */ (performance.getEntriesByType("resource"));
    return performance.now() - (entries.find(({ name }) => name.endsWith("/stacks"))?.responseEnd ?? 0);
  });
  times.push(Math.round(took));
  await page.close();
}
console.log(`from the last byte of the profile to its graph: ${times.join(", ")} ms`);
await browser.close();

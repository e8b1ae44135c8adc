// All text can be read: on every page, wide and narrow, with everything opened that can be opened.
import assert from "node:assert/strict";
import { findBarriers } from "./barriers.mjs";
import { findIllegibleText } from "./legibility.mjs";
import { openEverything, unfold } from "./opening.mjs";
import { sceneOf } from "./scene.mjs";
import { allStops, makeTrouble, NARROW, PAGE_STOPS, startToured, visit, WIDE } from "./tour.mjs";

/** @typedef {import("playwright-core").Page} Page */

const cluster = await startToured({ http: 4610, listen: 7610 });
const stops = await makeTrouble(cluster)
  .then(() => allStops(cluster))
  .catch(async (error) => {
    // The running nodes would keep this process alive.
    await cluster.stop();
    throw error;
  });
const scene = await sceneOf(cluster);

/** The stops with parts that the other tests do not check with axe-core. */
const CHECKED_FOR_BARRIERS = ["now", "menus", "search", "stuck-actor", "node", "rewind"];

/** Adds rules to the page. Its content security policy forbids a `style` element. @param {Page} page @param {string} rules */
const plant = (page, rules) =>
  page.evaluate((text) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(text);
    document.adoptedStyleSheets = [sheet];
  }, rules);

for (const [width, viewport] of Object.entries({ wide: WIDE, narrow: NARROW }))
  scene(`all text is legible on a ${width} screen`, { isSignedIn: true, ms: 180_000 }, async (page, t) => {
    await page.setViewportSize(viewport);
    /** The first place of each fault. @type {Map<string, string>} */
    const faults = new Map();
    let lookCount = 0;
    for (const stop of stops) {
      await visit(page, stop);
      const look = async (/** @type {string} */ part) => {
        lookCount++;
        for (const fault of await findIllegibleText(page))
          if (!faults.has(fault)) faults.set(fault, `${stop.name} ${part}`.trim());
      };
      // The controls stay locked, so no press can change the cluster.
      await openEverything(page, look, stop.scope);
      if (!CHECKED_FOR_BARRIERS.includes(stop.name)) continue;
      const scheme = width === "wide" ? "light" : "dark";
      for (const barrier of await findBarriers(page, scheme)) faults.set(barrier, stop.name);
    }
    t.diagnostic(`${lookCount} views at ${stops.length} stops`);
    assert.equal([...faults].map(([fault, place]) => `${place}: ${fault}`).join("\n"), "");
  });

for (const [width, viewport] of Object.entries({ wide: WIDE, narrow: NARROW }))
  scene(`a refusal, the sign-in and a confirmation are legible on a ${width} screen`, {}, async (page) => {
    await page.setViewportSize(viewport);
    /** @param {string} text a text of the part that has opened */
    const checkWith = async (text) => {
      await page.getByText(text).first().waitFor();
      assert.deepEqual(await findIllegibleText(page), [], text);
    };
    await page.goto("/#/cluster?node=b");
    const leave = page.getByRole("button", { name: "Leave the cluster" });
    await leave.click();
    await checkWith("Sign in to make changes.");
    await page.locator(".sure").getByRole("button", { name: "Sign in" }).click();
    await checkWith("Use a named token");
    await page.getByRole("dialog").getByLabel("Token").fill(cluster.token);
    await page.keyboard.press("Enter");
    await page.getByRole("button", { name: /^Lock controls/ }).waitFor();
    // The confirmation is never given.
    await leave.click();
    await checkWith("Node b leaves the cluster.");
  });

scene("the tour has a stop for every built-in entry of the navigation", { isSignedIn: true }, async (page) => {
  await page.locator("#rail").getByRole("link", { name: "Fleet" }).waitFor();
  const links = page.locator('#rail ul:not([aria-label="Program"]) a');
  const addresses = await links.evaluateAll((all) => all.map((link) => link.getAttribute("href")));
  const missing = addresses.filter((address) => !PAGE_STOPS.some(({ at }) => at === address));
  assert.deepEqual(missing, []);
});

/** For each kind of fault, rules that cause it on the page Now. */
const PLANTED = {
  // A rule for the findings that also reaches the frames of a stack.
  squeezed: ".findings .stack li { display: grid; grid-template-columns: 19px 19px; }",
  "cut off": ".findings .advice { width: 200px; overflow: hidden; white-space: nowrap; }",
  overlapping: ".findings .advice { margin-top: -20px; }",
};

for (const [kind, rules] of Object.entries(PLANTED))
  scene(`text that is ${kind} is found`, {}, async (page) => {
    await page.locator(".stack li").first().waitFor({ state: "attached" });
    await unfold(page);
    assert.deepEqual(await findIllegibleText(page), []);
    await plant(page, rules);
    const kinds = (await findIllegibleText(page)).map((fault) => fault.split(":")[0]);
    assert.deepEqual([...new Set(kinds)], [kind]);
  });

// Shared by all browser tests: one cluster, one browser, and a report of the screen for each failed
// test.
import { mkdirSync } from "node:fs";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { launch } from "./chromium.mjs";
import { PATIENCE, program, startCluster } from "./cluster.mjs";

export { findBarriers } from "./barriers.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */

const failures = fileURLToPath(new URL("../failures/", import.meta.url));

/** Time limit in ms for a single step. Successful steps are not slowed down by it. */
export const SOON = 20_000 * PATIENCE;

/** The two lanes run side by side, each with a cluster of its own. */
const ports = process.argv[1]?.endsWith("second.mjs") ? { http: 4560, listen: 7560 } : {};
export const cluster = await startCluster(ports);
/** True if the program has the operation of examples/custom-operation. */
export const hasGreeting = program.endsWith("custom-operation");
const browser = await launch().catch(async (error) => {
  await cluster.stop();
  throw error;
});
after(async () => {
  await browser.close();
  await cluster.stop();
});

/**
 * @typedef {object} Scene
 * @property {string=} at the page, as `#/now`
 * @property {boolean=} isSignedIn true if the browser has signed in with the token
 * @property {RegExp=} mayLog errors in the console that belong to the test
 * @property {number=} ms time limit for the whole test
 * @property {string | false=} skip the reason why the test cannot run
 */

/** Errors that the browser logs for responses that a test provokes. The page reports those itself. */
const EXPECTED = /^Failed to load resource|^WebSocket connection to/;

/** Opens a page in a fresh browser profile, and runs a test on it. @param {string} name @param {Scene} scene @param {(page: Page, t: import("node:test").TestContext) => Promise<void>} run */
export function scene(name, { at = "#/now", isSignedIn, mayLog, ms = 60_000, skip = false }, run) {
  test(name, { timeout: ms * PATIENCE, skip }, async (t) => {
    const context = await browser.newContext({
      baseURL: cluster.url,
      viewport: { width: 1440, height: 900 },
      reducedMotion: "reduce",
    });
    context.setDefaultTimeout(SOON);
    /** @type {string[]} */
    const errors = [];
    try {
      if (isSignedIn) {
        const answer = await context.request.post("/-/session", { data: { token: cluster.token } });
        if (!answer.ok()) throw new Error(`signing in: ${answer.status()} ${await answer.text()}`);
      }
      const page = await context.newPage();
      page.on("pageerror", (error) => errors.push(error.stack ?? error.message));
      page.on("console", (message) => {
        const text = message.text();
        if (message.type() === "error" && !EXPECTED.test(text) && !mayLog?.test(text)) errors.push(text);
      });
      try {
        await page.goto(`/${at}`);
        await run(page, t);
        if (errors.length > 0) throw new Error("the page logged errors");
      } catch (error) {
        throw await told(name, page, /** @type {Error} */ (error), errors);
      }
    } finally {
      await context.close();
    }
  });
}

/**
 * The error, with the content of the screen.
 * @param {string} name @param {Page} page @param {Error} error @param {string[]} errors
 */
async function told(name, page, error, errors) {
  const picture = `${failures}${name.replace(/\W+/g, "-")}.png`;
  mkdirSync(failures, { recursive: true });
  await page.screenshot({ path: picture, timeout: 5000 }).catch(() => {});
  const text = await page
    .locator("body")
    .innerText({ timeout: 5000 })
    .catch(() => "(the page does not answer)");
  const lines = text.split("\n").filter((line) => line.trim());
  const parts = [
    error.message,
    error.stack?.match(/^ +at .*\.test\.mjs.*$/m)?.[0] ?? "",
    ...(errors.length > 0 ? ["\nErrors in the page:", ...errors] : []),
    `\nOn screen at ${page.url()}:`,
    ...lines.slice(0, 80),
    `\nPicture: ${picture}`,
  ];
  const all = new Error(parts.join("\n"));
  all.stack = ""; // the place is in the message
  return all;
}

/**
 * Waits until the page shows this state of the cluster: as a heading on Now, on other pages in the
 * frame.
 * @param {Page} page @param {string} sentence
 */
export const says = (page, sentence) =>
  page.locator("body > header .condition, .now h1").getByText(sentence).filter({ visible: true }).first().waitFor();

/** Unlocks the controls, as users do. @param {Page} page */
export async function unlock(page) {
  await page.getByRole("button", { name: "Unlock controls" }).click();
  await page.getByRole("button", { name: "Lock controls" }).waitFor();
}

// Shared by all browser tests: one browser, and a report of the screen for each failed test.
import { mkdirSync } from "node:fs";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { launch } from "./chromium.mjs";
import { PATIENCE } from "./cluster.mjs";

/** @typedef {import("playwright-core").Browser} Browser */
/** @typedef {import("playwright-core").Page} Page */
/** @typedef {{ url: string, token: string, stop: () => unknown }} Server */
/** @typedef {(page: Page, t: import("node:test").TestContext) => Promise<void>} Play */

const failures = fileURLToPath(new URL("../failures/", import.meta.url));

/** Time limit in ms for a single step. Successful steps are not slowed down by it. */
export const SOON = 20_000 * PATIENCE;

/**
 * @typedef {object} Scene
 * @property {string=} at the page, as `#/now`
 * @property {boolean=} isSignedIn true if the browser has signed in with the token
 * @property {boolean=} isFromOutside true if the server must not take the browser for a reader on its own machine
 * @property {RegExp=} mayLog errors in the console that belong to the test
 * @property {number=} ms time limit for the whole test
 * @property {string | false=} skip the reason why the test cannot run
 */

/** Errors that the browser logs for responses that a test provokes. The page reports those itself. */
const EXPECTED = /^Failed to load resource|^WebSocket connection to/;

/** The browser of this process. @type {Promise<Browser> | undefined} */
let launching;

/**
 * Returns the function that declares a test of a server's pages. The server is stopped after all tests.
 * @param {Server} server
 * @returns {Promise<(name: string, scene: Scene, run: Play) => void>}
 */
export async function sceneOf(server) {
  launching ??= launch();
  const browser = await launching.catch(async (error) => {
    await server.stop();
    throw error;
  });
  after(async () => {
    await browser.close();
    await server.stop();
  });
  return (name, scene, run) => declare(browser, server, name, scene, run);
}

/**
 * Opens a page in a fresh browser profile, and runs a test on it.
 * @param {Browser} browser @param {Server} server @param {string} name @param {Scene} scene @param {Play} run
 */
function declare(browser, server, name, scene, run) {
  const { at = "#/now", isSignedIn, isFromOutside, mayLog, ms = 60_000, skip = false } = scene;
  test(name, { timeout: ms * PATIENCE, skip }, async (t) => {
    const context = await browser.newContext({
      baseURL: server.url,
      viewport: { width: 1440, height: 900 },
      reducedMotion: "reduce",
      extraHTTPHeaders: isFromOutside ? { Via: "1.1 proxy" } : {},
    });
    context.setDefaultTimeout(SOON);
    /** @type {string[]} */
    const errors = [];
    try {
      if (isSignedIn) {
        const answer = await context.request.post("/-/session", { data: { token: server.token } });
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

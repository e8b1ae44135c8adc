// The dashboard of a program without a cluster: `troubled` of tests/programs, with its planted faults.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findBarriers } from "./barriers.mjs";
import { launch } from "./chromium.mjs";
import { PATIENCE } from "./cluster.mjs";
import { findIllegibleText } from "./legibility.mjs";
import { startLone } from "./programs.mjs";

const program = process.env.ARSENAL_ACTORS_PROGRAM ?? "";
const skip = !program && "ARSENAL_ACTORS_PROGRAM is not set";

/** The offered pages, with a text that each shows. */
const PAGES = {
  Now: /Not measured/,
  Alerts: /Nothing is silenced/,
  Health: /Memory/,
  Remedies: /ARSENAL_DATA_DIR|stuck-handler/,
  Actors: /keeper/,
  Supervision: /on purpose/,
  Messages: /Crasher/,
  Logs: /with_logs/,
  Traces: /No trace has run recently/,
  Profiles: /No profile has been recorded yet/,
  Experiments: /No experiment has run yet/,
  Operations: /process\.list|findings/,
  Tokens: /ARSENAL_DATA_DIR/,
  Audit: /ARSENAL_DATA_DIR/,
};
/** Names and paths of operations, such as `cluster.findings`, are the same in all programs, and ractor has a feature `cluster`. */
const OF_CLUSTER = /.*(?<![/\w]|feature )(nodes?|clusters?|quorum|voters?|sandbox(es)?|simulated)\b(?![./]\w).*/gi;

test("a program without a cluster has a dashboard without one", { timeout: 90_000 * PATIENCE, skip }, async (t) => {
  const { address, stop } = await startLone(program);
  t.after(stop);
  const browser = await launch();
  t.after(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: "reduce" });
  page.setDefaultTimeout(20_000 * PATIENCE);
  /** @type {string[]} */
  const errors = [];
  page.on("pageerror", (error) => errors.push(error.stack ?? error.message));
  page.on("console", (message) => {
    // The browser logs each failed response, and those are judged below.
    if (message.type() === "error" && !message.text().includes("the server responded with"))
      errors.push(message.text());
  });
  page.on("response", (answer) => {
    // A dry run tells the pages which kinds of profiles this program cannot record.
    const isRefusedDryRun = answer.status() === 409 && "arsenal-dry-run" in answer.request().headers();
    if (answer.status() >= 400 && !isRefusedDryRun) errors.push(`${answer.status()} ${answer.url()}`);
  });
  page.on("websocket", (socket) =>
    socket.on("framereceived", ({ payload }) => {
      const { problem } = JSON.parse(String(payload));
      // The drawer learns in this way that its actor has ended, and the page Logs that no lines are kept.
      if (problem && !/is gone|no process|has its own logger/.test(problem.detail)) errors.push(problem.detail);
    }),
  );
  /** @param {string} where */
  const check = async (where) => {
    // The reference shows the descriptions of operations, which all programs share.
    const text = await page.locator(where === "Operations" ? "body > header" : "body").innerText();
    assert.deepEqual(text.match(OF_CLUSTER), null, where);
    assert.deepEqual(await findBarriers(page, "light"), [], where);
    assert.deepEqual(await findIllegibleText(page), [], where);
    assert.deepEqual(errors, [], where);
  };

  await page.goto(address);
  const links = page.locator("#rail li a");
  await links.first().waitFor();
  assert.deepEqual(await links.allInnerTexts(), Object.keys(PAGES));
  for (const [title, shown] of Object.entries(PAGES)) {
    await links.getByText(title).click();
    await page.locator("main").getByText(shown).filter({ visible: true }).first().waitFor();
    await check(title);
  }

  await links.getByText("Actors").click();
  await page.getByRole("group", { name: "Actors by type" }).getByRole("button", { name: "Hanger 7" }).click();
  await page.waitForURL(/type=Hanger/);
  await links.getByText("Health").click();
  await page.locator(".charts").getByText("Failures of actors").first().waitFor();
  assert.equal(await page.locator(".charts").getByText("Failed operations").count(), 0);

  await links.getByText("Now").click();
  const finding = page.getByRole("link", { name: /Hand .*does not finish Daydream/ });
  await finding.click();
  const drawer = page.locator(".drawer");
  await drawer.getByRole("button", { name: "Kill", exact: true }).waitFor();
  assert.equal(await drawer.getByRole("button", { name: /^(Restart|Send|Read state)$/ }).count(), 0);
  await check("the drawer");
  await page.getByRole("button", { name: "Unlock controls" }).click();
  await drawer.getByRole("button", { name: "Kill", exact: true }).click();
  await drawer.locator(".sure button").first().click();
  await drawer.getByText("Ended:").waitFor();
  assert.deepEqual(errors, []);
});

// The dashboard of a program without a cluster: `troubled` of tests/programs, with its planted faults.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { findBarriers } from "./barriers.mjs";
import { launch } from "./chromium.mjs";
import { PATIENCE, until } from "./cluster.mjs";

const program = process.env.ARSENAL_ACTORS_PROGRAM ?? "";
const skip = !program && "ARSENAL_ACTORS_PROGRAM is not set";

/** The offered pages, with a text that each shows. */
const PAGES = {
  Now: /Not measured/,
  Health: /Memory/,
  Actors: /keeper/,
  Supervision: /on purpose/,
  Traces: /None yet/,
  Operations: /process\.list|findings/,
  Events: /ARSENAL_DATA_DIR/,
  Profiles: /None yet/,
  Experiments: /None yet/,
  Tokens: /ARSENAL_DATA_DIR/,
};
/** Names and paths of operations, such as `cluster.findings`, are the same in all programs, and ractor has a feature `cluster`. */
const OF_CLUSTER = /.*(?<![/\w]|feature )(nodes?|clusters?|quorum|voters?|sandbox(es)?|simulated)\b(?![./]\w).*/gi;

/** Starts the program, and returns the address that signs in. @param {import("node:test").TestContext} t */
async function start(t) {
  const home = mkdtempSync(join(tmpdir(), "arsenal-actors-"));
  const env = { HOME: home, XDG_STATE_HOME: home, XDG_RUNTIME_DIR: home, ARSENAL_HTTP: "127.0.0.1:0" };
  const child = spawn(program, { env, stdio: ["ignore", "ignore", "pipe"] });
  t.after(async () => {
    if (child.kill("SIGKILL")) await once(child, "exit");
    rmSync(home, { recursive: true });
  });
  let said = "";
  child.stderr.on("data", (text) => (said = (said + text).slice(0, 10_000)));
  return until("the program prints its address", () => /^Arsenal: (http\S+)\n/m.exec(said)?.[1]);
}

test("a program without a cluster has a dashboard without one", { timeout: 90_000 * PATIENCE, skip }, async (t) => {
  const address = await start(t);
  const browser = await launch();
  t.after(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: "reduce" });
  page.setDefaultTimeout(20_000 * PATIENCE);
  /** @type {string[]} */
  const errors = [];
  page.on("pageerror", (error) => errors.push(error.stack ?? error.message));
  page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  page.on("response", (answer) => answer.status() >= 400 && errors.push(`${answer.status()} ${answer.url()}`));
  page.on("websocket", (socket) =>
    socket.on("framereceived", ({ payload }) => {
      const { problem } = JSON.parse(String(payload));
      // The drawer learns in this way that its actor has ended.
      if (problem && !/is gone|no process/.test(problem.detail)) errors.push(problem.detail);
    }),
  );
  /** @param {string} where */
  const check = async (where) => {
    // The reference shows the descriptions of operations, which all programs share.
    const text = await page.locator(where === "Operations" ? "body > header" : "body").innerText();
    assert.deepEqual(text.match(OF_CLUSTER), null, where);
    assert.deepEqual(await findBarriers(page, "light"), [], where);
    assert.deepEqual(errors, [], where);
  };

  await page.goto(address);
  const links = page.locator("#rail > a:not(.skip, .brand)");
  await links.first().waitFor();
  assert.deepEqual(await links.allInnerTexts(), Object.keys(PAGES));
  for (const [title, shown] of Object.entries(PAGES)) {
    await links.getByText(title).click();
    await page.locator("main").getByText(shown).filter({ visible: true }).first().waitFor();
    await check(title);
  }

  await links.getByText("Now").click();
  const finding = page.getByRole("link", { name: "A Hand actor does not finish Daydream" });
  await finding.click();
  const drawer = page.locator(".drawer");
  await drawer.getByRole("button", { name: "Kill" }).waitFor();
  assert.equal(await drawer.getByRole("button", { name: /^(Restart|Send|Read state)$/ }).count(), 0);
  await check("the drawer");
  await page.getByRole("button", { name: "Unlock controls" }).click();
  await drawer.getByRole("button", { name: "Kill" }).click();
  await drawer.locator(".sure button").first().click();
  await drawer.getByText("Ended:").waitFor();
  assert.deepEqual(errors, []);
});

// A secret in a form is sent, and is nowhere else in the browser. The program has no blueprint with a secret, so the
// test adds the mark to the schema of one.
import assert from "node:assert/strict";
import { scene } from "./stage.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SECRET = "73519246";

/** @param {Page} page */
const markCounter = (page) =>
  page.route("**/api/v1/blueprints/counter", async (route) => {
    const json = await (await route.fetch()).json();
    json.arguments_schema.properties.start["x-arsenal-secret"] = true;
    await route.fulfill({ json });
  });

/** @param {Page} page */
async function assertHidden(page) {
  const kept = await page.evaluate(() => {
    const typed = [...document.querySelectorAll("textarea")].map(({ value }) => value);
    return JSON.stringify([location.href, sessionStorage, localStorage, document.body.textContent, typed]);
  });
  assert.ok(!kept.includes(SECRET), kept);
}

for (const [name, at] of [
  ["/docs", "docs/#/operations/process.start"],
  ["operations", "#/operations?operation=process.start"],
])
  scene(
    `${name}: a secret is sent, but is not in the code, address or history`,
    { at, isSignedIn: true },
    async (page) => {
      await markCounter(page);
      const form = page.getByRole("form", { name: "Try it" });
      const blueprint = form.getByLabel("Blueprint", { exact: true });
      await blueprint.fill("counter");
      await form.locator("input[type=password]").fill(SECRET);
      await page.waitForURL(/\*\*\*/);
      const sent = page.waitForRequest("**/api/v1/processes");
      await form.getByRole("button", { name: "Dry run" }).click();
      assert.deepEqual((await sent).postDataJSON().arguments, { start: Number(SECRET) });
      await page.locator(".answer").getByText("It would run").waitFor();
      await assertHidden(page);

      await blueprint.fill("unknown");
      await form.locator("textarea").waitFor();
      await assertHidden(page);
      await form.locator("textarea").fill(`{"start": ${SECRET}}`);
      await page.getByRole("group", { name: "Code" }).getByText('"arguments":"***"').waitFor();
    },
  );

scene("lab: the command for a new sandbox has no secret", { at: "#/lab", isSignedIn: true }, async (page) => {
  await markCounter(page);
  await page.getByRole("button", { name: "New sandbox" }).click();
  const form = page.getByRole("group", { name: "New sandbox" });
  await form.getByRole("button", { name: "+ counter" }).click();
  await form.locator(".row summary").click();
  await form.locator("input[type=password]").fill(SECRET);
  await form.getByRole("button", { name: "Copy as command" }).click();
  await form.locator(".command", { hasText: "--secret children.0.arguments.start" }).waitFor();
  await assertHidden(page);
  await form.getByRole("button", { name: "curl" }).click();
  await form.locator(".command", { hasText: '"start":"***"' }).waitFor();
  await assertHidden(page);
});

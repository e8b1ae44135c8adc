// A visitor of the page `/docs` of a program for the public.
import { dirname, join } from "node:path";
import { program } from "./cluster.mjs";
import { sceneOf } from "./scene.mjs";
import { startService } from "./service.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {ReturnType<typeof visitorOf>} Visitor */

/**
 * Starts a program that lies beside the one under test. `visit` declares a test whose browser comes from outside.
 *
 *     const { visit } = await startPublic("gallery", 4542);
 *     visit("a member signs in", async ({ run, sees }) => {
 *       await run("account.sign_in", { name: "ada", password: "password-of-ada" });
 *       await sees("You are signed in");
 *     });
 *
 * @param {string} name @param {number} port @param {Record<string, string>} env
 */
export async function startPublic(name, port, env = {}) {
  const file = join(dirname(program), name);
  const service = await startService({ file, port, env });
  const scene = await sceneOf(service);
  /** @param {string} title @param {(visitor: Visitor, t: import("node:test").TestContext) => Promise<void>} play */
  const visit = (title, play) =>
    scene(`/docs of ${name}: ${title}`, { at: "docs/", isFromOutside: true }, (page, t) => play(visitorOf(page), t));
  return { ...service, file, visit };
}

/** Returns the steps that a visitor takes. @param {Page} page */
function visitorOf(page) {
  const form = page.getByRole("form", { name: "Try it" });
  const dialog = page.getByRole("dialog");
  const answer = page.locator(".answer");
  /** @param {string} name @param {Page | import("playwright-core").Locator} within */
  const press = (name, within = page) => within.getByRole("button", { name, exact: true }).click();
  /** Opens an operation with a fresh form, which has these values. @param {string} operation @param {object} values */
  const open = async (operation, values = {}) => {
    await page.goto("/docs/#/overview");
    await form.waitFor({ state: "detached" });
    await page.goto(`/docs/#/operations/${operation}?with=${encodeURIComponent(JSON.stringify(values))}`);
    await page.getByRole("heading", { level: 1, name: operation, exact: true }).waitFor();
  };
  return {
    page,
    form,
    dialog,
    answer,
    press,
    open,
    /** Opens an operation, and sends it with these values. @param {string} operation @param {object} values */
    async run(operation, values = {}) {
      await open(operation, values);
      await form.locator("button.primary").click();
    },
    /** Waits until the answer has a text. @param {string | RegExp} text */
    sees: (text) => answer.getByText(text).first().waitFor(),
    /** Fills in the open dialog, and sends it. @param {string} way its tab @param {Record<string, string>} inputs by label */
    async signIn(way, inputs) {
      await press(way, dialog);
      for (const [label, text] of Object.entries(inputs)) await dialog.getByLabel(label, { exact: true }).fill(text);
      await dialog.locator("button.primary").click();
    },
  };
}

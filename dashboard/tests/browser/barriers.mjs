// Checks a page with axe-core.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

/** @typedef {import("playwright-core").Page} Page */

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Finds accessibility problems. @param {Page} page @param {"light" | "dark"} colorScheme */
export async function findBarriers(page, colorScheme) {
  await page.emulateMedia({ colorScheme });
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(axe);
  const { violations } = await page.evaluate(() =>
    /** @type {any} */ (globalThis).axe.run({ resultTypes: ["violations"] }),
  );
  return violations
    .filter((/** @type {any} */ { impact }) => impact === "serious" || impact === "critical")
    .map(
      (/** @type {any} */ { id, help, nodes }) =>
        `${id}: ${help}\n${nodes
          .slice(0, 5)
          .map((/** @type {any} */ { html, failureSummary }) => `  ${html.slice(0, 200)}\n    ${failureSummary}`)
          .join("\n")}`,
    );
}

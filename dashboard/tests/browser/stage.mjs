// Shared by the browser tests of a cluster: one cluster, and the steps that many of them take.
import { program, startCluster } from "./cluster.mjs";
import { sceneOf } from "./scene.mjs";

export { findBarriers } from "./barriers.mjs";
export { SOON } from "./scene.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */

/** The two lanes run side by side, each with a cluster of its own. */
const ports = process.argv[1]?.endsWith("second.mjs") ? { http: 4560, listen: 7560 } : {};
export const cluster = await startCluster(ports);
/** True if the program has the operation of examples/custom-operation. */
export const hasGreeting = program.endsWith("custom-operation");
export const scene = await sceneOf(cluster);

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

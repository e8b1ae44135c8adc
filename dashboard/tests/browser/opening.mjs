// Opens all parts of a page that can be opened: folded sections, tabs, forms and menus.
import { until } from "./cluster.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** The controls that only show something. The switch to the simulated cluster is left out: it leaves the page. */
const OPENERS = [
  'button[aria-expanded="false"]',
  "button[popovertarget]",
  'main .choice button[aria-pressed="false"]',
  '[role="tab"][aria-selected="false"]',
].join(", ");

/** What is still loading: a placeholder, or the button of a command that has not appeared yet. */
const LOADING = '.waiting, .as-command[aria-expanded="true"]:not(:has(~ .commands:not([hidden])))';

/**
 * Waits until nothing on the page is loading, and opens all folded sections, also those that appear in others.
 * @param {Page} page
 */
export async function unfold(page) {
  const isUnfolded = async (/** @type {string} */ loading) => {
    const isShown = (/** @type {Element} */ element) => element.checkVisibility();
    const folded = [...document.querySelectorAll("details:not([open])")].filter(isShown);
    for (const details of folded) details.setAttribute("open", "");
    // A section fills itself in its event `toggle`, and a picture after it has been laid out.
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    return folded.length === 0 && ![...document.querySelectorAll(loading)].some(isShown);
  };
  // `page.waitForFunction` would take the promise of an async function for success.
  await until("nothing on the page is loading", () => page.evaluate(isUnfolded, LOADING));
}

/**
 * Presses the first visible opener whose label is not among `pressed`, and returns its label. Controls with the same
 * label, such as those of the rows of a list, open the same view.
 * @param {Page} page @param {string} scope @param {string[]} pressed
 */
const pressNext = (page, scope, pressed) =>
  page.evaluate(
    ({ selector, pressed }) => {
      for (const menu of document.querySelectorAll(":popover-open")) /** @type {HTMLElement} */ (menu).hidePopover();
      const labelOf = (/** @type {Element} */ control) =>
        (control.textContent?.replace(/[\d,]/g, "").trim() || control.getAttribute("aria-label")) ?? "";
      const next = [...document.querySelectorAll(selector)].find(
        (control) => control.checkVisibility() && !pressed.includes(labelOf(control)),
      );
      if (!next) return undefined;
      const label = labelOf(next);
      /** @type {HTMLElement} */ (next).click();
      return label;
    },
    { selector: `:is(${scope}) :is(${OPENERS})`, pressed },
  );

/**
 * Opens the parts of a page one after the other, and calls `look` with the name of each: first with an empty name, for
 * the page with all of its sections unfolded.
 * @param {Page} page
 * @param {(part: string) => Promise<void>} look
 * @param {string} scope a selector for the part of the document whose controls are pressed
 */
export async function openEverything(page, look, scope = "main") {
  /** @type {string[]} */
  const pressed = [];
  /** @type {string | undefined} */
  let part = "";
  while (part !== undefined) {
    await unfold(page);
    await look(part);
    part = await pressNext(page, scope, pressed);
    if (part !== undefined) pressed.push(part);
  }
}

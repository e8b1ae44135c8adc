/** The colours of the style sheet, for canvases. */
import { isDark } from "./theme.js";
import { computed } from "./view.js";

const NAMES = /** @type {const} */ ([
  "text",
  "muted",
  "faint",
  "line",
  "surface",
  "raised",
  "ok",
  "warning",
  "critical",
  "simulated",
  "node-1",
  "node-2",
  "node-3",
  "node-4",
  "node-5",
  "node-6",
]);
/** @typedef {Record<typeof NAMES[number], string>} Colours */

/**
 * The current colours of the custom properties. Read from an element, because `light-dark()` is
 * resolved only where it is used.
 */
export const colours = computed(() => {
  document.documentElement.dataset.theme = isDark.value ? "dark" : "light";
  const probe = document.body.appendChild(document.createElement("i"));
  const entries = NAMES.map((name) => {
    probe.style.color = `var(--${name})`;
    return [name, getComputedStyle(probe).color];
  });
  probe.remove();
  return /** @type {Colours} */ (Object.fromEntries(entries));
});

/** The dark and the light theme. */
import { cell, computed, effect } from "./view.js";

const prefersDark = matchMedia("(prefers-color-scheme: dark)");
const system = cell(prefersDark.matches);
prefersDark.addEventListener("change", () => (system.value = prefersDark.matches));

const chosen = cell(localStorage.getItem("theme"));
export const isDark = computed(() => (chosen.value ? chosen.value === "dark" : system.value));
effect(() => void (document.documentElement.dataset.theme = isDark.value ? "dark" : "light"));

export function switchTheme() {
  chosen.value = isDark.peek() ? "light" : "dark";
  localStorage.setItem("theme", chosen.value);
}

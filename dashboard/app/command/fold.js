/** The button that unfolds a request as a command to copy. What writes the commands is loaded at the first click. */
import { problemOf } from "../http.js";
import { sign, trouble } from "../notes.js";
import { cell, html, untracked } from "../view.js";

/** @typedef {() => import("../http.js").Request | readonly import("../http.js").Request[]} Requests */

/**
 * Renders the button and, while it is pressed, the commands. In a flex row that wraps, the commands take a line of
 * their own.
 * @param {...Requests} alternatives the requests of each action; each action is copied by itself
 */
export function commandFold(...alternatives) {
  const isOpen = cell(false);
  const view = cell(/** @type {(() => unknown) | undefined} */ (undefined));
  const toggle = async () => {
    isOpen.value = !isOpen.peek();
    try {
      const { commandsView } = await import("./view.js");
      view.value = () => commandsView(alternatives);
    } catch (error) {
      view.value = () => trouble(problemOf(error));
    }
  };
  return html`<button type="button" class="plain as-command" title="Copy as command" aria-label="Copy as command" aria-expanded=${() => String(isOpen.value)} @click=${toggle}>${sign("terminal")}</button>${() => isOpen.value && view.value && untracked(view.value)}`;
}

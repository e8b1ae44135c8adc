/** A part of a form that is closed while all of its fields have their defaults. */
import { cell, html, untracked } from "./view.js";

/**
 * @param {readonly { name: string, label: string, field: import("./schema.js").Field }[]} all the fields in it
 * @param {unknown} view
 */
export function fold(all, view) {
  const isOpen = cell(false);
  return {
    /** Opens it if a field has a value. */
    look: () => {
      if (untracked(() => all.some(({ field }) => field.value() !== undefined))) isOpen.value = true;
    },
    /** Opens it if it has this field. @param {string} name */
    show: (name) => {
      if (all.some((each) => each.name === name)) isOpen.value = true;
    },
    view: html`
      <details class="fold" .open=${() => isOpen.value} @toggle=${(/** @type {any} */ { target }) => (isOpen.value = target.open)}>
        <summary>${all.map(({ label }) => label).join(", ")}</summary>${view}</details>`,
  };
}

/** The parts that all inputs of a form have, and the inputs for what is not typed: files and null. */
import { prose } from "./notes.js";
import { cell, html } from "./view.js";

/** @typedef {import("./schema.js").Field} Field */
/** @typedef {import("./schema.js").Place} Place */

/** The error of one value, shown below it. @param {string | undefined} id */
export function complaint(id) {
  const text = cell("");
  return {
    text,
    view: html`${() => (text.value ? html`<p class="wrong" id=${id ? `${id}-wrong` : null}>${prose(text.value)}</p>` : null)}`,
    /** @param {readonly string[]} path @param {string} message */
    blame: (path, message) => {
      text.value = path.length > 0 ? `${path.join(" / ")}: ${message}` : message;
      return true;
    },
    forgive: () => void (text.value = ""),
  };
}

/** The attributes of a control for screen readers. @param {Place} place */
export const told = ({ id, name }) => ({
  id: id ?? null,
  label: id ? null : name || "value",
  about: id ? `${id}-about ${id}-wrong` : null,
});

/**
 * An input for one file, or for a list of files. Only the reader can fill it.
 * @param {Place} place @param {boolean} isList @returns {Field}
 */
export function files(place, isList) {
  const wrong = complaint(place.id);
  const chosen = cell(/** @type {File[]} */ ([]));
  const { id, label, about } = told(place);
  /** @type {HTMLInputElement} */
  let input;
  const read = () => {
    chosen.value = [...(input.files ?? [])];
    wrong.forgive();
  };
  const clear = () => {
    input.value = "";
    read();
  };
  return {
    forgive: wrong.forgive,
    blame: ([index], message) => {
      const name = chosen.peek()[Number(index)]?.name;
      return wrong.blame(name ? [name] : [], message);
    },
    value: () => (isList && chosen.value.length > 0 ? chosen.value : chosen.value[0]),
    fill: clear,
    view: [
      html`
        <div class="row">
          <input type="file" multiple=${isList} id=${id} aria-label=${label} aria-describedby=${about} aria-invalid=${() => Boolean(wrong.text.value) && "true"}
            ref=${(/** @type {HTMLInputElement} */ element) => (input = element)} @change=${read}>
          <button class="plain remove" type="button" aria-label="Choose no file" title="Remove" hidden=${() => chosen.value.length === 0} @click=${clear}>×</button>
        </div>`,
      wrong.view,
    ],
  };
}

/**
 * Adds a switch for null to an optional field. An empty field is left out, which an update may tell from null.
 * @param {Field} field @param {Place} place @returns {Field}
 */
export function withNull(field, place) {
  const wrong = complaint(undefined);
  const isNull = cell(false);
  const toggle = () => {
    isNull.value = !isNull.peek();
    wrong.forgive();
  };
  return {
    ...field,
    value: () => (isNull.value ? null : field.value()),
    fill: (value) => {
      isNull.value = value === null;
      field.fill(value ?? undefined);
    },
    blame: (path, message) => (isNull.peek() ? wrong : field).blame(path, message),
    forgive: () => {
      wrong.forgive();
      field.forgive();
    },
    view: [
      html`
        <div class="row">
          <section inert=${isNull}>${field.view}</section>
          <span class="segments"><button type="button" title=${`Sends null for ${place.name}. An empty field is left out.`} aria-pressed=${() => String(isNull.value)} @click=${toggle}>null</button></span>
        </div>`,
      wrong.view,
    ],
  };
}

/**
 * A collapsible view of JSON: short parts are on one line, long ones are rendered when they are
 * opened, and texts may lead to what they name.
 */
import { count } from "./format.js";
import { actionOf } from "./host.js";
import { isLong, textOf } from "./shapes.js";
import { cell, each, html } from "./view.js";

const LINE_MAX = 88; // length of a part that stays on one line
const OPEN_LINES = 90; // lines that are expanded at first
const MORE = 100; // entries of a long list that are shown at a time
const PREVIEW_MAX = 120;

/** @param {unknown} value */
const isPart = (value) => typeof value === "object" && value !== null && !isLong(value);

/** A value as JSON on one line, with spaces. @param {unknown} value */
const inline = (value) => JSON.stringify(value, null, 1)?.replace(/\n\s*/g, " ") ?? "null";

/**
 * True if a value fits on one line. Long lists are not serialised to find that out.
 * @param {unknown} value @param {number} room @returns {boolean}
 */
function isShort(value, room) {
  if (!isPart(value)) return true;
  const all = Object.values(/** @type {object} */ (value));
  return (
    all.length <= room / 3 &&
    all.every((each) => !isPart(each) || isShort(each, room / 2)) &&
    inline(value).length <= room
  );
}

/** A plain value; a button if the page can show what it names. @param {unknown} value */
function plain(value) {
  if (typeof value !== "string") return html`<span class="literal">${textOf(value)}</span>`;
  const action = actionOf(value);
  return action
    ? html`<button class="link" type="button" title=${action.title} @click=${action.go}>${JSON.stringify(value)}</button>`
    : html`<bdi>${JSON.stringify(value)}</bdi>`;
}

/** @param {string} name */
const nameOf = (name) => [html`<i>${JSON.stringify(name)}</i>`, ": "];

/** A short part on one line, with muted names. @param {unknown} value @returns {unknown} */
function short(value) {
  if (!isPart(value)) return plain(value);
  const isList = Array.isArray(value);
  const entries = Object.entries(/** @type {object} */ (value));
  if (entries.length === 0) return isList ? "[]" : "{}";
  return [
    isList ? "[" : "{ ",
    ...entries.flatMap(([name, each], i) => [i > 0 ? ", " : "", isList ? null : nameOf(name), short(each)]),
    isList ? "]" : " }",
  ];
}

/** @param {string | undefined} name @param {unknown} value @param {boolean} isLast @param {{ lines: number }} room @returns {DocumentFragment} */
function entry(name, value, isLast, room) {
  room.lines--;
  const title = name === undefined ? null : nameOf(name);
  const comma = isLast ? "" : ",";
  if (isShort(value, LINE_MAX)) return html`<div class="line">${title}${short(value)}${comma}</div>`;
  const isList = Array.isArray(value);
  const all = Object.entries(/** @type {object} */ (value));
  const isOpen = cell(room.lines > 0);
  const shown = cell(MORE);
  const [start, end] = isList ? ["[", "]"] : ["{", "}"];
  const preview = () => `${inline(isList ? all[0]?.[1] : value).slice(0, PREVIEW_MAX)} …`;
  return html`
    <details class="fold" open=${isOpen.peek()} @toggle=${(/** @type {any} */ event) => (isOpen.value = event.target.open)}>
      <summary>${title}${start}${() => (isOpen.value ? null : html`<span class="preview"><b>${isList ? count(all.length) : ""}</b> ${preview()} ${end}${comma}</span>`)}</summary>
      ${() =>
        isOpen.value
          ? html`<div class="inner">${each(
              () => all.slice(0, shown.value),
              ([key]) => key,
              (item) => {
                const [key, next] = item.peek();
                return entry(isList ? undefined : key, next, key === all.at(-1)?.[0], room);
              },
            )}${() => (shown.value < all.length ? html`<button type="button" class="plain more" @click=${() => (shown.value += MORE)}>${count(all.length - shown.value)} more</button>` : null)}</div><div class="line">${end}${comma}</div>`
          : null}
    </details>`;
}

/** A button that copies a text and reports the result in its label. @param {() => string} text @param {string} label */
export function copyButton(text, label = "Copy") {
  const said = cell(label);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text()); // absent without HTTPS, except on this machine
      said.value = "Copied";
    } catch {
      said.value = "Blocked by the browser";
    }
    setTimeout(() => (said.value = label), 1500);
  };
  return html`<button type="button" class="plain copy" aria-live="polite" @click=${copy}>${() => said.value}</button>`;
}

/** @param {unknown} value @param {string} label */
export const jsonView = (value, label = "Answer as JSON") =>
  html`<div class="json-view" tabindex="0" role="group" aria-label=${label}>${entry(undefined, value, true, { lines: OPEN_LINES })}</div>`;

/** A flame graph on a canvas, with its root at the top. Only boxes of half a pixel or more are drawn. */
import { colours } from "../colours.js";
import { cell, effect, html, onEnd } from "../view.js";
import { below, changeOf } from "./tree.js";

/**
 * @typedef {import("./tree.js").Box} Box
 * @typedef {import("./tree.js").Tree} Tree
 * @typedef {{ box: Box, x: number, width: number }} Placed
 * @typedef {object} Graph
 * @property {() => Tree} tree
 * @property {() => ((box: Box) => boolean) | undefined} matches the search
 * @property {(box: Box) => string} describe
 * @property {(box: Box) => void} showCallers with the root, it shows the whole graph again
 */

const ROW = 20;
const LETTER = 6.7;
const WIDTH_MIN = 0.5;

/** The boxes that are visible if one fills the width. @param {Box} zoomed @param {number} width @returns {Placed[]} */
function place(zoomed, width) {
  /** @type {Placed[]} */
  const all = [];
  for (let box = zoomed.parent; box; box = box.parent) all.push({ box, x: 0, width });
  const next = [{ box: zoomed, x: 0, width }];
  for (let it = next.pop(); it; it = next.pop()) {
    all.push(it);
    let { x } = it;
    for (const box of below(it.box)) {
      const part = (box.value / zoomed.value) * width;
      if (part < WIDTH_MIN) break;
      next.push({ box, x, width: part });
      x += part;
    }
  }
  return all;
}

/** The colour of a box and its opacity. @param {Box} box @param {Tree} tree @returns {[keyof typeof colours.value, number]} */
function fillOf(box, tree) {
  if (tree.totalBefore !== undefined) {
    const change = changeOf(box, tree);
    return Math.abs(change) < 0.08
      ? ["faint", 0.16]
      : [change > 0 ? "critical" : "node-1", 0.1 + Math.abs(change) * 0.45];
  }
  const kind = box.frame?.kind;
  if (kind === "function") return box.frame?.is_own ? ["node-1", 0.42] : ["faint", 0.18];
  return kind === "wait" ? ["node-5", 0.42] : ["node-2", 0.24];
}

/** The last part of a path says most. @param {string} title @param {number} width */
function labelOf(title, width) {
  const room = Math.floor((width - 8) / LETTER);
  if (room < 3) return "";
  if (title.length <= room) return title;
  const last = title.split("::").at(-1) ?? title;
  if (last.length < room) return `…${title.slice(1 - room)}`;
  return last.length === room ? last : `${last.slice(0, room - 1)}…`;
}

/**
 * @param {HTMLCanvasElement} canvas @param {readonly Placed[]} placed @param {number} width @param {Tree} tree
 * @param {((box: Box) => boolean) | undefined} matches
 */
function paint(canvas, placed, width, tree, matches) {
  const height = (placed.reduce((most, { box }) => Math.max(most, box.depth), 0) + 1) * ROW;
  const scale = height > 4000 ? 1 : devicePixelRatio; // browsers limit the size of a canvas
  Object.assign(canvas, { width: width * scale, height: height * scale });
  canvas.style.height = `${height}px`;
  const pen = canvas.getContext("2d");
  if (!pen) return;
  const palette = colours.value;
  pen.scale(scale, scale);
  pen.font = `11px ${getComputedStyle(canvas).fontFamily}`;
  for (const { box, x, width: part } of placed) {
    const [colour, opacity] = matches?.(box) ? /** @type {const} */ (["warning", 0.6]) : fillOf(box, tree);
    pen.globalAlpha = opacity;
    pen.fillStyle = palette[colour];
    pen.fillRect(x, box.depth * ROW, part > 3 ? part - 1 : part, ROW - 1);
    const label = labelOf(box.title, part);
    if (!label) continue;
    pen.globalAlpha = 1;
    pen.fillStyle = palette.text;
    pen.fillText(label, x + 4, box.depth * ROW + 14, part - 6);
  }
}

/** The box to which a key leads. @param {string} key @param {Box} box */
function stepFrom(key, box) {
  const siblings = box.parent ? below(box.parent) : [box];
  const at = siblings.indexOf(box);
  const steps = {
    ArrowUp: box.parent,
    ArrowDown: below(box)[0],
    ArrowLeft: siblings[at - 1],
    ArrowRight: siblings[at + 1],
  };
  return key in steps ? (steps[/** @type {keyof typeof steps} */ (key)] ?? box) : undefined;
}

/** @param {Graph} graph */
export function flame({ tree, matches, describe, showCallers }) {
  const width = cell(0);
  const zoomed = cell(tree().root);
  const chosen = cell(tree().root);
  const pointed = cell(/** @type {Box | undefined} */ (undefined));
  const placed = cell(/** @type {Placed[]} */ ([]));
  const zoom = (/** @type {Box} */ box) => {
    zoomed.value = box;
    chosen.value = box;
    pointed.value = undefined;
  };
  effect(() => zoom(tree().root));
  /** @param {HTMLCanvasElement} canvas */
  const start = (canvas) => {
    const observer = new ResizeObserver(() => (width.value = canvas.clientWidth));
    observer.observe(canvas);
    onEnd(() => observer.disconnect());
    effect(() => {
      if (width.value === 0) return;
      placed.value = place(zoomed.value, width.value);
      paint(canvas, placed.peek(), width.value, tree(), matches());
      canvas.dataset.boxes = String(placed.peek().length);
    });
  };
  const at = (/** @type {MouseEvent} */ { offsetX, offsetY }) =>
    placed
      .peek()
      .find(({ box, x, width }) => box.depth === Math.floor(offsetY / ROW) && x <= offsetX && offsetX < x + width)?.box;
  const outline = () => placed.value.find(({ box }) => box === chosen.value);
  /** @type {HTMLElement | undefined} */
  let frame;
  /** @param {KeyboardEvent} event */
  const key = (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const next = stepFrom(event.key, chosen.peek());
    if (next) {
      chosen.value = next;
      pointed.value = undefined;
      // A box beside the zoomed one, or one that is too narrow.
      if (!outline()) zoom(next);
      queueMicrotask(() => frame?.scrollIntoView({ block: "nearest" }));
    } else if (event.key === "Enter") zoom(chosen.peek());
    else if (event.key === "Escape" && zoomed.peek().parent) zoom(tree().root);
    else if (event.key === "Escape" && tree().root.title === "callers") showCallers(tree().root);
    else if (event.key === "c" && chosen.peek().frame?.kind === "function") showCallers(chosen.peek());
    else return;
    event.preventDefault();
  };
  return html`
    <div class="flame">
      <p class="chosen"><span role="status">${() => describe(pointed.value ?? chosen.value)}</span>
        <button hidden=${() => chosen.value.frame?.kind !== "function"} @click=${() => showCallers(chosen.peek())}>Callers</button>
        <button hidden=${() => !zoomed.value.parent} @click=${() => zoom(tree().root)}>Zoom out</button></p>
      <div class="boxes" tabindex="0" role="application" aria-label="Flame graph. Arrows choose a box, Enter zooms in, Escape zooms out, C shows the callers." @keydown=${key}>
        <canvas ref=${start} @pointermove=${(/** @type {MouseEvent} */ event) => (pointed.value = at(event))} @pointerleave=${() => (pointed.value = undefined)} @click=${(/** @type {MouseEvent} */ event) => zoom(at(event) ?? zoomed.peek())}></canvas>
        <i ref=${(/** @type {HTMLElement} */ it) => (frame = it)} --x=${() => `${outline()?.x ?? 0}px`} --y=${() => `${chosen.value.depth * ROW}px`} --width=${() => `${outline()?.width ?? 0}px`}></i>
      </div>
    </div>`;
}

/** The quality of simulated links (delay, loss and the like), as text and as a form. */
import { description, operations } from "./description.js";
import { fields } from "./schema.js";
import { resolve } from "./shapes.js";
import { html } from "./view.js";

/** @typedef {import("./types.d.ts").LinkStatus} LinkStatus */
/** @typedef {Partial<Omit<LinkStatus, "from" | "to" | "cut">>} Quality */

/** The default quality of a link. */
const USUAL = { delay_ms: 2, jitter_ms: 6, loss: 0, duplication: 0, reordering: 0 };
const PRESETS = /** @type {[string, Quality][]} */ ([
  ["Other continent", { delay_ms: 120, jitter_ms: 20 }],
  ["Poor wireless", { delay_ms: 40, jitter_ms: 200, loss: 0.1, reordering: 0.1 }],
  ["Almost unusable", { delay_ms: 400, jitter_ms: 600, loss: 0.4 }],
  ["Default", {}],
]);

/** @param {Quality} quality */
export function qualityInWords(quality) {
  const { delay_ms, jitter_ms, loss, duplication, reordering } = { ...USUAL, ...quality };
  const share = (/** @type {number} */ part, /** @type {string} */ word) =>
    part > 0 && `${Math.round(part * 100)} % ${word}`;
  const parts = [
    `${delay_ms}–${delay_ms + jitter_ms} ms`,
    share(loss, "lost"),
    share(duplication, "duplicated"),
    share(reordering, "out of order"),
  ];
  return parts.filter(Boolean).join(", ");
}

/**
 * Describes the links that differ from the defaults; `undefined` if there are none.
 * @param {readonly LinkStatus[]} links @param {number} nodes
 */
export function changedLinks(links, nodes) {
  const changed = links.filter((link) =>
    Object.entries(USUAL).some(([name, usual]) => link[/** @type {keyof typeof USUAL} */ (name)] !== usual),
  );
  const [first] = changed;
  if (!first) return undefined;
  const kinds = new Set(changed.map(qualityInWords));
  const pairs = new Set(changed.map(({ from, to }) => [from, to].sort().join(" – ")));
  const where =
    changed.length === nodes * (nodes - 1) ? "All links" : pairs.size === 1 ? [...pairs][0] : `${pairs.size} links`;
  return kinds.size === 1 ? `${where}: ${[...kinds][0]}` : `${where} are slow or lose messages`;
}

/** The form for the quality of links, built from the schema of the operation, with some presets. */
export function qualityForm() {
  const operation = operations.peek().find(({ id }) => id === "simulation.set_links");
  const root = description.peek();
  const schema = resolve(operation?.about.requestBody.content["application/json"].schema, root);
  const { between, ...properties } = schema.properties ?? {};
  const form = fields({ ...schema, properties }, root, {}, { isBuiltIn: true });
  const value = () => /** @type {Quality} */ (form.value());
  form.fill(PRESETS[0]?.[1]);
  const isChosen = (/** @type {Quality} */ preset) => qualityInWords(value()) === qualityInWords(preset);
  return {
    value,
    form,
    view: html`
      <div class="quality">
        <span class="choice" role="group" aria-label="Quality of the links">${PRESETS.map(([title, preset]) => html`<button aria-pressed=${() => String(isChosen(preset))} @click=${() => form.fill(preset)}>${title}</button>`)}</span>
        <details><summary>Exact values</summary>${form.view}</details>
      </div>`,
  };
}

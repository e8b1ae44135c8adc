/** The forms that acknowledge an alert and that start a silence. */
import { durationField, durationHint } from "../duration-field.js";
import { kindOf } from "../findings.js";
import { byName } from "../format.js";
import { topology } from "../live.js";
import { actions } from "../parts.js";
import { hasCluster } from "../size.js";
import { cell, computed, html, untracked } from "../view.js";

/** @typedef {import("../findings.js").Finding} Finding */

const MINUTE_MS = 60_000;

/** @param {HTMLElement} element */
const focus = (element) => queueMicrotask(() => element.focus());

/** @param {string} id that of the alert @param {() => void} done */
export function acknowledgeForm(id, done) {
  const note = cell("");
  const request = () => ({
    method: "POST",
    path: `/api/v1/health/alerts/${encodeURIComponent(id)}/acknowledge`,
    body: note.value ? { note: note.value } : {},
  });
  return html`
    <div class="short-form">
      <label>Note <input maxlength="1000" placeholder="Optional, for your team" ref=${focus} @input=${(/** @type {any} */ { target }) => (note.value = target.value)}></label>
      ${actions([{ label: "I will take care of it", request, done }])}
    </div>`;
}

/**
 * Returns what a silence can cover, the narrowest choice first.
 * @param {Finding | undefined} finding
 * @returns {{ title: string, scope: object }[]}
 */
function scopesFor(finding) {
  const allNodes = () => (topology.data.peek()?.nodes ?? []).map(({ name }) => name).sort(byName);
  const nodes = hasCluster ? (finding?.nodes ?? allNodes()) : [];
  const ofNodes = nodes.map((node) => ({ title: `All alerts of node ${node}`, scope: { node } }));
  if (!finding) return [{ title: "All alerts", scope: {} }, ...ofNodes];
  return [
    { title: "This problem", scope: { alert: finding.id } },
    { title: `All alerts of the kind “${kindOf(finding.code)}”`, scope: { code: finding.code } },
    ...ofNodes,
  ];
}

/** @param {Finding | undefined} finding without one, the form silences all alerts or those of a node @param {() => void} done */
export function silenceForm(finding, done) {
  const scopes = scopesFor(finding);
  const selected = cell(0);
  const duration = durationField(60 * MINUTE_MS);
  const reason = cell("");
  const request = () => ({
    method: "POST",
    path: "/api/v1/health/silences",
    body: {
      ...scopes[selected.value]?.scope,
      minutes: Math.ceil((duration.ms.value ?? 0) / MINUTE_MS),
      ...(reason.value && { reason: reason.value }),
    },
  });
  const isComplete = computed(() => duration.ms.value !== undefined);
  const button = () => actions([{ label: "Start the silence", request, done }]);
  return html`
    <div class="short-form">
      <label>Silence <select ref=${focus} @change=${(/** @type {any} */ { target }) => (selected.value = target.selectedIndex)}>${scopes.map(({ title }) => html`<option>${title}</option>`)}</select></label>
      <label>Duration ${duration.view}</label>
      <label>Reason <input maxlength="1000" placeholder="Optional, for your team" @input=${(/** @type {any} */ { target }) => (reason.value = target.value)}></label>
      ${() => untracked(isComplete.value ? button : durationHint)}
    </div>`;
}

/** The values at which something counts as a problem. */
import { poll } from "./api.js";
import { durationField, durationHint } from "./duration-field.js";
import { UNIT_MS } from "./format.js";
import { titleOf, unitOf, writtenOf } from "./measurements.js";
import { actions, prose, state } from "./parts.js";
import { hasCluster } from "./size.js";
import { cell, computed, each, html, untracked } from "./view.js";

/** @typedef {import("./types.d.ts").ThresholdRow & { default_warning?: number, default_critical?: number }} ThresholdRow */

/** Says if a threshold has been changed, with its defaults if the node reports them. @param {ThresholdRow} row */
function stateOf({ name, type, is_changed, default_warning: warning, default_critical: critical }) {
  if (!is_changed) return type ? "from the settings" : "default";
  if (warning === undefined || critical === undefined) return "changed";
  return `changed, default ${writtenOf(warning, name)} and ${writtenOf(critical, name)}`;
}

/** Tells the values for a type from the general ones. @param {ThresholdRow} row */
const keyOf = ({ name, type }) => (type ? `${name}:${type}` : name);

export function thresholdsView() {
  /** @type {ReturnType<typeof poll<ThresholdRow[]>>} */
  const thresholds = poll(() => "/api/v1/health/thresholds", 2000);
  const edited = cell("");
  return html`
    <div class="thresholds">
      <p class="note">A value that reaches its threshold counts as a problem.${hasCluster ? " The thresholds apply to all nodes." : ""}</p>
      ${state(thresholds)}
      <table>
        <thead><tr><th>Threshold</th><th class="number">Warning</th><th class="number">Critical</th><th><span class="unseen">Change</span></th></tr></thead>
        ${each(
          () => (thresholds.data.value ?? []).filter(({ name }) => hasCluster || name !== "clock_skew_ms"),
          keyOf,
          (row) => thresholdRow(row, edited, thresholds.again),
        )}
      </table>
    </div>`;
}

/** @param {import("./view.js").Cell<ThresholdRow>} row @param {import("./view.js").Cell<string>} edited @param {() => void} again */
function thresholdRow(row, edited, again) {
  const { name, type, description } = row.peek();
  const key = keyOf(row.peek());
  const title = type ? `${titleOf(name)}: ${type}` : titleOf(name);
  const isOpen = () => edited.value === key;
  const done = () => {
    again();
    edited.value = "";
  };
  return html`
    <tbody data-threshold=${key}>
      <tr>
        <th scope="row"><b>${title}</b><span>${prose(description.replace(/, in (ms|seconds|MB)/, ""))}</span></th>
        <td class="number">${() => writtenOf(row.value.warning, name)}</td>
        <td class="number">${() => writtenOf(row.value.critical, name)}</td>
        <td class="does"><span class="faint">${() => stateOf(row.value)}</span><button data-row aria-label=${`Change ${title}`} aria-expanded=${() => String(isOpen())} @click=${() => (edited.value = isOpen() ? "" : key)}>Change</button></td>
      </tr>
      ${() => (isOpen() ? untracked(() => editor(row, done)) : null)}
    </tbody>`;
}

/**
 * Returns the field for one level of a threshold, and its value in the unit of the threshold.
 * @param {string} name @param {number} initial
 * @returns {{ view: unknown, value: () => number | undefined }}
 */
function levelField(name, initial) {
  const unit = unitOf(name);
  const unitMs = UNIT_MS[unit];
  if (unitMs) {
    const { view, ms } = durationField(initial * unitMs);
    return { view, value: () => ms.value && Math.ceil(ms.value / unitMs) };
  }
  const number = cell(initial);
  const view = html`<input type="number" min="0" step="1" required .value=${String(initial)} @input=${(/** @type {any} */ { target }) => (number.value = target.valueAsNumber)}> ${unit}`;
  return { view, value: () => number.value };
}

/** @param {import("./view.js").Cell<ThresholdRow>} row @param {() => void} done */
function editor(row, done) {
  const { name, type, is_changed } = row.peek();
  const warning = levelField(name, row.peek().warning);
  const critical = levelField(name, row.peek().critical);
  const path = `/api/v1/health/thresholds/${name}${type ? `?${new URLSearchParams({ type })}` : ""}`;
  const save = () => ({ method: "PUT", path, body: { warning: warning.value(), critical: critical.value() } });
  const buttons = () =>
    actions([
      { label: "Save", request: save, done },
      is_changed && { label: "Restore the default", request: () => ({ method: "DELETE", path }), done },
    ]);
  const isComplete = computed(() => warning.value() !== undefined && critical.value() !== undefined);
  const focusFirstField = (/** @type {HTMLElement} */ form) =>
    queueMicrotask(() => form.querySelector("input")?.focus());
  return html`
    <tr><td colspan="4"><div class="short-form" ref=${focusFirstField}>
      <label>Warning at ${warning.view}</label><label>Critical at ${critical.view}</label>
      ${() => untracked(isComplete.value ? buttons : durationHint)}
    </div></td></tr>`;
}

/** The values from which on something counts as a problem. */
import { poll } from "./api.js";
import { titleOf, unitOf, writtenOf } from "./measurements.js";
import { actions, state } from "./parts.js";
import { hasCluster } from "./size.js";
import { cell, each, html, untracked } from "./view.js";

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
      <p class="note" hidden=${!hasCluster}>They hold for all nodes.</p>
      ${state(thresholds)}
      <table>
        <thead><tr><th>Threshold</th><th class="number">Warning</th><th class="number">Critical</th><th></th></tr></thead>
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
        <th scope="row"><b>${title}</b><span>${description.replace(/, in (ms|seconds|MB)/, "")}</span></th>
        <td class="number">${() => writtenOf(row.value.warning, name)}</td>
        <td class="number">${() => writtenOf(row.value.critical, name)}</td>
        <td class="does"><span class="faint">${() => stateOf(row.value)}</span><button data-row aria-label=${`Change ${title}`} aria-expanded=${() => String(isOpen())} @click=${() => (edited.value = isOpen() ? "" : key)}>Change</button></td>
      </tr>
      ${() => (isOpen() ? untracked(() => editor(row, done)) : null)}
    </tbody>`;
}

/** @param {import("./view.js").Cell<ThresholdRow>} row @param {() => void} done */
function editor(row, done) {
  const { name, type, warning, critical } = row.peek();
  const values = { warning: cell(warning), critical: cell(critical) };
  const field = (/** @type {"warning" | "critical"} */ level, /** @type {string} */ title) =>
    html`<label>${title} <input type="number" min="0" step="1" required .value=${String(values[level].peek())} ref=${(/** @type {HTMLElement} */ input) => level === "warning" && queueMicrotask(() => input.focus())} @input=${(/** @type {any} */ { target }) => (values[level].value = target.valueAsNumber)}> ${unitOf(name)}</label>`;
  const path = `/api/v1/health/thresholds/${name}${type ? `?${new URLSearchParams({ type })}` : ""}`;
  return html`
    <tr><td colspan="4"><div class="form">
      ${field("warning", "Warning from")}${field("critical", "Critical from")}
      ${actions([
        {
          label: "Save",
          request: () => ({
            method: "PUT",
            path,
            body: { warning: values.warning.value, critical: values.critical.value },
          }),
          done,
        },
        row.peek().is_changed && { label: "Restore the default", request: () => ({ method: "DELETE", path }), done },
      ])}
    </div></td></tr>`;
}

/** Who takes care of a finding: its acknowledgement, its silence, and the buttons for both. */
import { madeUp, poll } from "../api.js";
import { callerAsSubject, callerInWords } from "../callers.js";
import { clock } from "../format.js";
import { mark } from "../parts.js";
import { past } from "../rewind.js";
import { cell, computed, html, steady, untracked } from "../view.js";

/**
 * @typedef {import("../findings.js").Finding} Finding
 * @typedef {ReturnType<typeof watchCare>} Care
 */

/** Polls the alerts and the silences, unless the page shows the past. @param {() => boolean} hasFindings */
export function watchCare(hasFindings) {
  const isWanted = computed(() => past.value === undefined && hasFindings());
  /** @type {ReturnType<typeof poll<import("../types.d.ts").Alerts>>} */
  const alerts = poll(() => (isWanted.value ? "/api/v1/health/alerts?ended=0" : undefined));
  /** @type {ReturnType<typeof poll<import("../types.d.ts").Silence[]>>} */
  const silences = poll(() => (isWanted.value ? "/api/v1/health/silences" : undefined));
  /** Returns the alert of a finding. A finding has one only after it has lasted. @param {string} id */
  const alertOf = (id) => alerts.data.value?.firing.find((alert) => alert.id === id);
  return {
    alertOf,
    /** @param {string} id */
    silenceOf: (id) =>
      silences.data.value?.find((silence) => silence.id === alertOf(id)?.silenced_by || silence.alert === id),
    /** True if the server has alerts, and the caller may read them. */
    isAvailable: computed(() => Boolean(alerts.data.value) && !madeUp()),
    again() {
      alerts.again();
      silences.again();
    },
  };
}

/** Renders who has acknowledged a finding, and until when it is silenced. @param {string} id @param {Care} care */
export function careNotes(id, care) {
  const acknowledgement = steady(() => care.alertOf(id)?.acknowledged);
  const silence = steady(() => care.silenceOf(id));
  const acknowledgedNote = () => {
    if (!acknowledgement.value) return null;
    const { by, at_ms, note } = acknowledgement.value;
    return html`<p class="care">${mark("ok", "acknowledged")}<span><b>${callerAsSubject(by)}</b> acknowledged this at ${clock(at_ms)}${note ? `: ${note}` : "."}</span></p>`;
  };
  const silencedNote = () => {
    if (!silence.value) return null;
    const { by, until_ms, reason } = silence.value;
    return html`<p class="care">${mark("plain", "silenced")}<span>Silenced until ${clock(until_ms)} by ${callerInWords(by)}${reason ? `: ${reason}` : "."}</span></p>`;
  };
  return html`${acknowledgedNote}${silencedNote}`;
}

/** The forms are loaded when one of them is first opened. */
const forms = cell(/** @type {typeof import("./forms.js") | undefined} */ (undefined));

/**
 * Returns the buttons *Acknowledge* and *Silence*, and the place for the form that they open.
 * @param {import("../view.js").Cell<Finding>} finding @param {Care} care
 */
export function careControls(finding, care) {
  const { id } = finding.peek();
  const openForm = cell(/** @type {"acknowledge" | "silence" | undefined} */ (undefined));
  /** @param {"acknowledge" | "silence"} form */
  const toggle = async (form) => {
    openForm.value = openForm.peek() === form ? undefined : form;
    forms.value = await import("./forms.js");
  };
  const done = () => {
    openForm.value = undefined;
    care.again();
  };
  const buttons = html`
    <span class="care-buttons" hidden=${() => !care.isAvailable.value}>
      <button hidden=${() => !care.alertOf(id)} aria-expanded=${() => String(openForm.value === "acknowledge")} @click=${() => toggle("acknowledge")}>${() => (care.alertOf(id)?.acknowledged ? "Take over" : "Acknowledge")}</button>
      <button aria-expanded=${() => String(openForm.value === "silence")} @click=${() => toggle("silence")}>Silence</button>
    </span>`;
  const form = () => {
    const loaded = forms.value;
    const wanted = openForm.value;
    if (!wanted) return null;
    if (!loaded) return html`<p class="waiting">Loading …</p>`;
    if (wanted === "acknowledge") return untracked(() => loaded.acknowledgeForm(id, done));
    return untracked(() => loaded.silenceForm(finding.peek(), done));
  };
  return { buttons, form };
}

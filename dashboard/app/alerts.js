/** The view Alerts: the problems that have lasted, the silences, and the alerts that have ended. */
import { watchAlwaysProfile } from "./always-profile.js";
import { poll } from "./api.js";
import { callerInWords } from "./callers.js";
import { silenceForm } from "./finding/forms.js";
import { findingList } from "./finding/list.js";
import { coverage } from "./findings.js";
import { clock, count, list, span } from "./format.js";
import { actions, experimentMark, prose, state } from "./parts.js";
import { link } from "./place.js";
import { present, REMEMBERED_MS } from "./rewind.js";
import { hasCluster } from "./size.js";
import { cell, computed, each, html, untracked } from "./view.js";

/**
 * @typedef {import("./types.d.ts").Alert} Alert
 * @typedef {import("./types.d.ts").Silence} Silence
 */

/** @param {readonly unknown[]} items */
const countUnlessEmpty = (items) => (items.length > 0 ? count(items.length) : "");

/** @returns {ReturnType<typeof poll<import("./types.d.ts").Alerts>>} */
export const watchAlerts = () => poll(() => "/api/v1/health/alerts", 1000);

export function alertsView() {
  const alerts = watchAlerts();
  const firing = () => alerts.data.value?.firing ?? [];
  const ended = () => alerts.data.value?.ended ?? [];
  const findings = computed(() => firing().map(({ finding, since }) => ({ ...finding, since })));
  const { decided, rows } = findingList(() => /** @type {import("./findings.js").Finding[]} */ (findings.value));
  const hasProfiles = watchAlwaysProfile(() => ended().length > 0);
  return html`
    <div class="alerts">
      <div class="findings">
        ${decided}
        <h2>Firing <span>${() => countUnlessEmpty(firing())}</span></h2>
        ${state(alerts, () => (firing().length === 0 ? "No alert is firing. A problem becomes an alert when it has lasted for a while." : undefined))}
        ${rows}
      </div>
      ${silenceList(() => [...firing(), ...ended()])}
      <div data-section="ended">
        <h2>Ended <span>${() => countUnlessEmpty(ended())}</span></h2>
        <p class="empty" hidden=${() => !alerts.data.value || ended().length > 0}>No alert has ended yet.</p>
        <ol class="ended-alerts">${each(
          ended,
          ({ id, fired_at_ms }) => `${id} ${fired_at_ms}`,
          (alert) => endedRow(alert.peek(), hasProfiles),
        )}</ol>
      </div>
    </div>`;
}

/** Renders the silences, and the form for a new one. @param {() => readonly Alert[]} alerts */
function silenceList(alerts) {
  /** @type {ReturnType<typeof poll<Silence[]>>} */
  const silences = poll(() => "/api/v1/health/silences");
  const isAdding = cell(false);
  const added = () => {
    silences.again();
    isAdding.value = false;
  };
  /** @param {Silence} silence */
  const silenceRow = (silence) => {
    const { id, until_ms, by, reason } = silence;
    const request = () => ({ method: "DELETE", path: `/api/v1/health/silences/${encodeURIComponent(id)}` });
    return html`
      <li>
        <p><b>${() => prose(coverage(silence, alerts()))}</b> <span>until ${clock(until_ms)}, by ${callerInWords(by)}${reason ? `: ${reason}` : ""}</span></p>
        ${actions([{ label: "End the silence", request, done: silences.again }])}
      </li>`;
  };
  return html`
    <div data-section="silences">
      <h2>Silences <button aria-expanded=${() => String(isAdding.value)} @click=${() => (isAdding.value = !isAdding.value)}>New silence</button></h2>
      ${() => (isAdding.value ? untracked(() => silenceForm(undefined, added)) : null)}
      ${state(silences, () => (silences.data.value?.length === 0 ? "Nothing is silenced. A silence stops the notifications of alerts, for example during a planned restart." : undefined))}
      <ol class="silences">${each(
        () => silences.data.value ?? [],
        ({ id }) => id,
        (silence) => silenceRow(silence.peek()),
      )}</ol>
    </div>`;
}

/** @param {Alert} alert @param {import("./view.js").Cell<boolean>} hasProfiles true if the nodes sample all the time */
function endedRow({ finding, since, fired_at_ms, ended_at_ms }, hasProfiles) {
  const endedAt = ended_at_ms ?? 0;
  const firedAt = new Date(fired_at_ms).toISOString();
  const isRemembered = () => present.value - fired_at_ms < REMEMBERED_MS;
  return html`
    <li>
      <time>${clock(endedAt)}</time>
      <span class="summary">${prose(finding.summary)}${experimentMark(finding)}</span>
      <span>${hasCluster ? `on ${list(finding.nodes)}, ` : ""}lasted ${span(endedAt - Date.parse(since))}</span>
      <a hidden=${() => !isRemembered()} href=${link("now", { at: firedAt })} title="Show the moment at which the alert fired">Rewind</a>
      <a hidden=${() => !isRemembered() || !hasProfiles.value} href=${link("profiles", { moment: firedAt })} title="The CPU profile of the moment at which the alert fired">What ran</a>
    </li>`;
}

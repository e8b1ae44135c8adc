/** The page Profiles, which shows where the CPU time, the waits and the allocations go. */
import { poll } from "../api.js";
import { ago, span } from "../format.js";
import { now } from "../live.js";
import { mark, state } from "../parts.js";
import { link, place } from "../place.js";
import { opening } from "../profile/files.js";
import { recordForm } from "../profile/form.js";
import { PROFILES_PATH } from "../profile/kinds.js";
import { result } from "../profile/result.js";
import { KINDS, nameOfProfile } from "../profile/words.js";
import { computed, each, html, untracked } from "../view.js";

/** @typedef {import("../types.d.ts").ProfileSummary} Summary */

/** Renders the form and the list of profiles beside the profile that the address names. */
export function profilesPage() {
  const id = computed(() => place.value.query.profile);
  /** @type {ReturnType<typeof poll<{ data: Summary[] }>>} */
  const profiles = poll(() => PROFILES_PATH, 5000);
  const summaries = () => profiles.data.value?.data ?? [];
  const isMissing = computed(() => profiles.problem.value?.document.status === 404);
  const page = () => html`
    <section class="traces profiles" data-chosen=${() => Boolean(id.value)}>
      <aside aria-label="Profiles">
        <h1>Profiles</h1>
        ${recordForm(profiles.again)}
        <h2>Recent profiles <span>kept until a restart</span></h2>
        ${state(profiles, () => (summaries().length > 0 ? undefined : "No profile has been recorded yet."))}
        <ol class="sessions">${each(summaries, ({ id }) => id, profileRow)}</ol>
        ${opening(profiles.again)}
      </aside>
      ${() => {
        const profileId = id.value;
        return profileId ? untracked(() => result(profileId, summaries)) : explanation();
      }}
    </section>`;
  return html`${() => (isMissing.value ? html`<h1>Profiles</h1><p class="empty">This program was built without the feature <code>profiles</code>, or has operations of its own with the tag <code>profile</code>.</p>` : untracked(page))}`;
}

/** Renders the introduction that is shown while no profile is selected. */
const explanation = () => html`
  <div class="trace-page blank">
    <p class="empty">A profile shows where the time goes, by actor, message and function. If the processor is busy, record <b>CPU</b>. If answers are slow although the processor is idle, record <b>Waits</b>.</p>
  </div>`;

/** Renders one entry of the list of profiles. @param {import("../view.js").Cell<Summary>} listed */
function profileRow(listed) {
  const summary = listed.peek();
  return html`
    <li><a data-row href=${() => link("profiles", { profile: summary.id })} aria-current=${() => (place.value.query.profile === summary.id ? "true" : null)}>
      ${mark(summary.failures.length > 0 ? "warning" : "plain")}<bdi>${nameOfProfile(summary)}</bdi><span>${span(summary.duration_ms)}</span>
      <small>${summary.title ? `${KINDS[summary.kind]?.name}, ` : ""}${() => ago(summary.started_at, now.value)} ago</small>
    </a></li>`;
}

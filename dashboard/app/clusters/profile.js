/**
 * The view of a profile over several clusters. Each cluster records a profile, and the server merges and keeps them.
 */
import { call, Problem } from "../api.js";
import { actions } from "../parts.js";
import { link, place } from "../place.js";
import { endOf, SECONDS } from "../profile/form.js";
import { kindChoice, obstacleNote, PROFILES_PATH, watchKinds } from "../profile/kinds.js";
import { result } from "../profile/result.js";
import { cell, computed, html, onEnd, untracked } from "../view.js";
import { home, sentTo } from "./chosen.js";
import { clusterChoice, durationChoice, failureNote, inEach } from "./parts.js";

/** Renders the form for a new profile beside the profile that the address names. */
export function profileView() {
  const id = computed(() => place.value.query.profile);
  const explanation = () =>
    html`<div class="trace-page blank"><p class="empty">The chosen clusters record at the same time. The result is one flame graph with a box for each cluster, which is kept among the <a href=${link("profiles")}>profiles of the cluster “${home}”</a>.</p></div>`;
  return html`
    <div class="traces profiles">
      <aside aria-label="New profile">${recordForm()}</aside>
      ${() => {
        const profileId = id.value;
        return profileId ? untracked(() => result(profileId, () => [])) : explanation();
      }}
    </div>`;
}

/** Renders the form that records a profile in each chosen cluster. */
function recordForm() {
  const { names, view: clusterBoxes } = clusterChoice();
  const kind = cell("cpu");
  const seconds = cell(10);
  const obstaclesOfClusters = computed(() => names.value.map((name) => watchKinds(name)));
  /** Returns the reason why a kind cannot be recorded, if none of the chosen clusters can record it. */
  const obstacleOf = (/** @type {string} */ candidate) => {
    const obstacles = obstaclesOfClusters.value.map((ofCluster) => ofCluster(candidate));
    return obstacles.every(Boolean) ? obstacles[0] : undefined;
  };
  const obstacle = computed(() => obstacleOf(kind.value));
  const controller = new AbortController();
  const { signal } = controller;
  onEnd(() => controller.abort());
  const requestFor = (/** @type {string} */ cluster) =>
    sentTo(cluster, {
      method: "POST",
      path: PROFILES_PATH,
      body: { kind: kind.value, duration_ms: seconds.value * 1000 },
    });
  /** Records a profile in one cluster, and returns the id of the profile. */
  const recordIn = async (/** @type {string} */ cluster) => {
    const { data: startedRun } = await call(requestFor(cluster), { signal });
    const run = await endOf(startedRun, signal, () => {}, cluster);
    if (run.state !== "succeeded") throw new Problem(run.error ?? { detail: `its recording was ${run.state}` });
    return /** @type {{ id: string }} */ (run.result).id;
  };
  /** Records in all chosen clusters, opens the merged profile, and returns the failures. */
  const recordAndMerge = async () => {
    const { ids, failures } = await inEach(names.peek(), recordIn);
    if (ids.length === 0) return failures;
    const { data } = await call(
      { method: "POST", path: "/api/v1/clusters/profiles", body: { profiles: ids } },
      { signal },
    );
    location.hash = link("clusters", { view: "profile", profile: data.id });
    return failures;
  };
  return html`
    <form class="start" @submit=${(/** @type {Event} */ event) => event.preventDefault()}>
      ${kindChoice(
        () => kind.value,
        (value) => (kind.value = value),
        obstacleOf,
      )}
      ${clusterBoxes()}
      ${durationChoice(seconds, [1, ...SECONDS])}
      ${() => obstacle.value && obstacleNote(obstacle.value)}
      <div hidden=${() => names.value.length === 0 || Boolean(obstacle.value)}>${actions([{ label: "Record", access: "operate", request: () => names.value.map(requestFor), send: recordAndMerge, show: (failures) => failures.map(failureNote) }])}</div>
    </form>`;
}

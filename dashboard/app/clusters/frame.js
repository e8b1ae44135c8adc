/** The parts of the page frame that concern several clusters. This module is loaded only if there are several. */
import { isDenial, signIns } from "../api.js";
import { catalogue } from "../catalogue.js";
import { problemOf } from "../http.js";
import { sign, trouble } from "../notes.js";
import { place } from "../place.js";
import { asking, relayRefusal } from "../session.js";
import { loadSheet } from "../sheets.js";
import { sizeProblem } from "../size.js";
import { cell, effect, html, onEnd } from "../view.js";
import { clusters, home, linkInto, OTHER, overviewLink } from "./chosen.js";

const RETRY_MS = 3000;

await loadSheet("clusters");

// The server's own cluster and the page Fleet belong to the document that names no cluster.
effect(() => {
  if (OTHER && (OTHER === home.value || place.value.page === "clusters"))
    location.replace(linkInto(home.value, location.hash));
});

/**
 * Renders the menu that switches to another cluster. Switching keeps the page but drops its selections, because the
 * same name, such as the node `a`, means something else in each cluster.
 */
export function clusterSwitch() {
  /** Returns the name of the displayed cluster, or `undefined` on the page Fleet, which shows all of them. */
  const currentCluster = () => (place.value.page === "clusters" ? undefined : (OTHER ?? home.value));
  const close = () => document.getElementById("clusters")?.hidePopover();
  /** @param {(typeof clusters.value)[number]} cluster */
  const clusterLink = ({ name, is_here, allows_changes }) =>
    html`<a href=${() => linkInto(name, `#/${currentCluster() ? place.value.page : "now"}`)} aria-current=${() => name === currentCluster() && "true"}><bdi>${name}</bdi> <small>${is_here ? "serves this page" : allows_changes ? "" : "read-only"}</small></a>`;
  return html`
    <button class="switch" popovertarget="clusters" title="Show another cluster" data-other=${Boolean(OTHER)}><bdi>${() => currentCluster() ?? "All clusters"}</bdi></button>
    <nav id="clusters" popover aria-label="Clusters" @click=${close}><a href=${overviewLink} aria-current=${() => !currentCluster() && "true"}>All clusters</a>${() => clusters.value.map(clusterLink)}</nav>`;
}

/** Renders the banner that says that the data and the controls belong to another cluster. */
export function otherBanner() {
  if (!OTHER) return null;
  const readOnlyLabel = () => {
    const refused = relayRefusal(OTHER);
    return refused ? html`<strong title=${refused.why}>${sign("lock")}Read-only</strong>` : null;
  };
  return html`<p class="banner other"><span>All data and controls on this page belong to <strong><bdi>${OTHER}</bdi></strong>.</span>${readOnlyLabel}<a href=${overviewLink}>All clusters</a></p>`;
}

/**
 * Renders the notice that replaces all pages until the other cluster has sent its catalogue, and then reloads the
 * document.
 */
export function unreached() {
  const problem = cell(problemOf(sizeProblem));
  effect(() => {
    let isActive = true;
    onEnd(() => (isActive = false));
    const scheduleRetry = () => {
      // After a denial, only a sign-in leads to another attempt: it reruns this effect.
      if (!isDenial(problem.peek())) setTimeout(tryToLoad, RETRY_MS);
    };
    const tryToLoad = async () => {
      if (!isActive) return;
      try {
        if (!document.hidden && (await catalogue.load())) return location.reload();
      } catch (error) {
        if (problemOf(error).message !== problem.peek().message) problem.value = problemOf(error);
      }
      scheduleRetry();
    };
    if (signIns.value > 0) void tryToLoad();
    else scheduleRetry();
  });
  return html`
    <section class="none"><h1><bdi>${OTHER}</bdi> cannot be shown</h1>
      ${() => (problem.value.document.status === 401 ? html`<p>Other clusters are shown only after a sign-in.</p>` : trouble(problem.value))}
      <p>${() => (isDenial(problem.value) ? html`<button class="primary" @click=${() => (asking.value = {})}>Sign in</button>` : "This page keeps trying to reach the cluster.")}</p>
    </section>`;
}

/** The parts of the frame for several clusters. They are loaded only if there are others. */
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

const AGAIN_MS = 3000;

await loadSheet("clusters");

effect(() => {
  if (OTHER && (OTHER === home.value || place.value.page === "clusters"))
    location.replace(linkInto(home.value, location.hash));
});

/** The switch. It keeps the page, but none of its selections: each cluster has a node `a`. */
export function clusterSwitch() {
  const shown = () => (place.value.page === "clusters" ? undefined : (OTHER ?? home.value));
  const close = () => document.getElementById("clusters")?.hidePopover();
  /** @param {(typeof clusters.value)[number]} cluster */
  const entry = ({ name, is_here, allows_changes }) =>
    html`<a href=${() => linkInto(name, `#/${shown() ? place.value.page : "now"}`)} aria-current=${() => name === shown() && "true"}><bdi>${name}</bdi> <small>${is_here ? "serves this page" : allows_changes ? "" : "read-only"}</small></a>`;
  return html`
    <button class="switch" popovertarget="clusters" title="Show another cluster" data-other=${Boolean(OTHER)}><bdi>${() => shown() ?? "All clusters"}</bdi></button>
    <nav id="clusters" popover aria-label="Clusters" @click=${close}><a href=${overviewLink} aria-current=${() => !shown() && "true"}>All clusters</a>${() => clusters.value.map(entry)}</nav>`;
}

/** Says whose data and buttons these are. */
export function otherBanner() {
  if (!OTHER) return null;
  const changes = () => {
    const refused = relayRefusal(OTHER);
    return refused ? html`<strong title=${refused.why}>${sign("lock")}Read-only</strong>` : null;
  };
  return html`<p class="banner other"><span>All data and controls are those of <strong><bdi>${OTHER}</bdi></strong>.</span>${changes}<a href=${overviewLink}>All clusters</a></p>`;
}

/** Stands for all pages while the other cluster has not said which ones it has. */
export function unreached() {
  const problem = cell(problemOf(sizeProblem));
  effect(() => {
    let isWanted = true;
    onEnd(() => (isWanted = false));
    const later = () => void (isDenial(problem.peek()) || setTimeout(ask, AGAIN_MS));
    const ask = async () => {
      if (!isWanted) return;
      try {
        if (!document.hidden && (await catalogue.load())) return location.reload();
      } catch (error) {
        if (problemOf(error).message !== problem.peek().message) problem.value = problemOf(error);
      }
      later();
    };
    if (signIns.value > 0) void ask();
    else later();
  });
  return html`
    <section class="none"><h1><bdi>${OTHER}</bdi> cannot be shown</h1>
      ${() => (problem.value.document.status === 401 ? html`<p>Other clusters are shown only after a sign-in.</p>` : trouble(problem.value))}
      <p>${() => (isDenial(problem.value) ? html`<button class="primary" @click=${() => (asking.value = {})}>Sign in</button>` : "This page keeps trying.")}</p>
    </section>`;
}

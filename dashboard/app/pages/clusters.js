/** Several clusters in one view: their states and findings, their differences, and traces and profiles over them. */
import { hasBuiltIn } from "../catalogue.js";
import { clusters, hasOthers, OTHER } from "../clusters/chosen.js";
import { overview } from "../clusters/overview.js";
import { problemOf } from "../http.js";
import { refusedNote, trouble } from "../parts.js";
import { link, place } from "../place.js";
import { asking, caller, readRefusal } from "../session.js";
import { cell, computed, html, untracked } from "../view.js";

const VIEWS = [
  { name: undefined, title: "Overview", render: overview },
  {
    name: "compare",
    title: "Compare",
    render: () => later(import("../clusters/compare.js").then((it) => it.compareView)),
  },
  { name: "trace", title: "Trace", render: () => later(import("../clusters/trace.js").then((it) => it.traceView)) },
  {
    name: "profile",
    title: "Profile",
    render: () => later(import("../clusters/profile.js").then((it) => it.profileView)),
  },
];
const SIGN_IN = {
  why: "Other clusters are shown only after a sign-in.",
  way: { label: "Sign in", go: () => void (asking.value = {}) },
};

/** A view whose modules must not delay the overview. @param {Promise<() => DocumentFragment>} loading */
function later(loading) {
  const view = cell(() => html`<p class="empty waiting">Loading …</p>`);
  loading.then(
    (loaded) => (view.value = loaded),
    (error) => (view.value = () => trouble(problemOf(error))),
  );
  return html`${() => untracked(view.value)}`;
}

export function clustersPage() {
  const views = VIEWS.filter(({ name }) => name !== "profile" || hasBuiltIn("profile.list") !== false);
  const view = computed(() => views.find(({ name }) => name === place.value.query.view) ?? views[0]);
  const isListed = computed(() => !OTHER && clusters.value.length > 0);
  const content = () => {
    const refused = caller.value?.is_authenticated === false ? SIGN_IN : readRefusal("read", "clusters.list");
    if (refused) return html`<p>${refusedNote(refused)}</p>`;
    if (!isListed.value) return html`<p class="empty waiting">Loading …</p>`;
    if (!hasOthers.value)
      return html`<p class="empty">The settings name no other cluster. Add one as <code>[clusters.NAME]</code>.</p>`;
    return view.value && untracked(view.value.render);
  };
  return html`
    <section class="clusters">
      <header>
        <h1>Clusters</h1>
        <span class="choice" role="group" aria-label="Show" hidden=${() => !hasOthers.value}>${views.map((each) => html`<button aria-pressed=${() => String(view.value === each)} @click=${() => (location.hash = link("clusters", { view: each.name }))}>${each.title}</button>`)}</span>
      </header>
      ${content}
    </section>`;
}

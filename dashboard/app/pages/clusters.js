/** The page Fleet: the states, findings and differences of several clusters, and traces and profiles over them. */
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
    render: () => lazyView(import("../clusters/compare.js").then((module) => module.compareView)),
  },
  {
    name: "trace",
    title: "Trace",
    render: () => lazyView(import("../clusters/trace.js").then((module) => module.traceView)),
  },
  {
    name: "profile",
    title: "Profile",
    render: () => lazyView(import("../clusters/profile.js").then((module) => module.profileView)),
  },
];
const SIGN_IN_REQUIRED = {
  why: "Other clusters are shown only after a sign-in.",
  way: { label: "Sign in", go: () => void (asking.value = {}) },
};

/**
 * Renders a view once its module has loaded, so that the module does not delay the overview.
 * @param {Promise<() => DocumentFragment>} loading
 */
function lazyView(loading) {
  const view = cell(() => html`<p class="empty waiting">Loading …</p>`);
  loading.then(
    (loaded) => (view.value = loaded),
    (error) => (view.value = () => trouble(problemOf(error))),
  );
  return html`${() => untracked(view.value)}`;
}

/** Renders the tabs of the page, and the view that the address names. */
export function clustersPage() {
  const views = VIEWS.filter(({ name }) => name !== "profile" || hasBuiltIn("profile.list") !== false);
  const view = computed(() => views.find(({ name }) => name === place.value.query.view) ?? views[0]);
  const isListed = computed(() => !OTHER && clusters.value.length > 0);
  const content = () => {
    const refused = caller.value?.is_authenticated === false ? SIGN_IN_REQUIRED : readRefusal("read", "clusters.list");
    if (refused) return html`<p>${refusedNote(refused)}</p>`;
    if (!isListed.value) return html`<p class="empty waiting">Loading …</p>`;
    if (!hasOthers.value)
      return html`<p class="empty">The fleet has only this cluster. To see another one here, add a section <code>[clusters.NAME]</code> to the settings.</p>`;
    return view.value && untracked(view.value.render);
  };
  return html`
    <section class="clusters">
      <header>
        <h1>Fleet</h1>
        <span class="choice" role="group" aria-label="Show" hidden=${() => !hasOthers.value}>${views.map((candidate) => html`<button aria-pressed=${() => String(view.value === candidate)} @click=${() => (location.hash = link("clusters", { view: candidate.name }))}>${candidate.title}</button>`)}</span>
      </header>
      ${content}
    </section>`;
}

/** The navigation: the pages and their most important views, in groups by job. */
import { hasBuiltIn } from "./catalogue.js";
import { OTHER, overviewLink } from "./clusters/chosen.js";
import { count } from "./format.js";
import { findings } from "./live.js";
import { listedPages, PAGES, pageOf } from "./pages.js";
import { link, place } from "./place.js";
import { hasRemedies } from "./remedy/attempt.js";
import { hasActors, hasCluster } from "./size.js";
import { cell, computed, html, steady } from "./view.js";

/**
 * @typedef {{ page: string, view?: string, title: string, sign: string }} Entry a page, or one view of a page
 * @typedef {{ title: string, entries: Entry[] }} Group
 */

const FIRST_PAGE = hasActors ? "now" : "operations";

/** The name of the page that is shown. */
export const currentPage = computed(() =>
  PAGES.some(({ name }) => name === place.value.page) ? place.value.page : FIRST_PAGE,
);

/** The views that have an entry of their own. @type {Record<string, Entry & { isOffered: () => boolean }>} */
const VIEWS = {
  alerts: {
    page: "health",
    view: "alerts",
    title: "Alerts",
    sign: "M4 14.5h12l-1.5-2.2V8.5a4.5 4.5 0 0 0-9 0v3.8zM8.5 17h3",
    isOffered: () => true,
  },
  remedies: {
    page: "health",
    view: "remedies",
    title: "Remedies",
    sign: "M7.8 3.5h4.4v4.3h4.3v4.4h-4.3v4.3H7.8v-4.3H3.5V7.8h4.3z",
    isOffered: hasRemedies,
  },
  audit: {
    page: "events",
    view: "audit",
    title: "Audit",
    sign: "M10 2.8l6 2.2v4.6c0 3.6-2.4 6.2-6 7.6-3.6-1.4-6-4-6-7.6V5zM7.5 9.8l1.8 1.9 3.3-3.6",
    // If the server's own program has no audit, the view says how to get one.
    isOffered: () => !OTHER || Boolean(hasBuiltIn("audit.list")),
  },
};

/** The names of the pages and views in each group. */
const GROUPS = {
  Monitor: ["now", "alerts", "health", "remedies", "events"],
  Inspect: ["actors", "supervision", "messages", "logs", "traces", "profiles"],
  Cluster: ["cluster", "registry", "clusters"],
  Test: ["lab", "experiments"],
  Manage: ["operations", "tokens", "audit"],
};

/** Returns true if the program offers this page, and has not replaced it with its own. @param {string} page */
export const hasBuiltInPage = (page) => listedPages().some(({ name, module }) => name === page && !module);

/** @param {import("./pages.js").Page} page @returns {Entry} */
const entryOfPage = ({ name, title, sign }) => ({ page: name, title, sign });

/** Returns the entry for a name in `GROUPS`, or nothing if the program lacks it. @param {string} name @returns {Entry[]} */
function builtInEntries(name) {
  const view = VIEWS[name];
  if (view) return hasBuiltInPage(view.page) && view.isOffered() ? [view] : [];
  // Without a cluster, the audit is all that this page has.
  if (name === "events" && !hasCluster) return [];
  return listedPages()
    .filter((page) => page.name === name && !page.module)
    .map(entryOfPage);
}

/** @type {import("./view.js").Cell<Group[]>} */
const groups = steady(() => {
  const builtIn = Object.entries(GROUPS).map(([title, names]) => ({ title, entries: names.flatMap(builtInEntries) }));
  const added = { title: "Program", entries: PAGES.filter(({ module }) => module).map(entryOfPage) };
  return [...builtIn, added].filter(({ entries }) => entries.length > 0);
});

/** All entries, in the order in which they are shown. */
export const entries = computed(() => groups.value.flatMap((group) => group.entries));

/** The entry of the page or view that is shown. */
export const currentEntry = computed(() => {
  const ofPage = entries.value.filter(({ page }) => page === currentPage.value);
  return ofPage.find(({ view }) => view === place.value.query.view) ?? ofPage.find(({ view }) => !view) ?? ofPage[0];
});

/** Returns the address of an entry. @param {Pick<Entry, "page" | "view">} entry */
export const linkTo = ({ page, view }) => (OTHER && page === "clusters" ? overviewLink() : link(page, { view }));

/** The title of the open group. Only a phone, whose bar has no room for the entries, opens and closes groups. */
const openGroup = cell("");
addEventListener("click", ({ target }) => {
  if (target instanceof Element && !target.closest("#rail .group > button")) openGroup.value = "";
});
addEventListener("keydown", ({ key }) => {
  if (key === "Escape") openGroup.value = "";
});

/** Renders the number of current problems, so that it is seen from every page. */
function problemCount() {
  const problems = findings.data.value?.findings ?? [];
  if (problems.length === 0) return null;
  // Screen readers get the number from the sentence in the header.
  return html`<i class="badge" aria-hidden="true" data-level=${problems[0]?.level} data-count=${count(problems.length)}></i>`;
}

/** @param {Entry} entry */
function entryLink(entry) {
  const preload = () => pageOf(entry.page);
  return html`<li><a href=${() => linkTo(entry)} title=${entry.title} aria-current=${() => (currentEntry.value === entry ? "page" : null)} @pointerenter=${preload} @focus=${preload}><svg viewBox="0 0 20 20" aria-hidden="true"><path d=${entry.sign}></path></svg><span>${entry.title}</span>${entry.page === "now" ? problemCount : null}</a></li>`;
}

/** @param {Group} group */
function groupList({ title, entries }) {
  const isOpen = () => openGroup.value === title;
  const shownEntry = () => entries.find((entry) => entry === currentEntry.value);
  return html`
    <div class="group" data-current=${() => Boolean(shownEntry())}>
      <p aria-hidden="true">${title}</p>
      <button aria-expanded=${() => String(isOpen())} @click=${() => (openGroup.value = isOpen() ? "" : title)}><svg viewBox="0 0 20 20" aria-hidden="true"><path d=${() => (shownEntry() ?? entries[0])?.sign}></path></svg>${title}</button>
      <ul aria-label=${title}>${entries.map(entryLink)}</ul>
    </div>`;
}

/** Renders the groups with their entries. */
export const navigation = () => html`${() => groups.value.map(groupList)}`;

/** The pages: their names, their icons and their modules. A missing or broken page does not affect the others. */
import { catalogue, hasBuiltIn } from "./catalogue.js";
import { hasOthers, OTHER } from "./clusters/chosen.js";
import { loadSharedSheets } from "./sheets.js";
import { hasActors, hasCluster } from "./size.js";
import { cell } from "./view.js";

/** @typedef {{ name: string, title: string, module?: string, sign: string }} Page */

/** A circle as a path. @param {number} x @param {number} y @param {number} r */
const dot = (x, y, r) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

/** Pages that the program adds. The server lists them in a `meta` element. @returns {Page[]} */
function added() {
  const text = document.querySelector('meta[name="arsenal-pages"]')?.getAttribute("content");
  if (!text) return [];
  try {
    const given = /** @type {{ name: string, title?: string, module: string }[]} */ (JSON.parse(text));
    return given.map(({ name, title, module }) => ({ name, title: title ?? name, module, sign: "M4 4h12v12H4z" }));
  } catch (error) {
    reportError(error);
    return [];
  }
}

/** @type {readonly Page[]} */
const BUILT_IN = [
  { name: "now", title: "Now", sign: "M2.5 10.5h3l2.3-6 4 11 2.2-5h3.5" },
  {
    name: "cluster",
    title: "Nodes",
    sign: `${dot(10, 4.6, 2)}${dot(4.6, 14.6, 2)}${dot(15.4, 14.6, 2)}M9 6.5l-3.4 6.2M11 6.5l3.4 6.2M6.8 14.6h6.4`,
  },
  {
    name: "health",
    title: "Health",
    sign: "M10 16.8S3 12.6 3 7.9A3.7 3.7 0 0 1 10 6a3.7 3.7 0 0 1 7 1.9c0 4.7-7 8.9-7 8.9zM3.2 9.6h3.6l1.6-2.4 2.2 4.6 1.4-2.2h4.8",
  },
  { name: "actors", title: "Actors", sign: "M7.5 5h9M7.5 10h9M7.5 15h9M3.6 5h.01M3.6 10h.01M3.6 15h.01" },
  {
    name: "supervision",
    title: "Supervision",
    sign: `${dot(10, 4.4, 1.9)}${dot(4.4, 15.6, 1.9)}${dot(15.6, 15.6, 1.9)}M10 6.4v3.4M4.4 13.6v-1.8a2 2 0 0 1 2-2h7.2a2 2 0 0 1 2 2v1.8`,
  },
  { name: "registry", title: "Registry", sign: "M3.5 3.5h6.3l7 7-6.3 6.3-7-7zM7 7h.01" },
  { name: "traces", title: "Traces", sign: "M3 5h7.5M6.5 10H15M11 15h6" },
  {
    name: "lab",
    title: "Lab",
    sign: "M7.5 3h5M8.5 3v5.2L4.1 15.6A1 1 0 0 0 5 17h10a1 1 0 0 0 .9-1.4L11.5 8.2V3M6.4 12.6h7.2",
  },
  { name: "operations", title: "Operations", sign: "M3.5 5.5L8 10l-4.5 4.5M10 15h6.5" },
  { name: "events", title: "Events", sign: `${dot(10, 10, 7)}M10 6v4l2.7 1.8` },
  { name: "profiles", title: "Profiles", sign: "M3 4.5h14M3 8.2h8.5M14 8.2h3M3 11.9h5.5M3 15.6h2.5" },
  { name: "experiments", title: "Experiments", sign: "M11.2 2.5L4.5 11.2h4.8l-.8 6.3 7-8.9h-5z" },
  { name: "messages", title: "Messages", sign: "M3 5h14v10H3zM3 5.5l7 5.5 7-5.5" },
  { name: "logs", title: "Logs", sign: "M5 3h10v14H5zM7.8 7h4.4M7.8 10h4.4M7.8 13h2.4" },
  { name: "tokens", title: "Tokens", sign: `${dot(6.5, 13.5, 3.5)}M9 11l7.5-7.5M14.5 5.5L17 8M12 8l1.8 1.8` },
  {
    name: "clusters",
    title: "Fleet",
    sign: "M3 3h5.5v5.5H3zM11.5 3H17v5.5h-5.5zM3 11.5h5.5V17H3zM11.5 11.5H17V17h-5.5z",
  },
];
const OF_CLUSTER = ["cluster", "registry", "lab"];
/** @param {string} name */
function isOffered(name) {
  if (name === "clusters") return Boolean(OTHER) || hasBuiltIn("clusters.list") !== false;
  if (!hasCluster && OF_CLUSTER.includes(name)) return false;
  if (name === "messages") return hasBuiltIn("process.messages") ?? !OTHER;
  if (name === "logs") return hasBuiltIn("log.search") ?? !OTHER;
  if (!OTHER) return name !== "experiments" || hasBuiltIn("experiment.list") !== false;
  // Another cluster may have any size and version.
  if (name === "events") return hasCluster || hasBuiltIn("audit.list");
  const needed = { profiles: "profile.list", experiments: "experiment.list", tokens: "token.list" }[name];
  return needed ? hasBuiltIn(needed) : hasActors || name === "operations";
}
/** Added pages show operations of this program, which another cluster may run, too. */
const ADDED = !OTHER || (hasActors && catalogue.index.peek()?.operations.some(({ is_own }) => is_own)) ? added() : [];
/** The pages that this program offers. Its own ones replace those with the same name. @type {readonly Page[]} */
export const PAGES = [
  ...BUILT_IN.filter(({ name }) => isOffered(name) && !ADDED.some((own) => own.name === name)),
  ...ADDED,
];
/** The pages in the navigation. */
export const listedPages = () => PAGES.filter(({ name, module }) => name !== "clusters" || module || hasOthers.value);

/** @typedef {{ view?: () => DocumentFragment, error?: unknown }} Loaded */
/** @type {Map<string, import("./view.js").Cell<Loaded>>} */
const known = new Map();

/** The view of a page, loaded on first use. @param {string} name */
export function pageOf(name) {
  const page = PAGES.find((each) => each.name === name);
  if (!page) return undefined;
  let loadState = known.get(name);
  if (!loadState) {
    loadState = cell(/** @type {Loaded} */ ({}));
    known.set(name, loadState);
    load(page, loadState);
  }
  return loadState;
}

/** @param {Page} page @param {import("./view.js").Cell<Loaded>} loadState */
async function load({ name, module }, loadState) {
  try {
    const [made] = await Promise.all([
      import(module ? new URL(module, document.baseURI).href : `./pages/${name}.js`),
      name === "now" && !module ? undefined : loadSharedSheets(),
    ]);
    const view = module ? made.default : made[`${name}Page`];
    loadState.value = view
      ? { view }
      : { error: new Error(`The module has no ${module ? "default export" : `${name}Page`}.`) };
  } catch (error) {
    console.error(error);
    loadState.value = { error };
  }
}

/** Loads the style sheets that the first page does not need. */

/** The sheets that all other pages and the drawer share. Later sheets override earlier ones. */
const SHARED_SHEETS = [
  "style/nodes.css",
  "style/actors.css",
  "forms.css",
  "reference/reference.css",
  "style/lab.css",
  "style/sandboxes.css",
  "style/health.css",
  "style/profiles.css",
];

/** The last sheet that the document itself names. */
const lastOfDocument = document.querySelector('link[href$="/now.css"]');

/** Returns the element for a sheet, and a promise that resolves when the sheet has loaded. @param {string} path */
function linkFor(path) {
  const link = document.createElement("link");
  const href = new URL(path, import.meta.url).href;
  // A page without its styles is better than no page, so a failure resolves the promise too.
  const loaded = new Promise((onload) => Object.assign(link, { rel: "stylesheet", href, onload, onerror: onload }));
  return { link, loaded };
}

/** Adds a file of `style/` to the document, and resolves when the file has loaded. @param {string} name */
export function loadSheet(name) {
  const { link, loaded } = linkFor(`style/${name}.css`);
  document.head.append(link);
  return loaded;
}

/** @type {Promise<unknown> | undefined} */
let loadingShared;

/** Adds the shared sheets once, in front of those of `loadSheet`, and resolves when they have loaded. */
export function loadSharedSheets() {
  if (loadingShared) return loadingShared;
  const sheets = SHARED_SHEETS.map(linkFor);
  lastOfDocument?.after(...sheets.map(({ link }) => link));
  loadingShared = Promise.all(sheets.map(({ loaded }) => loaded));
  return loadingShared;
}

/** What kind of program is shown: a node of a cluster, or a program that only has actors, or only operations. */
import { catalogue, hasBuiltIn } from "./catalogue.js";
import { OTHER, overviewLink } from "./clusters/chosen.js";
import { html } from "./view.js";

if (OTHER)
  document
    .querySelector("main h1")
    ?.replaceChildren(html`Waiting for ${OTHER} … <a href=${overviewLink()}>All clusters</a>`);

/** Why the program has not told its size. @type {unknown} */
export let sizeProblem;

/** Asks the program. `undefined` if it does not answer, or not before a sign-in. */
const ask = () =>
  catalogue.load().then(
    (index) => index.has_cluster,
    (error) => void (sizeProblem = error),
  );

/**
 * False for a program that calls `arsenal::observe()`. It is known before any other module runs, so
 * that no page requests an operation that the program lacks.
 */
export const hasCluster = (await ask()) ?? !OTHER;

/** True if another cluster is chosen, and has not answered. */
export const isUnreached = Boolean(OTHER && sizeProblem);
/** False for a program that only has operations. It has no dashboard, but that of another one can show it. */
export const hasActors = !OTHER || Boolean(hasBuiltIn("cluster.findings"));

/** Loads the page again if `hasCluster` was a wrong guess. */
export async function checkSize() {
  if (!OTHER && ((await ask()) ?? hasCluster) !== hasCluster) location.reload();
}

/** The word for all that the page shows. */
export const WHOLE = hasCluster ? "cluster" : "program";

/** False for the only node of a program, unless it is named with its cluster: `eu/a`. @param {string} node */
export const isWorthNaming = (node) => hasCluster || node.includes("/");

/** The place of an actor, to follow its name. @param {string} node */
export const onNode = (node) => (isWorthNaming(node) ? ` on ${node}` : "");

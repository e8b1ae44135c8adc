/** What kind of program serves the page: a node of a cluster, or a program that only has actors. */
import { catalogue } from "./catalogue.js";

/** Asks the program. `undefined` if it does not answer, or not before a sign-in. */
const ask = () =>
  catalogue.load().then(
    (index) => index.has_cluster,
    () => undefined,
  );

/**
 * False for a program that calls `arsenal::observe()`. It is known before any other module runs, so
 * that no page requests an operation that the program lacks.
 */
export const hasCluster = (await ask()) ?? true;

/** Loads the page again if `hasCluster` was a wrong guess. */
export async function checkSize() {
  if (((await ask()) ?? hasCluster) !== hasCluster) location.reload();
}

/** The word for all that the page shows. */
export const WHOLE = hasCluster ? "cluster" : "program";

/** The place of an actor, to follow its name. @param {string} node */
export const onNode = (node) => (hasCluster ? ` on ${node}` : "");

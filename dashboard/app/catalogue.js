/** The operations of this program. They are the same in the real and in the simulated cluster. */
import { call } from "./api.js";
import { isOfHome, OTHER } from "./clusters/chosen.js";
import { catalogueOf } from "./reference/catalogue.js";

export const catalogue = catalogueOf(async (request) => {
  const { data } = await call(request, { isReal: true });
  // The forms of these operations would ask the wrong cluster.
  if (OTHER) data.operations &&= data.operations.filter((/** @type {{ path: string }} */ { path }) => !isOfHome(path));
  return { data };
});

/**
 * True if the program has this operation of Arsenal, and not one of its own with that name; `undefined`
 * until that is known.
 * @param {string} operation
 */
export const hasBuiltIn = (operation) =>
  catalogue.index.value?.operations.some(({ name, is_own }) => name === operation && !is_own);

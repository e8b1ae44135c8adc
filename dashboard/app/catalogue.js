/** The operations of this program. They are the same in the real and in the simulated cluster. */
import { call } from "./api.js";
import { catalogueOf } from "./reference/catalogue.js";

export const catalogue = catalogueOf((request) => call(request, { isReal: true }));

/**
 * True if the program has this operation of Arsenal, and not one of its own with that name; `undefined`
 * until that is known.
 * @param {string} operation
 */
export const hasBuiltIn = (operation) =>
  catalogue.index.value?.operations.some(({ name, is_own }) => name === operation && !is_own);

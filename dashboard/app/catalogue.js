/** The operations of this program. They are the same in the real and in the simulated cluster. */
import { call } from "./api.js";
import { catalogueOf } from "./reference/catalogue.js";

export const catalogue = catalogueOf((request) => call(request, { isReal: true }));

/** The whole OpenAPI document, from which the Lab builds its forms. */
import { call } from "./api.js";
import { catalogue } from "./catalogue.js";
import { operationsOf } from "./routes.js";
import { cell, computed } from "./view.js";

/** The OpenAPI document; `undefined` until it is loaded. @type {import("./view.js").Cell<any>} */
export const description = cell(undefined);
/** All operations of this program, including user-defined ones. */
export const operations = computed(() => operationsOf(description.value));

/** @type {Promise<void> | undefined} */
let described;
/** Loads the OpenAPI document once. After a failure, the next call tries again. */
export function loadOperations() {
  catalogue.load().catch(() => {}); // forms find the values that they offer through it
  described ??= call({ method: "GET", path: "/openapi.json" }).then(
    ({ data }) => void (description.value = data),
    (error) => {
      described = undefined;
      throw error;
    },
  );
  return described;
}

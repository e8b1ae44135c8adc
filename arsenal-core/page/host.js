/**
 * What forms and answers take from the page around them. `/docs` adds nothing. The dashboard has a
 * `host.js` of its own in place of this one, with the same exports.
 */
import { cell } from "./view.js";

/** The operation that lists the values of a field. @type {(schema: Record<string, any>, name: string) => string | undefined} */
export const sourceOf = () => undefined;

/** The values that such an operation lists. @type {(source: string) => import("./view.js").Cell<{ value: string, hint: string }[]>} */
export const offersOf = () => cell([]);

/** The field that decides the schema of another one. @type {(name: string, siblings: readonly string[]) => string | undefined} */
export const decidedBy = () => undefined;

/**
 * The schema that such a field has decided.
 * @type {(name: string, on: string, value: string, id: unknown, signal: AbortSignal) => Promise<Record<string, any> | undefined>}
 */
export const schemaFor = async () => undefined;

/** What a click on a text in an answer does. @type {(text: string) => { title: string, go: () => void } | undefined} */
export const actionOf = () => undefined;

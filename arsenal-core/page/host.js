/**
 * What forms and answers take from the page around them. `/docs` only adds the schemas that say which arguments of a
 * blueprint and which fields of a message are secret. The dashboard has a `host.js` of its own in place of this one, with the
 * same exports.
 */
import { send } from "./server.js";
import { cell } from "./view.js";

const DEPENDENT = [
  { name: "arguments", on: "blueprint", path: "/api/v1/blueprints/" },
  { name: "message", on: "pid", path: "/api/v1/processes/" },
  { name: "message", on: "to" }, // of a sandbox: it stays JSON, and counts as secret
];

/** The operation that lists the values of a field. @type {(schema: Record<string, any>, name: string) => string | undefined} */
export const sourceOf = () => undefined;

/** The values that such an operation lists. @type {(source: string) => import("./view.js").Cell<{ value: string, hint: string }[]>} */
export const offersOf = () => cell([]);

/** The field that decides the schema of another one. @type {(name: string, siblings: readonly string[]) => string | undefined} */
export const decidedBy = (name, siblings) =>
  DEPENDENT.find((each) => each.name === name && siblings.includes(each.on))?.on;

/**
 * The schema that such a field has decided.
 * @type {(name: string, on: string, value: string, id: unknown, signal: AbortSignal) => Promise<Record<string, any> | undefined>}
 */
export const schemaFor = async (name, on, value, _id, signal) => {
  const path = DEPENDENT.find((each) => each.on === on)?.path;
  if (!path) return undefined;
  const { data } = await send({ method: "GET", path: path + encodeURIComponent(value) }, { signal });
  return data[`${name}_schema`] ?? undefined;
};

/** What a click on a text in an answer does. @type {(text: string) => { title: string, go: () => void } | undefined} */
export const actionOf = () => undefined;

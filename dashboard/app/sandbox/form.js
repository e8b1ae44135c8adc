/**
 * A form for an operation on a sandbox, built from the schema of the operation. Errors are shown at
 * the fields that they are about.
 */
import { description, operations } from "../description.js";
import { inputOf, isBuiltIn, requestOf } from "../routes.js";
import { fields } from "../schema.js";
import { resolve, steps } from "../shapes.js";

/**
 * @typedef {Record<string, any>} Values
 * @typedef {object} OperationForm
 * @property {unknown} view
 * @property {() => Values} value @property {(values: Values) => void} fill
 * @property {() => import("../api.js").Request} request
 * @property {(problem: import("../api.js").Problem) => string[]} failed shows the errors; returns the names of fields that this form does not have
 * @property {() => void} forgive removes all errors
 */

/** True if this program has the operation. @param {string} id */
export const hasOperation = (id) => operations.value.some((each) => each.id === id);

/**
 * @param {string} id of the operation
 * @param {Values} fixed values that the user does not choose
 * @param {{ only?: readonly string[], without?: readonly string[], change?: Record<string, object> }} options `only`
 * selects fields and their order, `without` leaves some out, and `change` replaces parts of their schemas
 * @returns {OperationForm | undefined} `undefined` if this program does not have the operation
 */
export function operationForm(id, fixed = {}, { only, without = [], change = {} } = {}) {
  const root = description.peek();
  const operation = operations.peek().find((each) => each.id === id);
  if (!operation) return undefined;
  const { schema, hasFields } = inputOf(operation, (given) => resolve(given, root));
  const names = (only ?? Object.keys(schema.properties)).filter(
    (name) => name in schema.properties && !(name in fixed) && !without.includes(name),
  );
  const form = fields(
    {
      ...schema,
      properties: Object.fromEntries(
        names.map((name) => [name, { ...resolve(schema.properties[name], root), ...change[name] }]),
      ),
      required: schema.required.filter((/** @type {string} */ name) => names.includes(name)),
    },
    root,
    fixed,
    { isBuiltIn: isBuiltIn(operation) },
  );
  const value = () => /** @type {Values} */ (form.value());
  return {
    view: form.view,
    value,
    fill: form.fill,
    forgive: form.forgive,
    request: () => requestOf(operation, { ...value(), ...fixed }, hasFields),
    failed: ({ document }) => {
      form.forgive();
      return (document.violations ?? []).flatMap(({ name, pointer, message }) => {
        const path = pointer ? steps(pointer) : [name];
        return names.includes(path[0] ?? "") && form.blame(path, message) ? [] : [path[0] ?? name];
      });
    },
  };
}

/** The schema of one value of an operation. @param {string} id @param {string} name */
export function schemaOf(id, name) {
  const root = description.peek();
  const operation = operations.peek().find((each) => each.id === id);
  const { schema } = operation ? inputOf(operation, (given) => resolve(given, root)) : { schema: { properties: {} } };
  return { schema: resolve(schema.properties[name], root), root };
}

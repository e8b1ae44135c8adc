/** Describes schemas for readers: their types, rules, members and examples. Pure. */
import { resolve, shapeOf, steps, textOf, titleOf } from "../shapes.js";

/** @typedef {import("../shapes.js").Schema} Schema */
/** @typedef {{ name: string, schema: Schema, isRequired?: boolean, isValue?: boolean }} Member a field, a variant, or a possible value */

/** The depth at which nested lists and maps are no longer followed, because a type may contain itself. */
const DEPTH_MAX = 6;
/** The number of values after which an example is cut short. */
const EXAMPLE_VALUES_MAX = 300;

/**
 * Returns the name of the type that a schema refers to, even if the value may also be null.
 * @param {Schema | undefined} unresolved
 * @returns {string | undefined}
 */
export function nameOf(unresolved) {
  if (typeof unresolved?.$ref === "string") return steps(unresolved.$ref).at(-1);
  const parts = (unresolved?.anyOf ?? unresolved?.oneOf ?? unresolved?.allOf)?.filter(
    (/** @type {Schema} */ alternative) => alternative.type !== "null",
  );
  return parts?.length === 1 ? nameOf(parts[0]) : undefined;
}

/**
 * Describes the type of a value as words, which the name of a type may follow: `list of ` and `Item`.
 * @param {Schema} unresolved
 * @param {Schema} root
 * @returns {{ words: string, name?: string }}
 */
export function typeOf(unresolved, root) {
  const name = nameOf(unresolved);
  if (name) return { words: "", name };
  const schema = resolve(unresolved, root);
  if (schema["x-arsenal-upload"]) return { words: "file" };
  const shape = shapeOf(schema, root);
  const element = elementOf(shape);
  if (element) {
    const elementType = typeOf(element, root);
    return { ...elementType, words: `${shape.kind === "list" ? "list" : "map"} of ${elementType.words}` };
  }
  if (shape.kind === "constant") return { words: JSON.stringify(shape.value) };
  if (shape.kind === "variant") return { words: "one of" };
  if (shape.kind === "tuple") return { words: `list of ${shape.items.length} values` };
  return { words: [schema.type ?? (shape.kind === "choice" ? "string" : shape.kind)].flat().join(" or ") };
}

/**
 * Returns the schema of the values in a list or a map, and `undefined` for any other shape.
 * @param {import("../shapes.js").Shape} shape
 */
function elementOf(shape) {
  if (shape.kind === "list") return shape.items;
  const isMap = shape.kind === "object" && shape.names.length === 0;
  return isMap ? shape.others : undefined;
}

/**
 * Returns the names of the fields, the required fields first. The document sorts `properties`, but `required` keeps
 * the order of the declaration.
 * @param {Schema} schema resolved
 * @returns {string[]}
 */
export const fieldsOf = ({ properties = {}, required = [] }) => [
  ...new Set([...required.filter((/** @type {string} */ name) => name in properties), ...Object.keys(properties)]),
];

/**
 * Returns the fields, variants or possible values of a schema. For a list or a map, returns the members of its values.
 * @param {Schema} unresolved
 * @param {Schema} root
 * @returns {Member[]}
 */
export function membersOf(unresolved, root, depth = 0) {
  const schema = resolve(unresolved, root);
  const shape = shapeOf(schema, root);
  const element = elementOf(shape);
  if (element) return depth < DEPTH_MAX ? membersOf(element, root, depth + 1) : [];
  switch (shape.kind) {
    case "object":
      return [
        ...fieldsOf(schema).map((name) => ({
          name,
          schema: schema.properties[name],
          isRequired: schema.required?.includes(name) ?? false,
        })),
        ...(shape.others ? [{ name: "any other name", schema: shape.others }] : []),
      ];
    case "variant":
      return shape.variants.map((member, index) => ({
        name: titleOf(member, root, index),
        schema: member,
        isValue: "const" in member,
      }));
    case "tuple":
      return shape.items.map((member, index) => ({ name: `[${index}]`, schema: member }));
    case "choice":
      if (schema.type === "boolean") return [];
      return shape.options.map(({ value, hint }, index) => ({
        name: textOf(value),
        schema: { description: schema["x-enum-descriptions"]?.[index] ?? hint },
        isValue: true,
      }));
    default:
      return [];
  }
}

/**
 * Returns the description of a value without the list of its possible values, which are shown as members.
 * @param {Schema} schema resolved
 * @returns {string}
 */
export const descriptionOf = ({ description = "", "x-enum-descriptions": values }) =>
  values ? description.replace(/(^|\n\n)[*-] `.*/s, "") : description;

/** Returns each constraint on a value as a short text. @param {Schema} schema resolved */
export function rulesOf(schema) {
  /**
   * Describes a range of which either end may be open. Returns false if both ends are open.
   * @param {number | undefined} min
   * @param {number | undefined} max
   */
  const range = (min, max, unit = "") => {
    const unitSuffix = unit && ` ${unit}${(max ?? min) === 1 ? "" : "s"}`;
    if (min === undefined) return max !== undefined && `at most ${max}${unitSuffix}`;
    if (max === undefined) return `at least ${min}${unitSuffix}`;
    return min === max ? `exactly ${min}${unitSuffix}` : `${min} to ${max}${unitSuffix}`;
  };
  // A maximum beyond the safe integers is only the limit of the numeric type, and is not worth showing.
  const maximum = Number.isSafeInteger(Math.trunc(schema.maximum)) ? schema.maximum : undefined;
  return [
    range(schema.minimum, maximum),
    schema.exclusiveMinimum !== undefined && `more than ${schema.exclusiveMinimum}`,
    schema.exclusiveMaximum !== undefined && `less than ${schema.exclusiveMaximum}`,
    schema.multipleOf && `multiple of ${schema.multipleOf}`,
    range(schema.minLength || undefined, schema.maxLength, "character"),
    !schema.prefixItems && range(schema.minItems || undefined, schema.maxItems, "item"),
    schema.uniqueItems && "no duplicates",
    schema.type === "string" && !schema["x-arsenal-upload"] && schema.format,
    schema.pattern && `matches ${schema.pattern}`,
    schema.default !== undefined && schema.default !== null && `default ${JSON.stringify(schema.default)}`,
    schema.examples?.length > 0 && `example ${JSON.stringify(schema.examples[0])}`,
  ].filter((rule) => typeof rule === "string");
}

/**
 * Returns a value that fits a schema: its example, its default, or else a placeholder.
 * @param {Schema} unresolved
 * @param {Schema} root
 * @param {string} name of the field
 * @param {boolean} isMinimal true to leave out the optional fields
 */
export function exampleOf(unresolved, root, name = "text", isMinimal = false) {
  let remainingValues = EXAMPLE_VALUES_MAX;
  /** @param {Schema} unresolved @param {string} name @param {readonly string[]} enclosingTypes the types that contain it @returns {unknown} */
  const build = (unresolved, name, enclosingTypes) => {
    const type = nameOf(unresolved);
    const isRecursive = type && enclosingTypes.includes(type);
    if (isRecursive || remainingValues < 0) return undefined;
    remainingValues -= 1;
    const nested = (/** @type {Schema} */ field, key = name) =>
      build(field, key, type ? [...enclosingTypes, type] : enclosingTypes);
    const schema = resolve(unresolved, root);
    const declared = schema.examples?.[0] ?? schema.default;
    if (declared !== undefined && declared !== null) return declared;
    const shape = shapeOf(schema, root);
    switch (shape.kind) {
      case "constant":
        return shape.value;
      case "choice":
        return shape.options[0]?.value;
      case "variant":
        return nested(shape.variants[0] ?? {});
      case "list":
        return [nested(shape.items)].filter((item) => item !== undefined);
      case "tuple":
        return shape.items.map((item) => nested(item) ?? null);
      case "object": {
        const names = fieldsOf(schema).filter((field) => !isMinimal || schema.required?.includes(field));
        const fields = names.map((field) => [field, nested(schema.properties[field], field)]);
        if (shape.others && !isMinimal) fields.push(["name", nested(shape.others)]);
        return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
      }
      case "text":
        return schema.format === "date-time" || name.endsWith("_at") ? "2030-01-01T12:00:00Z" : name.toUpperCase();
      case "any":
        return schema.type === "object" ? {} : null;
      default:
        return Math.min(Math.max(schema.minimum ?? 1, 1), schema.maximum ?? Infinity);
    }
  };
  return build(unresolved, name, []);
}

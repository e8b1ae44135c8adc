/** Describes schemas for readers: their types, rules, members and examples. Pure. */
import { resolve, shapeOf, steps, textOf, titleOf } from "../shapes.js";

/** @typedef {import("../shapes.js").Schema} Schema */
/** @typedef {{ name: string, schema: Schema, isRequired?: boolean, isValue?: boolean }} Member a field, a variant, or a possible value */

const DEPTH_MAX = 6; // a type may contain itself
const EXAMPLE_VALUES_MAX = 300;

/** The name of the type that a schema refers to, also if it may be null. @param {Schema | undefined} given @returns {string | undefined} */
export function nameOf(given) {
  if (typeof given?.$ref === "string") return steps(given.$ref).at(-1);
  const parts = (given?.anyOf ?? given?.oneOf ?? given?.allOf)?.filter(
    (/** @type {Schema} */ each) => each.type !== "null",
  );
  return parts?.length === 1 ? nameOf(parts[0]) : undefined;
}

/**
 * The type of a value, as words and the name of a type behind them: `list of` and `Item`.
 * @param {Schema} given @param {Schema} root @returns {{ words: string, name?: string }}
 */
export function typeOf(given, root) {
  const name = nameOf(given);
  if (name) return { words: "", name };
  const schema = resolve(given, root);
  const shape = shapeOf(schema, root);
  const element = elementOf(shape);
  if (element) {
    const inner = typeOf(element, root);
    return { ...inner, words: `${shape.kind === "list" ? "list" : "map"} of ${inner.words}` };
  }
  if (shape.kind === "constant") return { words: JSON.stringify(shape.value) };
  if (shape.kind === "variant") return { words: "one of" };
  if (shape.kind === "tuple") return { words: `list of ${shape.items.length} values` };
  return { words: [schema.type ?? (shape.kind === "choice" ? "string" : shape.kind)].flat().join(" or ") };
}

/** The schema of the values in a list or a map. @param {import("../shapes.js").Shape} shape */
const elementOf = (shape) =>
  shape.kind === "list" ? shape.items : shape.kind === "object" && shape.names.length === 0 ? shape.others : undefined;

/** The names of the fields. Documents sort them, but list the required ones as the program declares them. @param {Schema} schema resolved @returns {string[]} */
export const fieldsOf = ({ properties = {}, required = [] }) => [
  ...new Set([...required.filter((/** @type {string} */ name) => name in properties), ...Object.keys(properties)]),
];

/** The members of a value; for a list or a map, those of its values. @param {Schema} given @param {Schema} root @returns {Member[]} */
export function membersOf(given, root, depth = 0) {
  const schema = resolve(given, root);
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
      return shape.variants.map((each, i) => ({
        name: titleOf(each, root, i),
        schema: each,
        isValue: "const" in each,
      }));
    case "tuple":
      return shape.items.map((each, i) => ({ name: `[${i}]`, schema: each }));
    case "choice":
      if (schema.type === "boolean") return [];
      return shape.options.map(({ value, hint }, i) => ({
        name: textOf(value),
        schema: { description: schema["x-enum-descriptions"]?.[i] ?? hint },
        isValue: true,
      }));
    default:
      return [];
  }
}

/** The description of a value, without the list of its possible values: those are its members. @param {Schema} schema resolved @returns {string} */
export const descriptionOf = ({ description = "", "x-enum-descriptions": values }) =>
  values ? description.replace(/(^|\n\n)[*-] `.*/s, "") : description;

/** All constraints on a value, each as a short text. @param {Schema} schema resolved */
export function rulesOf(schema) {
  /** @param {number | undefined} least @param {number | undefined} most */
  const range = (least, most, unit = "") => {
    const end = unit && ` ${unit}${(most ?? least) === 1 ? "" : "s"}`;
    if (least === undefined) return most !== undefined && `at most ${most}${end}`;
    if (most === undefined) return `at least ${least}${end}`;
    return least === most ? `exactly ${least}${end}` : `${least} to ${most}${end}`;
  };
  const maximum = Number.isSafeInteger(Math.trunc(schema.maximum)) ? schema.maximum : undefined; // else a limit of the type
  return [
    range(schema.minimum, maximum),
    schema.exclusiveMinimum !== undefined && `more than ${schema.exclusiveMinimum}`,
    schema.exclusiveMaximum !== undefined && `less than ${schema.exclusiveMaximum}`,
    schema.multipleOf && `multiple of ${schema.multipleOf}`,
    range(schema.minLength || undefined, schema.maxLength, "character"),
    !schema.prefixItems && range(schema.minItems || undefined, schema.maxItems, "item"),
    schema.uniqueItems && "no duplicates",
    schema.type === "string" && schema.format,
    schema.pattern && `matches ${schema.pattern}`,
    schema.default !== undefined && schema.default !== null && `default ${JSON.stringify(schema.default)}`,
    schema.examples?.length > 0 && `example ${JSON.stringify(schema.examples[0])}`,
  ].filter((rule) => typeof rule === "string");
}

/**
 * A value that fits a schema: its example or default, or else a placeholder.
 * @param {Schema} given @param {Schema} root @param {string} name of the field
 * @param {boolean} isLeast true to leave out the optional fields
 */
export function exampleOf(given, root, name = "text", isLeast = false) {
  let left = EXAMPLE_VALUES_MAX;
  /** @param {Schema} given @param {string} name @param {readonly string[]} around the types that contain it @returns {unknown} */
  const make = (given, name, around) => {
    const type = nameOf(given);
    if ((type && around.includes(type)) || left-- < 0) return undefined;
    const inner = (/** @type {Schema} */ each, key = name) => make(each, key, type ? [...around, type] : around);
    const schema = resolve(given, root);
    const known = schema.examples?.[0] ?? schema.default;
    if (known !== undefined && known !== null) return known;
    const shape = shapeOf(schema, root);
    switch (shape.kind) {
      case "constant":
        return shape.value;
      case "choice":
        return shape.options[0]?.value;
      case "variant":
        return inner(shape.variants[0] ?? {});
      case "list":
        return [inner(shape.items)].filter((item) => item !== undefined);
      case "tuple":
        return shape.items.map((item) => inner(item) ?? null);
      case "object": {
        const names = fieldsOf(schema).filter((each) => !isLeast || schema.required?.includes(each));
        const fields = names.map((each) => [each, inner(schema.properties[each], each)]);
        if (shape.others && !isLeast) fields.push(["name", inner(shape.others)]);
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
  return make(given, name, []);
}

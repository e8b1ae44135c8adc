/**
 * Reads JSON Schema 2020-12 as schemars writes it, and determines the kind of the value. Pure
 * functions; `schema.js` builds the inputs.
 */

/** @typedef {Record<string, any>} Schema */
/** @typedef {{ value: unknown, text: string, hint: string }} Option */
/**
 * @typedef {{ kind: "constant", value: unknown }
 *   | { kind: "choice", options: Option[] }
 *   | { kind: "variant", variants: Schema[] }
 *   | { kind: "object", names: string[], others?: Schema }
 *   | { kind: "list", items: Schema }
 *   | { kind: "tuple", items: Schema[] }
 *   | { kind: "text" | "integer" | "number" | "any" }} Shape
 */

const REFERENCES_MAX = 32; // limit for a schema that only refers to itself

/** Follows a JSON pointer. @param {any} root @param {string} pointer */
export const at = (root, pointer) => steps(pointer).reduce((/** @type {any} */ value, step) => value?.[step], root);

/** The steps of a JSON pointer, which is percent-encoded if it begins with `#`. @param {string} pointer @returns {string[]} */
export const steps = (pointer) =>
  pointer
    .split("/")
    .slice(1)
    .map((step) => (pointer[0] === "#" ? decodeURIComponent(step) : step).replaceAll("~1", "/").replaceAll("~0", "~"));

/**
 * Resolves a schema: follows references, merges the parts of `allOf`, and turns "this or null" into
 * `isNullable`.
 * @param {Schema | boolean | undefined} given @param {Schema} root @param {number} depth @returns {Schema}
 */
export function resolve(given, root, depth = 0) {
  if (typeof given !== "object" || given === null || depth > REFERENCES_MAX) return {};
  if (typeof given.$ref === "string") {
    const { $ref, ...own } = given;
    return { ...resolve(at(root, $ref), root, depth + 1), ...own };
  }
  if (given.allOf) {
    const { allOf, ...own } = given;
    return [...allOf, own]
      .map((/** @type {Schema} */ part) => resolve(part, root, depth + 1))
      .reduce((all, part) => ({
        ...all,
        ...part,
        ...((all.properties || part.properties) && { properties: { ...all.properties, ...part.properties } }),
        ...((all.required || part.required) && { required: [...(all.required ?? []), ...(part.required ?? [])] }),
      }));
  }
  const name = given.anyOf ? "anyOf" : "oneOf";
  /** @type {Schema[] | undefined} */
  const all = given[name];
  const others = all?.filter((each) => each.type !== "null");
  if (all && others && others.length < all.length) {
    const { [name]: _, ...own } = given;
    const only = others.length === 1 ? resolve(others[0], root, depth + 1) : { [name]: others };
    return { ...only, ...own, isNullable: true };
  }
  if (Array.isArray(given.type) && given.type.includes("null")) {
    const types = given.type.filter((type) => type !== "null");
    return { ...given, type: types.length === 1 ? types[0] : types, isNullable: true };
  }
  return given;
}

/** The first sentence of a description. The rest is in the documentation. @param {string | undefined} text */
export const brief = (text) => text?.split(/(?<=\.)\s/)[0]?.replaceAll("\n", " ") ?? "";

/** @param {Schema} schema resolved @param {Schema} root @returns {Shape} */
export function shapeOf(schema, root) {
  if ("const" in schema) return { kind: "constant", value: schema.const };
  if (schema.enum)
    return {
      kind: "choice",
      options: wordsOf(schema).map((each) => ({ ...optionOf(each.const), hint: brief(each.description) })),
    };
  const variants = variantsOf(schema, root);
  if (variants?.every((variant) => "const" in variant))
    return {
      kind: "choice",
      options: variants.map((each) => ({ ...optionOf(each.const), hint: brief(each.description) })),
    };
  if (variants) return { kind: "variant", variants };
  if (schema.type === "boolean") return { kind: "choice", options: [optionOf(true), optionOf(false)] };
  if (schema.type === "null") return { kind: "constant", value: null };
  if (schema.prefixItems) return { kind: "tuple", items: schema.prefixItems };
  if (schema.type === "array") return { kind: "list", items: schema.items ?? {} };
  if (schema.properties || schema.type === "object") return objectOf(schema);
  if (schema.type === "string") return { kind: "text" };
  if (schema.type === "integer" || schema.type === "number") return { kind: schema.type };
  return { kind: "any" };
}

/** The values of an `enum`, each with its description. @param {Schema} schema @returns {Schema[]} */
const wordsOf = (schema) =>
  schema.enum.map((/** @type {unknown} */ value, /** @type {number} */ i) => ({
    const: value,
    type: schema.type,
    description: schema["x-enum-descriptions"]?.[i],
  }));

/** @param {unknown} value @returns {Option} */
const optionOf = (value) => ({
  value,
  text: value === true ? "yes" : value === false ? "no" : String(value),
  hint: "",
});

/** An object with fields of known names, with others, or with both. @param {Schema} schema @returns {Shape} */
function objectOf(schema) {
  const names = Object.keys(schema.properties ?? {});
  const patterns = Object.values(schema.patternProperties ?? {});
  const more = schema.additionalProperties;
  const others = patterns.length > 0 ? patterns[0] : typeof more === "object" ? more : undefined;
  if (names.length === 0 && !others && more !== false) return { kind: "any" };
  return { kind: "object", names, ...(others && { others }) };
}

/**
 * The variants that a value may have. Each plain word is a variant. Fields beside `oneOf` (those of
 * a flattened `enum`) belong to all variants.
 * @param {Schema} schema @param {Schema} root @returns {Schema[] | undefined}
 */
function variantsOf(schema, root) {
  /** @type {Schema[] | undefined} */
  const given = schema.oneOf ?? schema.anyOf;
  if (!given) return undefined;
  const { properties, required = [] } = schema;
  return given
    .map((each) => resolve(each, root))
    .flatMap((each) => (each.enum ? wordsOf(each) : [each]))
    .map((each) =>
      properties && each.type === "object"
        ? {
            ...each,
            properties: { ...properties, ...each.properties },
            required: [...required, ...(each.required ?? [])],
          }
        : each,
    );
}

/**
 * The title of a variant: `add` for `{"add": 5}`, `cut` for `{"kind": "cut", …}`.
 * @param {Schema} schema resolved @param {Schema} root @param {number} i
 */
export function titleOf(schema, root, i) {
  if ("const" in schema) return String(schema.const);
  const entries = Object.entries(schema.properties ?? {});
  const tag = entries.map(([, each]) => resolve(each, root)).find((each) => "const" in each);
  if (tag) return String(tag.const);
  if (schema.title) return String(schema.title);
  if (entries.length === 1) return entries[0]?.[0] ?? "";
  const type = [schema.type].flat().join(" or ");
  return (
    {
      array: "a list",
      string: "text",
      object: `form ${i + 1}`,
      integer: "a whole number",
      number: "a number",
      boolean: "yes or no",
    }[type] ??
    (type || `form ${i + 1}`)
  );
}

/** The only field of a variant like `{"add": 5}`, so that only the 5 needs an input. @param {Schema} schema */
export const onlyField = (schema) => {
  const names = Object.keys(schema.properties ?? {});
  return names.length === 1 && schema.required?.includes(names[0]) ? names[0] : undefined;
};

/** @typedef {{ rawJSON?: (text: string) => object, isRawJSON?: (value: unknown) => boolean }} ExactJson not in every browser */
const { rawJSON, isRawJSON } = /** @type {ExactJson} */ (JSON);

/**
 * True for a number that JavaScript's numbers cannot hold, and that is kept as it was written.
 * @param {unknown} value
 */
export const isLong = (value) => isRawJSON?.(value) ?? false;

/**
 * True if a value matches this variant by its type, its fields and its tags.
 * @param {Schema} schema resolved @param {Schema} root @param {any} value @returns {boolean}
 */
export function fits(schema, root, value) {
  if ("const" in schema) return schema.const === value;
  if (schema.enum) return schema.enum.includes(value);
  const type = value === null ? "null" : Array.isArray(value) ? "array" : isLong(value) ? "number" : typeof value;
  const types = [schema.type ?? type].flat().map((each) => (each === "integer" ? "number" : each));
  if (!types.includes(type)) return false;
  if (type !== "object") return true;
  const properties = schema.properties ?? {};
  return (
    (schema.required ?? []).every((/** @type {string} */ name) => name in value) &&
    Object.keys(value).every((name) => name in properties || schema.additionalProperties !== false) &&
    Object.entries(properties).every(([name, each]) => {
      const tag = resolve(/** @type {Schema} */ (each), root);
      return !("const" in tag) || !(name in value) || tag.const === value[name];
    })
  );
}

/**
 * The constraint on a value, as a short text.
 * @param {Schema} schema resolved @param {(limit: number) => string} write writes a limit of a number
 */
export function ruleOf(schema, write = String) {
  const { minimum, maximum, exclusiveMinimum, minLength = 0, maxLength, minItems = 0, maxItems } = schema;
  const isBounded = (/** @type {unknown} */ n) => typeof n === "number" && Math.abs(n) < 1e9; // else a limit of the type
  if (schema.type === "integer" || schema.type === "number") {
    const least = minimum ?? exclusiveMinimum;
    if (isBounded(maximum))
      return least === undefined ? `at most ${write(maximum)}` : `${write(least)} to ${write(maximum)}`;
    return isBounded(least) && least !== 0 ? `at least ${write(least)}` : "";
  }
  if (schema.type === "string" && minLength === 1 && maxLength === 1) return "one character";
  if (schema.type === "array" && minItems > 0 && minItems === maxItems) return `exactly ${minItems}`;
  if (schema.type === "array" && minItems > 1) return `at least ${minItems}`;
  return "";
}

/** Parses a number without loss: JavaScript's numbers cannot hold 64 bits. @param {string} text @returns {unknown} */
export function numberOf(text) {
  const number = Number(text);
  if (text.trim() === "" || Number.isNaN(number)) return text; // the server reports the error
  return /^-?[1-9]\d*$/.test(text.trim()) && !Number.isSafeInteger(number) && rawJSON ? rawJSON(text.trim()) : number;
}

/** The text of a value in an input or in a URL. @param {unknown} value */
export const textOf = (value) => (typeof value === "object" ? JSON.stringify(value) : String(value));

/** Parses JSON. Keeps integers as they are written, if the browser provides their source text. @param {string} text */
export const parseExactly = (text) => JSON.parse(text, asWritten);

/** @param {string} _ @param {unknown} value @param {{ source?: string }=} context */
const asWritten = (_, value, context) =>
  typeof value === "number" && context?.source ? numberOf(context.source) : value;

/** The members in which built-in answers carry JSON that belongs to the program, such as the state of an actor. */
const PROGRAM_MEMBERS = new Set(["args", "arguments", "body", "equals", "message", "reply", "state", "value"]);

/** True if a member of a built-in answer has JSON of the program. @param {string} name */
export const isProgramMember = (name) => PROGRAM_MEMBERS.has(name);

/** True if a JSON text may have an integer that JavaScript's numbers cannot hold. @param {string} text */
export const mayHaveLongNumber = (text) => /(?:^|[:,[\s-])\d{16}/.test(text);

/**
 * Parses a built-in answer. The JSON of the program keeps its integers as they are written, because pages only show
 * it or send it on. Arsenal's own numbers become ordinary numbers, because pages calculate with them.
 * @param {string} text @returns {any}
 */
export const parseAnswer = (text) => (mayHaveLongNumber(text) ? roundOwnNumbers(parseExactly(text)) : JSON.parse(text));

/**
 * Turns the long numbers of a value into ordinary numbers, except in the JSON of the program. Modifies the value.
 * @param {any} value @returns {unknown}
 */
export function roundOwnNumbers(value) {
  if (isLong(value)) return Number(textOf(value));
  if (typeof value !== "object" || value === null) return value;
  for (const [name, member] of Object.entries(value)) {
    if (!isProgramMember(name)) value[name] = roundOwnNumbers(member);
  }
  return value;
}

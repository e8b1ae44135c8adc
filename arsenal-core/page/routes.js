/** Builds a request from an operation and its values, and finds both for a request. Pure functions. */
import { numberOf, parseExactly, resolve, textOf } from "./shapes.js";

/** @typedef {{ id: string, method: string, path: string, tag: string, about: any, others?: string[] }} Operation
 *   `about` is its part of the OpenAPI document, `others` are all paths with its method */
/** @typedef {Record<string, any>} Schema */
/** @typedef {{ in: string, name: string, required?: boolean, description?: string, schema: Schema, "x-arsenal-wildcard"?: boolean }} Parameter */
/** @typedef {{ kind: "json" | "form" | "multipart" | "file", mediaType: string, schema: Schema }} BodyFormat */

const BODY = "body"; // the name of a body that has no fields of its own
const CAPTURE = /\{([^}]+)\}/g;
/** The formats of a body with values, the preferred one first. @type {Omit<BodyFormat, "schema">[]} */
const VALUE_FORMATS = [
  { kind: "json", mediaType: "application/json" },
  { kind: "form", mediaType: "application/x-www-form-urlencoded" },
  { kind: "multipart", mediaType: "multipart/form-data" },
];

/** The operations of an OpenAPI document. @param {any} root @returns {Operation[]} */
export const operationsOf = (root) =>
  Object.entries(root?.paths ?? {}).flatMap(([path, methods]) =>
    Object.entries(methods)
      .filter(([, about]) => about.operationId)
      .map(([method, about]) => {
        // `operationId` may be that of somebody else's contract.
        const id = about["x-arsenal-name"] ?? about.operationId;
        const wholePath = (root["x-arsenal-base-path"] ?? "") + path;
        return { id, method: method.toUpperCase(), path: wholePath, tag: about.tags?.[0] ?? "other", about };
      }),
  );

/** True for an operation of Arsenal, and false for one of the program's own. @param {Operation} operation */
export const isBuiltIn = ({ about }) => !("x-arsenal-package" in about);

/**
 * The parameters of the operation itself. The headers that all operations accept are references.
 * @param {Operation} operation @returns {Parameter[]}
 */
export const parametersOf = ({ about }) => (about.parameters ?? []).filter((/** @type {Parameter} */ each) => each.in);

/**
 * Returns the format in which a form sends the body of an operation, if that has one. Bytes of any type are one file.
 * @param {Operation} operation @returns {BodyFormat | undefined}
 */
export function bodyFormatOf({ about: { requestBody } }) {
  const content = requestBody?.content ?? {};
  for (const { kind, mediaType } of VALUE_FORMATS) {
    const schema = content[mediaType]?.schema;
    if (schema && schema.format !== "binary") return { kind, mediaType, schema };
  }
  const [mediaType] = Object.keys(content);
  if (!mediaType) return undefined;
  const schema = { type: "string", "x-arsenal-upload": true, description: requestBody.description };
  return { kind: "file", mediaType, schema };
}

/**
 * The whole input of an operation as one object, as on the command line and for agents: the
 * parameters beside the fields of the body. If the body has no fields, or one with the name of a
 * parameter, it is the field `body`.
 * @param {Operation} operation @param {(schema: Schema) => Schema} resolve
 * @returns {{ schema: Schema, hasFields: boolean }}
 */
export function inputOf(operation, resolve) {
  const parameters = parametersOf(operation);
  const given = bodyFormatOf(operation)?.schema;
  const body = given && resolve(given);
  const names = new Set(parameters.map(({ name }) => name));
  const fields = Object.entries(body?.properties ?? {});
  const hasFields = fields.length > 0 && !body?.oneOf && !body?.anyOf && fields.every(([name]) => !names.has(name));
  const isNeeded = operation.about.requestBody?.required ?? false;
  /** @type {Schema} */
  const schema = {
    type: "object",
    additionalProperties: false,
    properties: {
      ...Object.fromEntries(parameters.map((each) => [each.name, { ...each.schema, description: each.description }])),
      ...(hasFields ? body?.properties : {}),
      ...(given && !hasFields && (fields.length > 0 || body?.type !== "object" || body?.additionalProperties !== false)
        ? { [BODY]: given }
        : {}),
    },
    required: [
      ...parameters.filter(({ required }) => required).map(({ name }) => name),
      ...(hasFields ? (body?.required ?? []) : given && isNeeded ? [BODY] : []),
    ],
  };
  return { schema, hasFields };
}

/** @param {string} path @param {[string, unknown][]} query lists are repeated */
function withValues(path, query) {
  const text = new URLSearchParams();
  for (const [name, value] of query)
    for (const each of [value].flat())
      if (each !== undefined && each !== null && each !== "") text.append(name, textOf(each));
  return text.size > 0 ? `${path}?${text}` : path;
}

/** Splits a segment of a template into the fixed texts around its capture. @param {string} segment */
function affixesOf(segment) {
  const [prefix = "", name, suffix = ""] = segment.split(CAPTURE);
  // The server prefers the route with the most fixed text.
  return { prefix, name, suffix, rank: name === undefined ? Infinity : prefix.length + suffix.length };
}

/** True if a segment of a template takes this segment of a path. @param {string} segment @param {string} text */
function takes(segment, text) {
  const { prefix, name, suffix, rank } = affixesOf(segment);
  return name === undefined ? text === segment : text.length > rank && text.startsWith(prefix) && text.endsWith(suffix);
}

/** Percent-encodes a character of ASCII that would not need it. @param {string} character */
const escaped = (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`;

/**
 * Fills in the captures. A value that matches the fixed text of another route would select that route,
 * so its first or last letter is percent-encoded.
 * @param {Operation} operation @param {Record<string, unknown>} values
 */
function pathOf(operation, values) {
  const wildcard = parametersOf(operation).find((parameter) => parameter["x-arsenal-wildcard"])?.name;
  const own = operation.path.split("/").map((segment) => {
    const affixes = affixesOf(segment);
    const value = affixes.name === undefined ? undefined : values[affixes.name];
    if (value === undefined || value === "") return { ...affixes, value: "", text: segment };
    const parts = affixes.name === wildcard ? textOf(value).split("/") : [textOf(value)];
    const encoded = parts.map(encodeURIComponent).join("/");
    return { ...affixes, value: encoded, text: affixes.prefix + encoded + affixes.suffix };
  });
  const rivals = (operation.others ?? [])
    .map((other) => other.split("/"))
    .filter((other) => other.length === own.length && own.every(({ text }, at) => takes(other[at] ?? "", text)));
  const segments = own.map(({ prefix, suffix, rank, value, text }, at) => {
    const preferred = rivals.map((rival) => affixesOf(rival[at] ?? "")).filter((rival) => rival.rank > rank);
    if (value === "" || preferred.length === 0) return text;
    let distinct = value;
    if (preferred.some((rival) => rival.suffix.length > suffix.length))
      distinct = distinct.replace(/(?<!%.?)[^%]$/, escaped);
    if (preferred.some((rival) => rival.suffix.length <= suffix.length)) distinct = distinct.replace(/^[^%]/, escaped);
    return prefix + distinct + suffix;
  });
  return segments.join("/");
}

/**
 * Returns the values of the captures, if a path matches a template.
 * @param {string} template @param {string} path without a query @returns {Record<string, string> | undefined}
 */
export function capturesOf(template, path) {
  const segments = template.split("/");
  const texts = path.split("/");
  if (segments.length !== texts.length || !texts.every((text, at) => takes(segments[at] ?? "", text))) return undefined;
  const captures = segments.flatMap((segment, at) => {
    const { prefix, name, suffix } = affixesOf(segment);
    const text = texts[at] ?? "";
    return name === undefined
      ? []
      : [[name, decodeURIComponent(text.slice(prefix.length, text.length - suffix.length))]];
  });
  return Object.fromEntries(captures);
}

/**
 * Returns the route that takes a request. Like the server, it prefers fixed text to a capture.
 * @template {{ method: string, path: string }} T
 * @param {readonly T[]} routes @param {import("./http.js").Request} request
 */
export function routeOf(routes, request) {
  const [path = ""] = request.path.split("?");
  const matching = routes.filter((route) => route.method === request.method && capturesOf(route.path, path));
  const fixedLength = (/** @type {T} */ route) => route.path.replace(CAPTURE, "").length;
  return matching.sort((one, other) => fixedLength(other) - fixedLength(one))[0];
}

/**
 * Returns the values from which `requestOf` builds this request.
 * @param {Operation} operation @param {import("./http.js").Request} request @param {Schema} root
 * @returns {Record<string, unknown>}
 */
export function valuesOf(operation, request, root) {
  const [path = "", query] = request.path.split(/\?(.*)/s);
  const captures = capturesOf(operation.path, path) ?? {};
  const search = new URLSearchParams(query);
  const parameters = parametersOf(operation).flatMap(({ in: place, name, schema }) => {
    const texts = place === "query" ? search.getAll(name) : [(place === "path" ? captures : request.headers)?.[name]];
    const [text] = texts;
    if (text === undefined) return [];
    const { type } = resolve(schema, root);
    if (type === "array") return [[name, texts]];
    if (type === "boolean") return [[name, text === "true"]];
    return [[name, type === "integer" || type === "number" ? numberOf(text) : text]];
  });
  const { hasFields } = inputOf(operation, (schema) => resolve(schema, root));
  // Members that are `undefined` are not sent.
  const body = request.body === undefined ? undefined : parseExactly(JSON.stringify(request.body));
  const isEmpty = body === undefined || textOf(body) === "{}";
  return { ...Object.fromEntries(parameters), ...(hasFields || isEmpty ? body : { [BODY]: body }) };
}

/** The text of a header or a cookie: a list has commas. @param {unknown} value */
const lineOf = (value) => [value].flat().map(textOf).join(",");

/**
 * The cookies of a request, each as `name=value`. The server decodes the values.
 * @param {Operation} operation @param {Record<string, unknown>} values
 */
export const cookiesOf = (operation, values) =>
  parametersOf(operation)
    .filter((each) => each.in === "cookie" && values[each.name] !== undefined)
    .map(({ name }) => `${name}=${encodeURIComponent(lineOf(values[name]))}`);

/** @param {Operation} operation @param {Record<string, unknown>} values @param {boolean} hasFields @returns {import("./http.js").Request} */
export function requestOf(operation, values, hasFields) {
  const parameters = parametersOf(operation);
  const { method } = operation;
  const filled = pathOf(operation, values);
  const query = parameters
    .filter((each) => each.in === "query")
    .map(({ name }) => /** @type {[string, unknown]} */ ([name, values[name]]));
  const names = new Set(parameters.map(({ name }) => name));
  const own = Object.entries(values).filter(([name]) => !names.has(name));
  const isNeeded = operation.about.requestBody?.required ?? false;
  const format = bodyFormatOf(operation);
  const body = !format
    ? undefined
    : format.kind === "file" || (!hasFields && BODY in values)
      ? values[BODY]
      : own.length > 0 || isNeeded
        ? Object.fromEntries(own)
        : undefined;
  const headers = parameters
    .filter((each) => each.in === "header" && values[each.name] !== undefined)
    .map(({ name }) => [name, lineOf(values[name])]);
  return {
    method,
    path: withValues(filled, query),
    body,
    ...(headers.length > 0 && { headers: Object.fromEntries(headers) }),
  };
}

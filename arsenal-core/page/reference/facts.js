/** Reads what the OpenAPI document says about an operation: its callers, limits, responses and errors. Pure. */
import { list, span } from "../format.js";
import { at, resolve } from "../shapes.js";
import { size } from "./columns.js";
import { isOpen, schemesOf } from "./schemes.js";

/** @typedef {{ title: string, value: string }} Fact */

/**
 * Returns who may call an operation, its effect, its names in a contract, and its limits.
 * @param {import("./catalogue.js").Described} described
 * @param {boolean} isForOutsiders true if the reader knows neither roles nor nodes
 * @returns {Fact[]}
 */
export function factsOf({ operation, root }, isForOutsiders) {
  const { id, about } = operation;
  const hasOtherTags = about.tags?.some((/** @type {string} */ tag) => tag !== id.split(".")[0]);
  const { body_bytes, concurrency, rate } = about["x-arsenal-limits"] ?? {};
  const target = about["x-arsenal-target"];
  const isEndless = about["x-arsenal-stream"];
  const facts = [
    { title: "Who may call", value: callersInWords(about, root) },
    { title: "Scopes", value: about["x-arsenal-scopes"]?.join(", ") },
    { title: "Role", value: !isOpen(about) && !isForOutsiders && about["x-arsenal-access"] },
    { title: "Effect", value: effectOf(operation) },
    { title: "Operation id", value: about.operationId !== id && about.operationId },
    { title: "Tags", value: hasOtherTags && list(about.tags) },
    { title: "Runs on", value: !isForOutsiders && target && targetInWords(target) },
    {
      title: "Time limit",
      value: !isEndless && span(about["x-arsenal-run-timeout-ms"] ?? about["x-arsenal-timeout-ms"]),
    },
    { title: "Body", value: about.requestBody && body_bytes && `up to ${size(body_bytes)}` },
    { title: "Rate", value: rate && `${rate.count} in ${span(rate.per_ms)}${rate.per ? ` per ${rate.per}` : ""}` },
    { title: "Concurrent calls", value: concurrency && `up to ${concurrency}` },
    { title: "Safe to repeat", value: about["x-arsenal-idempotent"] && "with Idempotency-Key" },
    { title: "Since version", value: about["x-arsenal-since"] },
    { title: "Until version", value: about["x-arsenal-until"] },
  ];
  return facts.filter(({ value }) => value);
}

/**
 * Returns the effect that an operation declares, or else that of its method and its role.
 * @param {import("../routes.js").Operation} operation
 * @returns {"reads" | "changes" | "destroys"}
 */
export function effectOf({ method, about }) {
  if (about["x-arsenal-effect"]) return about["x-arsenal-effect"];
  if (method === "GET") return "reads";
  return method === "DELETE" || about["x-arsenal-access"] === "admin" ? "destroys" : "changes";
}

/**
 * Says who may call an operation without a token of Arsenal, if anybody may.
 * @param {any} about
 * @param {any} root
 */
function callersInWords(about, root) {
  const names = schemesOf(about, root).map(({ name }) => name);
  const ways = new Intl.ListFormat("en-GB", { type: "disjunction" }).format(names);
  switch (about["x-arsenal-audience"]) {
    case "public":
      return names.length > 0 ? `everybody; a sign-in with ${ways} is optional` : "everybody";
    case "callers":
      return `callers who are signed in with ${ways}`;
    case "run_owners":
      return "the caller who has started the run";
    default:
      return undefined;
  }
}

/** Describes the nodes on which an operation with this `x-arsenal-target` runs. @param {string} target */
function targetInWords(target) {
  if (target.startsWith("all_nodes")) return "all nodes";
  if (target.startsWith("node(")) return "the given node";
  return target === "here" || target === "any" ? "any node" : "the node that has the target";
}

/**
 * Returns the responses of an operation, with their references resolved.
 * @param {any} about
 * @param {any} root
 * @returns {{ status: string, response: any }[]}
 */
const responsesOf = (about, root) =>
  Object.entries(about.responses ?? {}).map(([status, response]) => ({
    status,
    response: response.$ref ? at(root, response.$ref) : response,
  }));

/**
 * @typedef {object} Success a response that is no error
 * @property {string} status
 * @property {string=} mediaType absent if it has no body
 * @property {any=} schema
 * @property {string=} description
 * @property {boolean} isFile true if the body is neither JSON nor text, or is meant to be saved
 * @property {boolean} isRedirect
 * @property {import("./describe.js").Member[]} headers without those that all operations have
 */

/**
 * Returns the responses to a successful request.
 * @param {any} about
 * @param {any} root
 */
export const successesOf = (about, root) =>
  responsesOf(about, root)
    .filter(({ status }) => status < "400")
    .map(({ status, response }) => success(status, response));

/**
 * Returns the first of the responses to a successful request.
 * @param {any} about
 * @param {any} root
 */
export const successOf = (about, root) => successesOf(about, root)[0] ?? success("", {});

/**
 * Reads a Response Object.
 * @param {string} status
 * @param {any} response
 * @returns {Success}
 */
function success(status, { content = {}, headers = {}, description }) {
  const [mediaType, media] = Object.entries(content)[0] ?? [];
  const isText = !mediaType || /^text\/|[/+](json|xml|yaml|javascript|x-ndjson)\b/.test(mediaType);
  const ownHeaders = Object.entries(headers).filter(([, header]) => !header.$ref);
  return {
    status,
    mediaType,
    schema: media?.schema,
    description,
    isFile: Boolean(media?.["x-arsenal-download"]) || !isText,
    isRedirect: /^30[12378]$/.test(status),
    headers: ownHeaders.map(([name, { schema, description, required = false }]) => {
      return { name, isRequired: required, schema: { ...schema, description } };
    }),
  };
}

/**
 * Returns the schema of the result of a long operation, and `undefined` for any other operation.
 * @param {any} about
 * @param {any} root
 */
export const resultOf = (about, root) =>
  about["x-arsenal-long"] ? resolve(successOf(about, root).schema, root).properties?.result : undefined;

/**
 * Returns the possible errors of an operation. The description of a response has one paragraph for each error code; that
 * of an open operation has no codes.
 * @param {any} about
 * @param {any} root
 */
export const errorsOf = (about, root) =>
  responsesOf(about, root)
    .filter(({ status }) => status >= "400") // compared as texts, which includes "default"
    .flatMap(({ status, response }) => {
      /** @type {string[]} */
      const ownCodes = response["x-arsenal-codes"] ?? [];
      const schema = /** @type {any} */ (Object.values(response.content ?? {})[0])?.schema;
      return String(response.description)
        .split(/\n\n(?=`[\w.]+`: )/)
        .map((paragraph) => {
          const [, code = "", text = paragraph] = /^`([\w.]+)`: (.*)/s.exec(paragraph) ?? [];
          const isOwn = code ? ownCodes.includes(code) : ownCodes.length > 0;
          // The fields of the program's errors follow the members of a problem document.
          const fields = isOwn ? schema?.allOf?.[1] : undefined;
          const type = schema?.allOf?.[0] ?? schema;
          return { status: status === "default" ? "other" : status, code, text, isOwn, ownCodes, type, fields };
        });
    });

/**
 * Returns the schema of the errors of an operation, if the program has given them a shape of its own.
 * @param {any} about
 * @param {any} root
 */
export const ownErrorShapeOf = (about, root) =>
  responsesOf(about, root).find(({ status }) => status >= "400")?.response.content?.["application/json"]?.schema;

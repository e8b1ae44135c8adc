/** Reads what the OpenAPI document says about an operation: its role, limits, response and errors. Pure. */
import { span } from "../format.js";
import { at, resolve } from "../shapes.js";
import { size } from "./columns.js";

/** The role and the limits, each with its title. @param {any} about @returns {[string, string][]} */
export function factsOf(about) {
  const { body_bytes, concurrency, rate } = about["x-arsenal-limits"] ?? {};
  const target = about["x-arsenal-target"];
  const isEndless = about["x-arsenal-stream"];
  const all = [
    ["Role", about["x-arsenal-access"]],
    ["Runs on", target && where(target)],
    ["Time limit", !isEndless && span(about["x-arsenal-run-timeout-ms"] ?? about["x-arsenal-timeout-ms"])],
    ["Body", about.requestBody && body_bytes && `up to ${size(body_bytes)}`],
    ["Rate", rate && `${rate.count} in ${span(rate.per_ms)}`],
    ["At once", concurrency && `up to ${concurrency}`],
    ["Safe to repeat", about["x-arsenal-idempotent"] && "with Idempotency-Key"],
    ["Since version", about["x-arsenal-since"]],
    ["Until version", about["x-arsenal-until"]],
  ];
  return /** @type {[string, string][]} */ (all.filter(([, value]) => value));
}

/** @param {string} target */
function where(target) {
  if (target.startsWith("all_nodes")) return "all nodes";
  if (target.startsWith("node(")) return "the given node";
  return target === "here" || target === "any" ? "any node" : "the node that owns it";
}

/** @param {any} about @param {any} root @returns {[string, any][]} */
const responsesOf = (about, root) =>
  Object.entries(about.responses ?? {}).map(([status, each]) => [status, each.$ref ? at(root, each.$ref) : each]);

/** The response to a request that succeeds. It has no `mediaType` if it has no body. @param {any} about @param {any} root */
export function successOf(about, root) {
  const [status, response] = responsesOf(about, root).find(([status]) => status < "400") ?? ["", {}];
  const [mediaType, content] = Object.entries(response.content ?? {})[0] ?? [];
  return { status, mediaType, schema: /** @type {any} */ (content)?.schema, description: response.description };
}

/** The schema of the result of a long operation. @param {any} about @param {any} root */
export const resultOf = (about, root) =>
  about["x-arsenal-long"] ? resolve(successOf(about, root).schema, root).properties?.result : undefined;

/** The possible errors. A response describes each of its codes in a paragraph. @param {any} about @param {any} root */
export const errorsOf = (about, root) =>
  responsesOf(about, root)
    .filter(([status]) => status >= "400")
    .flatMap(([status, response]) =>
      String(response.description)
        .split(/\n\n(?=`[\w.]+`: )/)
        .map((paragraph) => {
          const [, code = "", text = paragraph] = /^`([\w.]+)`: (.*)/s.exec(paragraph) ?? [];
          const isOwn = Boolean(response["x-arsenal-codes"]?.includes(code));
          return { status: status === "default" ? "other" : status, code, text, isOwn };
        }),
    );

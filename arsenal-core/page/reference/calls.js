/** Collects the facts about the call of an operation, from which the writers of all languages work. Pure functions. */
import { bodyFormatOf, cookiesOf, inputOf, isBuiltIn, requestOf } from "../routes.js";
import { HIDDEN } from "../secrets.js";
import { resolve, shapeOf } from "../shapes.js";
import { formFieldsOf, mediaTypeOf } from "./bodies.js";
import { exampleOf } from "./describe.js";
import { successesOf } from "./facts.js";
import { python, rust, typescript } from "./program-calls.js";
import { isCalledAsPublic, schemesOf } from "./schemes.js";
import { command, curl } from "./shell-calls.js";

/**
 * @typedef {object} Server
 * @property {string} address ends with a slash
 * @property {string} command the name of its command line
 * @property {readonly import("./catalogue.js").Row[]=} rows its operations, on which the words of commands depend
 * @property {string=} mode the header `Arsenal-Mode`, for a simulated cluster
 * @property {string=} cluster the header `Arsenal-Cluster`, for another cluster
 * @property {boolean=} isSignedIn true if the reader needed a token, so that a call may need one, too
 * @property {boolean=} isCaller true if the reader is an outsider, or has signed in as a caller
 * @property {import("./schemes.js").Scheme=} scheme the one with which the reader has signed in as a caller
 */
/**
 * @typedef {object} SecretHeader a header that ends with the value of an environment variable
 * @property {string} name
 * @property {string} prefix
 * @property {string} variable
 */
/** @typedef {ReturnType<typeof callOf>} Call */

/** The placeholder for a file that the reader has not chosen yet. */
const FILE = "FILE";
/** @type {SecretHeader} */
const ARSENAL_TOKEN = { name: "Authorization", prefix: "Bearer ", variable: "TOKEN" };
/** The environment variable for each kind of credential. @type {Record<string, string>} */
const VARIABLES = { Token: "TOKEN", Key: "API_KEY", Cookie: "SESSION" };

/** The writer of each language, by the title of its tab. @type {Record<string, (call: Call) => string>} */
export const LANGUAGES = { curl, Command: command, Rust: rust, Python: python, TypeScript: typescript };

/**
 * Collects the facts about a call. A missing required value is replaced by an example.
 * @param {import("./catalogue.js").Described} described
 * @param {Record<string, unknown>} formValues
 * @param {Server} server
 */
export function callOf(described, formValues, server) {
  const { operation, root } = described;
  const { about } = operation;
  const { schema, hasFields } = inputOf(operation, (candidate) => resolve(candidate, root));
  const values = { ...formValues };
  for (const name of schema.required)
    if (values[name] === undefined) values[name] = placeholderOf(schema.properties[name], root, name);
  const request = requestOf(operation, values, hasFields);
  const format = bodyFormatOf(operation);
  const upload = request.body instanceof File ? request.body : undefined;
  const isForm = request.body !== undefined && (format?.kind === "form" || format?.kind === "multipart");
  const successes = successesOf(about, root);
  const isRun = Boolean(about["x-arsenal-long"]);
  const cookies = cookiesOf(operation, values).join("; ");
  const { scheme, secretHeader } = credentialOf(described, server, cookies);
  return {
    ...server,
    operation,
    values,
    request,
    hasFields,
    url: server.address + request.path.slice(1),
    /** True if only an otherwise needless percent-encoding tells the path from that of another operation. */
    isHidden: request.path !== requestOf({ ...operation, others: [] }, values, hasFields).path,
    names: Object.keys(schema.properties),
    /** @type {string[]} */
    requiredNames: schema.required,
    kindOf: (/** @type {string} */ name) => shapeOf(resolve(schema.properties[name], root), root).kind,
    /** @type {Record<string, string>} */
    headers: {
      ...request.headers,
      ...(server.cluster && { "Arsenal-Cluster": server.cluster }),
      ...(server.mode && { "Arsenal-Mode": server.mode }),
      ...(upload && format && { "Content-Type": mediaTypeOf(format, upload) }),
      ...(cookies && secretHeader?.name !== "Cookie" && { Cookie: cookies }),
    },
    secretHeader,
    /** The program's scheme that the call uses, if any. */
    scheme,
    isBasic: scheme?.kind === "basic",
    json: format?.kind === "json" ? request.body : undefined,
    /** The name of the file that is the whole body. */
    upload: upload?.name,
    form: isForm ? { isMultipart: format.kind === "multipart", fields: formFieldsOf(request.body) } : undefined,
    isStream: Boolean(about["x-arsenal-stream"]),
    isRun,
    isJson: successes.every(({ status, mediaType }) => mediaType === "application/json" || status === "304"),
    /** The name under which the call saves an answer that is a file. */
    saveAs: successes.some(({ isFile }) => isFile) ? "OUTPUT" : undefined,
    isRedirect: successes.some(({ isRedirect }) => isRedirect),
    hasAnswerHeaders: !isRun && !isBuiltIn(operation) && successes.some(({ headers }) => headers.length > 0),
  };
}

/**
 * Returns the value that stands for a required field which the reader has left empty.
 * @param {import("../shapes.js").Schema} field
 * @param {import("../shapes.js").Schema} root
 * @param {string} name
 */
function placeholderOf(field, root, name) {
  const schema = resolve(field, root);
  if (schema["x-arsenal-secret"]) return HIDDEN;
  if (schema["x-arsenal-upload"]) return new File([], FILE);
  if (resolve(schema.items, root)["x-arsenal-upload"]) return [new File([], FILE)];
  return exampleOf(field, root, name, true);
}

/**
 * Says how a call proves who makes it. The code only names variables, and never has a credential.
 * @param {import("./catalogue.js").Described} described
 * @param {Server} server
 * @param {string} cookies those of the parameters, which share their header with a session
 * @returns {{ scheme?: import("./schemes.js").Scheme, secretHeader?: SecretHeader }}
 */
function credentialOf({ operation: { about }, root }, server, cookies) {
  // In OpenAPI, an empty security requirement means that no credentials are needed.
  const allowsAnonymous =
    about.security?.some((/** @type {object} */ candidate) => Object.keys(candidate).length === 0) ?? true;
  if (!isCalledAsPublic(about, Boolean(server.isCaller))) {
    // Only callers on the machine of the server may read without a token.
    const isLocal = /^https?:\/\/(127\.[\d.]+|localhost|\[::1\])[:/]/.test(server.address);
    const hasToken = server.isSignedIn || Boolean(server.cluster) || !(allowsAnonymous && isLocal);
    return hasToken ? { secretHeader: ARSENAL_TOKEN } : {};
  }
  const scheme = server.scheme ?? (allowsAnonymous ? undefined : schemesOf(about, root)[0]);
  if (!scheme) return {};
  if (scheme.kind === "basic") return { scheme };
  const prefix = scheme.kind === "cookie" && cookies ? `${cookies}; ${scheme.prefix}` : scheme.prefix;
  return { scheme, secretHeader: { name: scheme.header, prefix, variable: VARIABLES[scheme.noun] ?? "TOKEN" } };
}

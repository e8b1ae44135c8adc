/** Sends the requests of one operation: with the caller's credential, its cookies, and the reader for its answer. */
import { problemOf } from "../http.js";
import { bodyFormatOf, cookiesOf, parametersOf, requestOf } from "../routes.js";
import { at } from "../shapes.js";
import { encoded } from "./bodies.js";
import { errorsOf } from "./facts.js";
import { isCalledAsPublic, issuedBy, schemesOf } from "./schemes.js";

/** @typedef {import("../http.js").Request} Request */
/** @typedef {import("../http.js").Options} Options */
/** @typedef {import("../http.js").Violation} Violation */
/** @typedef {import("./catalogue.js").Described} Described */
/** @typedef {import("./page.js").Host} Host */

/** The lifetime of a cookie for one request, in case the page is closed before it removes the cookie. */
const COOKIE_SECONDS = 10;

/**
 * Returns the request for the values of a form.
 * @param {import("../routes.js").Operation} operation
 * @param {Record<string, unknown>} values
 * @param {boolean} hasFields
 * @returns {Request}
 */
export function requestToSend(operation, values, hasFields) {
  const request = requestOf(operation, values, hasFields);
  return { ...request, body: encoded(request.body, bodyFormatOf(operation)), cookies: cookiesOf(operation, values) };
}

/**
 * Returns true if the reader calls an operation as a member of the public at the moment.
 * @param {Described} described
 * @param {Host} host
 */
export function callsAsPublic({ operation: { about }, root }, { catalogue, callers }) {
  const isCaller = catalogue.index.value?.is_for_outsiders || callers.chosenOf(schemesOf(about, root));
  return isCalledAsPublic(about, Boolean(isCaller));
}

/**
 * Returns a host whose requests are made by the caller of an operation. The run of a long operation is followed through
 * it, too, because only its starter may see it.
 * @param {Described} described
 * @param {Host} host
 * @returns {Host}
 */
export function channelOf(described, host) {
  const { operation } = described;
  /**
   * @template T
   * @param {(request: Request, options: Options) => Promise<T>} transmit
   * @returns {(request: Request, options: Options) => Promise<T>}
   */
  const through = (transmit) => (request, options) => {
    /** @param {Request} sent @param {Options} sentOptions */
    const attempt = (sent, sentOptions) => withCookies(sent, host.address, () => transmit(sent, sentOptions));
    return callsAsPublic(described, host)
      ? asCaller(described, host, request, options, attempt)
      : attempt(request, options);
  };
  // The dashboard's socket has the rights of the operator, and no cookies.
  const needsHttp =
    operation.about["x-arsenal-audience"] || parametersOf(operation).some((each) => each.in === "cookie");
  return { ...host, send: through(host.send), open: through(host.open), follow: needsHttp ? undefined : host.follow };
}

/**
 * Sends a request with the credential for the operation, if the page has one. If the server refuses the caller, asks
 * for credentials and repeats the request, which has not run.
 * @template T
 * @param {Described} described
 * @param {Host} host
 * @param {Request} request
 * @param {Options} options
 * @param {(request: Request, options: Options) => Promise<T>} attempt
 */
async function asCaller(described, host, request, options, attempt) {
  const { about } = described.operation;
  const schemes = schemesOf(about, described.root);
  const ownCodes = errorsOf(about, described.root).flatMap(({ ownCodes }) => ownCodes);
  for (;;) {
    const chosen = host.callers.chosenOf(schemes);
    // The server then leaves out the challenge at which a browser opens its own dialog for a password.
    /** @type {Record<string, string>} */
    const headers = { ...request.headers, "X-Requested-With": "XMLHttpRequest" };
    if (chosen && chosen.scheme.kind !== "cookie") headers[chosen.scheme.header] = chosen.scheme.prefix + chosen.secret;
    /** @type {RequestInit} */
    const init = { ...options.init, credentials: withholdsCookies(described, host) ? "omit" : "same-origin" };
    try {
      return await attempt({ ...request, headers }, { ...options, init, isForPublic: true });
    } catch (error) {
      const { status, code = "", detail } = problemOf(error).document;
      if (status !== 401 || schemes.length === 0 || ownCodes.includes(code)) throw error;
      if (chosen) host.callers.forget(chosen.scheme);
      const reason = chosen ? `The sign-in with ${chosen.scheme.name} was refused: ${detail}` : "This needs a sign-in.";
      if (!(await host.callers.ask(schemes, { reason, scopes: about["x-arsenal-scopes"] }))) throw error;
    }
  }
}

/**
 * Returns true if the browser has a session cookie that must not reach an operation: the reader has signed out, or has
 * signed in another way since. A page can only withhold all cookies at once.
 * @param {Described} described
 * @param {Host} host
 */
function withholdsCookies(described, { callers }) {
  const isCookie = (/** @type {import("./schemes.js").Scheme} */ { kind }) => kind === "cookie";
  // The browser would ignore the new cookie, too.
  if (issuedBy(described).some(isCookie)) return false;
  const schemes = schemesOf(described.operation.about, described.root);
  return schemes.filter(isCookie).some(callers.knows) && callers.chosenOf(schemes)?.scheme.kind !== "cookie";
}

/**
 * Gives the browser the cookies of a request while that is sent, because a page cannot set the header `Cookie`. They
 * have the whole path of the request, so they come before the browser's own cookies of the same names, which stay.
 * @template T
 * @param {Request} request
 * @param {string} address of the server
 * @param {() => Promise<T>} send
 */
async function withCookies({ path, cookies = [] }, address, send) {
  const { pathname, protocol } = new URL(`.${path}`, address);
  const setAll = (/** @type {number} */ seconds) => {
    const attributes = `Path=${pathname}; Max-Age=${seconds}; SameSite=Strict${protocol === "https:" ? "; Secure" : ""}`;
    // biome-ignore lint/suspicious/noDocumentCookie: The Cookie Store API exists only in secure contexts.
    for (const cookie of cookies) document.cookie = `${cookie}; ${attributes}`;
  };
  setAll(COOKIE_SECONDS);
  try {
    return await send();
  } finally {
    setAll(0);
  }
}

/**
 * Keeps the credentials in the answer of an operation that signs a caller in. Returns their schemes.
 * @param {Described} described
 * @param {unknown} data
 * @param {Host} host
 */
export function keepIssued(described, data, { callers }) {
  const kept = [];
  for (const scheme of issuedBy(described)) {
    const secret = scheme.kind === "cookie" ? "" : at(data, scheme.issuedAt);
    if (typeof secret !== "string" || (secret === "" && scheme.kind !== "cookie")) continue;
    callers.keep(scheme, secret);
    kept.push(scheme);
  }
  return kept;
}

/**
 * Returns a violation for each value that a browser cannot send as it is.
 * @param {Described} described
 * @param {Record<string, unknown>} values
 * @param {Host} host
 * @returns {Violation[]}
 */
export function unsendable(described, values, host) {
  const { operation } = described;
  /** Says what is wrong with the value of a parameter, if anything. @param {import("../routes.js").Parameter} parameter */
  const faultOf = (parameter) => {
    const value = values[parameter.name];
    if (parameter.in === "path") return faultInPath(parameter, value, operation.path);
    if (parameter.in !== "cookie" || value === undefined) return undefined;
    if (operation.path === "/" || parameter.name.startsWith("__Host-"))
      return "cannot be sent from a page: it would replace the browser's own cookie. Use the call above";
    return withholdsCookies(described, host)
      ? "cannot be sent: the page withholds all cookies, because one of them belongs to a sign-in that you have ended. Use the call above"
      : undefined;
  };
  const violations = parametersOf(operation).flatMap((parameter) => {
    const message = faultOf(parameter);
    return message ? [{ in: parameter.in, name: parameter.name, pointer: "", message }] : [];
  });
  // The server would take a request without a body for an empty file.
  const lacksFile = bodyFormatOf(operation)?.kind === "file" && operation.about.requestBody.required && !values.body;
  return lacksFile ? [...violations, { in: "body", name: "", pointer: "", message: "is required" }] : violations;
}

/**
 * Says why a value would turn the path into the path of another route, if it would.
 * @param {import("../routes.js").Parameter} parameter
 * @param {unknown} value
 * @param {string} template
 */
function faultInPath(parameter, value, template) {
  if (typeof value === "object" && value !== null) return undefined;
  const text = String(value ?? "");
  if (text === "") return "is required: it is part of the path";
  const isWholeSegment = template.split("/").includes(`{${parameter.name}}`);
  const segments = parameter["x-arsenal-wildcard"] ? text.split("/") : [text];
  const hasDots = isWholeSegment && segments.some((segment) => segment === "." || segment === "..");
  return hasDots ? "cannot be sent: browsers remove it from a path" : undefined;
}

/** The HTTP client of the API: requests, problems, server-sent events, and the same request as a `curl` command. */

/**
 * @typedef {{ method: string, path: string, body?: unknown, headers?: Record<string, string>, cookies?: string[] }} Request
 *   `body` is sent as JSON, unless it is a form or a blob; `reference/channel.js` sends the `cookies`
 */
/**
 * @typedef {{ data: any, node: string, isStale: boolean, status: number, took: number, headers?: Headers }} Answer
 *   `status` is 0 for a redirect that was not followed
 */
/**
 * @typedef {object} Options
 * @property {Record<string, string>=} headers
 * @property {boolean=} dryRun
 * @property {AbortSignal=} signal
 * @property {((text: string) => any)=} parse
 * @property {((response: Response) => Promise<any> | undefined)=} read reads a body that is neither JSON nor text
 * @property {RequestInit=} init further options of `fetch`
 * @property {boolean=} isForPublic true if the request must neither have nor ask for a token of Arsenal
 */
/** @typedef {{ in: string, name: string, pointer: string, message: string }} Violation */
/** @typedef {{ node: string, code: string, ran: string, detail: string }} Failure the problem of one node */
/**
 * @typedef {{ code?: string, status?: number, title?: string, detail?: string, suggestion?: string | null,
 *   request_id?: string | null, violations?: Violation[], failures?: Failure[] }} ProblemDocument
 */

/** A failed request: the problem document of the server, or one made here if there was no response. */
export class Problem extends Error {
  /** @param {ProblemDocument} document */
  constructor(document) {
    super(document.detail ?? document.title ?? "the request failed");
    this.document = document;
  }
}

/** Wraps an error in a `Problem`, unless the error already is one. @param {unknown} error */
export const problemOf = (error) =>
  error instanceof Problem ? error : new Problem({ title: "The request failed", detail: String(error) });

/** Error codes for a missing resource. A node that returns one of them has answered. */
const MISSING_RESOURCE_CODES = new Set(["not_found", "gone"]);

/**
 * Returns the failures of the nodes that did not answer.
 * @template {Failure} T
 * @param {readonly T[] | undefined} failures
 */
export const silentIn = (failures) => (failures ?? []).filter(({ code }) => !MISSING_RESOURCE_CODES.has(code));

/**
 * Encodes a text as UTF-8 with one character for each byte, because `fetch` sends each character of a header as one
 * byte.
 * @param {string} text
 */
export const inBytes = (text) => String.fromCharCode(...new TextEncoder().encode(text));

/**
 * Sends a request, and returns the response with its body unread. Throws a `Problem` if the status is an error.
 * @param {URL} url
 * @param {Request} request
 * @param {Options} options
 */
export async function open(url, { method, body, headers: requestHeaders }, options) {
  // A program whose errors have a shape of their own sends problem documents only to clients that name them.
  const headerEntries = Object.entries({
    Accept: "*/*, application/problem+json",
    ...requestHeaders,
    ...options.headers,
  });
  const headers = new Headers(
    headerEntries.map(([name, value]) => /** @type {[string, string]} */ ([name, inBytes(value)])),
  );
  const isJson = body !== undefined && ![Blob, FormData, URLSearchParams].some((kind) => body instanceof kind);
  if (isJson) headers.set("Content-Type", "application/json");
  if (method !== "GET") headers.set("Arsenal-Csrf", "1");
  if (options.dryRun) headers.set("Arsenal-Dry-Run", "true");
  const content = isJson ? JSON.stringify(body) : /** @type {BodyInit | undefined} */ (body);
  const init = { ...options.init, method, headers, signal: options.signal ?? null, body: content ?? null };
  const response = await fetch(url, init).catch((error) => {
    if (error.name === "AbortError") throw error;
    throw new Problem({ code: "unreachable", title: "No response", detail: "The server does not respond." });
  });
  if (response.status < 400) return response;
  const data = await readBody(response);
  throw new Problem({ status: response.status, ...(typeof data === "object" ? data : { detail: data }) });
}

/**
 * Sends a request, and returns the parsed body with the status, the duration and the answering node.
 * @param {URL} url
 * @param {Request} request
 * @param {Options} options
 * @returns {Promise<Answer>}
 */
export async function send(url, request, options = {}) {
  const startedAt = performance.now();
  const response = await open(url, request, options);
  return {
    data: await (options.read?.(response) ?? readBody(response, options.parse)),
    headers: response.headers,
    status: response.status,
    took: performance.now() - startedAt,
    node: response.headers.get("Arsenal-Node") ?? "",
    isStale: response.headers.get("Arsenal-Stale") === "true",
  };
}

/**
 * Reads the body of a response, and parses the body if its media type is JSON.
 * @param {Response} response
 * @param {(text: string) => any} parse
 */
async function readBody(response, parse = JSON.parse) {
  const text = await response.text();
  const isJson = /[/+]json\b/.test(response.headers.get("Content-Type") ?? "");
  return text && isJson ? parse(text) : text;
}

/**
 * Yields the server-sent events of a response.
 * @param {Response} response
 * @returns {AsyncGenerator<{ id?: string, event?: string, data?: string }>}
 */
export async function* eventsOf(response) {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let unfinished = "";
  for (let chunk = await reader?.read(); chunk && !chunk.done; chunk = await reader?.read()) {
    // An empty line ends an event. The text after the last empty line waits for the next chunk.
    const blocks = (unfinished + chunk.value).split("\n\n");
    unfinished = blocks.pop() ?? "";
    for (const block of blocks) {
      const fields = block.split("\n").map((line) => line.split(/: ?(.*)/s));
      yield Object.fromEntries(fields);
    }
  }
}

/**
 * Quotes a text as one word for a shell. Parts of the text may come from links that other people sent.
 * @param {string} text
 */
export const quoted = (text) => (/^[\w:/.%@,=+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

/**
 * Returns the parts of the `curl` command for a request.
 * @param {string} root ends with a slash
 * @param {Request} request
 * @param {boolean} hasToken
 */
export function curlOf(root, { method, path, body, headers = {} }, hasToken) {
  // curl sends GET by default, and POST if there is a body.
  const methodFlag = method !== "GET" && (method !== "POST" || body === undefined) ? `-X ${method} ` : "";
  return [
    `curl -s ${methodFlag}${quoted(root + path.slice(1).replaceAll("'", "%27"))}`,
    ...(hasToken ? ['--oauth2-bearer "$TOKEN"'] : []),
    ...Object.entries(headers).map(([name, value]) => `-H ${quoted(`${name}: ${value}`)}`),
    ...(body === undefined ? [] : [`--json ${quoted(JSON.stringify(body))}`]),
  ];
}

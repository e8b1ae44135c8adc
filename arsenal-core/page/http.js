/** HTTP as the API speaks it: requests, problems, server-sent events, and the same request for `curl`. */

/** @typedef {{ method: string, path: string, body?: unknown, headers?: Record<string, string> }} Request */
/** @typedef {{ data: any, node: string, isStale: boolean, status: number, took: number }} Answer */
/** @typedef {{ headers?: Record<string, string>, dryRun?: boolean, signal?: AbortSignal | undefined, parse?: (text: string) => any }} Options */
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

/** @param {unknown} error */
export const problemOf = (error) =>
  error instanceof Problem ? error : new Problem({ title: "The request failed", detail: String(error) });

/** Error codes for a missing resource. A node that returns one of them has answered. */
const ANSWERS = new Set(["not_found", "gone"]);

/**
 * The failures of nodes that did not answer.
 * @template {Failure} T @param {readonly T[] | undefined} failures
 */
export const silentIn = (failures) => (failures ?? []).filter(({ code }) => !ANSWERS.has(code));

/** A text as its bytes in UTF-8: `fetch` sends each character of a header as one byte. @param {string} text */
export const inBytes = (text) => String.fromCharCode(...new TextEncoder().encode(text));

/** Sends a request, and returns the response unread. Throws a `Problem` unless it is a success. @param {URL} url @param {Request} request @param {Options} options */
export async function open(url, { method, body, headers: own }, options) {
  const all = Object.entries({ ...own, ...options.headers });
  const headers = new Headers(all.map(([name, value]) => /** @type {[string, string]} */ ([name, inBytes(value)])));
  if (body !== undefined) headers.set("Content-Type", "application/json");
  if (method !== "GET") headers.set("Arsenal-Csrf", "1");
  if (options.dryRun) headers.set("Arsenal-Dry-Run", "true");
  const sent = { method, headers, signal: options.signal ?? null, body: JSON.stringify(body) ?? null };
  const response = await fetch(url, sent).catch((error) => {
    if (error.name === "AbortError") throw error;
    throw new Problem({ code: "unreachable", title: "No response", detail: "The server does not respond." });
  });
  if (response.ok) return response;
  const data = await read(response);
  throw new Problem({ status: response.status, ...(typeof data === "object" ? data : { detail: data }) });
}

/** @param {URL} url @param {Request} request @param {Options} options @returns {Promise<Answer>} */
export async function send(url, request, options = {}) {
  const start = performance.now();
  const response = await open(url, request, options);
  return {
    data: await read(response, options.parse),
    status: response.status,
    took: performance.now() - start,
    node: response.headers.get("Arsenal-Node") ?? "",
    isStale: response.headers.get("Arsenal-Stale") === "true",
  };
}

/** @param {Response} response @param {(text: string) => any} parse */
async function read(response, parse = JSON.parse) {
  const text = await response.text();
  return text && /[/+]json\b/.test(response.headers.get("Content-Type") ?? "") ? parse(text) : text;
}

/** The server-sent events of a response. @param {Response} response @returns {AsyncGenerator<{ id?: string, event?: string, data?: string }>} */
export async function* eventsOf(response) {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
    const blocks = (text + part.value).split("\n\n");
    text = blocks.pop() ?? "";
    for (const block of blocks) yield Object.fromEntries(block.split("\n").map((line) => line.split(/: ?(.*)/s)));
  }
}

/** Quotes a text as one word of a shell. Parts of it may come from links that others sent. @param {string} text */
export const quoted = (text) => (/^[\w:/.%@,=+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

/** The parts of the `curl` command for a request. @param {string} root ends with a slash @param {Request} request @param {boolean} hasToken */
export function curlOf(root, { method, path, body, headers = {} }, hasToken) {
  const verb = method !== "GET" && (method !== "POST" || body === undefined) ? `-X ${method} ` : "";
  return [
    `curl -s ${verb}${quoted(root + path.slice(1).replaceAll("'", "%27"))}`,
    ...(hasToken ? ['--oauth2-bearer "$TOKEN"'] : []),
    ...Object.entries(headers).map(([name, value]) => `-H ${quoted(`${name}: ${value}`)}`),
    ...(body === undefined ? [] : [`--json ${quoted(JSON.stringify(body))}`]),
  ];
}

/** Sends the requests of `/docs` to its server. If the server requires a token, the reader is asked for one. */
import { open as openAt, Problem, problemOf, send as sendTo } from "./http.js";
import { returnFromSignOn } from "./notes.js";
import { cell } from "./view.js";

/** @typedef {import("./http.js").Request} Request */
/** @typedef {import("./http.js").Options} Options */

/** The address of the API, with any prefix. */
export const ROOT = new URL("..", document.baseURI);
const SESSION_PATH = "/-/session";
/** The key under which the local storage records a sign-in, because scripts cannot see the session cookie. */
const SIGNED_IN_KEY = `arsenal-signed-in ${ROOT.pathname}`;

// If single sign-on has failed, the first refusal corrects this.
if (returnFromSignOn(ROOT)) localStorage.setItem(SIGNED_IN_KEY, "");

/** The token for a server that has no sessions. The token is kept only in this variable. */
let bearerToken = "";
export const isSignedIn = cell(localStorage.getItem(SIGNED_IN_KEY) !== null);
/** The pending prompt for a token, with the function that closes the prompt. */
export const question = cell(
  /** @type {{ reason: string, answered: Promise<boolean>, end: (isDone: boolean) => void } | undefined} */ (undefined),
);

/** @param {Request} request */
const urlOf = ({ path }) => new URL(`.${path}`, ROOT);
/**
 * Returns the options with the header `Authorization`, if there is a token.
 * @param {Options} options
 * @param {string} token
 * @returns {Options}
 */
const withToken = (options, token) => (token ? { ...options, headers: { Authorization: `Bearer ${token}` } } : options);

/** Asks for the token. Returns true once the reader has signed in. @param {string} reason */
export function askForToken(reason = "") {
  const openQuestion = question.peek();
  if (openQuestion) return openQuestion.answered;
  /** @type {PromiseWithResolvers<boolean>} */
  const { promise, resolve } = Promise.withResolvers();
  const end = (/** @type {boolean} */ isDone) => {
    question.value = undefined;
    resolve(isDone);
  };
  question.value = { reason, answered: promise, end };
  return promise;
}

/**
 * Runs a request, and repeats it after a sign-in if the status was 401. That is safe, because a refused request has
 * not run.
 * @template T
 * @param {() => Promise<T>} attempt
 */
async function withSignIn(attempt) {
  try {
    return await attempt();
  } catch (error) {
    if (problemOf(error).document.status !== 401) throw error;
    forgetSignIn();
    if (!(await askForToken("This request needs a token."))) throw error;
    return attempt();
  }
}

/**
 * Sends a request, and asks for a token if the server requires one. A request for the public has nothing to do with
 * the token.
 * @param {Request} request
 * @param {Options} options
 */
export const send = (request, options = {}) =>
  options.isForPublic ? sendTo(urlOf(request), request, options) : withSignIn(() => sendQuietly(request, options));

/**
 * Sends a request, and fails instead of asking for a token.
 * @param {Request} request
 * @param {Options} options
 */
export const sendQuietly = (request, options = {}) => sendTo(urlOf(request), request, withToken(options, bearerToken));

/**
 * Works like `send`, but returns the response with its body unread.
 * @param {Request} request
 * @param {Options} options
 */
export const open = (request, options) =>
  options.isForPublic
    ? openAt(urlOf(request), request, options)
    : withSignIn(() => openAt(urlOf(request), request, withToken(options, bearerToken)));

/**
 * Opens a session with a token, or with the code of a sign-in link.
 * @param {{ token: string } | { code: string }} secret
 */
export async function signIn(secret) {
  const request = { method: "POST", path: SESSION_PATH, body: secret };
  try {
    const { data } = await sendTo(urlOf(request), request);
    if (!data.caller) throw new Problem({ detail: "This server has no sessions." });
    bearerToken = "";
    localStorage.setItem(SIGNED_IN_KEY, "");
  } catch (error) {
    if (!("token" in secret)) throw error;
    // A router in another program has no sessions, and that program may answer the path in any way.
    // The token is then checked with an ordinary request, and sent as a header from now on.
    const probe = { method: "GET", path: "/docs/index.json" };
    await sendTo(urlOf(probe), probe, withToken({}, secret.token));
    bearerToken = secret.token;
  }
  isSignedIn.value = true;
}

/** Asks the server whether the browser has a session, which the dashboard may have opened or ended. */
export async function checkSession() {
  if (bearerToken) return;
  const wasSignedIn = isSignedIn.peek();
  const hasSession = await sendQuietly({ method: "GET", path: "/api/v1/caller" }).then(
    ({ data }) => Boolean(data.signed_in_until),
    // Only a refusal says that there is no session.
    (error) => wasSignedIn && problemOf(error).document.status !== 401,
  );
  if (isSignedIn.peek() !== wasSignedIn) return; // the reader has signed in or out meanwhile
  if (hasSession) localStorage.setItem(SIGNED_IN_KEY, "");
  else localStorage.removeItem(SIGNED_IN_KEY);
  isSignedIn.value = hasSession;
}

/** Ends the session, or forgets the token if the server has no sessions. */
export async function signOut() {
  const request = { method: "DELETE", path: SESSION_PATH };
  if (!bearerToken) await sendTo(urlOf(request), request);
  forgetSignIn();
}

function forgetSignIn() {
  bearerToken = "";
  localStorage.removeItem(SIGNED_IN_KEY);
  isSignedIn.value = false;
}

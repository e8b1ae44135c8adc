/** Requests of `/docs` to the server that served it. If the server wants a token, they ask the reader for it. */
import { open as openAt, Problem, problemOf, send as sendTo } from "./http.js";
import { returnFromSignOn } from "./notes.js";
import { cell } from "./view.js";

/** @typedef {import("./http.js").Request} Request */
/** @typedef {import("./http.js").Options} Options */

/** The address of the API, with any prefix. */
export const ROOT = new URL("..", document.baseURI);
const SESSION = "/-/session";
const KEY = `arsenal-signed-in ${ROOT.pathname}`; // scripts cannot see the cookie

// If single sign-on has failed, the first refusal corrects this.
if (returnFromSignOn(ROOT)) localStorage.setItem(KEY, "");

/** The token, if the server has no sessions. It is kept nowhere else. */
let bearer = "";
export const isSignedIn = cell(localStorage.getItem(KEY) !== null);
/** The open question for the token, with the function that ends it. */
export const question = cell(
  /** @type {{ reason: string, answered: Promise<boolean>, end: (isDone: boolean) => void } | undefined} */ (undefined),
);

/** @param {Request} request */
const urlOf = ({ path }) => new URL(`.${path}`, ROOT);
/** @param {Options} options @param {string} token @returns {Options} */
const withToken = (options, token) => (token ? { ...options, headers: { Authorization: `Bearer ${token}` } } : options);

/** Asks for the token. Returns true once the reader has signed in. @param {string} reason */
export function askForToken(reason = "") {
  const asked = question.peek();
  if (asked) return asked.answered;
  /** @type {PromiseWithResolvers<boolean>} */
  const { promise, resolve } = Promise.withResolvers();
  const end = (/** @type {boolean} */ isDone) => {
    question.value = undefined;
    resolve(isDone);
  };
  question.value = { reason, answered: promise, end };
  return promise;
}

/** Repeats a request that was refused for lack of a token: it has not run. @template T @param {() => Promise<T>} attempt */
async function signedIn(attempt) {
  try {
    return await attempt();
  } catch (error) {
    if (problemOf(error).document.status !== 401) throw error;
    forget();
    if (!(await askForToken("This needs a token."))) throw error;
    return attempt();
  }
}

/** @param {Request} request @param {Options} options */
export const send = (request, options = {}) => signedIn(() => sendQuietly(request, options));

/** Fails instead of asking for a token. @param {Request} request @param {Options} options */
export const sendQuietly = (request, options = {}) => sendTo(urlOf(request), request, withToken(options, bearer));

/** @param {Request} request @param {Options} options */
export const open = (request, options) => signedIn(() => openAt(urlOf(request), request, withToken(options, bearer)));

/** @param {{ token: string } | { code: string }} secret */
export async function signIn(secret) {
  const request = { method: "POST", path: SESSION, body: secret };
  try {
    const { data } = await sendTo(urlOf(request), request);
    if (!data.caller) throw new Problem({ detail: "This server has no sessions." });
    bearer = "";
    localStorage.setItem(KEY, "");
  } catch (error) {
    if (!("token" in secret)) throw error;
    // A router in another program has no sessions, and that program may answer the path in any way.
    const check = { method: "GET", path: "/docs/index.json" };
    await sendTo(urlOf(check), check, withToken({}, secret.token));
    bearer = secret.token;
  }
  isSignedIn.value = true;
}

export async function signOut() {
  const request = { method: "DELETE", path: SESSION };
  if (!bearer) await sendTo(urlOf(request), request);
  forget();
}

function forget() {
  bearer = "";
  localStorage.removeItem(KEY);
  isSignedIn.value = false;
}

/** Keeps the credentials with which the reader has signed in as a caller of the program's own, for this tab only. */
import { cell } from "../view.js";

/** @typedef {import("./schemes.js").Scheme} Scheme */
/**
 * @typedef {object} Credential
 * @property {string} scheme the name of its scheme
 * @property {string} secret the text after the prefix in the header; empty for a cookie, which the browser has
 * @property {Scheme["kind"]} kind
 * @property {boolean=} isWithheld true for a cookie after the sign-out: a page cannot remove a cookie that is `HttpOnly`
 */
/**
 * @typedef {object} Question a pending prompt for credentials
 * @property {readonly Scheme[]} schemes
 * @property {readonly string[]} scopes
 * @property {string} reason
 * @property {(isSignedIn: boolean) => void} end
 */
/** @typedef {ReturnType<typeof callersOf>} Callers */

/**
 * Creates the store of the credentials for one program. It has at most one for each scheme, the newest first.
 * @param {string} program tells the program from others of the same origin
 */
export function callersOf(program) {
  const key = `arsenal-callers ${program}`;
  const credentials = cell(stored(key));
  const question = cell(/** @type {Question | undefined} */ (undefined));
  const held = () => credentials.value.filter(({ isWithheld }) => !isWithheld);
  const without = (/** @type {Scheme} */ { name }) => credentials.peek().filter(({ scheme }) => scheme !== name);
  /** @param {Credential[]} next */
  const replace = (next) => {
    credentials.value = next;
    store(key, next);
  };
  return {
    question,
    isSignedIn: () => held().length > 0,
    /** Returns the newest credential for any of these schemes, with its scheme. @param {readonly Scheme[]} schemes */
    chosenOf: (schemes) =>
      held().flatMap(({ scheme: name, secret }) =>
        schemes.filter((scheme) => scheme.name === name).map((scheme) => ({ scheme, secret })),
      )[0],
    /** Returns true if the reader has used this scheme in this tab. @param {Scheme} scheme */
    knows: ({ name }) => credentials.value.some(({ scheme }) => scheme === name),
    /** @param {Scheme} scheme @param {string} secret */
    keep: (scheme, secret) => replace([{ scheme: scheme.name, kind: scheme.kind, secret }, ...without(scheme)]),
    /** Drops a credential that the server has refused. @param {Scheme} scheme */
    forget: (scheme) => replace(without(scheme)),
    signOut() {
      const cookies = credentials.peek().filter(({ kind }) => kind === "cookie");
      replace(cookies.map((cookie) => ({ ...cookie, isWithheld: true })));
    },
    /**
     * Asks for credentials of one of these schemes. Returns true once the reader has signed in.
     * @param {readonly Scheme[]} schemes
     * @param {{ reason?: string, scopes?: readonly string[] }} need
     * @returns {Promise<boolean>}
     */
    ask: (schemes, { reason = "", scopes = [] } = {}) =>
      new Promise((resolve) => {
        question.peek()?.end(false);
        const end = (/** @type {boolean} */ isSignedIn) => {
          question.value = undefined;
          resolve(isSignedIn);
        };
        question.value = { schemes, scopes, reason, end };
      }),
  };
}

/**
 * Reads the credentials that this tab had before a reload.
 * @param {string} key
 * @returns {Credential[]}
 */
function stored(key) {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? "[]");
  } catch {
    return []; // the storage may be disabled
  }
}

/**
 * Saves credentials for a reload. Passwords are left out, because browsers write the storage to the disk.
 * @param {string} key
 * @param {readonly Credential[]} credentials
 */
function store(key, credentials) {
  try {
    sessionStorage.setItem(key, JSON.stringify(credentials.filter(({ kind }) => kind !== "basic")));
  } catch {
    // Without the storage, the sign-in lasts until the page is reloaded.
  }
}

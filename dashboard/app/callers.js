/** Turns the names under which servers record callers into English. Pure functions. */

/** @type {Record<string, string>} */
const FIXED_NAMES = {
  token: "the admin token",
  "read-token": "the read-only token",
  // A browser that has signed in with one of these two tokens.
  session: "a dashboard user",
  local: "a local caller",
  arsenal: "Arsenal",
};

/**
 * Returns the words for a caller, as they stand in the middle of a sentence.
 * @param {string | null | undefined} name such as `token`, `token:ann`, `sso:Ada` or `user:Ada via token:proxy`
 */
export function callerInWords(name) {
  if (!name) return "an unknown caller";
  const [, kind, rest = ""] = /^(token|remedy|sso|user):(.+)$/s.exec(name) ?? [];
  if (kind === "token" || kind === "remedy") return `the ${kind} “${rest}”`;
  // People choose these names themselves, so the prefix must not vanish: "the admin token" is a possible name.
  if (kind) return `the user “${rest.replace(/ via token:[^ ]+$/, "")}”`;
  return Object.hasOwn(FIXED_NAMES, name) ? (FIXED_NAMES[name] ?? name) : name;
}

/** Returns the words for a caller at the beginning of a sentence. @param {string | null | undefined} name */
export const callerAsSubject = (name) => callerInWords(name).replace(/^(the|an?) /, (article) => capitalised(article));

/** @param {string} text */
const capitalised = (text) => text.charAt(0).toUpperCase() + text.slice(1);

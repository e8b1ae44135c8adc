/**
 * Converts between a place in `/docs` and its address: `#/operations/NAME?with=…`, `#/types/NAME` or `#/overview`.
 * Pure functions.
 */

/** @typedef {import("./reference/page.js").Place} Place */

/**
 * Parses the fragment of an address. An unknown fragment yields the empty place.
 * @param {string} hash
 * @returns {Place}
 */
export function placeOf(hash) {
  if (hash === "#/overview") return { overview: "yes" };
  const [, kind, encodedName = "", query] = /^#\/(operations|types)\/([^?]+)(?:\?(.*))?$/s.exec(hash) ?? [];
  let name = encodedName;
  try {
    name = decodeURIComponent(encodedName);
  } catch {
    // A truncated address may end inside an escape sequence. The name then stays encoded.
  }
  if (kind === "types") return { type: name };
  if (!kind) return {};
  const input = new URLSearchParams(query).get("with") ?? undefined;
  return { operation: name, with: input };
}

/** Returns the fragment of the address of a place. @param {Place} place */
export function hashOf({ operation, type, overview, with: input }) {
  if (type !== undefined) return `#/types/${encodeURIComponent(type)}`;
  if (operation === undefined) return overview === undefined ? "#/" : "#/overview";
  const query = input ? `?${new URLSearchParams({ with: input })}` : "";
  return `#/operations/${encodeURIComponent(operation)}${query}`;
}

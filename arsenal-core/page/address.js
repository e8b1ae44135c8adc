/** The place in `/docs`, as its address: `#/operations/NAME?with=…` or `#/types/NAME`. Pure. */

/** @typedef {import("./reference/page.js").Place} Place */

/** @param {string} hash @returns {Place} */
export function placeOf(hash) {
  const [, kind, written = "", query] = /^#\/(operations|types)\/([^?]+)(?:\?(.*))?$/s.exec(hash) ?? [];
  let name = written;
  try {
    name = decodeURIComponent(written);
  } catch {
    // The address may be truncated.
  }
  if (kind === "types") return { type: name };
  return kind ? { operation: name, with: new URLSearchParams(query).get("with") ?? undefined } : {};
}

/** @param {Place} place */
export function hashOf({ operation, type, with: input }) {
  if (type !== undefined) return `#/types/${encodeURIComponent(type)}`;
  if (operation === undefined) return "#/";
  return `#/operations/${encodeURIComponent(operation)}${input ? `?${new URLSearchParams({ with: input })}` : ""}`;
}

/** Converts the values of a form to a body that is not JSON: a form, a form with files, or one file. Pure. */
import { textOf } from "../shapes.js";

/** @typedef {import("../routes.js").BodyFormat} BodyFormat */
/** @typedef {{ name: string, value: string | File }} FormField */

/**
 * Returns the fields of a form. A list repeats its name, an object is JSON, and null is left out.
 * @param {unknown} body
 * @returns {FormField[]}
 */
export const formFieldsOf = (body) =>
  Object.entries(body ?? {}).flatMap(([name, given]) =>
    [given]
      .flat()
      .filter((value) => value !== undefined && value !== null)
      .map((value) => ({ name, value: value instanceof File ? value : textOf(value) })),
  );

/** Returns the fields as `application/x-www-form-urlencoded`. @param {readonly FormField[]} fields */
export const urlencoded = (fields) => new URLSearchParams(fields.map(({ name, value }) => [name, String(value)]));

/**
 * Returns the media type under which a file is sent as a whole body: the declared one, unless that is a range.
 * @param {BodyFormat} format
 * @param {File} file
 */
export const mediaTypeOf = ({ mediaType }, file) =>
  mediaType.includes("*") ? file.type || "application/octet-stream" : mediaType;

/**
 * Returns a body as `fetch` takes it. JSON stays a value.
 * @param {unknown} body
 * @param {BodyFormat | undefined} format
 */
export function encoded(body, format) {
  if (body === undefined || !format || format.kind === "json") return body;
  // A slice refers to the file, and does not read it.
  if (body instanceof File) return body.slice(0, body.size, mediaTypeOf(format, body));
  const fields = formFieldsOf(body);
  if (format.kind === "form") return urlencoded(fields);
  const parts = new FormData();
  for (const { name, value } of fields) parts.append(name, value);
  return parts;
}

/**
 * Returns the values of a form without its files, which no address and no storage can hold.
 * @param {unknown} values
 * @returns {Record<string, unknown>}
 */
export const withoutFiles = (values) =>
  Object.fromEntries(
    Object.entries(values ?? {}).filter(([, value]) => ![value].flat().some((item) => item instanceof File)),
  );

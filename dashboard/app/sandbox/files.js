/** Files that the browser saves and opens. */

/** Saves a file. @param {string} name @param {BlobPart} content @param {string} type */
export function save(name, content, type) {
  const address = URL.createObjectURL(new Blob([content], { type }));
  Object.assign(document.createElement("a"), { href: address, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
}

/** Saves a value as a JSON file. @param {string} name @param {unknown} value */
export const saveAs = (name, value) => save(name, `${JSON.stringify(value, null, 2)}\n`, "application/json");

const SIZE_MAX = 1_000_000; // a definition has some kilobytes; a larger file is another one

/** The text of a chosen file. @param {File} file */
export async function textOfFile(file) {
  if (file.size > SIZE_MAX)
    throw new Error(`The file is too large for a definition: ${Math.round(file.size / 1e6)} MB.`);
  return file.text();
}

/** Secrets in forms are sent, but are `***` in all that a page shows or keeps: code, addresses, history. */

export const HIDDEN = "***";
let isHiding = false;

/**
 * Runs a function in which forms give `***` for their secrets. So the code that builds a request also builds its picture.
 * @template T @param {() => T} read
 */
export function withoutSecrets(read) {
  const before = isHiding;
  isHiding = true;
  try {
    return read();
  } finally {
    isHiding = before;
  }
}

/** The value of a secret field, for whoever reads it now. @param {unknown} value */
export const guarded = (value) => (isHiding && value !== undefined && value !== null ? HIDDEN : value);

/** The places of the hidden values, as `--secret` names them. @param {unknown} value @param {string} name @returns {string[]} */
export function hiddenIn(value, name) {
  if (typeof value !== "object" || value === null) return value === HIDDEN ? [name] : [];
  return Object.entries(value).flatMap(([step, inner]) => hiddenIn(inner, `${name}.${step}`));
}

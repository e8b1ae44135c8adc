/** Reads what the OpenAPI document says about the callers of an operation and their credentials. Pure. */

/**
 * @typedef {object} Scheme one way in which a caller of the program's own proves who it is
 * @property {string} name
 * @property {"token" | "basic" | "cookie"} kind
 * @property {string} header the header that carries the credential
 * @property {string} prefix the text before the credential in that header, such as `Token ` or `session=`
 * @property {string} noun the word for the credential
 * @property {string} description
 * @property {string[]} issuedBy the operations that sign a caller in
 * @property {string} issuedAt the JSON pointer to the credential in their answers
 * @property {Record<string, { tokenUrl?: string, scopes?: Record<string, string> }>} flows those of OAuth 2, by name
 */

/**
 * Returns the program's own schemes among Security Scheme Objects. Arsenal's token is not one of them.
 * @param {Record<string, any>} objects
 * @returns {Scheme[]}
 */
export const schemesIn = (objects = {}) =>
  Object.entries(objects)
    .filter(([, object]) => object["x-arsenal-caller"])
    .map(([name, object]) => schemeOf(name, object));

/**
 * Reads one Security Scheme Object.
 * @param {string} name
 * @param {any} object
 * @returns {Scheme}
 */
function schemeOf(name, object) {
  const { prefix: word, issued_by: issuedBy = [], issued_at: issuedAt = "" } = object["x-arsenal-caller"];
  const common = { name, issuedBy, issuedAt, description: object.description ?? "", flows: object.flows ?? {} };
  if (object.in === "cookie")
    return { ...common, kind: "cookie", header: "Cookie", prefix: `${object.name}=`, noun: "Cookie" };
  if (!word) return { ...common, kind: "token", header: object.name, prefix: "", noun: "Key" };
  const kind = object.scheme === "basic" ? "basic" : "token";
  return { ...common, kind, header: "Authorization", prefix: `${word} `, noun: "Token" };
}

/**
 * Returns the program's schemes that an operation takes, in the order in which the server tries them.
 * @param {any} about
 * @param {any} root
 */
export function schemesOf(about, root) {
  const declared = schemesIn(root.components?.securitySchemes);
  const names = /** @type {object[]} */ (about.security ?? []).flatMap((requirement) => Object.keys(requirement));
  return [...new Set(names)].flatMap((name) => declared.filter((scheme) => scheme.name === name));
}

/**
 * Returns the schemes whose credentials an operation hands out.
 * @param {import("./catalogue.js").Described} described
 */
export const issuedBy = ({ operation, root }) =>
  schemesIn(root.components?.securitySchemes).filter((scheme) => scheme.issuedBy.includes(operation.id));

/** Returns true if Arsenal's roles say nothing about who may call an operation. @param {any} about */
export const isOpen = (about) => ["public", "callers"].includes(about["x-arsenal-audience"]);

/**
 * Returns true if the reader calls an operation as a member of the public, and not as an operator. The operations on
 * runs serve both.
 * @param {any} about
 * @param {boolean} isCaller true if the reader is an outsider, or has signed in as a caller
 */
export const isCalledAsPublic = (about, isCaller) =>
  isOpen(about) || (about["x-arsenal-audience"] === "run_owners" && isCaller);

// Reduces an OpenAPI document to what it promises, so that two documents can be compared whatever their layout.

/** @typedef {Record<string, any>} Node An object of a document. */

/** The members that are for people, and promise nothing. */
const PROSE = new Set(["description", "summary", "title", "example", "examples"]);

/** The members that mean the same whether they are empty or absent. */
const EMPTY_BY_DEFAULT = new Set(["content", "headers", "parameters", "security"]);

/**
 * Returns the facts of a document: each place, such as `paths > /tags > get > operationId`, with its value as JSON.
 *
 * References are resolved. Prose and extensions are left out. All other members are facts, also those that nobody expected.
 * @param {Node} document
 */
export function factsOf(document) {
  /** @type {Map<string, string>} */
  const facts = new Map();

  /**
   * @param {string[]} place
   * @param {any} value
   */
  function collect(place, value) {
    if (Array.isArray(value)) {
      facts.set(place.join(" > "), `[${value.map((item) => JSON.stringify(item)).sort()}]`);
    } else if (typeof value !== "object" || value === null || Object.keys(value).length === 0) {
      facts.set(place.join(" > "), JSON.stringify(value));
    } else {
      // An article has the properties `title` and `description`, which are no prose.
      const hasNames = place.at(-1) === "properties";
      const members = Object.entries(hasNames ? value : normalised(document, value));
      if (members.length === 0) collect(place, {});
      for (const [key, member] of members) collect([...place, key], member);
    }
  }

  const { info, servers, tags, paths, security, components } = document;
  collect([], {
    name: info.title,
    info,
    servers: servers.map((/** @type {Node} */ server) => server.url),
    tags: tags.map((/** @type {Node} */ tag) => tag.name),
    security: security ?? [],
    schemes: components.securitySchemes,
    paths,
  });
  return facts;
}

/**
 * Returns an object without prose, and without members that only repeat a default of OpenAPI.
 * @param {Node} document
 * @param {Node} node
 */
function normalised(document, node) {
  /** @type {Node} */
  const members = {};
  for (const [key, value] of Object.entries(resolved(document, node))) {
    const isDefault = key === "required" ? value === false : EMPTY_BY_DEFAULT.has(key) && Object.keys(value).length === 0;
    if (PROSE.has(key) || key.startsWith("x-") || isDefault) continue;
    members[key] = key === "parameters" ? parametersByName(document, value) : value;
  }
  return members;
}

/**
 * Returns a list of parameters as an object, because their order means nothing.
 * @param {Node} document
 * @param {Node[]} parameters
 */
function parametersByName(document, parameters) {
  const definitions = parameters.map((parameter) => resolved(document, parameter));
  return Object.fromEntries(definitions.map((parameter) => [parameter.name, parameter]));
}

/**
 * Returns an object with the members of its reference, if it has one.
 * @param {Node} document
 * @param {Node} node
 * @returns {Node}
 */
function resolved(document, { $ref, ...members }) {
  if ($ref === undefined) return members;
  let target = document;
  for (const step of $ref.split("/").slice(1)) target = target[step];
  return { ...resolved(document, target), ...members };
}

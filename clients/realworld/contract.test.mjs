// Compares the document that the public gets with the official contract.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import test from "node:test";
import { parse } from "yaml";
import { factsOf } from "./facts.mjs";
import { startAlone, variable } from "./servers.mjs";

/**
 * @typedef {object} Difference
 * @property {string} place
 * @property {string | undefined} official The value in the contract, as JSON.
 * @property {string | undefined} ours
 */

/**
 * All that may differ. Each entry must still match a difference.
 * @type {{ reason: string, matches: (difference: Difference) => boolean }[]}
 */
const KNOWN = [
  {
    reason: "The server is the one that has sent the document, and not the public demonstration.",
    matches: ({ place, ours }) => place === "servers" && ours === '["./api"]',
  },
  {
    reason: "Each operation has the response `default`, for errors such as 429 and 503 that the contract leaves out.",
    matches: ({ place, official }) => official === undefined && place.includes(" > responses > default > "),
  },
  {
    reason: "Four reads declare that they take a token if there is one. The contract says that only in prose.",
    matches: ({ place, official, ours }) =>
      place.endsWith(" > get > security") && official === undefined && ours === '[{"Token":[]},{}]',
  },
  {
    reason: "Inputs state the bounds and patterns that the service checks. The contract has none, but its suite expects some.",
    matches: ({ place, official }) =>
      official === undefined &&
      / > (parameters|requestBody) > .* > (minLength|maxLength|maxItems|maximum|pattern)$/.test(place),
  },
  {
    reason: "Types are more exact: integers have a size, `offset` has its default, and each password is marked.",
    matches: ({ place, official, ours }) =>
      official === undefined &&
      [
        / > format = "(int64|uint32)"$/,
        / > offset > schema > default = 0$/,
        / > password > (writeOnly = true|format = "password")$/,
      ].some((pattern) => pattern.test(`${place} = ${ours}`)),
  },
];

test("the document differs from the contract only in the known ways", async (context) => {
  const contract = await readFile(join(variable("ARSENAL_REALWORLD"), "openapi.yml"), "utf8");
  const official = factsOf(parse(contract));
  const response = await fetch(`${await startAlone(context)}/openapi.json`);
  const ours = factsOf(/** @type {object} */ (await response.json()));
  assert.equal([...official.keys()].filter((place) => place.endsWith(" > operationId")).length, 19);

  const differences = [...new Set([...official.keys(), ...ours.keys()])]
    .map((place) => ({ place, official: official.get(place), ours: ours.get(place) }))
    .filter((difference) => difference.official !== difference.ours);
  const unknown = differences.filter((difference) => !KNOWN.some((known) => known.matches(difference)));
  const lines = unknown.map(({ place, official, ours }) => `${place}: ${official} in the contract, ${ours} in ours`);
  assert(lines.length === 0, lines.join("\n"));
  for (const { reason, matches } of KNOWN) {
    assert(differences.some(matches), `no longer a difference: ${reason}`);
  }
  const equal = [...official].filter(([place, value]) => ours.get(place) === value);
  context.diagnostic(`${equal.length} of the ${official.size} facts of the contract are ours, too`);
});

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { inputOf, requestOf, routeOf, valuesOf } from "../../app/routes.js";
import { resolve } from "../../app/shapes.js";

/** @typedef {import("../../app/routes.js").Operation} Operation */

const document = JSON.parse(readFileSync(new URL("../../../openapi/arsenal.json", import.meta.url), "utf8"));
const operations = Object.entries(document.paths).flatMap(([path, methods]) =>
  Object.entries(/** @type {Record<string, any>} */ (methods)).flatMap(([method, about]) =>
    about.operationId
      ? /** @type {Operation} */ ({ id: about.operationId, method: method.toUpperCase(), path, tag: "", about })
      : [],
  ),
);
/** @param {string} id */
const named = (id) => operations.find((each) => each.id === id) ?? assert.fail(`there is no operation ${id}`);
/** @param {string} id @param {Record<string, unknown>} values */
const request = (id, values) => {
  const operation = named(id);
  const { hasFields } = inputOf(operation, (schema) => resolve(schema, document));
  return requestOf(operation, values, hasFields);
};

test("values are put where the operation expects them, whatever characters they have", () => {
  assert.deepEqual(request("process.inspect", { pid: "a/../b?c#d" }), {
    method: "GET",
    path: "/api/v1/processes/a%2F..%2Fb%3Fc%23d",
    body: undefined,
  });
  const create = request("sandbox.create", { name: "<b>&x</b>", blueprint: "counter", count: 1 });
  assert.equal(create.method, "POST");
  assert.equal(/** @type {any} */ (create.body).name, "<b>&x</b>");
});

test("a request leads back to its operation and its values", () => {
  /** @type {[string, Record<string, unknown>][]} */
  const all = [
    ["process.inspect", { pid: "a/../b?c#d" }],
    ["process.list", { limit: 5, type: "7" }],
    ["fault.delete", { between: ["a", "b"] }],
    ["clusters.drift", { built_in: false }],
    ["sandbox.scale", { id: "s", child: "counter", count: 3 }],
  ];
  for (const [id, values] of all) {
    assert.equal(routeOf(operations, request(id, values))?.id, id);
    assert.deepEqual(valuesOf(named(id), request(id, values), document), values);
  }
  for (const operation of operations) {
    const path = operation.path.replaceAll(/\{\w+\}/g, "value");
    assert.equal(routeOf(operations, { method: operation.method, path }), operation);
  }
});

test("each operation accepts its parameters, and has them in its path", () => {
  for (const operation of operations) {
    const { schema } = inputOf(operation, (given) => resolve(given, document));
    const parameters = (operation.about.parameters ?? []).filter((/** @type {any} */ each) => each.in === "path");
    for (const { name } of parameters) assert.ok(name in schema.properties, `${operation.id} takes ${name}`);
    const values = Object.fromEntries(parameters.map((/** @type {any} */ each) => [each.name, "a b/c%"]));
    const { path } = requestOf(operation, values, false);
    assert.equal(path, operation.path.replaceAll(/\{\w+\}/g, "a%20b%2Fc%25"), operation.id);
  }
});

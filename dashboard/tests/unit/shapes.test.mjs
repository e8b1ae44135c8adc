import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fits, numberOf, parseExactly, resolve, ruleOf, shapeOf, steps, textOf, titleOf } from "../../app/shapes.js";

/** @typedef {import("../../app/shapes.js").Schema} Schema */

const root = {
  $defs: {
    Node: { type: "string", pattern: "x" },
    Loop: { $ref: "#/$defs/Loop" },
    "a/b": { type: "integer" },
  },
};

test("references, null and `allOf` are resolved", () => {
  assert.equal(resolve({ $ref: "#/$defs/Node" }, root).type, "string");
  assert.equal(resolve({ $ref: "#/$defs/a~1b" }, root).type, "integer");
  assert.deepEqual(resolve({ $ref: "#/$defs/Loop" }, root), {}, "a schema that only refers to itself allows anything");
  assert.deepEqual(resolve({ anyOf: [{ $ref: "#/$defs/Node" }, { type: "null" }] }, root), {
    type: "string",
    pattern: "x",
    isNullable: true,
  });
  assert.deepEqual(resolve({ type: ["integer", "null"] }, root), { type: "integer", isNullable: true });
  const both = resolve(
    { allOf: [{ properties: { a: {} }, required: ["a"] }], properties: { b: {} }, required: ["b"] },
    root,
  );
  assert.deepEqual(
    [Object.keys(both.properties), both.required],
    [
      ["a", "b"],
      ["a", "b"],
    ],
  );
  assert.deepEqual(resolve(true, root), {});
});

test("each kind of schema is recognised", () => {
  /** @type {[Schema, string][]} */
  const all = [
    [{ type: "string" }, "text"],
    [{ type: "integer" }, "integer"],
    [{ type: "boolean" }, "choice"],
    [{ enum: ["a", "b"] }, "choice"],
    [{ oneOf: [{ const: "a" }, { const: "b" }] }, "choice"],
    [{ oneOf: [{ const: "a" }, { type: "object", properties: { b: {} } }] }, "variant"],
    [{ const: 1 }, "constant"],
    [{ type: "array", items: { type: "string" } }, "list"],
    [{ type: "array", prefixItems: [{}, {}] }, "tuple"],
    [{ type: "object", properties: { a: {} } }, "object"],
    [{ type: "object", additionalProperties: { type: "string" } }, "object"],
    [{ type: "object" }, "any"],
    [{}, "any"],
  ];
  for (const [schema, kind] of all) assert.equal(shapeOf(schema, root).kind, kind, JSON.stringify(schema));
});

test("the variant of a value is found", () => {
  const add = {
    type: "object",
    properties: { add: { type: "integer" } },
    required: ["add"],
    additionalProperties: false,
  };
  const cut = { type: "object", properties: { kind: { const: "cut" } }, required: ["kind"] };
  assert.deepEqual(
    [add, cut].map((schema, i) => titleOf(schema, root, i)),
    ["add", "cut"],
  );
  assert.deepEqual(
    [fits(add, root, { add: 1 }), fits(add, root, { kind: "cut" }), fits(add, root, "add")],
    [true, false, false],
  );
  assert.deepEqual([fits(cut, root, { kind: "cut" }), fits(cut, root, { kind: "heal" })], [true, false]);
  assert.deepEqual([fits({ const: "stop" }, root, "stop"), fits({ type: "null" }, root, null)], [true, true]);
});

test("constraints are described, limits of types are not", () => {
  assert.equal(ruleOf({ type: "integer", minimum: 1, maximum: 100 }), "1 to 100");
  assert.equal(ruleOf({ type: "integer", minimum: 0, maximum: 2 ** 64 }), "");
});

test("numbers are sent as they were typed", () => {
  assert.deepEqual(["5", "-1.5", " 7 "].map(numberOf), [5, -1.5, 7]);
  assert.deepEqual(["", "five"].map(numberOf), ["", "five"], "the server reports the error");
  assert.deepEqual(parseExactly('{"id": 0, "of": ["a", 1.5]}'), { id: 0, of: ["a", 1.5] }, "in every browser");
  assert.deepEqual([0, false, "a", ["b"]].map(textOf), ["0", "false", "a", '["b"]']);
});

test("each schema of the built-in operations has a form", () => {
  const document = JSON.parse(readFileSync(new URL("../../../openapi/arsenal.json", import.meta.url), "utf8"));
  /** @type {Set<string>} */
  const kinds = new Set();
  for (const [name, schema] of Object.entries(document.components.schemas)) {
    const { kind } = shapeOf(resolve(/** @type {Schema} */ (schema), document), document);
    kinds.add(kind);
    assert.ok(kind, name);
  }
  assert.ok(kinds.has("object") && kinds.has("choice") && kinds.has("variant"), [...kinds].join());
});

test("the values of an enum have descriptions", () => {
  const schema = {
    type: "string",
    enum: ["up", "down"],
    "x-enum-descriptions": ["It answers. Now.", "It does not."],
  };
  const shape = shapeOf(schema, root);
  assert.deepEqual(shape.kind === "choice" && shape.options.map(({ text, hint }) => `${text}: ${hint}`), [
    "up: It answers.",
    "down: It does not.",
  ]);
});

test("only a pointer in an address is percent-encoded", () => {
  assert.deepEqual(steps("/labels/50%/a~1b"), ["labels", "50%", "a/b"]);
  assert.deepEqual(steps("#/labels/50%25"), ["labels", "50%"]);
});

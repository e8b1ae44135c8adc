import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { hashOf, placeOf } from "../page/address.js";
import { callOf, LANGUAGES } from "../page/reference/calls.js";
import { readable, tableOf, unitOf } from "../page/reference/columns.js";
import { exampleOf, membersOf, rulesOf, typeOf } from "../page/reference/describe.js";
import { errorsOf } from "../page/reference/facts.js";
import { literal, PYTHON, RUST } from "../page/reference/literals.js";
import { found } from "../page/reference/search.js";
import { commandWordsOf } from "../page/reference/shell-calls.js";

const text = { type: "string" };
const integer = { type: "integer" };
const ref = (/** @type {string} */ name) => ({ $ref: `#/components/schemas/${name}` });
const root = {
  components: {
    schemas: {
      Tree: {
        type: "object",
        properties: { children: { type: "array", items: ref("Tree") }, name: text },
        required: ["name"],
      },
      Nest: { type: "array", items: ref("Nest") },
      Box: { type: "object", properties: { depth: integer, wait: { ...integer, "x-arsenal-unit": "us" } } },
    },
    responses: { Gone: { description: "`gone`: it is gone." } },
  },
};

test("the page preloads each of its modules", () => {
  const folder = new URL("../page/", import.meta.url);
  const named = [...readFileSync(new URL("docs.html", folder), "utf8").matchAll(/"app\/(.*\.js)"/g)];
  const modules = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".js"));
  assert.deepEqual(named.map(([, name]) => name).sort(), modules.sort());
});

test("an address keeps any name and input", () => {
  const place = { operation: "a.b #?/%", with: '{"name":"#?/%+ &"}' };
  assert.deepEqual(placeOf(hashOf(place)), place);
  assert.deepEqual(placeOf("#/types/Cut%2"), { type: "Cut%2" });
  assert.deepEqual(placeOf("#sign-in=1"), {});
});

test("a search needs all words, and prefers names", () => {
  const all = [
    { name: "a.lists", about: "item" },
    { name: "item.list_all", about: "" },
    { name: "item.list", about: "" },
    { name: "item.put", about: "" },
  ];
  const names = found(all, ({ about }) => about, "Item list").map(({ name }) => name);
  assert.deepEqual(names, ["item.list", "item.list_all", "a.lists"]);
});

test("a search knows the commands, plurals and synonyms of the command line", () => {
  const all = ["cluster.topology", "node.inspect", "process.list", "process.stop", "sandbox.fault"].map((name) => ({
    name,
  }));
  const first = (/** @type {string} */ search) => found(all, () => "kill an actor of nodes", search)[0]?.name;
  assert.deepEqual(["kill actor", "list nodes", "describe node"].map(first), [
    "process.stop",
    "cluster.topology",
    "node.inspect",
  ]);
});

test("a built-in command leaves its words to an operation of the program", () => {
  const backup = /** @type {any} */ ({ id: "supervisor.backup", about: {} });
  const own = (/** @type {string} */ name) => /** @type {any} */ ([{ name, is_own: true }]);
  assert.deepEqual(commandWordsOf(backup, own("note.list")), ["backup", "create"]);
  assert.deepEqual(commandWordsOf(backup, own("backup.run")), ["supervisor", "backup"]);
});

test("recursive types have a name, members and an example", () => {
  assert.deepEqual(typeOf({ type: "array", items: { anyOf: [ref("Tree"), { type: "null" }] } }, root), {
    words: "list of ",
    name: "Tree",
  });
  assert.deepEqual(
    membersOf({ type: "array", items: ref("Tree") }, root).map(({ name }) => name),
    ["name", "children"],
  );
  assert.deepEqual(exampleOf(ref("Tree"), root), { name: "NAME", children: [] });
  assert.deepEqual([membersOf(ref("Nest"), root), exampleOf(ref("Nest"), root)], [[], []]);
});

test("rules leave out the limits of the type", () => {
  assert.deepEqual(rulesOf({ ...integer, minimum: 0, maximum: 2 ** 64, default: 0 }), ["at least 0", "default 0"]);
  assert.deepEqual(rulesOf({ ...text, minLength: 1, pattern: "^a$" }), ["at least 1 character", "matches ^a$"]);
});

test("each code of a response is an error of its own", () => {
  const responses = {
    200: {},
    404: { description: "`not_found`: no.\n\n`shop.sold`: Sold.", "x-arsenal-codes": ["shop.sold"] },
    410: { $ref: "#/components/responses/Gone" },
  };
  const errors = errorsOf({ responses }, root).map(({ status, code, isOwn }) => `${status} ${code} ${isOwn}`);
  assert.deepEqual(errors, ["404 not_found false", "404 shop.sold true", "410 gone false"]);
});

test("a table has the columns that the schema names, or else its plain fields", () => {
  const row = { type: "object", properties: { age_ms: integer, box: ref("Box"), name: text }, required: ["name"] };
  /** @param {object} items */
  const columns = (items) => {
    const schema = { properties: { data: { properties: { items: { type: "array", items } } } } };
    return tableOf({ data: { items: [] } }, schema, root)?.columns.map(
      ({ heading, path, unit }) => `${heading}|${path}|${unit}`,
    );
  };
  assert.deepEqual(columns({ ...row, "x-arsenal-columns": ["box.depth", "Waits=box.wait"] }), [
    "box depth|box,depth|none",
    "Waits|box,wait|us",
  ]);
  assert.deepEqual(columns(row), [
    "name|name|none",
    "age|age_ms|ms",
    "box depth|box,depth|none",
    "box wait|box,wait|us",
  ]);
  assert.equal(columns(text), undefined);
});

test("a list beside other fields is a table if its type names columns, also in variants", () => {
  const items = { oneOf: [{ properties: { wait: { "x-arsenal-unit": "s" } } }], "x-arsenal-columns": ["wait"] };
  const schema = { properties: { boxes: { items: ref("Box") }, found: { items } } };
  const table = tableOf({ boxes: [{}], found: [{ wait: 1 }] }, schema, root);
  assert.deepEqual([table?.rows, table?.columns[0]?.unit], [[{ wait: 1 }], "s"]);
});

test("the schema decides the unit, or else the name", () => {
  const names = ["seen_at_ms", "a_ms", "a_us", "a_s", "a_per_s", "bytes", "a_bytes", "a_percent", "seen_at", "status"];
  assert.equal(names.map((name) => unitOf(name, {})).join(" "), "epoch_ms ms us s none bytes bytes percent time none");
  assert.equal(unitOf("a_ms", { "x-arsenal-unit": "none" }), "none");
  assert.equal(unitOf("since", { format: "date-time" }), "time");
});

test("values are written for people", () => {
  const now = Date.parse("2030-01-01T00:10:00Z");
  /** @type {[unknown, string, string][]} */
  const all = [
    [1500, "ms", "1.5 s"],
    [120, "s", "2 min"],
    [250, "us", "250 µs"],
    [1536, "bytes", "1.5 KiB"],
    [0, "bytes", "0 B"],
    [12.34, "percent", "12.3 %"],
    ["2030-01-01T00:00:00Z", "time", "10 min ago"],
    [now + 5000, "epoch_ms", "in 5 s"],
    [now / 1000 - 7200, "epoch_s", "2 h ago"],
    [3.3800000000000003, "none", "3.38"],
    [7, "time", "7"],
    ["step 7", "time", "step 7"],
    [null, "ms", "–"],
  ];
  for (const [value, unit, written] of all) assert.equal(readable(value, unit, now), written);
});

test("each language gets its own literals", () => {
  const value = ['"\\\b\n', true, null, 2 ** 31];
  assert.equal(literal(value, RUST), String.raw`["\"\\\u{8}\n", true, null, 2147483648_u64]`);
  assert.equal(literal(value, PYTHON), String.raw`["\"\\\b\n", True, None, 2147483648]`);
});

/** The call of an operation with a value in each place. @param {string} language @param {Record<string, unknown>} values @param {object} body */
function written(language, values, body = { type: "object", properties: { is_new: { type: "boolean" }, any: {} } }) {
  const parameters = [
    { in: "path", name: "name", required: true, schema: text },
    { in: "query", name: "server", schema: text },
    { in: "header", name: "X-Trace", schema: text },
    { in: "header", name: "X-Levels", schema: { type: "array", items: integer } },
  ];
  const about = {
    parameters,
    requestBody: { content: { "application/json": { schema: body } } },
    security: [{ bearer: [] }],
  };
  const operation = {
    id: "my_shop.put_item",
    method: "PUT",
    path: "/items/{name}",
    tag: "my_shop",
    about,
    others: ["/items/all"],
  };
  const call = callOf({ operation, root }, values, { address: "https://shop.example/a/", command: "shop" });
  return LANGUAGES[language]?.(call).replaceAll(" \\\n ", "") ?? "";
}

test("a command has the spelling of the command line", () => {
  assert.equal(
    written("Command", { name: "it's", server: "-1", "X-Trace": "t", is_new: false, any: "5" }),
    `shop my-shop put-item 'it'\\''s' --server=-1 --x-trace t --is-new=false --any '"5"' --arsenal-server https://shop.example/a`,
  );
  assert.equal(
    written("Command", { body: [1] }, { type: "array" }),
    "printf %s '[1]' |\nshop my-shop put-item NAME --file - --arsenal-server https://shop.example/a",
  );
});

test("only a built-in operation has the words and the durations of the vocabulary", () => {
  /** @param {object} members */
  const commandOf = (members) => {
    const parameters = [{ in: "query", name: "duration_ms", schema: integer }];
    const operation = { id: "fault.create", method: "POST", path: "/f", tag: "", about: { parameters, ...members } };
    const call = callOf({ operation, root }, { duration_ms: 300_000 }, { address: "http://a/", command: "shop" });
    return LANGUAGES.Command?.(call).replaceAll(" \\\n ", "");
  };
  assert.equal(commandOf({}), "shop fault inject --duration 5m --server http://a");
  assert.equal(commandOf({ "x-arsenal-package": "shop" }), "shop fault create --duration-ms 300000 --server http://a");
});

test("a command asks for the values that a form hides", () => {
  assert.match(
    written("Command", { name: "a", "X-Trace": "***", any: { logins: [{ key: "***" }] } }),
    / a --secret X-Trace --any '.*' --secret any\.logins\.0\.key /,
  );
});

test("programs encode a name once, and send the token and the headers", () => {
  const values = { name: '#?/% "', server: "a&b", "X-Trace": "t" };
  for (const language of ["curl", "Python", "TypeScript"])
    assert.match(written(language, values), /example\/a\/items\/%23%3F%2F%25%20%22\?server=a%26b.*TOKEN.*X-Trace/s);
  assert.match(
    written("Rust", values),
    /TOKEN.*\.path\("name", "#\?\/% \\""\)\s+\.query\("server", "a&b"\)\s+\.header\("X-Trace", "t"\)/s,
  );
});

test("a header has its list with commas, and its text in UTF-8", () => {
  const values = { "X-Levels": [1, 2], "X-Trace": "Łü" };
  assert.match(written("curl", values), /-H 'X-Trace: Łü' -H 'X-Levels: 1,2'/);
  for (const language of ["Python", "TypeScript"])
    assert.match(written(language, values), /"X-Trace": "\\xc5\\x81\\xc3\\xbc",\s+"X-Levels": "1,2"/);
});

test("a name that is a fixed segment of another route stays encoded in each language", () => {
  for (const language of ["curl", "Rust", "TypeScript"])
    assert.match(written(language, { name: "all" }), /items\/%61ll/);
  assert.doesNotMatch(written("Rust", { name: "all" }), /\.path\(/);
  assert.match(written("Python", { name: "all" }), /request\.url = ".*items\/%61ll"/);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { callOf, LANGUAGES } from "../page/reference/calls.js";
import { fileNameOf } from "../page/reference/download.js";
import { flowsOf } from "../page/reference/oauth.js";
import { schemesIn } from "../page/reference/schemes.js";
import { operationsOf, requestOf } from "../page/routes.js";

const text = { type: "string" };
const securitySchemes = {
  bearer: { type: "http", scheme: "bearer" },
  Token: { in: "header", name: "Authorization", "x-arsenal-caller": { prefix: "Token", issued_by: ["user.sign_in"] } },
};

/** Writes the call of an operation for callers. @param {string} language @param {object} members @param {Record<string, unknown>} values */
function written(language, members, values) {
  const about = {
    security: [{ Token: [] }],
    "x-arsenal-audience": "callers",
    "x-arsenal-package": "gallery",
    ...members,
  };
  const described = {
    operation: { id: "album.save", method: "POST", path: "/albums", tag: "album", about },
    root: { components: { securitySchemes } },
  };
  const call = callOf(described, values, { address: "https://a.example/", command: "gallery", isSignedIn: true });
  return LANGUAGES[language]?.(call).replaceAll(" \\\n ", "") ?? "";
}

/** @param {string} mediaType @param {object} properties */
const bodyOf = (mediaType, properties) => ({
  requestBody: { content: { [mediaType]: { schema: { type: "object", properties } } } },
});

test("an operation has its own name and its whole path, whatever the contract says", () => {
  const paths = { "/users": { post: { operationId: "CreateUser", "x-arsenal-name": "user.register" } } };
  const [operation] = operationsOf({ "x-arsenal-base-path": "/api", paths });
  assert.deepEqual([operation?.id, operation?.path], ["user.register", "/api/users"]);
});

test("a wildcard keeps its slashes, and no value selects the route with another affix", () => {
  const others = ["/r/{name}", "/r/{name}.csv", "/r/all.csv", "/r/v{name}", "/f/{*name}"];
  /** @param {string} path @param {string} name */
  const filled = (path, name) => {
    const parameters = [{ in: "path", name: "name", schema: text, "x-arsenal-wildcard": path.startsWith("/f") }];
    return requestOf({ id: "", method: "GET", path, tag: "", about: { parameters }, others }, { name }, false).path;
  };
  assert.equal(filled("/f/{name}", "a b/c?.png"), "/f/a%20b/c%3F.png");
  assert.equal(filled("/r/{name}.csv", "a/b"), "/r/a%2Fb.csv");
  assert.equal(filled("/r/{name}.csv", "all"), "/r/%61ll.csv");
  assert.equal(filled("/r/{name}", "a.csv"), "/r/a.cs%76");
  assert.equal(filled("/r/{name}", "v1"), "/r/%761");
});

test("a command names the sign-in, and has flags for null, files and downloads", () => {
  assert.equal(
    written("Command", bodyOf("application/json", { coverText: text }), { coverText: null }),
    "# Sign in once: gallery user sign-in\ngallery album save --null cover-text --server https://a.example",
  );
  const members = {
    ...bodyOf("multipart/form-data", { pictures: { type: "array", items: { "x-arsenal-upload": true } } }),
    responses: { 200: { content: { "application/zip": {} } } },
  };
  const pictures = [new File([], "a b.png"), new File([], "-")];
  assert.match(written("Command", members, { pictures }), /--pictures 'a b\.png' --pictures \.\/- --save OUTPUT /);
});

test("programs send a form with the credential of the caller, and not with a token of Arsenal", () => {
  const members = bodyOf("application/x-www-form-urlencoded", { tags: { type: "array", items: text } });
  const values = { tags: ["a&b", "c"] };
  assert.match(
    written("Python", members, values),
    /"Token " \+ os\.environ.*data=\[\s+\("tags", "a&b"\),\s+\("tags", "c"\)/s,
  );
  assert.match(written("Rust", members, values), /format!\("Token \{\}".*urlencoded", "tags=a%26b&tags=c"/s);
  for (const language of Object.keys(LANGUAGES))
    assert.doesNotMatch(written(language, members, values), /bearer|with_token/i);
});

test("the name of a download has no folders and no hidden characters", () => {
  const url = "https://a.example/files/a%20b.png?x=1";
  assert.equal(fileNameOf(null, url), "a b.png");
  assert.equal(fileNameOf('attachment; filename="x; filename*=y"', url), "x; filename*=y");
  assert.equal(fileNameOf(`attachment; filename="x"; filename*=UTF-8''..%2F%E2%80%AEgnp.exe`, url), "..__gnp.exe");
});

test("passwords go to no address of another origin", () => {
  const flows = { password: { tokenUrl: "//b.example/token" }, clientCredentials: { tokenUrl: "token" } };
  const [scheme] = schemesIn({ OAuth2: { flows, "x-arsenal-caller": { prefix: "Bearer" } } });
  const urls = flowsOf(scheme ?? assert.fail(), "https://a.example/api/").map(({ url }) => url.href);
  assert.deepEqual(urls, ["https://a.example/api/token"]);
});

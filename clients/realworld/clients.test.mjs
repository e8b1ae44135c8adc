// Each kind of client signs up, signs in and writes an article, as a user of the service and from outside.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import test from "node:test";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StreamableHTTPClientTransport } from "@modelcontextprotocol/sdk/client/streamableHttp.js";
import { writeAsNewUser } from "./author.mjs";
import { installed, run } from "./programs.mjs";
import { environmentIn, startAlone, temporaryFolder, variable } from "./servers.mjs";

const USER = { username: "ada", email: "ada@example.org", password: "correct horse" };
const ARTICLE = { title: "Notes", description: "On the engine", body: "It weaves patterns.", tagList: ["engines"] };

test("a generated client writes an article", async (context) => {
  const url = await startAlone(context);
  const documentUrl = `${url}/openapi.json`;
  const document = await (await fetch(documentUrl)).text();
  await writeFile("openapi.json", document);
  const generated = await run(installed("openapi-typescript"), ["openapi.json", "--output", "schema.d.ts"]);
  assert(generated.hasSucceeded && !generated.output.includes("⚠"), generated.output);
  // This checks the types of all files here, and with them the calls of the client.
  const checked = await run(installed("tsc"), ["--project", "."]);
  assert(checked.hasSucceeded, checked.output);

  const baseUrl = new URL(JSON.parse(document).servers[0].url, documentUrl).href;
  await writeAsNewUser(baseUrl, USER, ARTICLE);
  await assertPublished(url);
});

test("the official MCP client writes an article", async (context) => {
  const url = await startAlone(context);
  const visitor = await connectAgent(context, url, {});
  await answerOf(visitor, "user_register", { user: USER });
  const { user } = await answerOf(visitor, "user_login", { user: { email: USER.email, password: USER.password } });
  const refused = await visitor.callTool({ name: "article_create", arguments: { article: ARTICLE } });
  assert.equal(refused.isError, true, JSON.stringify(refused));

  const author = await connectAgent(context, url, { Authorization: `Token ${user.token}` });
  const { tools } = await author.listTools();
  const names = tools.map((tool) => tool.name);
  assert(names.includes("article_create") && !names.includes("token_create"), `${names}`);
  await answerOf(author, "article_create", { article: ARTICLE });
  await assertPublished(url);
});

test("the command line writes an article", async (context) => {
  const url = await startAlone(context);
  /**
   * Runs a command on the machine of a user, with its values on standard input.
   * @param {string} home
   * @param {string[]} command
   * @param {object} values
   */
  const conduit = (home, command, values) =>
    run(variable("CONDUIT"), [...command, "--server", url, "--file", "-"], {
      env: environmentIn(home),
      input: JSON.stringify(values),
    });

  const registered = await conduit(await temporaryFolder(context), ["user", "register"], { user: USER });
  assert(registered.hasSucceeded, registered.output);

  // Another home has no token yet.
  const home = await temporaryFolder(context);
  const refused = await conduit(home, ["article", "create"], { article: ARTICLE });
  assert(!refused.hasSucceeded && refused.output.includes("user login"), refused.output);
  const signedIn = await conduit(home, ["user", "login"], { user: { email: USER.email, password: USER.password } });
  assert(signedIn.hasSucceeded, signedIn.output);
  const created = await conduit(home, ["article", "create"], { article: ARTICLE });
  assert(created.hasSucceeded, created.output);
  await assertPublished(url);
});

/**
 * Asserts that the service has one article, which is that of the user.
 * @param {string} url
 */
async function assertPublished(url) {
  const response = await fetch(`${url}/api/articles`);
  const list = /** @type {import("./schema.js").components["schemas"]["MultipleArticlesResponse"]} */ (await response.json());
  const found = list.articles.map(({ title, tagList, author }) => ({ title, tagList, author: author.username }));
  assert.deepEqual(found, [{ title: ARTICLE.title, tagList: ARTICLE.tagList, author: USER.username }]);
}

/**
 * @param {import("node:test").TestContext} context
 * @param {string} url
 * @param {Record<string, string>} headers
 */
async function connectAgent(context, url, headers) {
  const agent = new Client({ name: "author", version: "1.0.0" });
  await agent.connect(new StreamableHTTPClientTransport(new URL("/mcp", url), { requestInit: { headers } }));
  context.after(() => agent.close());
  return agent;
}

/**
 * Calls a tool, and returns the answer of its operation.
 * @param {Client} agent
 * @param {string} name
 * @param {Record<string, unknown>} values
 * @returns {Promise<any>}
 */
async function answerOf(agent, name, values) {
  const result = await agent.callTool({ name, arguments: values });
  assert(!result.isError, JSON.stringify(result));
  return /** @type {{ answer: unknown }} */ (result.structuredContent).answer;
}

// Single sign-on at a real provider. The node is at `localhost` and the provider at 127.0.0.1: for cookies, these are
// two sites.
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import http from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { UnauthorizedError } from "@modelcontextprotocol/sdk/client/auth.js";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StreamableHTTPClientTransport } from "@modelcontextprotocol/sdk/client/streamableHttp.js";
import { program, until } from "./cluster.mjs";
import { CLIENT, enterPassword, signInAs, startProvider } from "./provider.mjs";
import { startService } from "./service.mjs";
import { findBarriers, scene } from "./stage.mjs";
import { loginCodeIn, openTerminal } from "./terminal.mjs";

/** @typedef {import("playwright-core").Page} Page */

const PORTS = { node: 4550, provider: 4551, agent: 4552, cluster: 7550 };
const SERVER = `http://localhost:${PORTS.node}`;
/** The tests begin at an empty page. The provider's own policy blocks its font. */
const SCENE = { at: "healthz", mayLog: /fonts\.googleapis\.com/ };

/** @param {string} token @param {string} path @param {object=} body */
async function ask(token, path = "/api/v1/caller", body = undefined) {
  const headers = { Authorization: `Bearer ${token}`, "Content-Type": "application/json", Connection: "close" };
  const answer = await fetch(SERVER + path, { headers, ...(body && { method: "POST", body: JSON.stringify(body) }) });
  return { ...(await answer.json()), status: answer.status };
}

/** @param {Page} page @param {string} at */
async function openDialog(page, at = "#/now") {
  await page.goto(`${SERVER}/${at}`);
  await page.locator("main").getByRole("button", { name: "Sign in" }).click();
}

/** @param {Page} page */
const signOn = (page) => page.getByRole("button", { name: "Use single sign-on" });

/** @param {Page} page @param {string} name */
async function enter(page, name) {
  await openDialog(page);
  await signOn(page).click();
  await signInAs(page, name);
}

/**
 * What an application gives to the MCP client. It knows nothing about the provider.
 * @param {Page} page @param {string} redirectUrl
 * @returns {import("@modelcontextprotocol/sdk/client/auth.js").OAuthClientProvider}
 */
function agentOf(page, redirectUrl) {
  /** @type {Record<string, any>} */
  const kept = {};
  return {
    redirectUrl,
    clientMetadata: { redirect_uris: [redirectUrl], token_endpoint_auth_method: "none" },
    clientInformation: () => kept.client,
    saveClientInformation: (information) => void (kept.client = information),
    tokens: () => kept.tokens,
    saveTokens: (tokens) => void (kept.tokens = tokens),
    codeVerifier: () => kept.verifier,
    saveCodeVerifier: (verifier) => void (kept.verifier = verifier),
    redirectToAuthorization: async ({ href }) => void (await page.goto(href)),
  };
}

/** Lets the official MCP client sign in as `otto`, and checks that the node knows him. @param {Page} page */
async function signInWithMcpClient(page) {
  const back = http.createServer((_, response) => response.end("back at the agent"));
  await once(back.listen(PORTS.agent, "127.0.0.1"), "listening");
  const authProvider = agentOf(page, `http://127.0.0.1:${PORTS.agent}/`);
  /** Its declarations do not pass `exactOptionalPropertyTypes`. @returns {any} */
  const transport = () => new StreamableHTTPClientTransport(new URL(`${SERVER}/mcp`), { authProvider });
  const client = new Client({ name: "test", version: "1" });
  try {
    const first = transport();
    await assert.rejects(client.connect(first), UnauthorizedError);
    await signInAs(page, "otto");
    await page.getByText("back at the agent").waitFor();
    await first.finishAuth(new URL(page.url()).searchParams.get("code"));
    await client.connect(transport());
    assert.match(
      JSON.stringify(await client.callTool({ name: "read_operation", arguments: { operation: "caller.show" } })),
      /sso:otto/,
    );
  } finally {
    await client.close();
    back.close().closeAllConnections();
  }
}

/** Starts a node for the provider with this issuer. @param {string} issuer @param {string[]} flags */
function startNode(issuer, ...flags) {
  const args = [
    ["serve", "--listen", `127.0.0.1:${PORTS.cluster}`],
    ["--oidc-issuer", issuer, "--oidc-client-id", CLIENT, "--oidc-audience", `${SERVER}/mcp`],
    ["--oidc-role", "admins=admin,operators=operate", ...flags],
  ].flat();
  return startService({ file: program, port: PORTS.node, args });
}

describe("single sign-on", () => {
  /** @type {Awaited<ReturnType<typeof startProvider>>} */
  let provider;
  /** @type {Awaited<ReturnType<typeof startService>>} */
  let node;
  before(async () => {
    provider = await startProvider(PORTS.provider, SERVER);
    node = await startNode(provider.issuer);
  });
  after(async () => {
    provider?.stop();
    await node?.stop();
  });

  scene("the dashboard signs in, and comes back to its page", SCENE, async (page) => {
    const at = "#/events?view=audit&kind=sign_in";
    await openDialog(page, at);
    await signOn(page).waitFor();
    assert.deepEqual(await findBarriers(page, "light"), []);
    await signOn(page).click();
    await signInAs(page, "ada");
    await page.getByRole("cell", { name: "the user “ada”" }).waitFor();
    assert.equal(page.url(), `${SERVER}/${at}`);

    const cookies = await page.context().cookies(SERVER);
    await page.locator("button.who", { hasText: "ada" }).click();
    await page.getByText("Role: admin").waitFor();
    await page.getByRole("button", { name: "Sign out" }).click();
    await page.getByText("Sign in to see this cluster").waitFor();
    assert.equal(await page.getByRole("dialog").count(), 0);
    await page.context().addCookies(cookies);
    assert.equal((await page.goto(`${SERVER}/api/v1/caller`))?.status(), 401, "a copy of the session has ended, too");
  });

  scene("/docs signs in, and comes back to its page", SCENE, async (page) => {
    await page.goto(`${SERVER}/docs/#/operations/caller.show`);
    await signOn(page).click();
    await signInAs(page, "otto");
    await page.getByRole("heading", { name: "caller.show" }).waitFor();
    await page.getByRole("button", { name: "Sign out" }).waitFor();
  });

  scene("a person without a mapped group is refused", SCENE, async (page) => {
    await enter(page, "guest");
    await page.getByText("`guest` is in no group that has a role").waitFor();
    assert.equal((await page.goto(`${SERVER}/api/v1/caller`))?.status(), 401);
  });

  scene("a good code with a wrong state is refused", SCENE, async (page) => {
    const begun = await page.request.get(`${SERVER}/-/session/sso`, { maxRedirects: 0 });
    const address = new URL(begun.headers().location ?? "");
    const state = address.searchParams.get("state") ?? "";
    address.searchParams.set("state", "other");
    await page.goto(address.href);
    await signInAs(page, "ada");
    await page.getByText("has not started this sign-in").waitFor();
    assert.equal((await page.request.get(`${SERVER}/api/v1/caller`)).status(), 401);
    await page.goto(page.url().replace("state=other", `state=${state}`));
    await page.locator("button.who", { hasText: "ada" }).waitFor();
  });

  scene("two tabs that have begun at the same time both sign in", SCENE, async (page) => {
    const tabs = [page, await page.context().newPage()];
    for (const tab of tabs) {
      await openDialog(tab);
      await signOn(tab).click();
      await tab.locator("[name=login]").waitFor();
    }
    await signInAs(page, "ada");
    await page.locator("button.who", { hasText: "ada" }).waitFor();
    // The provider knows the person by now, and asks for no second consent.
    for (const tab of tabs.slice(1)) {
      await enterPassword(tab, "ada");
      await tab.locator("button.who", { hasText: "ada" }).waitFor();
    }
  });

  scene("the command line signs in by the device flow", SCENE, async (page, t) => {
    const { login, run } = openTerminal(t, SERVER);
    const printed = await login(async (address) => {
      await page.goto(address);
      await page.getByRole("button", { name: "Continue" }).click();
      await signInAs(page, "otto");
      return undefined;
    });
    assert.match(printed, /Signed in as sso:otto with the role operate/);
    assert.match((await run("caller", "show")).stdout, /sso:otto/);
    await assert.rejects(run("audit", "list"), /needs the role `admin`/);
    assert.match((await run("logout")).stderr, /Signed out/);
    await assert.rejects(run("caller", "show"), /credentials are required/);
  });

  scene("the official MCP client finds the provider, and signs in", SCENE, signInWithMcpClient);

  test("a token with one thing wrong is refused for that reason", async () => {
    const { token } = provider;
    assert.equal((await ask(token())).name, "sso:ada");
    const withOtherSignature = token().replace(/[^.]+$/, token({ sub: "otto" }).split(".")[2] ?? "");
    /** @type {[string, number, RegExp][]} */
    const cases = [
      [token({ aud: "other" }), 401, /has the audience `other`, but --oidc-audience is `http/],
      [token({ aud: CLIENT }), 401, /has the audience `arsenal`/],
      [token({ nonce: "of a browser" }), 401, /is an ID token/],
      [token({ aud: [CLIENT, `${SERVER}/mcp`] }), 401, /may be an ID token/],
      [token({ aud: undefined }), 401, /`aud`/],
      [token({ iss: `${provider.issuer}/other` }), 401, /has the issuer `.*\/other`, but --oidc-issuer is/],
      [token({}, "RS512"), 401, /has the algorithm `RS512`, but --oidc-algorithm is `RS256`/],
      [token({}, "HS256"), 401, /algorithm/],
      [token({}, "none"), 401, /algorithm/],
      [token({ exp: Math.floor(Date.now() / 1000) - 60 }), 401, /has expired/],
      [withOtherSignature, 401, /not signed with a key/],
      [token({ groups: ["staff"] }), 403, /in no group/],
    ];
    for (const [wrong, status, reason] of cases) {
      const answer = await ask(wrong);
      assert.equal(answer.status, status, String(reason));
      assert.match(answer.detail, reason);
    }
  });

  scene("after a rotation, the new key counts and the old one does not", SCENE, async (page) => {
    const old = provider.token();
    assert.equal((await ask(old)).status, 200);
    provider.rotate();
    await enter(page, "ada");
    await page.locator("button.who", { hasText: "ada" }).waitFor();
    assert.equal((await ask(provider.token())).status, 200);
    assert.match((await ask(old)).detail, /not signed with a key/);
  });

  scene("without the provider, tokens work, also after a restart", SCENE, async (page, t) => {
    provider.stop();
    const pasteNothing = async () => " ";
    await assert.rejects(openTerminal(t, SERVER).login(pasteNothing), /The identity provider cannot be reached/);
    const create = async () => (await ask(node.token, "/api/v1/access/tokens/spare", { role: "admin" })).token;
    const named = await until("the node creates a token", create);
    for (const token of [named, node.token, provider.token()]) assert.equal((await ask(token)).status, 200);
    await node.kill();
    await node.start();
    for (const token of [named, node.token]) assert.equal((await ask(token)).status, 200);
    await openDialog(page);
    await signOn(page).click();
    await page.getByText("named tokens and the token file work without it").waitFor();
    await openDialog(page);
    await page.getByRole("dialog").getByLabel("Token").fill(named);
    await page.keyboard.press("Enter");
    await page.locator("main").getByText(/is up/).first().waitFor();
  });
});

describe("single sign-on at a provider that demands a client secret", () => {
  /** @type {Awaited<ReturnType<typeof startProvider>>} */
  let provider;
  /** @type {Awaited<ReturnType<typeof startService>>} */
  let node;
  let folder = "";
  before(async () => {
    const secret = "a secret: with + and %";
    folder = mkdtempSync(join(tmpdir(), "arsenal-secret-"));
    writeFileSync(join(folder, "secret"), `${secret}\n`, { mode: 0o600 });
    provider = await startProvider(PORTS.provider, SERVER, secret);
    node = await startNode(provider.issuer, "--oidc-client-secret-file", join(folder, "secret"));
  });
  after(async () => {
    provider?.stop();
    await node?.stop();
    rmSync(folder, { recursive: true });
  });

  scene("the dashboard signs in", SCENE, async (page) => {
    await enter(page, "ada");
    await page.locator("button.who", { hasText: "ada" }).waitFor();
  });

  scene("the command line signs in with a code from the browser", SCENE, async (page, t) => {
    const { login, run } = openTerminal(t, SERVER);
    const printed = await login(async (address) => {
      await page.goto(address);
      await signInAs(page, "otto");
      return loginCodeIn(await page.getByText("paste this code").innerText());
    });
    assert.match(printed, /Signed in as sso:otto with the role operate/);
    assert.match((await run("caller", "show")).stdout, /sso:otto/);
    assert.equal((await page.goto(`${SERVER}/api/v1/caller`))?.status(), 401, "the browser is not signed in");
  });

  scene("the official MCP client signs in, with a client of its own", SCENE, signInWithMcpClient);
});

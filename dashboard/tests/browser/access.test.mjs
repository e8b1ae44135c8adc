// The page Tokens, the audit, and the dashboard of a caller with a named token.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { program } from "./cluster.mjs";
import { cluster, findBarriers, says, scene, unlock } from "./stage.mjs";

/** @typedef {import("playwright-core").Page} Page */

const TOKENS = "/api/v1/access/tokens";

/** @param {Page | import("playwright-core").Locator} within @param {string} name */
const press = (within, name) => within.getByRole("button", { name, exact: true }).click();

/** @param {Page} page */
async function checkBarriers(page) {
  for (const scheme of /** @type {const} */ (["light", "dark"])) assert.deepEqual(await findBarriers(page, scheme), []);
}

/** Creates a token, and signs in with it. @param {Page} page @param {string} name @param {object} grant */
async function signInWith(page, name, grant) {
  const { token } = await cluster.call("POST", `${TOKENS}/${name}`, grant);
  await press(page.locator("body > header"), "Sign in");
  await page.getByRole("dialog").getByLabel("Token").fill(token);
  await page.keyboard.press("Enter");
  await page.locator("button.who", { hasText: name }).waitFor();
}

scene("a token is real, shown once, and revoked", { at: "#/tokens?simulated=", isSignedIn: true }, async (page) => {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.getByText("changes here are real").waitFor();
  await press(page, "New token");
  const form = page.getByRole("group", { name: "New token" });
  await form.getByLabel("Name").fill("Grace");
  await form.getByLabel("Role").selectOption({ label: "operate" });
  await form.getByText("May also change").waitFor();
  await form.locator(".add").click();
  await form.locator(".row input").fill("trace");
  await press(form, "Create");
  await form.getByText("Controls are locked").waitFor();
  await unlock(page);
  await press(form, "Create");
  await form.locator(".wrong").getByText("a-z").waitFor();
  await checkBarriers(page);
  await form.getByLabel("Name").fill("grace");
  await press(form, "Create");

  await press(page, "Copy the token");
  await page.getByText("Copied", { exact: true }).waitFor();
  const token = await page.evaluate(() => navigator.clipboard.readText());
  const use = async () =>
    (await fetch(`${cluster.url}/api/v1/traces`, { headers: { Authorization: `Bearer ${token}` } })).status;
  assert.equal(await use(), 200);
  const row = page.getByRole("row", { name: /^grace operate trace/ });
  await row.waitFor();
  await checkBarriers(page);
  const kept = await page.evaluate(() => JSON.stringify([location.href, history.state, localStorage, sessionStorage]));
  await press(page, "Done");
  assert.ok(!(kept + (await page.content())).includes(token));

  await press(row, "Revoke");
  await row.getByText("stop working at once").waitFor();
  assert.equal(await use(), 200);
  await press(row, "Revoke");
  await row.getByRole("cell", { name: "revoked" }).waitFor();
  await row.getByText(/s ago/).waitFor();
  assert.equal(await use(), 401);
  await press(page, "Valid");
  await row.waitFor({ state: "detached" });
});

scene("the audit is searched, paged and verified", { at: "#/events", isSignedIn: true }, async (page) => {
  await cluster.call("POST", "/api/v1/simulation", { node_count: 1 });
  try {
    await cluster.call("POST", "/api/v1/cluster/sandboxes", { name: "audited", children: [] }, "simulated");
  } finally {
    await cluster.call("DELETE", "/api/v1/simulation");
  }
  const { pid } = await cluster.call("POST", "/api/v1/processes", { blueprint: "counter" });
  const path = `/api/v1/processes/${pid}/message`;
  for (let sent = 0; sent < 102; sent++) await cluster.call("POST", path, { message: "get", mode: "call" });
  await cluster.call("DELETE", `/api/v1/processes/${pid}`);

  await page.locator("#rail").getByRole("link", { name: "Audit" }).click();
  const search = page.getByLabel("Any text");
  await search.fill(path);
  await search.press("Enter");
  await page.locator("table:not([data-old])").waitFor();
  await press(page, "Next");
  await page.getByText("101–102").waitFor();
  await search.fill("audited");
  await search.press("Enter");
  await press(page.getByRole("row", { name: /sandbox\.create simulated.*"name":"audited"/ }), "Details");
  await page.getByLabel("The whole entry").getByText("request_id").waitFor();
  await press(page, "Verify");
  await page.getByText("none was changed or removed").waitFor();
  await checkBarriers(page);
  await press(page, "Refusals");
  await page.getByText("No entry matches").waitFor();
});

scene(
  "the commands that verify the audit work as they are copied",
  { at: "#/events?view=audit", isSignedIn: true },
  async (page) => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    const env = {
      PATH: `${dirname(program)}:${process.env.PATH}`,
      TOKEN: cluster.token,
      ARSENAL_TOKEN_FILE: cluster.tokenFile,
      ARSENAL_OUTPUT: "json",
    };
    await press(page, "Copy as command");
    for (const name of ["arsenal", "curl"]) {
      await press(page.locator(".commands"), name);
      await press(page.locator(".command", { hasText: new RegExp(`^${name} `) }), "Copy");
      await page.getByText("Copied", { exact: true }).waitFor();
      const command = await page.evaluate(() => navigator.clipboard.readText());
      const { stdout } = await promisify(execFile)("sh", ["-c", command], { env });
      assert.match(stdout, /"intact": ?true/, command);
    }
  },
);

scene("the audit shows all digits of a large number", { at: "healthz", isSignedIn: true }, async (page) => {
  /** The body is text, because a number of JavaScript cannot hold the argument. @param {string} start */
  const startCounter = async (start) => {
    const headers = { "Arsenal-Csrf": "1", "Content-Type": "application/json" };
    const body = `{"blueprint":"counter","arguments":{"start":${start}}}`;
    const send = async (/** @type {object} */ request) => (await fetch("/api/v1/processes", request)).json();
    const { pid } = await page.evaluate(send, { method: "POST", headers, body });
    await cluster.call("DELETE", `/api/v1/processes/${pid}`);
  };
  await startCounter("9007199254740993");
  await page.goto("/#/events?view=audit&operation=process.start");
  await press(page.getByRole("row", { name: /"start":9007199254740993/ }), "Details");
  await page.getByLabel("The whole entry").getByText("9007199254740993").waitFor();
  // This entry arrives as a change of the answer.
  await startCounter("9007199254740995");
  await page.getByRole("row", { name: /"start":9007199254740995/ }).waitFor();
});

scene("the audit of a program without a cluster has no mode", { at: "healthz", isSignedIn: true }, async (page) => {
  await page.route("**/docs/index.json", async (route) => {
    const json = await (await route.fetch()).json();
    await route.fulfill({ json: { ...json, has_cluster: false } });
  });
  await page.goto("/#/events?view=audit&kind=sign_in");
  await page.getByRole("button", { name: "Details" }).first().click();
  const entry = await page.getByLabel("The whole entry").innerText();
  assert.match(entry, /"outcome"/);
  assert.doesNotMatch(entry, /"mode"/);
});

scene("the audit names silent nodes and broken chains", { at: "healthz", isSignedIn: true }, async (page) => {
  await page.routeWebSocket(/live/, (socket) => socket.close());
  await page.route(/v1\/access\/audit/, async (route) => {
    const isCheck = route.request().url().endsWith("verification");
    const broken = {
      node: "b",
      kind: "change",
      intact: false,
      entries: 9,
      omitted: 0,
      problems: ["line 7 is missing"],
    };
    const failures = [{ node: "c", code: "distributed_timeout", ran: "unknown", detail: "no answer" }];
    await route.fulfill({ json: { data: { items: isCheck ? [broken] : [] }, failures } });
  });
  await page.goto("/#/events?view=audit");
  await press(page, "Verify");
  for (const text of [
    "c did not answer",
    "not intact",
    "Changes on b: line 7 is missing",
    "The log of c could not be checked",
  ])
    await page.getByText(text).waitFor();
});

scene("a monitor sees all pages without a refusal, until its token is revoked", {}, async (page) => {
  const { pid } = await cluster.call("POST", "/api/v1/processes", { blueprint: "counter" });
  await signInWith(page, "wall", { role: "monitor" });
  const shown = {
    cluster: /3 nodes/,
    health: /Waiting messages/,
    [`actors?actor=${pid}`]: /arguments withheld/,
    supervision: /demo/,
    registry: /Values are withheld/,
    traces: /trace/i,
    lab: /demo/,
    operations: /resolve_partition/,
    events: /token\.create/,
    "events?view=audit": /needs the role “admin”/,
    profiles: /where the time goes/,
    tokens: /needs the role “operate”.*“monitor”/,
  };
  for (const [at, text] of Object.entries(shown)) {
    await page.goto(`/#/${at}`);
    await page.locator("#middle").getByText(text).filter({ visible: true }).first().waitFor();
  }
  await page.locator("button.who").click();
  await page.getByText("Role: monitor").waitFor();
  assert.deepEqual((await cluster.call("GET", "/api/v1/access/audit?kind=refusal&by=token:wall")).data.items, []);
  await cluster.call("DELETE", `/api/v1/processes/${pid}`);
  await cluster.call("DELETE", `${TOKENS}/wall`);
  await page.getByRole("dialog").getByText("Your session has ended").waitFor();
});

scene("an operator is not offered the role admin for a new token", { at: "#/tokens" }, async (page) => {
  await signInWith(page, "deputy", { role: "operate" });
  await press(page, "New token");
  const role = page.getByRole("group", { name: "New token" }).locator('[data-name="role"]');
  await role.waitFor();
  assert.deepEqual(await role.getByRole("button").allInnerTexts(), ["monitor", "read", "operate"]);
});

scene("the command of an empty form has a placeholder", { at: "#/tokens", isSignedIn: true }, async (page) => {
  await press(page, "New token");
  const form = page.getByRole("group", { name: "New token" });
  await press(form, "Copy as command");
  await form.locator(".command", { hasText: "token create NAME " }).waitFor();
});

scene("a token with scopes is told what it lacks", { at: "#/tokens" }, async (page) => {
  await signInWith(page, "narrow", { role: "admin", scopes: ["audit", "trace.list"] });
  await page.getByText("needs the scope “token.list”").waitFor();
  await says(page, "Your token may not read the state");
  await page.locator("button.who").click();
  await page.getByText("Scopes: audit, trace.list").waitFor();
  await press(page, "Sign out");
  await says(page, "All 3 nodes are up");
});

scene("a page and operations of the program replace those with their names", { at: "healthz" }, async (page) => {
  await page.route("**/docs/index.json", async (route) => {
    const json = await (await route.fetch()).json();
    for (const row of json.operations) row.is_own ||= row.name.startsWith("audit.");
    await route.fulfill({ json });
  });
  await page.route("**/own.js", (route) =>
    route.fulfill({ contentType: "text/javascript", body: 'export default () => "12 coins";' }),
  );
  await page.route(`${cluster.url}/`, async (route) => {
    const pages = JSON.stringify([{ name: "tokens", title: "Coins", module: "own.js" }]);
    const body = (await (await route.fetch()).text()).replace(/(?<="arsenal-pages" content=)"[^"]*"/, `'${pages}'`);
    await route.fulfill({ contentType: "text/html", body });
  });
  await page.goto("/#/tokens");
  await page.getByText("12 coins").waitFor();
  assert.deepEqual(await page.locator('#rail [href="#/tokens"]').allInnerTexts(), ["Coins"]);
  await page.goto("/#/events?view=audit");
  await page.getByText("operations of its own with the tag audit").waitFor();
});

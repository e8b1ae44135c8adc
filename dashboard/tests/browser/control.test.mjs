// Operating a cluster, and the permissions for it.
import assert from "node:assert/strict";
import { until } from "./cluster.mjs";
import { cluster, hasGreeting, scene, unlock } from "./stage.mjs";

/** The id of an actor of this type. @param {string} type @returns {Promise<string>} */
async function actorOf(type) {
  const { data } = await cluster.call("GET", `/api/v1/cluster/processes?type=${type}&limit=1`);
  return data.items[0]?.pid ?? assert.fail(`there is no ${type}`);
}

/** The current value of a counter. @param {string} pid */
const countOf = async (pid) =>
  (await cluster.call("POST", `/api/v1/processes/${pid}/message`, { message: "get", mode: "call" })).reply;

scene("a message sent from its form arrives", { isSignedIn: true }, async (page) => {
  const pid = await actorOf("Counter");
  const before = await countOf(pid);
  await unlock(page);
  await page.goto(`/#/actors?actor=${pid}`);
  const drawer = page.getByRole("complementary", { name: /^Actor / });
  const form = drawer.locator(".message");
  await form.getByRole("combobox").first().selectOption("add");
  await form.getByRole("textbox").or(form.getByRole("spinbutton")).first().fill("5");
  await drawer.getByRole("button", { name: "Send", exact: true }).click();
  await drawer.getByText(/^Sent/).waitFor();
  assert.equal(await countOf(pid), before + 5);
});

scene("a node leaves only after a confirmation that says so", { isSignedIn: true }, async (page) => {
  await unlock(page);
  await page.goto("/#/cluster?node=c");
  await page.getByRole("button", { name: "Leave the cluster", exact: true }).click();
  await page.getByText("Node c leaves the cluster.").waitFor();
  await page.getByRole("button", { name: "Cancel", exact: true }).click();
});

scene("without the role, a control is locked and states the reason", {}, async (page) => {
  const pid = await actorOf("Counter");
  await page.goto(`/#/actors?actor=${pid}`);
  const drawer = page.getByRole("complementary", { name: /^Actor / });
  await drawer.getByRole("button", { name: "Kill", exact: true }).click();
  await drawer.getByText("Sign in to make changes").first().waitFor();
  await cluster.call("GET", `/api/v1/processes/${pid}`);
});

scene("signing in with the token, and out again", {}, async (page) => {
  const header = page.locator("header").first();
  await header.getByRole("button", { name: "Sign in" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Token").fill("not the token");
  await dialog.getByRole("button", { name: "Sign in" }).click();
  await dialog.getByRole("alert").waitFor();
  await dialog.getByLabel("Token").fill(cluster.token);
  await dialog.getByRole("button", { name: "Sign in" }).click();
  await dialog.waitFor({ state: "hidden" });
  const cookies = await page.context().cookies();
  assert.ok(cookies.length > 0 && cookies.every(({ httpOnly, sameSite }) => httpOnly && sameSite === "Strict"));
  await page.reload();
  await header.locator(".who").click();
  await page.getByRole("button", { name: "Sign out" }).click();
  await header.getByRole("button", { name: "Sign in" }).waitFor();
  assert.deepEqual(await page.context().cookies(), []);
});

scene("a URL with a code signs in once, and the code is removed from it", {}, async (page) => {
  const { code } = await cluster.call("POST", "/-/session/codes");
  const header = page.locator("header").first();
  await page.goto("about:blank");
  await page.goto(`/#/now?sign-in=${encodeURIComponent(code)}`);
  await header.locator(".who").getByText("Sign in").waitFor({ state: "hidden" });
  assert.ok(!page.url().includes(code), page.url());
  await page.context().clearCookies();
  await page.goto("about:blank");
  await page.goto(`/#/now?sign-in=${encodeURIComponent(code)}`);
  await page.getByRole("dialog").getByText("The sign-in link did not work").waitFor();
});

scene(
  "an operation of a user's crate has a form, and runs from it",
  {
    at: "#/operations?operation=greeting.create",
    skip: !hasGreeting && "needs the program of examples/custom-operation",
  },
  async (page) => {
    const form = page.locator("main form");
    await form.getByRole("textbox", { name: /name/i }).fill("Ada");
    await form.getByRole("button", { name: "Run", exact: true }).click();
    await page.locator("main").getByText("Hello, Ada!").first().waitFor();
  },
);

scene(
  "copying the command of an operation does not run it",
  { at: "#/operations?operation=cluster.connections" },
  async (page) => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    const call = page.getByRole("region", { name: "The call" });
    await call.getByRole("button", { name: "Copy" }).click();
    await call.getByText("Copied").waitFor();
    assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^curl .*connections/);
    await page.getByRole("button", { name: /^Runs/ }).click();
    await page.getByText("Nothing has been run in this tab yet.").waitFor();
  },
);

scene("a form sends the values that it shows", { at: "#/operations" }, async (page) => {
  await page.locator("main form").waitFor();
  const sent = await page.evaluate(async () => {
    const app = /** @type {HTMLScriptElement} */ (document.querySelector("script[type=module]")).src;
    const { fields } = await import(app.replace("app.js", "schema.js"));
    const { parseExactly } = await import(app.replace("app.js", "shapes.js"));
    const text = { type: "string" };
    const form = (/** @type {string} */ name) => ({ type: "object", properties: { [name]: text }, required: [name] });
    const properties = {
      on: { oneOf: [form("type"), form("process")] },
      only: { enum: ["one"] },
      flags: { type: "array", items: { type: "boolean" } },
      pair: { type: "array", prefixItems: [{ type: "integer" }, { type: "integer" }] },
      labels: { type: "object", additionalProperties: text },
      id: { type: "integer" },
    };
    const builtForm = fields({ type: "object", properties, required: Object.keys(properties) }, {});
    const values = ["{}", '{"flags":[true],"pair":[null,3],"labels":{"a":""},"id":9007199254740993}'];
    return values.map((given) => {
      builtForm.fill(parseExactly(given));
      return JSON.stringify(builtForm.value());
    });
  });
  const first = `"on":{"type":""},"only":"one"`;
  assert.deepEqual(sent, [
    `{${first},"flags":[],"pair":[null,null],"labels":{}}`,
    `{${first},"flags":[true],"pair":[null,3],"labels":{"a":""},"id":9007199254740993}`,
  ]);
});

scene(
  "a click on a column sorts, although rows keep their places under the pointer",
  { at: "#/actors" },
  async (page) => {
    for (const order of ["desc", "asc"]) {
      await page.getByRole("button", { name: /^Age/ }).click();
      const { data } = await cluster.call("GET", `/api/v1/cluster/processes?sort=age&order=${order}&limit=1`);
      await page.locator(`.actors table > tbody:nth-of-type(1) a[href*="actor=${data.items[0].pid}"]`).waitFor();
    }
  },
);

scene("the keyboard focus moves into an actor's drawer, and back", { at: "#/actors" }, async (page) => {
  const row = page.locator(".actors a[data-row]").first();
  const drawer = page.getByRole("complementary", { name: /^Actor / });
  const hasFocus = (/** @type {import("./stage.mjs").Locator} */ locator) =>
    until("the element has the focus", () => locator.evaluate((element) => element === document.activeElement));
  await row.focus();
  await page.keyboard.press("Enter");
  await hasFocus(drawer);
  await page.keyboard.press("Escape");
  await hasFocus(row);
});

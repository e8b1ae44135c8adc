// The page `/docs`, of a cluster and of a service without one.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { dirname, join } from "node:path";
import { after } from "node:test";
import { promisify } from "node:util";
import { startCluster } from "./cluster.mjs";
import { shop, startProxy, startService } from "./service.mjs";
import { cluster, findBarriers, hasGreeting, scene } from "./stage.mjs";

/** @typedef {import("playwright-core").Page} Page */

const service = await startService();
after(service.stop);
const DOCS = { at: "docs/" };

/** @param {Page} page @param {string} name */
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
/** @param {Page} page @param {string} name */
const heading = (page, name) => page.getByRole("heading", { level: 1, name, exact: true }).waitFor();
/** @param {Page} page @param {string | RegExp} text */
const answered = (page, text) => page.locator(".answer").getByText(text).first().waitFor();

/** Opens an operation of the service with this input. @param {Page} page @param {string} name @param {object} values */
async function open(page, name, values = {}) {
  await page.goto(`${service.url}/docs/#/operations/${name}?with=${encodeURIComponent(JSON.stringify(values))}`);
  await heading(page, name);
}

/** @param {Page} page @param {string} token */
async function giveToken(page, token = service.token) {
  await page.getByRole("dialog").getByLabel("Token").fill(token);
  await page.keyboard.press("Enter");
}

scene("/docs: an operation is found, read and sent, and a violation is at its field", DOCS, async (page) => {
  await page.goto(`${service.url}/docs`);
  await heading(page, "item.create");
  await page.keyboard.press("/");
  await page.keyboard.type("lists items");
  await page.keyboard.press("Enter");
  await heading(page, "item.list");
  await page.getByText("1 to 100", { exact: true }).waitFor();
  await page.getByRole("region", { name: "Response" }).getByRole("link", { name: "Item", exact: true }).click();
  await heading(page, "Item");
  assert.equal(new URL(page.url()).hash, "#/types/Item");
  await page.getByText("2 fields").click();
  await page.getByText("The amount in the smallest unit.").waitFor();
  await page.goBack();
  await heading(page, "item.list");

  const limit = page.getByRole("textbox", { name: "limit" });
  await limit.fill("0");
  await press(page, "Run");
  await page.locator(".field", { has: limit }).locator(".wrong", { hasText: "1 to 100" }).waitFor();
  await limit.and(page.locator(":focus[aria-invalid=true]")).waitFor();

  await open(page, "item.inspect");
  await page.getByRole("region", { name: "Errors" }).getByText("There is no item with this name.").waitFor();
});

scene("/docs: a change asks for the token, and is sent after the sign-in", DOCS, async (page) => {
  await open(page, "item.create", { name: "<b>Tea</b>", cents: 250 });
  await press(page, "Run");
  await giveToken(page, "not the token");
  await page.getByRole("dialog").getByRole("alert").waitFor();
  await giveToken(page);
  await answered(page, "201");
  await press(page, "Dry run");
  await answered(page, "It would run");
  assert.doesNotMatch(await page.locator("body").innerText(), /node|cluster|simulat/i);

  await open(page, "item.list");
  await page.reload();
  await press(page, "Run");
  await page.getByRole("row", { name: /^<b>Tea<\/b> .*250/ }).waitFor();
  await press(page, "JSON");
  await answered(page, '"cents"');
  await press(page, "Sign out");
  await page.getByRole("button", { name: "Sign in" }).waitFor();
  assert.deepEqual(await page.context().cookies(), []);
});

scene(
  "/docs: it follows the sign-in and the sign-out of the dashboard",
  { ...DOCS, isSignedIn: true },
  async (page) => {
    await page.getByRole("button", { name: "Sign out" }).waitFor();
    await page.request.delete("/-/session", { headers: { "Arsenal-Csrf": "1" } });
    await page.reload();
    await page.getByRole("button", { name: "Sign in" }).waitFor();
  },
);

scene("/docs: a duration is typed with its unit, and the command of the operation takes it", DOCS, async (page) => {
  const { pid } = await cluster.call("POST", "/api/v1/processes", { blueprint: "counter", arguments: { start: 4711 } });
  try {
    await page.goto("/docs/#/operations/process.state");
    await page.locator("article > .sheet > header").getByText("arsenal actor state").waitFor();
    await page.getByRole("textbox", { name: "Actor id" }).fill(pid);
    await page.getByRole("textbox", { name: "Time limit" }).fill("20s");
    await page.locator(".field", { hasText: "1ms to 30s" }).getByText("timeout_ms").waitFor();
    const code = page.getByRole("group", { name: "Code" });
    await code.getByText("timeout_ms=20000").waitFor();
    await press(page, "Command");
    await code.getByText("--time-limit").waitFor();
    const env = { PATH: `${dirname(shop)}:${process.env.PATH}`, ARSENAL_TOKEN_FILE: cluster.tokenFile };
    const { stdout } = await promisify(execFile)("sh", ["-c", (await code.textContent()) ?? ""], { env });
    assert.match(stdout, /4,?711/);
  } finally {
    await cluster.call("DELETE", `/api/v1/processes/${pid}`);
  }
});

scene("/docs: an address with a code signs in once, and the code is removed from it", DOCS, async (page) => {
  const headers = { Authorization: `Bearer ${service.token}` };
  const { code } = await (await fetch(`${service.url}/-/session/codes`, { method: "POST", headers })).json();
  await page.goto(`${service.url}/docs/#sign-in=${code}`);
  await page.getByRole("button", { name: "Sign out" }).waitFor();
  assert.ok(!page.url().includes(code), page.url());
  await page.goto(`${service.url}/docs/#sign-in=${code}`);
  await page.getByRole("dialog").getByText("The sign-in link did not work").waitFor();
});

scene("/docs: the calls for a shell reach a name with any characters", DOCS, async (page) => {
  const env = {
    PATH: `${dirname(shop)}:${process.env.PATH}`,
    TOKEN: service.token,
    ARSENAL_TOKEN_FILE: service.tokenFile,
    ARSENAL_OUTPUT: "json",
  };
  /** @param {string} language @param {string} operation @param {object} values */
  const call = async (language, operation, values) => {
    await open(page, operation, values);
    await press(page, language);
    const code = await page.getByRole("group", { name: "Code" }).textContent();
    return JSON.parse((await promisify(execFile)("sh", ["-c", code ?? ""], { env })).stdout);
  };
  for (const language of ["curl", "Command"]) {
    const [name, tags] = [`-${language} #?/%41@ '"$x\\`, ["a,b", "[c"]];
    await call(language, "item.create", { name, cents: 1, tags });
    const item = await call(language, "item.inspect", { name });
    assert.deepEqual([item.name, item.tags], [name, tags]);
    await press(page, "Run");
    await answered(page, JSON.stringify(name));
  }
  // Another operation has the path `/api/v1/items/total`.
  await call("curl", "item.create", { name: "total", cents: 1 });
  for (const language of ["curl", "Command"])
    assert.equal((await call(language, "item.inspect", { name: "total" })).name, "total", language);
  await press(page, "Run");
  await answered(page, '"total"');
});

scene("/docs: a long operation succeeds, fails, is cancelled, and is lost with its server", DOCS, async (page) => {
  await open(page, "stock.count", { steps: 3, step_ms: 1 });
  await press(page, "Run");
  await giveToken(page);
  await answered(page, "Succeeded");
  await answered(page, '{ "steps": 3 }');

  await open(page, "stock.count", { steps: 3, step_ms: 1, fails_at: 1 });
  await press(page, "Run");
  await answered(page, "lost count at 1");

  await open(page, "stock.count", { steps: 90_000 });
  await press(page, "Run");
  await answered(page, /^[1-9]\d* of 90,000/);
  await answered(page, "counting");
  assert.ok(Number(await page.getByRole("progressbar").getAttribute("value")) > 0);
  await press(page, "Cancel");
  await answered(page, /Cancelled .* with a partial result/);

  await press(page, "Run");
  await answered(page, "counting");
  await service.kill();
  await page.locator(".answer").getByRole("alert").waitFor();
  await service.start();
  await answered(page, /Lost.*unknown whether the operation ran/);
});

scene(
  "/docs: a run on another node is cancelled, and is lost with that node",
  { ...DOCS, ms: 120_000 },
  async (page) => {
    const nodes = await startCluster({ http: 4550, listen: 7550, program: join(dirname(shop), "arsenal-under-test") });
    try {
      const input = encodeURIComponent(JSON.stringify({ node: "b", steps: 90_000 }));
      await page.goto(`${nodes.url}/docs/#/operations/slow.count?with=${input}`);
      await press(page, "Run");
      await giveToken(page, nodes.token);
      await answered(page, "counting on node b");
      await press(page, "Cancel");
      await answered(page, /Cancelled .* with a partial result/);

      await press(page, "Run");
      await answered(page, "counting on node b");
      nodes.kill("b");
      await answered(page, /Lost.*unknown whether the operation ran/);

      await page.goto(`${nodes.url}/docs/#/operations/cluster.activity`);
      await heading(page, "cluster.activity");
      await press(page, "Follow");
      await answered(page, "Events of node b are missing");
    } finally {
      await nodes.stop();
    }
  },
);

scene("/docs: a stream shows its events until it is stopped", DOCS, async (page) => {
  await open(page, "stock.watch");
  await press(page, "Follow");
  await page.locator(".stream .json-view").getByText("2", { exact: true }).waitFor();
  await press(page, "Stop");
  await answered(page, /events; stopped/);
});

scene("/docs: a stream that changes something has a dry run, and gets its headers", DOCS, async (page) => {
  await open(page, "stock.take", { "x-pieces": ["a", "Łódź"] });
  await press(page, "Dry run");
  await giveToken(page);
  await answered(page, "It would run");
  await press(page, "Follow");
  await answered(page, "2 events; the stream has ended");
  await answered(page, '"Łódź"');

  const pieces = ["--x-pieces", "a", "--x-pieces", "Łódź", "--server", service.url];
  const env = { ARSENAL_TOKEN_FILE: service.tokenFile };
  const take = (/** @type {string[]} */ ...flags) =>
    promisify(execFile)(shop, ["stock", "take", ...pieces, ...flags], { env });
  assert.equal((await take()).stdout, "a\nŁódź\n");
  assert.match((await take("--dry-run")).stderr, /nothing ran/);
});

scene("/docs: under a prefix and without sessions, the token is asked for and stays in memory", DOCS, async (page) => {
  const proxy = await startProxy(service.url);
  try {
    await page.goto(`${proxy.url}/docs`);
    await giveToken(page);
    await page.getByRole("textbox", { name: "cents" }).fill("5");
    await page.getByRole("textbox", { name: "name" }).fill("Salt");
    await page.getByText(`${proxy.url}/api/v1/items`).waitFor();
    await press(page, "Run");
    await answered(page, "201");
    await press(page, "Types");
    await page.getByRole("navigation").getByRole("link", { name: "Currency" }).click();
    await page.getByText("Dollars of the United States.").waitFor();
    assert.deepEqual(proxy.strays, []);
    await page.reload();
    await page.getByRole("dialog").getByText("The admin token is in the file").waitFor();
  } finally {
    proxy.stop();
  }
});

scene("/docs: each operation of a cluster opens, and its own come first", { ...DOCS, ms: 180_000 }, async (page) => {
  await heading(page, hasGreeting ? "greeting.create" : "cluster.status");
  const failed = await page.evaluate(async () => {
    const failed = [];
    for (const { hash } of document.querySelectorAll(/** @type {"a"} */ ("nav a"))) {
      const name = hash.split("/")[2];
      location.hash = hash;
      const isOpen = () => document.querySelector("article h1")?.textContent === name;
      for (let tries = 0; tries < 2000 && !isOpen(); tries++) await new Promise((done) => setTimeout(done, 5));
      for (const each of document.querySelectorAll(/** @type {"button"} */ ("article :is(summary, .tabs button)"))) {
        each.click();
        await Promise.resolve();
      }
      if (!isOpen() || /undefined|\[object /.test(document.querySelector("article")?.textContent ?? ""))
        failed.push(name);
    }
    return failed;
  });
  assert.deepEqual(failed, []);
});

scene("/docs: axe-core finds no barriers in light and dark, wide and on a phone", DOCS, async (page) => {
  const check = async () => {
    for (const scheme of /** @type {const} */ (["light", "dark"]))
      assert.equal((await findBarriers(page, scheme)).join("\n"), "", `${scheme}, ${page.url()}`);
    const isWider = await page.locator("article").evaluate((article) => article.scrollWidth > article.clientWidth);
    assert.ok(!isWider, "the page scrolls sideways");
  };
  await open(page, "item.create", { name: "Rice", cents: 1 });
  await press(page, "Run");
  await page.getByRole("dialog").waitFor();
  await check();
  await giveToken(page);
  await answered(page, "201");
  await check();
  await page.setViewportSize({ width: 360, height: 740 });
  await page.getByRole("link", { name: "All operations" }).click();
  await check();
  await page.getByRole("link", { name: "list GET" }).first().click();
  await press(page, "Run");
  await page.getByRole("table").waitFor();
  await check();
});

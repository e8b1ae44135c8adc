// How soon pages show a change. These tests measure time, so no others run beside them.
import assert from "node:assert/strict";
import { dirname, join } from "node:path";
import { PATIENCE, program, until } from "./cluster.mjs";
import { startService } from "./service.mjs";
import { cluster, hasGreeting, SOON, says, scene } from "./stage.mjs";

/** Maximum time in ms between a change in the cluster and its display. */
const SHOWN_MS = 1000;

scene("a killed node is shown as soon as the cluster detects it", {}, async (page) => {
  await says(page, "All 3 nodes are up");
  const start = cluster.kill("c");
  /** @param {string} what @param {() => Promise<boolean>} look */
  const when = async (what, look) => {
    await until(what, look, SOON);
    return Date.now();
  };
  const [known, shown] = await Promise.all([
    when("the cluster reports that c is down", async () => {
      const { nodes } = await cluster.call("GET", "/api/v1/cluster/topology");
      return nodes.some((/** @type {any} */ { name, status }) => name === "c" && status === "down");
    }),
    when("the page shows that c is down", () => page.locator("main").getByText("Node c is down").first().isVisible()),
  ]);
  await says(page, "Node c is down");
  await start();
  await says(page, "All 3 nodes are up");
  assert.ok(shown - known < SHOWN_MS, `it was shown ${shown - known} ms after the cluster had detected it`);
});

/** The same for operations, from the start or the end of their node. */
const OFFERED_MS = 2000 * PATIENCE;
const skip = !hasGreeting && "needs the program of examples/custom-operation";

scene("the operation of a joining node appears, is called, and goes", { at: "docs/", skip }, async (page, t) => {
  const serve = (/** @type {string} */ name, /** @type {number} */ port) => [
    "serve",
    "--name",
    name,
    "--listen",
    `127.0.0.1:${port}`,
    "--voters",
    "a",
  ];
  const a = await startService({ file: join(dirname(program), "arsenal"), port: 4580, args: serve("a", 7580) });
  t.after(a.stop);
  const docs = await page.context().newPage();
  await page.goto(`${a.url}/#/operations?operation=process.list`);
  await docs.goto(`${a.url}/docs/#/operations/process.list`);
  const tabs = [page, docs].map((tab) => ({
    tab,
    row: tab.locator('[data-operation="greeting.create"]'),
    field: tab.locator("main form").getByRole("textbox", { name: /^name/i }),
  }));
  /** @param {"attached" | "detached"} state */
  const soon = async (state) => {
    const start = Date.now();
    await Promise.all(
      tabs.map(({ row }) => until(state, async () => (await row.count()) === Number(state === "attached"))),
    );
    t.diagnostic(`${state} after ${Date.now() - start} ms`);
    assert.ok(Date.now() - start < OFFERED_MS, `${state} after ${Date.now() - start} ms`);
  };
  for (const { field, row } of tabs) {
    await field.fill("half typed");
    assert.equal(await row.count(), 0);
  }

  const joining = ["--join", "127.0.0.1:7580", "--secret-file", join(dirname(a.tokenFile), "secret")];
  const d = await startService({ file: program, port: 4581, args: [...serve("d", 7581), ...joining] });
  t.after(d.stop);
  await soon("attached");
  for (const { tab, row, field } of tabs) {
    assert.equal(await tab.locator("input:focus").inputValue(), "half typed");
    await row.click();
    await tab.getByText("Only on d.").waitFor();
    await field.fill("Ada");
    await tab.getByRole("button", { name: "Run", exact: true }).click();
    await tab.locator(".answer").getByText("Hello, Ada!").first().waitFor();
  }

  await d.kill("SIGTERM");
  await soon("detached");
  for (const { tab, field } of tabs) {
    await tab.getByText("No node has this operation any more").waitFor();
    assert.equal(await field.inputValue(), "Ada");
  }
});

// The page Profiles, and the stacks of handlers that wait.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { until } from "./cluster.mjs";
import { cluster, findBarriers, scene, unlock } from "./stage.mjs";

/** A profile of two nodes, in which `hash` takes this share of node b. @param {string} title @param {number} hash */
async function keep(title, hash) {
  const names = ["a", "b", "Till", "pay", "hash", "<b>memcpy</b>"];
  const kinds = ["node", "node", "actor"];
  const frames = names.map((name, at) => ({ name, kind: kinds[at] ?? "function", is_own: at === 3 || at === 4 }));
  const stacks = [
    { frames: [0, 2, 3, 5], value: 100_000 },
    { frames: [1, 2, 3, 4], value: hash * 1000 },
    { frames: [1, 2, 3, 5], value: (100 - hash) * 1000 },
  ];
  const nodes = ["a", "b"].map((node) => ({ node, samples: 1000, incomplete: 0, lost: 0 }));
  const summary = {
    id: "",
    kind: "cpu",
    title,
    started_at: new Date().toISOString(),
    duration_ms: 1000,
    nodes,
    failures: [],
  };
  return (await cluster.call("POST", "/api/v1/cluster/profile-imports", { summary, frames, stacks })).id;
}

scene("a flame graph is zoomed, searched, split and compared with the keyboard", {}, async (page) => {
  const [, after] = [await keep("before", 20), await keep("after", 80)];
  await page.goto(`/#/profiles?profile=${after}`);
  const graph = page.getByRole("application");
  const says = (/** @type {RegExp} */ text) => page.locator(".flame [role=status]").getByText(text).waitFor();
  const press = async (/** @type {string[]} */ ...keys) => {
    for (const key of keys) await graph.press(key);
  };
  await says(/^all: 200 ms, 100.0 %/);
  await press("ArrowDown", "ArrowDown", "ArrowDown");
  await says(/^<b>memcpy<\/b>: 120 ms, 60.0 %/);
  await press("ArrowRight", "Enter");
  await page.locator('canvas[data-boxes="4"]').waitFor();
  await press("Escape", "ArrowDown", "ArrowDown", "ArrowDown", "ArrowRight", "c");
  await page.getByRole("button", { name: "callers of hash" }).waitFor();
  await press("ArrowDown", "ArrowDown");
  await says(/^pay: 80 ms, 40.0 %/);
  await press("Escape");
  await says(/^all: 200 ms/);

  await page.getByLabel("Find").fill("HASH");
  await page.getByText("40.0 % match").waitFor();
  await page.getByLabel("Nodes in the graph").selectOption("Split by node");
  await page.locator('canvas[data-boxes="10"]').waitFor();
  for (const scheme of /** @type {const} */ (["light", "dark"])) assert.deepEqual(await findBarriers(page, scheme), []);

  const baseline = page.getByLabel("Baseline");
  await baseline.selectOption(await baseline.getByRole("option", { name: /^Against before/ }).innerText());
  await page.getByText("rose from 10 % to 40 %").waitFor();
  await page.getByLabel("Nodes in the graph").selectOption("Only b");
  await baseline.selectOption("Against node a");
  await page.getByText("rose from 0 % to 80 %").waitFor();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "SVG" }).click(),
  ]);
  const svg = readFileSync(await download.path(), "utf8");
  const titles = await page.evaluate(
    (text) =>
      [...new DOMParser().parseFromString(text, "image/svg+xml").querySelectorAll("g > title")].map(
        (title) => title.textContent,
      ),
    svg,
  );
  assert.ok(titles.includes("<b>memcpy</b>: 20 %, against 100 %"), String(titles));

  // Folded stacks cannot hold the baseline, so they have only the chosen node.
  const [folded] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Folded" }).click(),
  ]);
  assert.equal(readFileSync(await folded.path(), "utf8"), "b;Till;pay;<b>memcpy</b> 20000\nb;Till;pay;hash 80000\n");
});

scene("a saved profile opens under the name of its file", { isSignedIn: true }, async (page) => {
  const saved = await cluster.call("GET", `/api/v1/cluster/profiles/${await keep("saved", 20)}/stacks`);
  delete saved.summary.title;
  await page.goto("/#/profiles");
  await unlock(page);
  const open = (/** @type {string} */ name, /** @type {string} */ text) =>
    page.getByLabel("Open a profile").setInputFiles({ name, mimeType: "application/json", buffer: Buffer.from(text) });
  await open("other.json", '{"a":1}');
  await page.getByText("other.json is not a profile").waitFor();
  await open("monday.json", `\uFEFF${JSON.stringify(saved)}`);
  await page.getByRole("heading", { name: "monday.json" }).waitFor();
});

scene(
  "a profile that the program cannot record has the reason in place of its button",
  { at: "#/profiles", isSignedIn: true },
  async (page) => {
    const record = page.getByRole("button", { name: "Record", exact: true });
    await page.getByRole("button", { name: "Memory" }).click();
    await page.locator(".obstacle").getByText("global_allocator").waitFor();
    assert.equal(await record.isVisible(), false);
    await page.getByRole("button", { name: "Waits" }).click();
    await record.waitFor();

    await page.goto(`/#/profiles?moment=${new Date().toISOString()}`);
    await page.locator(".obstacle").getByText("--always-profile").waitFor();
    assert.equal(await page.getByRole("button", { name: "Show what ran" }).isVisible(), false);
  },
);

scene("a stuck handler shows where it waits, and a profile of waits has it", { isSignedIn: true }, async (page) => {
  const { pid } = await cluster.call("POST", "/api/v1/processes", {
    blueprint: "stuck",
    arguments: { hang_ms: 600_000 },
  });
  try {
    await page.goto(`/#/now?actor=${pid}`);
    await page.locator(".drawer .stack").getByText("waits for a timer").waitFor();
    await page.locator("main .evidence").getByText("It waits for a timer").waitFor();
    await page.goto("/#/now");
    const stack = page.locator(".findings details:visible", { has: page.getByText("Stack", { exact: true }) }).first();
    await stack.getByText("Stack", { exact: true }).click();
    const functionName = await stack.locator("li code").first().boundingBox();
    assert.ok(functionName && functionName.width > functionName.height, "the name of a function runs down the page");
    await page.goto("/#/profiles?kind=waits&seconds=1&type=Stuck");
    await unlock(page);
    await page.getByRole("button", { name: "Record", exact: true }).click();
    await page.getByRole("row", { name: /100.0 %.*Stuck::handle timer/ }).waitFor();
  } finally {
    await cluster.call("DELETE", `/api/v1/processes/${pid}?mode=kill`);
    await until("the finding goes", async () =>
      (await cluster.call("GET", "/api/v1/cluster/findings")).findings.every(
        (/** @type {any} */ finding) => finding.code !== "stuck_handler",
      ),
    );
  }
});

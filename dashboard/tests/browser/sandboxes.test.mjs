// The life of a sandbox on the page Lab, from the form to its deletion.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { until } from "./cluster.mjs";
import { cluster, findBarriers, scene, unlock } from "./stage.mjs";

const SANDBOXES = "/api/v1/cluster/sandboxes";

/** The sandbox with this name, as the server reports it. @param {string} name */
const find = async (name) => {
  const { data } = await cluster.call("GET", `${SANDBOXES}?name=${encodeURIComponent(name)}`);
  return data.items.find((/** @type {any} */ each) => each.name === name);
};

scene(
  "a sandbox is created, scaled, paused, tested and deleted",
  { at: "#/lab", isSignedIn: true, ms: 120_000 },
  async (page) => {
    const name = "<b>shop</b> & more"; // names are text
    await unlock(page);
    await page.getByRole("button", { name: "New sandbox" }).click();
    const form = page.getByRole("group", { name: "New sandbox" });
    await form.getByRole("button", { name: "+ counter" }).click();
    await form.getByRole("textbox", { name: "Name", exact: true }).fill(name);
    await form.getByRole("button", { name: "Create", exact: true }).click();

    const details = page.getByRole("group", { name: `Details of ${name}` });
    const nodes = details.getByRole("group", { name: "Actors on each node" });
    await nodes.getByRole("row").nth(3).waitFor(); // the heading, and three nodes
    const { id } = (await find(name)) ?? assert.fail("the sandbox was not created");

    await details.getByLabel("Number of counter").fill("0");
    await details.getByRole("button", { name: "Scale" }).click();
    await details.locator(".wrong", { hasText: "1 to 10000" }).waitFor();
    await details.getByLabel("Number of counter").fill("6");
    await details.getByRole("button", { name: "Scale" }).click();
    await nodes.getByText("counter × 2").nth(2).waitFor();

    await details.getByRole("button", { name: "Pause" }).click();
    await details.getByRole("button", { name: "Resume" }).waitFor();
    assert.equal((await cluster.call("GET", `${SANDBOXES}/${id}`)).state, "paused");
    await details.getByRole("button", { name: "Resume" }).click();
    await details.getByRole("button", { name: "Pause" }).waitFor();

    // The form of the message comes from a running actor.
    await details.getByRole("combobox", { name: "Which message" }).selectOption("get");
    await details.getByRole("textbox", { name: "Duration" }).fill("1s");
    await details.getByRole("textbox", { name: "Run", exact: true }).fill("first");
    await details.getByRole("button", { name: "Send", exact: true }).click();
    await details.getByText("60 sent, 60 answered").waitFor();
    await details.getByRole("table", { name: "Time to the reply" }).getByRole("row", { name: /^p99/ }).waitFor();
    await details.getByRole("textbox", { name: "Run", exact: true }).fill("second");
    await details.getByRole("button", { name: "Send", exact: true }).click();
    await details.getByText("Compared with first").waitFor();
    await details.getByRole("textbox", { name: "Duration" }).fill("10m");
    await details.getByRole("textbox", { name: "Run", exact: true }).fill("third");
    await details.getByRole("button", { name: "Send", exact: true }).click();
    await details.getByText("third has been running for").waitFor();
    const stop = details.getByRole("button", { name: "Stop", exact: true });
    await stop.click();
    await details.getByText("third ran for").waitFor();
    await stop.waitFor({ state: "detached" });
    const offered = details.locator(".inline-form datalist").first().locator("option");
    assert.deepEqual(
      await offered.evaluateAll((all) => all.map((each) => /** @type {HTMLOptionElement} */ (each).value)),
      ["third", "second", "first"],
    );

    for (const scheme of /** @type {const} */ (["light", "dark"]))
      assert.equal((await findBarriers(page, scheme)).join("\n"), "");

    const [download] = await Promise.all([
      page.waitForEvent("download"),
      details.getByRole("button", { name: "Export" }).click(),
    ]);
    const definition = JSON.parse(readFileSync(await download.path(), "utf8"));
    assert.deepEqual([definition.name, definition.children[0].count], [name, 6]);

    await details.getByRole("button", { name: "Delete" }).click();
    await details.locator(".sure").getByRole("button", { name: "Delete" }).click();
    await page.getByRole("status").getByText(`“${name}” was deleted: 6 actors stopped.`).waitFor();
    await details.waitFor({ state: "detached" });
    assert.equal(await find(name), undefined);
  },
);

scene(
  "a definition is imported, and errors are shown at their fields",
  { at: "#/lab", isSignedIn: true },
  async (page) => {
    await unlock(page);
    await page.getByRole("button", { name: "New sandbox" }).click();
    const form = page.getByRole("group", { name: "New sandbox" });
    const choose = (/** @type {string} */ text) =>
      form
        .locator('input[type="file"]')
        .setInputFiles({ name: "shop.json", mimeType: "application/json", buffer: Buffer.from(text) });
    await choose("name: shop");
    await form.getByText("The file is not valid JSON").waitFor();
    await form.getByRole("button", { name: "+ counter" }).click();
    const folded = form.getByRole("textbox", { name: "start", includeHidden: true });
    await folded.waitFor({ state: "attached" });
    assert.equal(await folded.isVisible(), false);
    const children = [{ blueprint: "counter", count: 0, arguments: { start: 5 } }];
    const definition = { name: "imported", children, on_node_loss: "fail" };
    await choose(JSON.stringify({ ...definition, colour: "red" }));
    await form.getByText("they are left out: colour").waitFor();
    await folded.waitFor();
    assert.equal(await folded.inputValue(), "5");
    await form.getByRole("button", { name: "Create", exact: true }).click();
    await form.locator(".wrong", { hasText: "1 to 10000" }).waitFor();
    await form.getByRole("textbox", { name: "count" }).fill("1");
    await form.getByRole("button", { name: "Create", exact: true }).click();
    const made = await until("the sandbox exists", () => find("imported"));
    assert.equal(made.on_node_loss, "fail");
    await cluster.call("DELETE", `${SANDBOXES}/${made.id}`);
  },
);

scene("a sandbox that vanishes while it is open is reported", {}, async (page) => {
  const { id } = await cluster.call("POST", SANDBOXES, { name: "brief", children: [{ blueprint: "counter" }] });
  await page.goto(`/#/lab?sandbox=${id}`);
  const details = page.getByRole("group", { name: "Details of brief" });
  await details.getByRole("heading", { name: "Report" }).waitFor();
  await cluster.call("DELETE", `${SANDBOXES}/${id}`);
  await details.getByText("This sandbox does not exist").waitFor();
  await details.getByRole("button", { name: "Close" }).click();
  await details.waitFor({ state: "detached" });
});

scene("actors are moved and restarted, and the time to live is set", { isSignedIn: true }, async (page) => {
  const children = [{ blueprint: "counter", count: 3 }];
  const { id } = await cluster.call("POST", SANDBOXES, { name: "moving", children });
  const look = () => cluster.call("GET", `${SANDBOXES}/${id}`);
  await unlock(page);
  await page.goto(`/#/lab?sandbox=${id}`);
  const details = page.getByRole("group", { name: "Details of moving" });
  /** Opens the form of a control. @param {string} title @param {string} label */
  const open = async (title, label) => {
    await details.getByRole("button", { name: `${title} …` }).click();
    return details.getByRole("group", { name: label, exact: true });
  };

  const move = await open("Move", "Move");
  await move.getByRole("button", { name: "Move", exact: true }).click();
  await move.locator(".wrong").nth(1).waitFor(); // both nodes are missing
  await move.getByRole("group", { name: "from" }).getByRole("button", { name: "a", exact: true }).click();
  await move.getByRole("group", { name: "to" }).getByRole("button", { name: "b", exact: true }).click();
  await move.getByRole("button", { name: "Move", exact: true }).click();
  await details.getByRole("row", { name: /^running b 2 counter × 2/ }).waitFor();

  const extend = await open("Extend", "Set the time to live");
  const lifetime = extend.getByRole("textbox", { name: "Time to live" });
  await lifetime.fill("31d");
  await extend.getByRole("button", { name: "Set the time to live", exact: true }).click();
  await extend.locator(".wrong", { hasText: "must be 1s to 30d" }).waitFor();
  await lifetime.fill("120");
  await lifetime.blur();
  assert.equal(await lifetime.inputValue(), "2m");
  await extend.getByRole("button", { name: "1h", exact: true }).click();
  await extend.getByRole("button", { name: "Set the time to live", exact: true }).click();
  await page.getByText("60 min left").waitFor();
  assert.equal((await look()).time_to_live_s, 3600);
  await extend.getByRole("button", { name: "for ever", exact: true }).click();
  await extend.getByRole("button", { name: "Keep it for ever", exact: true }).click();
  await extend.getByText("Keep it for ever: done").waitFor();
  assert.equal((await look()).time_to_live_s, undefined);

  const before = await cluster.call("GET", `/api/v1/cluster/processes?name=${id}`);
  const restart = await open("Restart", "Restart");
  await restart.getByRole("button", { name: "Restart", exact: true }).click();
  await restart.locator(".sure").getByRole("button", { name: "Restart" }).click();
  await restart.getByText("Restart: done").waitFor();
  const after = await cluster.call("GET", `/api/v1/cluster/processes?name=${id}`);
  const pids = new Set(before.data.items.map((/** @type {any} */ { pid }) => pid));
  assert.ok(after.data.items.every((/** @type {any} */ { pid }) => !pids.has(pid)));
  await cluster.call("DELETE", `${SANDBOXES}/${id}`);
});

scene("runs and faults of other users are shown", { isSignedIn: true }, async (page) => {
  const { id } = await cluster.call("POST", SANDBOXES, { name: "shared", children: [{ blueprint: "counter" }] });
  await unlock(page);
  await page.goto(`/#/lab?sandbox=${id}`);
  const details = page.getByRole("group", { name: "Details of shared" });
  await details.getByText("No messages have been sent yet").waitFor();
  const load = { message: { add: 1 }, rate: 20, duration_s: 1 };
  for (const run of ["first", "second"]) {
    await cluster.call("POST", `${SANDBOXES}/${id}/load`, { ...load, run });
    await details.getByText(`${run} ran for`).waitFor();
  }
  await details.getByText("This message has no reply").waitFor();

  // A forgotten run does not hide the report.
  const baseline = details.getByRole("combobox", { name: "Compare with" });
  await baseline.fill("forgotten");
  await baseline.press("Enter");
  await details.getByText("Not compared with forgotten").waitFor();
  assert.equal(await baseline.inputValue(), "");
  await cluster.call("POST", `${SANDBOXES}/${id}/load`, { ...load, run: "third" });
  await details.getByText("third ran for").waitFor();

  await cluster.call("POST", `${SANDBOXES}/${id}/faults`, { kind: "delay", delay_ms: 5, duration_ms: 600_000 });
  const faults = details.getByRole("list", { name: "Active faults" });
  await faults.getByText(/^delay on [abc] since/).waitFor();
  await details.getByRole("button", { name: "End faults" }).click();
  await faults.waitFor({ state: "detached" });
  await cluster.call("DELETE", `${SANDBOXES}/${id}`);
});

scene("the processes of a sandbox are not shown as ordinary nodes", { ms: 120_000 }, async (page) => {
  const children = [{ blueprint: "counter", count: 3 }];
  const { id } = await cluster.call("POST", SANDBOXES, { name: "apart", isolation: "process", children });
  await page.goto("/#/cluster");
  const list = page.getByRole("list", { name: "Processes of sandboxes" });
  await list.getByText("has 3 processes of its own").waitFor();
  await page.getByRole("heading", { name: "3 nodes", exact: true }).waitFor();
  await list.getByRole("button", { name: "on b" }).click();
  await page.getByRole("heading", { name: /^b-sandbox-[0-9a-f]{8}/ }).waitFor();
  await page.getByRole("link", { name: "Its sandbox" }).click();
  await page.getByRole("group", { name: "Details of apart" }).waitFor();
  await cluster.call("DELETE", `${SANDBOXES}/${id}`);
});

// The page Experiments, and the replay as a file.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { cluster, findBarriers, scene, unlock } from "./stage.mjs";

/** @typedef {import("playwright-core").Page} Page */

const MARKUP = '</script><!--<b>"/*DATA*/"</b>';

/** A run that fails at 5 s, while b is frozen. @param {string} name @param {number=} detect_ms */
function recorded(name, detect_ms) {
  const counts = { acknowledged: 7, rejected: 0, failed: 1, unknown: 2 };
  const report = {
    id: name,
    name,
    verdict: "failed",
    problem: `seats is ${MARKUP}`,
    failed_at_ms: 5000,
    stage: "simulated",
    seed: 7,
    started_at: new Date().toISOString(),
    duration_ms: 10_000,
    notes: [],
    faults: [{ fault: "freeze b", kind: "freeze", nodes: ["b"], at_ms: 2000, for_ms: 4000, detect_ms, load: counts }],
    checks: [{ name: "seats", holds: "always", state: "failed", held: 4, failed: 1, unknown: 0 }],
    load: [{ name: "book", counts, skipped: 0, errors: { [MARKUP]: 1 } }],
  };
  const events = [
    [0, "a", "member", "b", "up"],
    [0, "b", "quorum", "", "whole"],
    [3000, "a", "member", "b", "down"],
    [5000, "a", "check", "seats", "failed", MARKUP],
  ].map(([at_ms, node, kind, subject, state, text = ""]) => {
    return { at_ms, node, kind, subject, state, text, about: [], is_bad: at_ms !== 0 };
  });
  return { report, nodes: ["a", "b"], events, omitted: 0, slice_ms: 5000, slices: [counts, counts] };
}

/** Moves through the replay of `recorded`. @param {Page} page @param {"light" | "dark"} scheme */
async function explore(page, scheme) {
  const views = () => page.getByRole("group", { name: "Views" }).innerText();
  await page.getByText("What each node believed at 5 s").waitFor();
  await page.getByText(`seats is ${MARKUP}`).waitFor();
  await page.getByRole("row", { name: "freeze b 2 s 4 s – – 7 0 1 2" }).waitFor();
  assert.match(await views(), /down: b.*seats: failed\s<\/script>.*b is frozen.*whole/s);
  await page.getByTitle("frozen, 2 s to 6 s").waitFor();
  await page.getByTitle("whole, 6 s to 10 s").waitFor();
  assert.deepEqual(await findBarriers(page, scheme), []);
  await page.getByRole("button", { name: "Previous event" }).click();
  await page.getByRole("slider").press("ArrowLeft");
  await page.getByText("2 s: freeze b begins").waitFor();
  assert.match(await views(), /up: b/);
  await page.getByTitle("seats: failed, 5 s to 10 s").click();
  await page.getByText(/believed at 7\.[45]/).waitFor();
  assert.doesNotMatch(await views(), /frozen/);
}

/** @param {Page} page @param {string} name of the button */
const download = async (page, name) =>
  (await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).click()]))[0];

const signedIn = { at: "#/experiments", isSignedIn: true };

scene("a replay is imported, compared, saved, deleted and opened from disk", signedIn, async (page) => {
  const before = await cluster.call("POST", "/api/v1/cluster/experiment-imports", recorded("before", 1500));
  await unlock(page);
  const open = (/** @type {string} */ name, /** @type {unknown} */ value) =>
    page
      .getByLabel("Import")
      .setInputFiles({ name, mimeType: "application/json", buffer: Buffer.from(JSON.stringify(value)) });
  await open("other.json", { a: 1 });
  await page.getByText("other.json is not the JSON replay").waitFor();
  await open("after.json", recorded("after"));
  await explore(page, "light");
  await page.getByLabel("Baseline").selectOption(before.id);
  await page.getByRole("row", { name: /freeze b.* time to detect 1.5 s –/ }).waitFor();
  assert.match(readFileSync(await (await download(page, "Save as JUnit")).path(), "utf8"), /<failure/);
  const saved = await download(page, "Save as HTML");
  await page.getByRole("button", { name: "Delete", exact: true }).click();
  await page.locator(".sure").getByRole("button", { name: "Delete" }).click();
  await page.getByRole("link", { name: /after/ }).waitFor({ state: "detached" });

  const folder = mkdtempSync(join(tmpdir(), "arsenal-replay-"));
  try {
    const file = join(folder, saved.suggestedFilename());
    await saved.saveAs(file);
    await page.setViewportSize({ width: 375, height: 700 });
    await page.goto(pathToFileURL(file).href);
    await explore(page, "dark");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 375);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

scene(
  "“End all faults” counts and stops a running experiment, whose replay grows until then",
  signedIn,
  async (page) => {
    // Earlier scenes leave trouble in this cluster.
    const { findings } = await cluster.call("GET", "/api/v1/cluster/findings");
    const ignore = [
      "crash_loop",
      "mailbox_growth",
      "stuck_handler",
      ...findings.map((/** @type {any} */ finding) => finding.code),
    ];
    const faults = [{ kind: "isolate", node: "c", at: "0s", for: "30s" }];
    const run = cluster.call("POST", "/api/v1/cluster/experiments", { name: "alone", duration: "40s", faults, ignore });
    const watch = async () => {
      await page.getByRole("link", { name: "The experiment “alone” is running: isolate c" }).click();
      await page.getByRole("heading", { name: "alone running" }).waitFor();
      const slider = page.getByRole("slider");
      await slider.press("Home");
      const end = await slider.getAttribute("max");
      await page.locator(`input[type=range]:focus:not([max="${end}"])`).waitFor();
      assert.equal(await slider.inputValue(), "0");

      await page.getByRole("button", { name: "Stop experiment" }).waitFor();
      const stop = page.getByRole("button", { name: /^End all faults/ });
      const named = String(await stop.getAttribute("title"));
      assert.equal(named.match(/alone/g)?.length, 1, named);
      await stop.click();
      await page.getByText("experiment “alone” stopped").waitFor();
      await page.getByRole("heading", { name: "alone aborted" }).waitFor();
      await stop.and(page.locator(':not([title*="alone"])')).waitFor();
    };
    try {
      await Promise.all([run, watch()]);
    } finally {
      await cluster.call("DELETE", "/api/v1/cluster/running-experiment");
    }
  },
);

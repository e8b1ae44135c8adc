// The frame around all pages: the navigation, the search dialog, the zone of times, and the size of the first page.
import assert from "node:assert/strict";
import { cluster, says, scene } from "./stage.mjs";

/** What people type into the search dialog, with the address and a text of the view that they mean. */
const SEARCHES = [
  { typed: "registry", at: "#/registry", shown: "Names by node" },
  { typed: "alerts", at: "#/health?view=alerts", shown: "Firing" },
  { typed: "silences", at: "#/health?view=alerts&section=silences", shown: "New silence" },
  { typed: "thresholds", at: "#/health?view=thresholds", shown: "Mailbox depth" },
  { typed: "audit", at: "#/events?view=audit", shown: "Audit" },
  { typed: "children", at: "#/supervision?view=children", shown: "Start a child" },
  { typed: "sandboxes", at: "#/lab?section=sandboxes", shown: "Sandboxes" },
  { typed: "cluster", at: "#/cluster", shown: "Reachability" },
];

scene("the search dialog finds pages and views by their names", {}, async (page) => {
  await says(page, "All 3 nodes are up");
  for (const { typed, at, shown } of SEARCHES) {
    await page.keyboard.press("Control+k");
    await page.keyboard.type(typed);
    await page
      .locator('[role="option"][aria-selected="true"] bdi', { hasText: new RegExp(`^${typed}$`, "i") })
      .waitFor();
    await page.keyboard.press("Enter");
    await page.waitForURL(({ hash }) => hash === at);
    await page.locator("main").getByText(shown).first().waitFor();
  }
});

scene("on a phone, a group of the navigation opens and leads to its pages", {}, async (page) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const navigation = page.getByRole("navigation", { name: "Pages" });
  const nodes = navigation.getByRole("link", { name: "Nodes" });
  await navigation.getByRole("button", { name: "Cluster" }).click();
  await nodes.click();
  await page.getByRole("heading", { name: "3 nodes" }).waitFor();
  await nodes.waitFor({ state: "hidden" });
});

scene("times have their zone, and the switch to UTC is remembered", {}, async (page) => {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send("Emulation.setTimezoneOverride", { timezoneId: "Asia/Kolkata" });
  await page.reload();
  const times = page.getByRole("list", { name: /^Recent events/ }).locator("time");
  await times
    .getByText(/\d\d:\d\d:\d\d UTC\+5:30$/)
    .first()
    .waitFor();
  await page.getByRole("button", { name: "Local time" }).click();
  await times.getByText(/UTC\+/).first().waitFor({ state: "hidden" });
  await page.reload();
  await times
    .getByText(/\d\d:\d\d:\d\d UTC$/)
    .first()
    .waitFor();
});

scene("the account button names the token in words", { isSignedIn: true }, async (page) => {
  await page.getByRole("button", { name: "Admin token" }).click();
  await page.getByText("Signed in as the admin token").waitFor();
});

scene("a control is locked for a role below that of its operation", { at: "#/cluster?node=c" }, async (page) => {
  const path = "/api/v1/access/tokens/frame-operator";
  const { token } = await cluster.call("POST", path, { role: "operate" });
  try {
    await page.request.post("/-/session", { data: { token } });
    await page.reload();
    await page.getByRole("button", { name: "frame-operator" }).waitFor();
    await page.getByRole("button", { name: "Leave the cluster" }).click();
    await page.getByText("This needs the role “admin”. You are signed in as the token “frame-operator”").waitFor();
  } finally {
    await cluster.call("DELETE", path);
  }
});

const FIRST_PAGE_BYTES_MAX = 90 * 1024;

scene("the files of the first page have at most 90 KiB", {}, async (page, t) => {
  await says(page, "All 3 nodes are up");
  const bytes = await page.evaluate(() => {
    const loaded = /** @type {PerformanceResourceTiming[]} */ (performance.getEntries());
    const files = loaded.filter(({ entryType, name }) => entryType === "navigation" || name.includes("/-/assets/"));
    return files.reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0);
  });
  t.diagnostic(`${bytes} bytes`);
  assert.ok(bytes > 0 && bytes <= FIRST_PAGE_BYTES_MAX, `${bytes} bytes`);
});

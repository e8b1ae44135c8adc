// Each page against a real cluster, and against the simulator.
import assert from "node:assert/strict";
import { cluster, findBarriers, says, scene } from "./stage.mjs";

/** @typedef {import("playwright-core").Page} Page */

/**
 * The pages by their names in URLs, with a text that each shows for the real and for the simulated
 * cluster.
 * @type {Record<string, { title: string, real: RegExp, simulated: RegExp }>}
 */
const PAGES = {
  now: { title: "Now", real: /All 3 nodes are up/, simulated: /All 4 nodes are up/ },
  cluster: { title: "Nodes", real: /3 nodes/, simulated: /4 nodes/ },
  health: { title: "Health", real: /Waiting messages/, simulated: /Waiting messages/ },
  actors: { title: "Actors", real: /Ticker/, simulated: /Counter/ },
  supervision: { title: "Supervision", real: /demo/, simulated: /rehearsal/ },
  registry: { title: "Registry", real: /ticker/, simulated: /counter/ },
  traces: { title: "Traces", real: /trace/i, simulated: /trace/i },
  lab: { title: "Lab", real: /sandbox/i, simulated: /sandbox/i },
  operations: { title: "Operations", real: /resolve_partition/, simulated: /resolve_partition/ },
  events: { title: "Events", real: /is up|was created/, simulated: /is up|was created/ },
  profiles: { title: "Profiles", real: /where the time goes/, simulated: /where the time goes/ },
  experiments: { title: "Experiments", real: /experiment run FILE/, simulated: /experiment run FILE/ },
  messages: { title: "Messages", real: /Rates and durations/, simulated: /Rates and durations/ },
  logs: { title: "Logs", real: /group equal lines/, simulated: /group equal lines/ },
  tokens: { title: "Tokens", real: /Sign in with the role/, simulated: /Sign in with the role/ },
};

/** @param {Page} page @param {string} title @param {RegExp} shown */
async function check(page, title, shown) {
  await page.locator(`nav a[aria-current="page"]`, { hasText: title }).waitFor();
  await page.locator("main").getByText(shown).first().waitFor();
  for (const scheme of /** @type {const} */ (["light", "dark"])) {
    const barriers = await findBarriers(page, scheme);
    assert.equal(barriers.join("\n"), "", `${scheme}:\n${barriers.join("\n")}`);
  }
}

for (const [name, { title, real, simulated }] of Object.entries(PAGES)) {
  scene(`the page ${title} shows the cluster without a sign-in`, { at: `#/${name}` }, (page) =>
    check(page, title, real),
  );

  scene(`the page ${title} shows the simulated cluster`, {}, async (page) => {
    await cluster.call("POST", "/api/v1/simulation", { node_count: 4 });
    try {
      const sandbox = { name: "rehearsal", children: [{ blueprint: "counter", count: 4 }] };
      await cluster.call("POST", "/api/v1/cluster/sandboxes", sandbox, "simulated");
      await page.goto(`/#/${name}?simulated=`);
      await says(page, "All 4 nodes are up");
      await check(page, title, simulated);
    } finally {
      await cluster.call("DELETE", "/api/v1/simulation");
    }
  });
}

/** The views that have an entry in the navigation, or a tab. */
const VIEWS = [
  { at: "#/health?view=alerts", title: "Alerts", shown: /Nothing is silenced/ },
  { at: "#/health?view=remedies", title: "Remedies", shown: /stuck-handler/ },
  { at: "#/health?view=thresholds", title: "Health", shown: /Mailbox depth/ },
  { at: "#/events?view=audit", title: "Audit", shown: /Verify/ },
];

for (const { at, title, shown } of VIEWS)
  scene(`the view at ${at} belongs to the entry ${title}`, { at, isSignedIn: true }, (page) =>
    check(page, title, shown),
  );

scene("a filter by health does not claim that no other actors exist", { at: "#/actors" }, async (page) => {
  const filters = page.getByRole("group", { name: "Health" });
  await filters.getByRole("button", { name: /[1-9]\d* healthy/ }).waitFor();
  await filters.getByRole("button", { name: /critical/ }).click();
  await page.getByText("No actor matches").waitFor();
  assert.doesNotMatch(await filters.getByRole("button", { name: /healthy/ }).innerText(), /\d/);
});

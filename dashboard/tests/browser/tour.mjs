// A tour of every page and panel of the dashboard and of /docs, for the test of legibility and for the screenshots.
import { startCluster, until } from "./cluster.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("./cluster.mjs").Cluster} Cluster */
/**
 * @typedef {object} Stop
 * @property {string} name
 * @property {string} at the address, from the root of the server
 * @property {string} shows a selector that matches when the data has arrived
 * @property {((page: Page) => Promise<unknown>)=} open opens a dialog or selects something
 * @property {string=} scope a selector for the part whose controls are opened; by default the page
 */

export const WIDE = { width: 1440, height: 900 };
export const NARROW = { width: 390, height: 844 };

/** The planted problems: a cut link, a crash loop, a stuck handler and a growing mailbox. */
const TROUBLE_CODES = ["link_cut", "crash_loop", "stuck_handler", "mailbox_growth"];

/** The replay of an experiment that has failed while a node was frozen. */
function failedExperiment() {
  const counts = { acknowledged: 7000, rejected: 0, failed: 12, unknown: 2 };
  const fault = { fault: "freeze b", kind: "freeze", nodes: ["b"], at_ms: 2000, for_ms: 4000, load: counts };
  const report = {
    id: "frozen-node",
    name: "frozen-node",
    verdict: "failed",
    problem: "the check `seats` failed: 101 seats are booked, but there are only 100",
    failed_at_ms: 5000,
    stage: "simulated",
    seed: 7,
    started_at: new Date().toISOString(),
    duration_ms: 10_000,
    notes: [],
    faults: [fault],
    checks: [{ name: "seats", holds: "always", state: "failed", held: 4, failed: 1, unknown: 0 }],
    load: [{ name: "book", counts, skipped: 0, errors: { "the call timed out": 12 } }],
  };
  const events = [
    { at_ms: 0, node: "b", kind: "quorum", subject: "", state: "whole", is_bad: false },
    { at_ms: 3000, node: "a", kind: "member", subject: "b", state: "down", is_bad: true },
    { at_ms: 5000, node: "a", kind: "check", subject: "seats", state: "failed", is_bad: true },
  ].map((event) => ({ ...event, text: "", about: [] }));
  return { report, nodes: ["a", "b"], events, omitted: 0, slice_ms: 5000, slices: [counts, counts] };
}

/** Starts a fleet of two clusters, and returns the first. @param {{ http: number, listen: number }} ports */
export const startToured = (ports) => startCluster({ ...ports, args: ["--clusters", "2"] });

/** Gives every page something to show, and waits until the planted problems are alerts. @param {Cluster} cluster */
export async function makeTrouble({ call }) {
  const thresholds = "/api/v1/health/thresholds";
  await call("PUT", `${thresholds}/alert_after_s`, { warning: 0, critical: 0 });
  await call("PUT", `${thresholds}/handling_ms`, { warning: 1000, critical: 2000 });
  await call("POST", "/api/v1/supervisor/children", { name: "stock", blueprint: "counter" });
  await call("POST", "/api/v1/access/tokens/deployment-pipeline", { role: "read" });
  await call("POST", "/api/v1/cluster/experiment-imports", failedExperiment());
  await call("POST", "/api/v1/simulation", { node_count: 5 });
  await call("POST", "/api/v1/traces", { type: "Ticker", duration_ms: 2000, payloads: true });
  await call("POST", "/api/v1/trouble");
  await call("POST", "/api/v1/cluster/profiles", { kind: "waits", duration_ms: 2000 });
  await until("the planted problems are alerts", async () => {
    const { firing } = await call("GET", "/api/v1/health/alerts");
    return TROUBLE_CODES.every((code) => firing.some((/** @type {any} */ { finding }) => finding.code === code));
  });
  const note = "I am reading the code of its handler";
  await call("POST", "/api/v1/health/alerts/crash_loop:Fragile/acknowledge", { note });
  await call("POST", "/api/v1/health/silences", { code: "mailbox_growth", minutes: 60, reason: "a planned load test" });
}

/** The stops that need no data of their own. @type {readonly Stop[]} */
export const PAGE_STOPS = [
  { name: "now", at: "#/now", shows: ".now h1 .mark" },
  { name: "alerts", at: "#/health?view=alerts", shows: ".alerts" },
  { name: "health", at: "#/health", shows: ".chart" },
  { name: "thresholds", at: "#/health?view=thresholds", shows: "[data-threshold]" },
  { name: "remedies", at: "#/health?view=remedies", shows: "h1:text('Remedies')" },
  { name: "events", at: "#/events", shows: ".events-page" },
  { name: "actors", at: "#/actors", shows: ".actors" },
  { name: "supervision", at: "#/supervision", shows: ".supervision" },
  { name: "messages", at: "#/messages", shows: ".messages-page" },
  { name: "logs", at: "#/logs", shows: ".logs-page" },
  { name: "traces", at: "#/traces", shows: ".traces" },
  { name: "profiles", at: "#/profiles", shows: ".profiles" },
  { name: "nodes", at: "#/cluster", shows: ".cluster canvas" },
  { name: "registry", at: "#/registry", shows: ".registry" },
  { name: "fleet", at: "#/clusters", shows: ".clusters" },
  { name: "lab", at: "#/lab", shows: ".laboratory" },
  { name: "experiments", at: "#/experiments", shows: ".experiments" },
  { name: "operations", at: "#/operations", shows: "[data-operation]" },
  { name: "tokens", at: "#/tokens", shows: "h1:text('Tokens')" },
  { name: "audit", at: "#/events?view=audit", shows: "h1:text('Audit')" },
];

/** The dialogs and menus of the frame. @type {readonly Stop[]} */
const FRAME_STOPS = [
  { name: "menus", at: "#/logs", shows: ".logs-page", scope: "body > header, #rail" },
  {
    name: "search",
    at: "#/logs",
    shows: ".palette li:has-text('Silences')",
    scope: "dialog",
    open: (page) => page.keyboard.press("Control+k"),
  },
  { name: "keys", at: "#/logs", shows: "dialog.keys", scope: "dialog", open: (page) => page.keyboard.press("?") },
];

/** Returns all stops, for a cluster that `makeTrouble` has prepared. @param {Cluster} cluster @returns {Promise<Stop[]>} */
export async function allStops({ call }) {
  /** @param {string} path @returns {Promise<any>} */
  const firstOf = (path) =>
    until(`${path} lists something`, async () => {
      const { data } = await call("GET", `/api/v1/${path}`);
      return (data.items ?? data)[0];
    });
  const stuck = await firstOf("cluster/processes?type=Stuck");
  const counter = await firstOf("cluster/processes?type=Counter");
  const failure = await firstOf("cluster/failures?type=Fragile");
  const sandbox = await firstOf("cluster/sandboxes");
  const trace = await firstOf("traces");
  const profile = await firstOf("cluster/profiles");
  const experiment = await firstOf("cluster/experiments");
  const form = "operation=supervisor.start_child";
  return [
    ...PAGE_STOPS,
    ...FRAME_STOPS,
    { name: "stuck-actor", at: `#/now?actor=${stuck.pid}`, shows: ".drawer .findings .what", scope: ".drawer" },
    { name: "healthy-actor", at: `#/actors?actor=${counter.pid}`, shows: ".drawer .message", scope: ".drawer" },
    { name: "ended-actor", at: `#/supervision?actor=${failure.pid}`, shows: ".drawer .ended", scope: ".drawer" },
    { name: "node", at: `#/cluster?node=${stuck.node}`, shows: ".node .findings .what", scope: "main aside" },
    { name: "two-nodes", at: "#/cluster?node=a,b", shows: ".node .compare", scope: "main aside" },
    {
      name: "rewind",
      at: "#/now",
      shows: ".happenings button",
      open: (page) => page.getByRole("button", { name: "Rewind" }).click(),
    },
    { name: "trace", at: `#/traces?trace=${trace.id}`, shows: ".detail", open: (page) => page.click(".happened") },
    { name: "profile", at: `#/profiles?profile=${profile.id}`, shows: ".trace-page table", scope: ".trace-page" },
    { name: "sandbox", at: `#/lab?sandbox=${sandbox.id}`, shows: ".laboratory .details" },
    { name: "simulated-lab", at: "#/lab?simulated=", shows: ".laboratory .time" },
    { name: "replay", at: `#/experiments?experiment=${experiment.id}`, shows: ".trace-page [type=range]" },
    { name: "form", at: `#/operations?${form}`, shows: "main form" },
    { name: "docs", at: "docs/", shows: "[data-operation]", scope: "body" },
    { name: "docs-form", at: "docs/#/operations/supervisor.start_child", shows: "main form" },
  ];
}

/** Goes to a stop, and waits until it shows its data. @param {Page} page @param {Stop} stop */
export async function visit(page, { at, shows, open }) {
  // A dialog of the stop before would stay open.
  if (await page.locator("dialog[open]").isVisible()) await page.getByRole("dialog").press("Escape");
  await page.goto(`/${at}`);
  await open?.(page);
  await page.locator(shows).first().waitFor({ state: "attached" });
}

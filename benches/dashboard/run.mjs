#!/usr/bin/env -S node --experimental-websocket
// Measures the load of the dashboard on a browser and on a node, and its time to the first paint. See README.md.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { launch } from "../../dashboard/tests/browser/chromium.mjs";
import { program, startCluster, until } from "../../dashboard/tests/browser/cluster.mjs";
import { startService } from "../../dashboard/tests/browser/service.mjs";

const { values, positionals } = parseArgs({
  options: {
    seconds: { type: "string", default: "10" },
    "heap-minutes": { type: "string", default: "2" },
    tabs: { type: "string", default: "50" },
  },
  allowPositionals: true,
});
const MEASURE_MS = Number(values.seconds) * 1000;
const HEAP_MIN = Number(values["heap-minutes"]);
const TABS = Number(values.tabs);
const PAGES = ["now", "cluster", "health", "actors", "supervision", "registry", "traces", "lab", "operations", "events"];
const MADE_UP = 1000;

/** @typedef {{ measured: string, value: string, goal: string }} Row */
/** @type {Row[]} */
const rows = [];
/** @param {string} measured @param {number} value @param {string} unit @param {{ most?: number, least?: number }} goal */
function tell(measured, value, unit, { most, least } = {}) {
  const isGood = (most === undefined || value <= most) && (least === undefined || value >= least);
  const goal = most !== undefined ? `≤ ${most} ${unit}` : least !== undefined ? `≥ ${least} ${unit}` : "";
  rows.push({
    measured,
    value: `${value.toFixed(value < 10 ? 1 : 0)} ${unit}`,
    goal: goal && `${goal} ${isGood ? "✓" : "✗"}`,
  });
  console.error(`${measured}: ${rows.at(-1)?.value}`);
}
/** @param {number[]} all */
const median = (all) => all.toSorted((one, other) => one - other)[Math.floor(all.length / 2)] ?? Number.NaN;

const cluster = await startCluster({ http: 4520, listen: 7520 });
const browser = await launch();
const VIEWPORT = { width: 1440, height: 900 };

/** Opens a page in a fresh profile. @param {string} at @param {(page: import("../../dashboard/tests/browser/chromium.mjs").Page) => Promise<void>} use */
async function visit(at, use) {
  const context = await browser.newContext({ baseURL: cluster.url, viewport: VIEWPORT });
  try {
    const page = await context.newPage();
    // Marks the time at which the state of the cluster is first on screen.
    await page.addInitScript(() => {
      new MutationObserver((_, observer) => {
        if (!/nodes? (is|are) /.test(document.querySelector("body > header")?.textContent ?? "")) return;
        observer.disconnect();
        requestAnimationFrame(() => performance.mark("verdict"));
      }).observe(document, { subtree: true, childList: true, characterData: true });
    });
    await page.goto(`/${at}`);
    await page.waitForFunction(() => performance.getEntriesByName("verdict").length > 0);
    await use(page);
  } finally {
    await context.close();
  }
}

/** 20 other clusters: one stays silent, one refuses the token, and 18 are real nodes. */
async function clusters() {
  /** @param {number} at @param {string[]} more */
  const node = (at, more) => startService({ file: program, port: 4600 + at, args: ["serve", "--listen", `127.0.0.1:${7600 + at}`, ...more] });
  const silent = createServer((socket) => socket.resume().on("error", () => {}));
  await once(silent.listen(4525, "127.0.0.1"), "listening");
  const others = await Promise.all(Array.from({ length: 18 }, (_, at) => node(at + 1, [])));
  const flags = [{ ...cluster, url: "http://127.0.0.1:4525" }, { ...others[0], url: cluster.url }, ...others]
    .flatMap(({ url, tokenFile }, i) => [`c${i}.servers=${url}`, `c${i}.token-file=${tokenFile}`])
    .flatMap((each) => ["--clusters", each]);
  const home = await node(0, flags);
  const page = await browser.newPage({ baseURL: home.url, viewport: VIEWPORT });
  /** @param {string} state @param {number} rows */
  const shown = async (state, rows) => {
    const all = `.states tbody[data-name^="c"][data-state="${state}"]`;
    const found = await page.waitForFunction((it) => document.querySelectorAll(it.all).length === it.rows && performance.now(), { all, rows });
    return Number(await found.jsonValue());
  };
  try {
    await page.request.post("/-/session", { data: { token: home.token } });
    await page.goto("/");
    const start = await page.locator('#rail [href="#/clusters"]').evaluate((/** @type {HTMLElement} */ link) => {
      link.click();
      return performance.now();
    });
    tell("20 clusters: the 18 that answer", (await shown("answered", 18)) - start, "ms", { most: 1000 });
    tell("20 clusters: all outcomes", (await shown("failed", 2)) - start, "ms", { most: 3000 });
  } finally {
    await Promise.all([page.close(), home.stop(), ...others.map(({ stop }) => stop())]);
    silent.close();
  }
}

async function start() {
  /** @type {{ paint: number, verdict: number, size: number }[]} */
  const all = [];
  for (let i = 0; i < 7; i++) {
    await visit("#/now", async (page) => {
      const times = await page.evaluate(() => {
        const loaded = /** @type {PerformanceResourceTiming[]} */ ([
          ...performance.getEntriesByType("navigation"),
          ...performance.getEntriesByType("resource"),
        ]);
        return {
          paint: performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? Number.NaN,
          verdict: performance.getEntriesByName("verdict")[0]?.startTime ?? Number.NaN,
          size: loaded
            .filter(({ name }) => name.includes("/-/assets/") || name.endsWith("/"))
            .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0),
        };
      });
      all.push(times);
    });
  }
  tell("first paint, empty cache", median(all.map(({ paint }) => paint)), "ms", { most: 300 });
  tell("first cluster state", median(all.map(({ verdict }) => verdict)), "ms", { most: 500 });
  tell("first page, compressed", median(all.map(({ size }) => size / 1000)), "KB", { most: 90 });
}

async function frames() {
  for (const name of PAGES) {
    await visit(`#/${name}?made-up=${MADE_UP}`, async (page) => {
      await sleep(2000); // excludes the work of the first load
      const session = await page.context().newCDPSession(page);
      await session.send("Performance.enable", { timeDomain: "timeTicks" });
      const busy = async () => {
        const { metrics } = await session.send("Performance.getMetrics");
        return metrics.find((each) => each.name === "TaskDuration")?.value ?? Number.NaN;
      };
      const before = await busy();
      const fps = await page.evaluate(async (ms) => {
        const start = performance.now();
        let frames = 0;
        while (performance.now() - start < ms) {
          await new Promise(requestAnimationFrame);
          frames++;
        }
        return (frames * 1000) / (performance.now() - start);
      }, MEASURE_MS);
      const share = (((await busy()) - before) * 100_000) / MEASURE_MS;
      tell(`${name}, ${MADE_UP} nodes: frames`, fps, "fps", { least: 58 });
      tell(`${name}, ${MADE_UP} nodes: main thread`, share, "%", { most: 25 });
    });
  }
}

async function death() {
  /** @type {[number, number][]} */
  const times = [];
  for (let i = 0; i < 3; i++) {
    await visit("#/now", async (page) => {
      await page.waitForFunction(() => /All 3 nodes/.test(document.querySelector("body > header")?.textContent ?? ""));
      const killed = Date.now();
      const again = cluster.kill("c");
      const known = until("the cluster lists node c as down", async () => {
        const { nodes } = await cluster.call("GET", "/api/v1/cluster/topology");
        return nodes.some((/** @type {any} */ node) => node.name === "c" && node.status === "down") && Date.now();
      });
      const shown = page
        .waitForFunction(() => /Node c is down/.test(document.querySelector("body > header")?.textContent ?? ""))
        .then(() => Date.now());
      const [one, other] = await Promise.all([known, shown]);
      times.push([one - killed, other - one]);
      await again();
    });
  }
  tell("killed node: until the cluster detects it", median(times.map(([known]) => known)), "ms");
  tell("killed node: from then to the screen", median(times.map(([, shown]) => Math.max(0, shown))), "ms", {
    most: 1000,
  });
}

/** Returns the CPU usage of node a, in percent of a core. */
async function load() {
  const used = () => {
    const fields =
      readFileSync(`/proc/${cluster.pidOf("a")}/stat`, "utf8")
        .split(") ")
        .at(-1)
        ?.split(" ") ?? [];
    return (Number(fields[11]) + Number(fields[12])) * 10; // in ms, at 100 ticks a second
  };
  const [before, start] = [used(), Date.now()];
  await sleep(MEASURE_MS);
  return ((used() - before) * 100) / (Date.now() - start);
}

async function tabs() {
  const idle = await load();
  /** The messages that a tab sends. @type {Set<string>} */
  const asked = new Set();
  const context = await browser.newContext({ baseURL: cluster.url, viewport: VIEWPORT });
  const page = await context.newPage();
  page.on("websocket", (socket) => socket.on("framesent", ({ payload }) => asked.add(String(payload))));
  await page.goto("/#/now");
  await sleep(3000);
  const sockets = Array.from({ length: TABS - 1 }, () => {
    const socket = new WebSocket(`${cluster.url.replace("http", "ws")}/-/live`);
    socket.onopen = () => asked.forEach((message) => socket.send(message));
    return socket;
  });
  await sleep(2000);
  const open = sockets.filter(({ readyState }) => readyState === WebSocket.OPEN).length;
  const all = await load();
  for (const socket of sockets) socket.close();
  await context.close();
  tell("node a without a tab", idle, "% of a core");
  tell(`added by ${open + 1} tabs (1 in the browser, ${open} with the same requests only)`, all - idle, "% of a core", {
    most: 10,
  });
}

async function heap() {
  await visit("#/now", async (page) => {
    const session = await page.context().newCDPSession(page);
    const used = async () => {
      await session.send("HeapProfiler.collectGarbage");
      return (await session.send("Runtime.getHeapUsage")).usedSize / 1000;
    };
    await sleep(20_000); // until the lists of recent events are full
    const before = await used();
    await sleep(HEAP_MIN * 60_000);
    const after = await used();
    tell("heap of the page", after, "KB");
    tell(`growth of the heap in ${HEAP_MIN} min`, after - before, "KB", { most: 100 });
  });
}

const parts = { start, clusters, frames, death, tabs, heap };
try {
  for (const [name, run] of Object.entries(parts)) {
    if (positionals.length === 0 || positionals.includes(name)) await run();
  }
} finally {
  await browser.close();
  await cluster.stop();
}
const widths = [
  Math.max(...rows.map(({ measured }) => measured.length)),
  Math.max(...rows.map(({ value }) => value.length)),
];
console.log(
  `${program}, ${new Date().toISOString().slice(0, 10)}, load ${readFileSync("/proc/loadavg", "utf8").split(" ")[0]}`,
);
for (const { measured, value, goal } of rows) {
  console.log(`${measured.padEnd(widths[0] ?? 0)}  ${value.padStart(widths[1] ?? 0)}  ${goal}`);
}

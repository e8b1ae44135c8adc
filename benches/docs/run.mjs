#!/usr/bin/env node
// Measures the page `/docs` of a running server. See README.md.
import { once } from "node:events";
import http from "node:http";
import { loadavg } from "node:os";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";
import { launch } from "../../dashboard/tests/browser/chromium.mjs";

const { values, positionals } = parseArgs({
  options: { operations: { type: "string" }, port: { type: "string", default: "4560" } },
  allowPositionals: true,
});
const server = positionals[0]?.replace(/\/(docs\/?)?$/, "");
if (!server) throw new Error("give the address of a server, such as http://127.0.0.1:4000");
const VISITS = 5;
const OPENED = 12; // operations in each visit, spread over the list

/** Stands in for the server, with copies of its operations and types. Returns its address. @param {number} count */
async function startMock(count) {
  const text = async (/** @type {string} */ path) => (await fetch(server + path)).text();
  const [index, whole] = [JSON.parse(await text("/docs/index.json")), await text("/openapi.json")];
  /** @param {string} json @param {number} n */
  const copy = (json, n) => json.replace(/("operationId":"|"\/api\/v1\/|"#\/components\/schemas\/)/g, `$1c${n}_`);
  const all = JSON.parse(whole);
  const rows = [...index.operations];
  for (let n = 1; rows.length < count; n++) {
    const { paths, components } = JSON.parse(copy(whole, n));
    Object.assign(all.paths, paths);
    for (const [name, schema] of Object.entries(components.schemas)) all.components.schemas[`c${n}_${name}`] = schema;
    rows.push(...index.operations.map((/** @type {any} */ row) => ({ ...row, name: `c${n}_${row.name}` })));
  }
  /** @param {string} body */
  const packed = (body, type = "application/json") => ({ type, body: gzipSync(body, { level: 2 }) });
  const known = new Map([
    ["/docs/index.json", packed(JSON.stringify({ ...index, operations: rows.slice(0, count) }))],
    ["/openapi.json", packed(JSON.stringify(all))],
  ]);
  const mock = http.createServer(async ({ url = "" }, response) => {
    let file = known.get(url);
    if (!file) {
      const prefix = url.match(/\/operations\/(c\d+_)/)?.[1] ?? "";
      const answer = await fetch(server + url.replace(prefix, ""));
      const body = (await answer.text()).replace('"operationId":"', `$&${prefix}`);
      file = packed(body, answer.headers.get("Content-Type") ?? "");
      if (!url.includes("/operations/")) known.set(url, file);
    }
    response.writeHead(200, { "Content-Type": file.type, "Content-Encoding": "gzip" }).end(file.body);
  });
  await once(mock.listen(Number(values.port), "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${values.port}`;
}

/** Runs in the page from its start, and uses it as a reader would. @param {number} opened */
function use(opened) {
  /** Returns the time of the first frame that shows something. @param {() => unknown} isThere */
  const shown = async (isThere) => {
    do await new Promise(requestAnimationFrame);
    while (!isThere());
    await new Promise((done) => setTimeout(done));
    return performance.now();
  };
  const title = () => document.querySelector("article h1")?.textContent;
  /** @type {PerformanceEntry[]} */
  const tasks = [];
  new PerformanceObserver((list) => tasks.push(...list.getEntries())).observe({ type: "longtask" });
  const measure = async () => {
    const list = await shown(() => document.querySelector("nav a"));
    const loaded = /** @type {PerformanceResourceTiming[]} */ (performance.getEntries());
    const bytes = loaded.reduce((sum, each) => sum + (each.startTime < list ? (each.encodedBodySize ?? 0) : 0), 0);
    await shown(title);
    const rows = [...document.querySelectorAll(/** @type {"a"} */ ("nav a"))];
    const times = [];
    for (let i = 0; i < opened; i++) {
      const row = rows[Math.floor(((i + 0.5) * rows.length) / opened)];
      const start = performance.now();
      row?.click();
      times.push((await shown(() => title() === row?.dataset.operation)) - start);
    }
    const search = /** @type {HTMLInputElement} */ (document.querySelector("[data-filter]"));
    for (const text of ["e", "er", "err", "p", ""]) {
      search.value = text;
      search.dispatchEvent(new Event("input"));
      await shown(() => !document.querySelector("nav .waiting"));
    }
    document.querySelectorAll(/** @type {"button"} */ ("nav button"))[1]?.click();
    await shown(() => document.querySelector("[data-type]"));
    document.querySelector(/** @type {"a"} */ ("[data-type]"))?.click();
    await shown(() => document.querySelector(".uses"));
    await shown(() => true);
    const task = Math.max(0, ...tasks.filter(({ startTime }) => startTime > list).map(({ duration }) => duration));
    return { operations: rows.length, list, bytes, times, task };
  };
  Object.assign(globalThis, { measured: measure() });
}

const address = values.operations ? await startMock(Number(values.operations)) : server;
const browser = await launch();
/** @type {any[]} */
const visits = [];
try {
  for (let i = 0; i < VISITS; i++) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.addInitScript(use, OPENED);
    await page.goto(`${address}/docs/`);
    visits.push(await page.evaluate("measured"));
    await page.close();
  }
} finally {
  await browser.close();
}

/** @param {string} title @param {number[]} all @param {string} unit @param {number} bound */
function tell(title, all, unit, bound) {
  const sorted = all.map(Math.round).sort((one, other) => one - other);
  console.log(`${title}: median ${sorted[sorted.length >> 1]} ${unit}, worst ${sorted.at(-1)} (bound ${bound})`);
}
console.log(`${visits[0].operations} operations; load of the machine ${loadavg()[0]?.toFixed(1)}`);
const of = (/** @type {string} */ name) => visits.flatMap((visit) => visit[name]);
const kilobytes = of("bytes").map((bytes) => bytes / 1000);
tell("list shown", of("list"), "ms", 500);
tell("loaded before that", kilobytes, "KB", 150);
tell("operation opened", of("times"), "ms", 100);
tell("longest task after the list (0: below 50)", of("task"), "ms", 100);

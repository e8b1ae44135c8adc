// Starts the program `conduit`, alone or as a cluster, with a proxy in front of each server.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer, request as sendRequest } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";

/** @typedef {import("node:test").TestContext} TestContext */

/** The longest wait for a program to start, or for a client to end. */
export const WAIT_MS_MAX = 120_000;

/** The first ports that a cluster tries. They are below those that the kernel gives to connections. */
const CLUSTER_PORTS = [28600, 28700, 28800, 28900];

/**
 * Returns the value of a variable that the checks need.
 * @param {string} name
 */
export function variable(name) {
  const value = process.env[name];
  assert(value, `set ${name}: see clients/README.md`);
  return value;
}

/**
 * Returns an environment without the settings of the person who runs the checks.
 * @param {string} home
 */
export function environmentIn(home) {
  return { PATH: process.env.PATH, HOME: home };
}

/**
 * Returns a folder that is removed after the test.
 * @param {TestContext} test
 */
export async function temporaryFolder(test) {
  const folder = await mkdtemp(join(tmpdir(), "conduit-"));
  test.after(() => rm(folder, { recursive: true }));
  return folder;
}

/**
 * Starts the program without a cluster, and returns its public address.
 * @param {TestContext} test
 */
export async function startAlone(test) {
  const flags = ["--http", "127.0.0.1:0", "--data-dir", "data"];
  const [, port] = await start(test, variable("CONDUIT"), flags, /http:\/\/127\.0\.0\.1:(\d+)\D/);
  return startProxy(test, Number(port));
}

/**
 * Starts three nodes that share one database, and returns the public address of each.
 * @param {TestContext} test
 */
export async function startCluster(test) {
  const program = variable("CONDUIT_CLUSTER");
  const failures = [];
  for (const port of CLUSTER_PORTS) {
    const ports = ["--http-base", `${port}`, "--listen-base", `${port + 50}`];
    try {
      await start(test, program, ["dev", "--no-demo", "--data-dir", "data", ...ports], /Ctrl-C stops them/);
    } catch (failure) {
      failures.push(failure);
      continue;
    }
    return Promise.all([0, 1, 2].map((node) => startProxy(test, port + node)));
  }
  throw new Error(`the cluster did not start on any port:\n${failures.join("\n")}`);
}

/**
 * Runs a program in a folder of its own until the test ends. Waits until it prints a text, and returns the match.
 * @param {TestContext} test
 * @param {string} program
 * @param {string[]} flags
 * @param {RegExp} ready
 * @returns {Promise<RegExpMatchArray>}
 */
async function start(test, program, flags, ready) {
  const folder = await mkdtemp(join(tmpdir(), "conduit-"));
  const env = { ...environmentIn(folder), ARSENAL_DATABASE: join(folder, "conduit.db") };
  const child = spawn(program, flags, { cwd: folder, env, stdio: ["ignore", "pipe", "pipe"] });
  const closed = once(child, "close");
  test.after(async () => {
    child.kill();
    await closed;
    await rm(folder, { recursive: true });
  });
  return new Promise((resolve, reject) => {
    let output = "";
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (chunk) => {
        output += chunk;
        const match = stripVTControlCharacters(output).match(ready);
        if (match) resolve(match);
      });
    }
    closed.then(() => reject(new Error(`${program} has ended:\n${output}`)), reject);
    setTimeout(() => reject(new Error(`${program} is not ready:\n${output}`)), WAIT_MS_MAX).unref();
  });
}

/**
 * Starts a reverse proxy, and returns its address. A request that has passed it is one from outside: without the proxy,
 * Arsenal would take the client for a reader on its own machine.
 * @param {TestContext} test
 * @param {number} port The port of the server.
 */
async function startProxy(test, port) {
  const proxy = createServer((request, response) => {
    const headers = { ...request.headers, via: "1.1 proxy", "x-forwarded-for": "192.0.2.1" };
    const forwarded = sendRequest({ host: "127.0.0.1", port, method: request.method, path: request.url, headers });
    forwarded.on("response", (answer) => answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)));
    forwarded.on("error", () => response.destroy());
    response.on("close", () => forwarded.destroy());
    request.pipe(forwarded);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  test.after(() => proxy.close().closeAllConnections());
  const address = /** @type {import("node:net").AddressInfo} */ (proxy.address());
  const url = `http://127.0.0.1:${address.port}`;
  const metrics = await fetch(`${url}/metrics`);
  assert.equal(metrics.status, 401, "requests through the proxy must not count as local");
  return url;
}

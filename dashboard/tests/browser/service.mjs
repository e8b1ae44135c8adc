// The program `shop` of tests/service, which has no cluster, and a proxy that serves it under a prefix.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import http from "node:http";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { clientOf, program, until } from "./cluster.mjs";

export const shop = join(dirname(program), "shop");
const PORT = 4540;

/** Starts `shop`, or another server. @param {{ file?: string, port?: number, args?: string[], env?: Record<string, string> }} options */
export async function startService({ file = shop, port = PORT, args = [], env = {} } = {}) {
  const folder = mkdtempSync(join(tmpdir(), "arsenal-docs-"));
  const url = `http://127.0.0.1:${port}`;
  /** @type {import("node:child_process").ChildProcess} */
  let child;
  const endNow = () => void child.kill("SIGKILL");
  const start = async () => {
    const flags = [...args, "--http", `127.0.0.1:${port}`, "--data-dir", folder];
    child = spawn(file, flags, { stdio: "ignore", env: { ...process.env, ...env } });
    await once(child, "spawn");
    await until("the service answers", () =>
      fetch(`${url}/readyz`).then(
        ({ ok }) => ok,
        () => false,
      ),
    );
  };
  /** Ends the service, by default as in a crash. @param {NodeJS.Signals} signal */
  const kill = async (signal = "SIGKILL") => {
    if (child.kill(signal)) await once(child, "exit");
  };
  process.on("exit", endNow);
  await start();
  const tokenFile = join(folder, "token");
  const stop = async () => {
    process.off("exit", endNow);
    await kill();
    rmSync(folder, { recursive: true });
  };
  const token = readFileSync(tokenFile, "utf8").trim();
  return { url, tokenFile, token, call: clientOf(url, token), start, kill, stop };
}

/**
 * Serves a server below `/inner/api`, as for callers on other machines. Like a router in another
 * program, it has no sessions.
 * @param {string} target
 */
export async function startProxy(target) {
  /** The requests that were not below the prefix. @type {string[]} */
  const strays = [];
  const server = http.createServer((request, response) => {
    const path = request.url?.match(/^\/inner\/api(\/.*)/)?.[1];
    if (!path) strays.push(String(request.url));
    if (!path || path === "/-/session") return void response.writeHead(404).end();
    const headers = { ...request.headers, "x-forwarded-for": "192.0.2.1" };
    const onward = http.request(target + path, { method: request.method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    request.pipe(onward).on("error", () => response.destroy());
  });
  await once(server.listen(PORT + 1, "127.0.0.1"), "listening");
  const stop = () => server.close().closeAllConnections();
  return { url: `http://127.0.0.1:${PORT + 1}/inner/api`, strays, stop };
}

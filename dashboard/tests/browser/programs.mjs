// Programs that this workspace does not build: those of tests/programs, and an earlier release.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, chmodSync, copyFileSync, existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { until } from "./cluster.mjs";

/** A release that lacks some pages of today, such as Profiles. */
const RELEASE = "af27b3e";

/** Reports a check that is left out, by the rules of `.ci/run`. @param {string} check @param {string} need */
export function skipped(check, need) {
  const { ARSENAL_SKIPPED, ARSENAL_CI_LACKS = "", CI } = process.env;
  const line = `SKIPPED: ${check}: needs ${need}`;
  console.error(line);
  if (ARSENAL_SKIPPED) appendFileSync(ARSENAL_SKIPPED, `${line}\n`);
  assert.ok(
    CI !== "true" || ARSENAL_CI_LACKS.split(",").includes(need),
    `with CI=true nothing may be skipped: ${line}`,
  );
  return line;
}

/** The program of that release, until this process ends; `undefined` if this machine lacks it. */
export async function unpackRelease() {
  const states = process.env.ARSENAL_RELEASED ?? fileURLToPath(new URL("../../../../shared/released", import.meta.url));
  const packed = join(states, RELEASE, "arsenal.xz");
  if (!existsSync(packed)) return void skipped("the dashboard with releases", `their states in ${states}`);
  const folder = mkdtempSync(join(tmpdir(), "arsenal-released-"));
  process.on("exit", () => rmSync(folder, { recursive: true }));
  const file = join(folder, "arsenal");
  copyFileSync(packed, `${file}.xz`);
  await promisify(execFile)("xz", ["-d", `${file}.xz`]);
  chmodSync(file, 0o755);
  return file;
}

/** Starts a program without a cluster. Its `address` signs in. @param {string} program */
export async function startLone(program) {
  const home = mkdtempSync(join(tmpdir(), "arsenal-actors-"));
  const env = { HOME: home, XDG_STATE_HOME: home, XDG_RUNTIME_DIR: home, ARSENAL_HTTP: "127.0.0.1:0" };
  const child = spawn(program, { env, stdio: ["ignore", "ignore", "pipe"] });
  const stop = async () => {
    if (child.kill("SIGKILL")) await once(child, "exit");
    rmSync(home, { recursive: true, force: true });
  };
  let said = "";
  child.stderr.on("data", (text) => (said = (said + text).slice(0, 10_000)));
  try {
    const address = await until("the program prints its address", () => /^Arsenal: (http\S+)\n/m.exec(said)?.[1]);
    const token = readdirSync(home, { recursive: true, encoding: "utf8" }).find((path) => basename(path) === "token");
    return { address, url: new URL(address).origin, tokenFile: join(home, token ?? "token"), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

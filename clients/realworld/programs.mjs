// Runs programs to their end.

import { execFile } from "node:child_process";
import { resolve } from "node:path";
import { WAIT_MS_MAX } from "./servers.mjs";

/**
 * @typedef {object} Outcome
 * @property {boolean} hasSucceeded
 * @property {string} stdout
 * @property {string} output Both streams, for the message of a failed assertion.
 */

/**
 * Runs a program. The proxies of the test go on working meanwhile.
 * @param {string} program
 * @param {string[]} flags
 * @param {{ cwd?: string, env?: NodeJS.ProcessEnv, input?: string }} [options]
 * @returns {Promise<Outcome>}
 */
export function run(program, flags, { input, ...options } = {}) {
  return new Promise((finish) => {
    const child = execFile(program, flags, { ...options, timeout: WAIT_MS_MAX }, (error, stdout, stderr) =>
      finish({ hasSucceeded: error === null, stdout, output: `${stdout}${error?.message ?? stderr}` }),
    );
    child.stdin?.end(input);
  });
}

/**
 * Returns the path of a program that npm has installed.
 * @param {string} name
 */
export function installed(name) {
  return resolve("node_modules/.bin", name);
}

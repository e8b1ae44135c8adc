/** Texts about running experiments. Pure functions. */
import { list } from "../format.js";

/** @typedef {{ id: string, name: string, faults: string[] }} Part the part of an experiment on one node */

/** Merges the answers of the nodes: one entry for each experiment. @param {readonly Part[]} parts @returns {Part[]} */
export const merged = (parts) =>
  [...Map.groupBy(parts, ({ id }) => id)].map(([id, all]) => ({
    id,
    name: all[0]?.name ?? id,
    faults: [...new Set(all.flatMap(({ faults }) => faults))],
  }));

/** @param {Part} experiment */
export const runningInWords = ({ name, faults }) =>
  `The experiment “${name}” is running${faults.length > 0 ? `: ${list(faults)}` : ", with no active fault"}`;

/**
 * Summarises the answer of `experiment.stop`.
 * @param {{ data: Part[], failures: { node: string }[] }} answer @returns {{ done?: string, left?: string }}
 */
export function stoppedInWords({ data, failures }) {
  if (data.length === 0) return {};
  return {
    done: `experiment ${list(merged(data).map(({ name }) => `“${name}”`))} stopped`,
    ...(failures.length > 0 && {
      left: `${list(failures.map(({ node }) => node))} did not confirm the stop: faults of the experiment there end with their lease.`,
    }),
  };
}

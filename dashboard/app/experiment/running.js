/** Texts about running experiments. Pure functions. */
import { list } from "../format.js";

/** @typedef {{ id: string, name: string, faults: string[] }} Part the part of an experiment on one node */

/**
 * Merges the parts that the nodes report into one entry for each experiment.
 * @param {readonly Part[]} parts
 * @returns {Part[]}
 */
export const merged = (parts) =>
  [...Map.groupBy(parts, ({ id }) => id)].map(([id, sameExperiment]) => ({
    id,
    name: sameExperiment[0]?.name ?? id,
    faults: [...new Set(sameExperiment.flatMap(({ faults }) => faults))],
  }));

/** Describes a running experiment and its active faults in one sentence. @param {Part} experiment */
export const runningInWords = ({ name, faults }) =>
  `The experiment “${name}” is running${faults.length > 0 ? `: ${list(faults)}` : ", with no active fault"}`;

/**
 * Summarises the answer of `experiment.stop`: `done` names the stopped experiments, and `left` names the nodes that
 * did not confirm the stop.
 * @param {{ data: Part[], failures: { node: string }[] }} answer
 * @returns {{ done?: string, left?: string }}
 */
export function stoppedInWords({ data, failures }) {
  if (data.length === 0) return {};
  const quotedNames = merged(data).map(({ name }) => `“${name}”`);
  const done = `experiment ${list(quotedNames)} stopped`;
  if (failures.length === 0) return { done };
  const unconfirmed = failures.map(({ node }) => node);
  const left = `${list(unconfirmed)} did not confirm the stop. The faults of the experiment there end by themselves when their lease expires.`;
  return { done, left };
}

/** Components that the views of the page Fleet share. */
import { typedDuration } from "../format.js";
import { problemOf } from "../http.js";
import { mark, prose, state } from "../parts.js";
import { relayRefusal } from "../session.js";
import { cell, computed, html } from "../view.js";
import { clusters } from "./chosen.js";

/** @typedef {{ cluster: string, code?: string | undefined, detail: string }} Failure */

/** Renders the reason why a cluster is missing from a result. @param {Failure} failure */
export const failureNote = ({ cluster, code, detail }) =>
  html`<p class="notice">${mark("warning", "missing")}<span><b><bdi>${cluster}</bdi></b>: ${code === "not_in_cluster" ? "its version does not have this operation" : prose(detail)}</span></p>`;

/**
 * Renders a note if an answer is loading, has failed or is outdated. The `failures` of the answer are left out,
 * because they concern clusters and not nodes.
 * @param {Parameters<typeof state>[0]} source
 */
export const loading = (source) => state(source, undefined, () => true);

/**
 * Creates the check boxes that choose the clusters for a recording, and returns the chosen `names` and the `view`. A
 * recording is a mutating request, so the boxes of read-only clusters are disabled.
 */
export function clusterChoice() {
  const unchecked = cell(/** @type {string[]} */ ([]));
  const candidates = computed(() =>
    clusters.value.map(({ name, is_here }) => ({ name, refused: is_here ? undefined : relayRefusal(name) })),
  );
  const names = computed(() =>
    candidates.value.flatMap(({ name, refused }) => (refused || unchecked.value.includes(name) ? [] : name)),
  );
  /** @param {string} name @param {boolean} isChosen */
  const setChosen = (name, isChosen) => {
    if (isChosen) unchecked.value = unchecked.peek().filter((other) => other !== name);
    else unchecked.value = [...unchecked.peek(), name];
  };
  /** @param {((name: string) => unknown)=} field renders an additional field for each chosen cluster */
  const view = (field) =>
    html`${() =>
      candidates.value.map(({ name, refused }) => {
        const isChosen = computed(() => names.value.includes(name));
        return html`<label class="check" title=${refused?.why}><input type="checkbox" disabled=${Boolean(refused)} .checked=${isChosen} @change=${(/** @type {any} */ event) => setChosen(name, event.target.checked)}> <bdi>${name}</bdi>${refused ? " (read-only)" : ""}</label>${() => isChosen.value && field?.(name)}`;
      })}`;
  return { names, view };
}

/**
 * Renders the choice of a recording's duration, in seconds.
 * @param {import("../view.js").Cell<number>} seconds
 * @param {readonly number[]} options
 */
export const durationChoice = (seconds, options) =>
  html`<label class="for">for <select aria-label="Duration" @change=${(/** @type {any} */ event) => (seconds.value = Number(event.target.value))}>${options.map((option) => html`<option value=${option} selected=${option === seconds.peek()}>${typedDuration(option * 1000)}</option>`)}</select></label>`;

/**
 * Runs a recording in all named clusters concurrently. A failure in one cluster does not stop the other clusters.
 * @param {readonly string[]} names
 * @param {(cluster: string) => Promise<string>} record returns an id
 * @returns {Promise<{ ids: string[], failures: Failure[] }>} the ids as `CLUSTER/ID`
 */
export async function inEach(names, record) {
  /** @type {Failure[]} */
  const failures = [];
  const recordIn = async (/** @type {string} */ cluster) => {
    try {
      return [`${cluster}/${await record(cluster)}`];
    } catch (error) {
      const { document, message } = problemOf(error);
      failures.push({ cluster, code: document.code, detail: message });
      return [];
    }
  };
  const idsByCluster = await Promise.all(names.map(recordIn));
  return { ids: idsByCluster.flat(), failures };
}

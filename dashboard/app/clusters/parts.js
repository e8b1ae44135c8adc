/** What the views of the page Clusters share. */
import { problemOf } from "../http.js";
import { mark, prose, state } from "../parts.js";
import { relayRefusal } from "../session.js";
import { cell, computed, html } from "../view.js";
import { clusters } from "./chosen.js";

/** @typedef {{ cluster: string, code?: string | undefined, detail: string }} Failure */

/** @param {Failure} failure */
export const failureNote = ({ cluster, code, detail }) =>
  html`<p class="notice">${mark("warning", "missing")}<span><b><bdi>${cluster}</bdi></b>: ${code === "not_in_cluster" ? "not in this version" : prose(detail)}</span></p>`;

/** Says that an answer is loading, has failed or is outdated. Its `failures` are not those of nodes. @param {Parameters<typeof state>[0]} source */
export const loading = (source) => state(source, undefined, () => true);

/** Check boxes for the clusters in which something is recorded. That is a change, so some may be locked. */
export function clusterChoice() {
  const without = cell(/** @type {string[]} */ ([]));
  const all = computed(() =>
    clusters.value.map(({ name, is_here }) => ({ name, refused: is_here ? undefined : relayRefusal(name) })),
  );
  const names = computed(() =>
    all.value.flatMap(({ name, refused }) => (refused || without.value.includes(name) ? [] : name)),
  );
  /** @param {string} name @param {boolean} isChosen */
  const set = (name, isChosen) =>
    (without.value = isChosen ? without.peek().filter((each) => each !== name) : [...without.peek(), name]);
  /** @param {((name: string) => unknown)=} field a further field for each chosen cluster */
  const view = (field) =>
    html`${() =>
      all.value.map(({ name, refused }) => {
        const isChosen = computed(() => names.value.includes(name));
        return html`<label class="check" title=${refused?.why}><input type="checkbox" disabled=${Boolean(refused)} .checked=${isChosen} @change=${(/** @type {any} */ event) => set(name, event.target.checked)}> <bdi>${name}</bdi>${refused ? " (read-only)" : ""}</label>${() => isChosen.value && field?.(name)}`;
      })}`;
  return { names, view };
}

/** @param {import("../view.js").Cell<number>} seconds @param {readonly number[]} offered */
export const durationChoice = (seconds, offered) =>
  html`<label class="for">for <select aria-label="Duration" @change=${(/** @type {any} */ event) => (seconds.value = Number(event.target.value))}>${offered.map((each) => html`<option value=${each} selected=${each === seconds.peek()}>${each} s</option>`)}</select></label>`;

/**
 * Records something in each cluster, side by side. One that fails does not stop the others.
 * @param {readonly string[]} names @param {(cluster: string) => Promise<string>} record returns an id
 * @returns {Promise<{ ids: string[], failures: Failure[] }>} the ids as `CLUSTER/ID`
 */
export async function inEach(names, record) {
  /** @type {Failure[]} */
  const failures = [];
  const one = async (/** @type {string} */ cluster) => {
    try {
      return [`${cluster}/${await record(cluster)}`];
    } catch (error) {
      const { document, message } = problemOf(error);
      failures.push({ cluster, code: document.code, detail: message });
      return [];
    }
  };
  return { ids: (await Promise.all(names.map(one))).flat(), failures };
}

/** The number of actors of each type in a program without a cluster, as buttons that filter the list. */
import { poll } from "./api.js";
import { byName, count, many } from "./format.js";
import { mark } from "./parts.js";
import { each, html } from "./view.js";

/** @typedef {import("./types.d.ts").ProcessType} ProcessType */

/** Maximum number of buttons. The filter of the list has all types. */
const SHOWN_MAX = 30;

/** @param {() => string | undefined} chosen @param {(type: string | undefined) => void} choose */
export function typeCounts(chosen, choose) {
  /** @type {ReturnType<typeof poll<{ data: ProcessType[] }>>} */
  const types = poll(() => "/api/v1/cluster/process-types", 3000);
  const all = () => types.data.value?.data ?? [];
  // By name, so that no button moves away from under the pointer.
  const shown = () =>
    all()
      .slice(0, SHOWN_MAX)
      .sort((left, right) => byName(left.type, right.type));
  return html`
    <div class="type-counts" role="group" aria-label="Actors by type">
      ${each(
        shown,
        ({ type }) => type,
        (row) => typeButton(row, chosen, choose),
      )}
      ${() => (all().length > SHOWN_MAX ? html`<span class="faint">and ${many(all().length - SHOWN_MAX, "rarer type")}</span>` : null)}
    </div>`;
}

/**
 * @param {import("./view.js").Cell<ProcessType>} row
 * @param {() => string | undefined} chosen @param {(type: string | undefined) => void} choose
 */
function typeButton(row, chosen, choose) {
  const { type } = row.peek();
  const isChosen = () => chosen() === type;
  return html`
    <button aria-pressed=${() => String(isChosen())} @click=${() => choose(isChosen() ? undefined : type)}>
      <bdi title=${type}>${type}</bdi> <b>${() => count(row.value.running)}</b>
      ${() => (row.value.unhealthy > 0 ? mark("warning", `${count(row.value.unhealthy)} unhealthy`) : null)}
      ${() => (row.value.failed > 0 ? html`<span class="faint">${count(row.value.failed)} failed</span>` : null)}
    </button>`;
}

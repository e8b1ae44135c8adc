/** The last events of a sandbox. */
import { follow } from "../api.js";
import { tell } from "../findings.js";
import { clock } from "../format.js";
import { mark, prose } from "../parts.js";
import { choose } from "../place.js";
import { cell, each, html, onEnd } from "../view.js";

/** @typedef {import("../types.d.ts").ClusterEvent} ClusterEvent */

const EVENTS_MAX = 100;

/** @param {string} id */
export function eventList(id) {
  const events = cell(/** @type {ClusterEvent[]} */ ([]));
  const isOver = cell(false);
  /** @type {ClusterEvent[]} */
  let fresh = []; // past events arrive together, and are shown together
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  onEnd(() => clearTimeout(timer));
  follow(
    `/api/v1/cluster/sandboxes/${encodeURIComponent(id)}/events?replay=1000`,
    (event) => {
      if (fresh.push(event) > 1) return;
      timer = setTimeout(() => {
        // Each node sends its past events on its own, so they do not arrive in the order of their times.
        events.value = [...events.peek(), ...fresh]
          .toSorted((one, other) => Date.parse(other.at) - Date.parse(one.at))
          .slice(0, EVENTS_MAX);
        fresh = [];
      }, 50);
    },
    () => (isOver.value = true),
  );
  return html`
    ${() => (events.value.length === 0 ? html`<p class="empty">${() => (isOver.value ? "The events are not available." : "No recent events.")}</p>` : null)}
    <ol class="sandbox-events" tabindex="0" aria-label="Events, the newest first" hidden=${() => events.value.length === 0}>${each(
      () => events.value,
      ({ seen_by, number, at }) => `${seen_by} ${number} ${at}`,
      (event) => {
        const { at, change } = event.peek();
        // The id of the sandbox would be in every line.
        const { state, text } = tell({ ...change, path: "" });
        const pid = "pid" in change ? String(change.pid) : undefined;
        return html`<li><time datetime=${at}>${() => clock(at)}</time>${mark(state)}<span>${prose(text)}${pid ? html`<button class="link" @click=${() => choose({ actor: pid })}>Show the actor</button>` : null}</span></li>`;
      },
    )}</ol>`;
}

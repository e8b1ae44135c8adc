/** The children that the cluster keeps running: where they should run, where they do, and why not. */
import { poll, withQuery } from "./api.js";
import { ago, count, many } from "./format.js";
import { now } from "./live.js";
import { mark, state } from "./parts.js";
import { choose, link, place } from "./place.js";
import { cell, each, html } from "./view.js";

/** @typedef {import("./types.d.ts").ChildRow} ChildRow */

const LIMIT = 200;

/** Words for the states of a child. @type {Record<string, string>} */
const STATES = {
  starting: "starting",
  running: "running",
  waiting: "waiting to restart",
  gave_up: "given up",
  moving: "moving",
  done: "done",
};

/** @param {ChildRow} row */
const level = ({ why_not_running, report }) =>
  report?.state === "gave_up" || (why_not_running && !report) ? "critical" : why_not_running ? "warning" : "ok";

export function childrenView() {
  const query = () => place.value.query;
  const isTroubled = cell(false);
  /** @type {ReturnType<typeof poll<{ items: ChildRow[], next_cursor?: string | null }>>} */
  const list = poll(
    () =>
      withQuery("/api/v1/supervisor/children", {
        name: query().name,
        node: query().node,
        not_running: isTroubled.value || undefined,
        limit: LIMIT,
      }),
    2000,
  );
  /** @type {ReturnType<typeof poll<import("./types.d.ts").SupervisorState>>} */
  const whole = poll(() => "/api/v1/supervisor", 2000);
  const items = () => list.data.value?.items ?? [];
  const drained = () => whole.data.value?.redistribution.drained ?? [];
  return html`
    <div class="registry">
      <p class="note">${() => {
        const { children, running, redistribution } = whole.data.value ?? {};
        if (children === undefined) return "";
        const moves = redistribution?.is_paused ? "; moves between nodes are paused" : "";
        return `${count(running ?? 0)} of ${many(children, "child", "children")} ${running === 1 ? "is" : "are"} running${moves}`;
      }}${() => (drained().length > 0 ? `; drained nodes: ${drained().join(", ")}` : "")}
        <a href=${() => link("operations", { operation: "supervisor.start_child" })}>Start a child</a></p>
      <label><input type="checkbox" .checked=${() => isTroubled.value} @change=${(/** @type {any} */ { target }) => (isTroubled.value = target.checked)}> Only children that are not running</label>
      ${state(list, () =>
        list.data.value && items().length === 0
          ? isTroubled.value
            ? "All children are running."
            : "There are no children. A child is an actor that the cluster keeps running, on whichever node is up."
          : undefined,
      )}
      <div class="scrolls"><table class="names" data-old=${() => list.isOther.value} hidden=${() => items().length === 0}><thead><tr><th>Child</th><th>State</th><th>Node</th><th class="number">Restarts</th></tr></thead>
        <tbody>${each(
          items,
          ({ name }) => name,
          (row) => html`
          <tr data-row tabindex="0" @click=${() => row.peek().report?.pid && choose({ actor: row.peek().report?.pid ?? undefined })}>
            <td class="long">${() => mark(level(row.value))}<bdi>${row.peek().name}</bdi></td>
            <td class="long">${() => row.value.why_not_running ?? `${STATES[row.value.report?.state ?? ""] ?? ""} for ${ago(row.value.report?.since, now.value)}`}</td>
            <td>${() => row.value.node ?? "none"}${() => (row.value.desired_node && row.value.node && row.value.desired_node !== row.value.node ? html` <span class="faint">prefers ${row.value.desired_node}</span>` : "")}</td>
            <td class="number" title=${() => `${count(row.value.report?.restarts_left ?? row.value.desired.max_restarts)} restarts left within ${row.value.desired.max_seconds} s`}>${() => count(row.value.report?.restarts ?? 0)}</td>
          </tr>`,
        )}</tbody></table></div>
      <p class="note" hidden=${() => !list.data.value?.next_cursor}>There are more children. Search for a name.</p>
    </div>`;
}

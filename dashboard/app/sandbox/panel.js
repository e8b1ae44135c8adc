/** The sandboxes of the cluster: a filtered list, of which one sandbox can be open with its details. */
import { poll, withQuery } from "../api.js";
import { description } from "../description.js";
import { many } from "../format.js";
import { statuses } from "../live.js";
import { named, state } from "../parts.js";
import { choose, place } from "../place.js";
import { cell, computed, each, html, untracked } from "../view.js";
import { createForm } from "./create.js";
import { row } from "./row.js";

/** @typedef {import("../types.d.ts").Sandbox} Sandbox */
/** @typedef {import("../types.d.ts").SandboxDeleted} Deleted */

const LIMIT = 1000;
const STEP = 50; // rows that are added at a time
const STATES = ["running", "degraded", "paused", "failed"];

/** A sandbox of which only the id is known, from a link. @param {string} id */
const unknown = (id) =>
  /** @type {Sandbox} */ (
    /** @type {unknown} */ ({ id, name: id, state: "", created_at: "", children: [], shares: [] })
  );

export function sandboxPanel() {
  const query = () => place.value.query;
  const isCreating = cell(false);
  const shown = cell(STEP);
  const said = cell(/** @type {unknown} */ (null));
  /** @type {ReturnType<typeof poll<{ data: import("../types.d.ts").PageOfSandbox }>>} */
  const list = poll(() =>
    withQuery("/api/v1/cluster/sandboxes", { limit: LIMIT, name: query().name, state: query().state }),
  );
  /** The newest first: the server sorts them by their ids. */
  const all = computed(() =>
    (list.data.value?.data.items ?? []).toSorted(
      (one, other) => Number(one.created_at < other.created_at) - Number(one.created_at > other.created_at),
    ),
  );
  const open = computed(() => query().sandbox);
  /** @type {ReturnType<typeof poll<Sandbox>>} */
  const inspected = poll(() => open.value && `/api/v1/cluster/sandboxes/${encodeURIComponent(open.value)}`, 1000);

  let last = { at: 0, sandbox: unknown("") };
  /** The open sandbox keeps its place when it is deleted or filtered out, so that its reader learns why. */
  const visible = computed(() => {
    const first = all.value.slice(0, shown.value);
    const id = open.value;
    if (!id) return first;
    const at = all.value.findIndex((each) => each.id === id);
    if (at >= 0) last = { at, sandbox: /** @type {Sandbox} */ (all.value[at]) };
    else if (last.sandbox.id !== id) last = { at: 0, sandbox: unknown(id) };
    return at >= 0 && at < shown.value ? first : first.toSpliced(last.at, 0, last.sandbox);
  });
  const isFiltered = () => Boolean(query().name || query().state);
  const again = () => {
    list.again();
    inspected.again();
  };
  /** @type {HTMLElement | undefined} */
  let heading;
  /** @param {Sandbox} sandbox @param {Deleted} deleted */
  const gone = ({ name }, { stopped, pending }) => {
    said.value = html`“${named(name)}” was deleted: ${many(stopped, "actor")} stopped.${pending.length > 0 ? ` ${pending.join(", ")} did not answer. The actors there stop as soon as their node answers again.` : ""}`;
    choose({ sandbox: undefined });
    again();
    // The focused button has gone with the row.
    setTimeout(() => document.activeElement === document.body && heading?.focus({ preventScroll: true }));
  };
  let newest = "";
  /** @param {Sandbox} made */
  const created = ({ id, name }) => {
    newest = id;
    said.value = html`“${named(name)}” was created.`;
    isCreating.value = false;
    choose({ sandbox: id, name: undefined, state: undefined });
    again();
  };

  return html`
    <section class="sandbox-panel" aria-labelledby="sandboxes" data-section="sandboxes">
      <header>
        <h2 id="sandboxes" tabindex="-1" ref=${(/** @type {HTMLElement} */ element) => (heading = element)}>Sandboxes <span>${() => (list.data.value?.data.next_cursor ? `more than ${LIMIT}` : all.value.length || "")}</span></h2>
        <input type="search" data-filter placeholder="Name" aria-label="Filter sandboxes by name" maxlength="64" .value=${() => query().name ?? ""} @input=${(/** @type {any} */ { target }) => choose({ name: target.value || undefined })}>
        <select aria-label="State" data-set=${() => Boolean(query().state)} @change=${(/** @type {any} */ { target }) => choose({ state: target.value || undefined })}>
          <option value="" .selected=${() => !query().state}>any state</option>
          ${STATES.map((name) => html`<option value=${name} .selected=${() => query().state === name}>${name}</option>`)}
        </select>
        <button aria-expanded=${() => String(isCreating.value)} @click=${() => (isCreating.value = !isCreating.value)}>${() => (isCreating.value ? "Close" : "New sandbox")}</button>
      </header>
      <p class="note" role="status">${() => said.value}</p>
      ${() => (isCreating.value && description.value ? untracked(() => createForm(created)) : null)}
      ${state(
        list,
        () => {
          if (all.value.length > 0) return undefined;
          return isFiltered()
            ? "No sandbox matches the filter."
            : "There are no sandboxes. A sandbox is a group of actors on several nodes, which you start, test and delete together.";
        },
        (node) => (statuses.value.get(node) ?? "up") !== "up",
      )}
      <ul class="sandboxes" data-old=${() => list.isOther.value}>${each(
        () => visible.value,
        ({ id }) => id,
        (sandbox) => row(sandbox, { open, inspected, again, gone, created, isNew: (id) => id === newest }),
      )}</ul>
      ${() =>
        all.value.length > shown.value
          ? html`<p><button class="plain" @click=${() => (shown.value += STEP)}>Show ${Math.min(STEP, all.value.length - shown.value)} more of ${all.value.length}</button></p>`
          : list.data.value?.data.next_cursor
            ? html`<p class="note">There are more sandboxes. Filter by name to find them.</p>`
            : null}
    </section>`;
}

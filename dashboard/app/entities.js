/** The entities of the cluster: one line for each blueprint, which filters the list of actors. */
import { poll } from "./api.js";
import { hasBuiltIn } from "./catalogue.js";
import { count } from "./format.js";
import { computed, each, html } from "./view.js";

/** @typedef {import("./types.d.ts").EntitiesOfNode} EntitiesOfNode */

/** The counters with their words. Those that are zero are left out. */
const COUNTERS = /** @type {const} */ ([
  ["started", "started"],
  ["stopped_idle", "stopped when idle"],
  ["moved", "moved"],
  ["replaced", "replaced"],
  ["refused", "refused"],
  ["failed_starts", "failed to start"],
]);

/** Returns the sums of all nodes as a sentence. @param {EntitiesOfNode[]} nodes */
function summaryOf(nodes) {
  const sum = (/** @type {"running" | "max_per_node" | (typeof COUNTERS)[number][0]} */ field) =>
    nodes.reduce((total, node) => total + node[field], 0);
  const events = COUNTERS.filter(([field]) => sum(field) > 0).map(([field, words]) => `${count(sum(field))} ${words}`);
  return [`${count(sum("running"))} of at most ${count(sum("max_per_node"))} entities run`, ...events].join(" · ");
}

/** @param {(name: string) => void} filterByName */
export function entityLines(filterByName) {
  /** @type {ReturnType<typeof poll<{ data: EntitiesOfNode[] }>>} */
  const list = poll(() => (hasBuiltIn("supervisor.list_entities") ? "/api/v1/supervisor/entities" : undefined), 3000);
  const blueprints = computed(() =>
    [...Map.groupBy(list.data.value?.data ?? [], ({ blueprint }) => blueprint)].map(([name, nodes]) => ({
      name,
      nodes,
    })),
  );
  return html`<div class="entities" data-section="entities" role="group" aria-label="Entities" hidden=${() => blueprints.value.length === 0}>${each(
    () => blueprints.value,
    ({ name }) => name,
    (row) => html`
      <p class="note"><button title="List these entities" @click=${() => filterByName(`${row.peek().name}/*`)}>${row.peek().name}</button> ${() => summaryOf(row.value.nodes)}</p>`,
  )}</div>`;
}

/** One sandbox in the list: its state, its nodes and its age. It opens to its details. */
import { clusterNow } from "../cluster-time.js";
import { count, dateAndTime } from "../format.js";
import { mark, named, prose } from "../parts.js";
import { choose, link } from "../place.js";
import { computed, html, untracked } from "../view.js";
import { detail } from "./detail.js";
import { ageInWords, childrenInWords, levelOf, partInWords, partsOf } from "./words.js";

/** @typedef {import("../types.d.ts").Sandbox} Sandbox */
/**
 * @typedef {object} Panel what the rows need of the list
 * @property {import("../view.js").Cell<string | undefined>} open the id of the open sandbox
 * @property {ReturnType<typeof import("../api.js").poll<Sandbox>>} inspected its details
 * @property {() => void} again requests the list and the details now
 * @property {(sandbox: Sandbox, deleted: import("../types.d.ts").SandboxDeleted) => void} gone called after a deletion
 * @property {(sandbox: Sandbox) => void} created called with a new sandbox
 * @property {(id: string) => boolean} isNew true for the last one that was created here
 */

const NODES_MAX = 8; // nodes in a row; the details have all of them

/** @param {import("../view.js").Cell<Sandbox>} listed @param {Panel} panel */
export function row(listed, panel) {
  const { id } = listed.peek();
  const isOpen = computed(() => panel.open.value === id);
  /** The details are newer than the list, and have the reports of the nodes. */
  const sandbox = computed(() => {
    const inspected = isOpen.value ? panel.inspected.data.value : undefined;
    return inspected?.id === id ? inspected : listed.value;
  });
  const isKnown = () => Boolean(sandbox.value.created_at);
  const parts = computed(() => partsOf(sandbox.value));
  const why = () => sandbox.value.reason ?? childrenInWords(sandbox.value.children);
  const lifetime = () => {
    const { expires_at, created_at } = sandbox.value;
    return expires_at ? `Will be deleted at ${dateAndTime(expires_at)}` : `Created at ${dateAndTime(created_at)}`;
  };
  const turn = () => choose({ sandbox: isOpen.peek() ? undefined : id });
  /** Shows a sandbox that is open from the start: that of a link, or a new one. @param {HTMLElement} element */
  const find = (element) => {
    if (!isOpen.peek()) return;
    requestAnimationFrame(() => {
      element.scrollIntoView({ block: "nearest" });
      // The focus was in the form that created the sandbox, and that has closed.
      if (panel.isNew(id)) element.querySelector("button")?.focus({ preventScroll: true });
    });
  };
  return html`
    <li data-open=${() => isOpen.value} ref=${find}>
      <div class="sandbox-row">
        <button class="plain" data-row aria-expanded=${() => String(isOpen.value)} @click=${turn}>${named(() => sandbox.value.name)}</button>
        <p class="state"><i class="mark" data-state=${() => levelOf(sandbox.value)} aria-hidden="true"></i><span>${() => sandbox.value.state}</span><span class="why" title=${why}>${() => prose(why())}</span></p>
        <p class="shares">${() =>
          parts.value.slice(0, NODES_MAX).map((part) => {
            const text = partInWords(part);
            // The actors of an isolated sandbox run on nodes of its own.
            const node = sandbox.value.isolation === "process" ? undefined : part.node;
            return html`<a href=${link("actors", { name: id, node })} title=${`${part.node}: ${text} ${part.word}`}>${mark(part.level, part.word)}<bdi>${part.node}:</bdi> ${text}</a>`;
          })}${() => (parts.value.length > NODES_MAX ? html`<span class="note">and ${count(parts.value.length - NODES_MAX)} more nodes</span>` : null)}</p>
        <p class="age" title=${lifetime}>${() => (isKnown() ? ageInWords(sandbox.value, clusterNow.value) : "")}</p>
      </div>
      ${() => (isOpen.value ? untracked(() => detail(id, () => sandbox.value, panel)) : null)}
    </li>`;
}

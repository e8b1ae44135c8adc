/** The children of a sandbox, each with a field for the number of its actors. */
import { actions, named } from "../parts.js";
import { field } from "../schema.js";
import { each, effect, html, untracked } from "../view.js";
import { hasOperation, schemaOf } from "./form.js";
import { childrenInWords, keyOfChild } from "./words.js";

/** @typedef {import("../types.d.ts").Sandbox} Sandbox */
/** @typedef {import("../types.d.ts").ChildRequest} Child */

/** @param {string} id @param {() => Sandbox} sandbox @param {() => void} done */
export const scaleList = (id, sandbox, done) => html`
  ${() => (sandbox().children.length === 0 ? html`<p class="empty">The sandbox is empty.</p>` : null)}
  <ul class="scale">${each(
    () => sandbox().children.map((child, i) => ({ child, i })),
    ({ i }) => i,
    (entry) => scaleRow(id, sandbox, entry, done),
  )}</ul>`;

/** @param {string} id @param {() => Sandbox} sandbox @param {import("../view.js").Cell<{ child: Child, i: number }>} entry @param {() => void} done */
function scaleRow(id, sandbox, entry, done) {
  const { child, i } = entry.peek();
  const { schema, root } = schemaOf("sandbox.scale", "count");
  const wanted = field(schema, root, true, `Number of ${child.blueprint}`);
  let known = 0;
  effect(() => {
    const next = entry.value.child.count;
    // A change by another user replaces the number, unless this one is being edited.
    if (untracked(wanted.value) === known || known === 0) untracked(() => wanted.fill(next));
    known = next;
  });
  const below = () => childrenInWords(entry.value.child.children ?? []);
  return html`
    <li>
      <span>${named(() => entry.value.child.blueprint)}${() => (below() ? html` <small>each with ${below()}</small>` : null)}</span>
      <div>${wanted.view}</div>
      ${
        hasOperation("sandbox.scale")
          ? actions([
              {
                label: "Scale",
                request: () => ({
                  method: "POST",
                  path: `/api/v1/cluster/sandboxes/${id}/scale`,
                  body: { child: keyOfChild(sandbox().children, i), count: wanted.value() },
                }),
                failed: ({ document }) => {
                  wanted.forgive();
                  for (const { name, message } of document.violations ?? [])
                    if (name === "count") wanted.blame([], message);
                },
                done,
              },
            ])
          : null
      }
    </li>`;
}

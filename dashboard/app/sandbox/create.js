/**
 * The form for a new sandbox, built from the schema of the operation. Blueprints are added with a
 * click, and a file with a definition fills the whole form.
 */
import { offersOf } from "../offers.js";
import { actions, mark, prose } from "../parts.js";
import { parseExactly } from "../shapes.js";
import { cell, html } from "../view.js";
import { textOfFile } from "./files.js";
import { operationForm } from "./form.js";
import { lostIn, readDefinition } from "./words.js";

const FIRST = ["name", "children", "time_to_live_s"]; // fields that most sandboxes need

/** @param {(sandbox: import("../types.d.ts").Sandbox) => void} done */
export function createForm(done) {
  const form = operationForm("sandbox.create", {}, { only: FIRST });
  const rest = operationForm("sandbox.create", {}, { without: FIRST });
  if (!form || !rest) return html`<p class="empty">This node cannot create sandboxes.</p>`;
  const isOpen = cell(false);
  const said = cell(/** @type {unknown} */ (null));
  const values = () => ({ ...form.value(), ...rest.value() });
  const add = (/** @type {string} */ blueprint) => {
    const now = form.value();
    form.fill({ ...now, name: now.name ?? blueprint, children: [...(now.children ?? []), { blueprint, count: 3 }] });
  };
  /** @param {any} event */
  const open = async ({ target }) => {
    const [file] = target.files;
    if (!file) return;
    try {
      const given = readDefinition(await textOfFile(file), parseExactly);
      form.fill(given);
      rest.fill(given);
      const lost = lostIn(given, values());
      isOpen.value = Object.keys(rest.value()).length > 0;
      said.value =
        lost.length > 0
          ? html`${mark("warning", "incomplete")}This node does not know these fields of ${file.name}, so they are left out: ${lost.join(", ")}.`
          : html`${mark("ok", "done")}The form was filled from ${file.name}.`;
    } catch (error) {
      said.value = html`${mark("critical", "failed")}${prose(/** @type {Error} */ (error).message)}`;
    }
    target.value = ""; // the same file can be chosen again after a change
  };
  const blueprints = offersOf("blueprint.list");
  /** @type {HTMLInputElement | undefined} */
  let input;
  return html`
    <div class="create" role="group" aria-label="New sandbox">
      <div>
        <p class="note">Add the actors that the sandbox is to start:</p>
        <ul class="blueprints">${() => blueprints.value.map(({ value, hint }) => html`<li><button type="button" @click=${() => add(value)}>+ ${value}</button><span class="note">${prose(hint)}</span></li>`)}</ul>
        <p><button type="button" @click=${() => input?.click()}>Import a definition …</button><input type="file" hidden accept=".json,application/json" aria-label="File with a definition" ref=${(/** @type {HTMLInputElement} */ element) => (input = element)} @change=${open}></p>
        <p class="note" role="status">${() => said.value}</p>
      </div>
      <div>
        ${form.view}
        <details .open=${() => isOpen.value} @toggle=${(/** @type {any} */ { target }) => (isOpen.value = target.open)}><summary>Nodes, restarts, limits and more</summary>${rest.view}</details>
        ${actions([
          {
            label: "Create",
            request: () => {
              const { method, path } = form.request();
              return { method, path, body: values() };
            },
            failed: (problem) => {
              form.failed(problem);
              const all = problem.document.violations ?? [];
              if (rest.failed(problem).length < all.length) isOpen.value = true; // an error is among these fields
            },
            done,
          },
        ])}
      </div>
    </div>`;
}

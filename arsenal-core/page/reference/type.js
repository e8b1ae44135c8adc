/** The page of a type: its members, an example, and the operations and types that use it. */
import { copyButton, jsonView } from "../json-view.js";
import { operationsOf } from "../routes.js";
import { resolve } from "../shapes.js";
import { html } from "../view.js";
import { descriptionOf, exampleOf, membersOf } from "./describe.js";
import { paragraphs } from "./text.js";
import { rules, tree, typeLabel } from "./tree.js";

const USES_MAX = 40;

/** @param {string} name @param {any} root a document with this type @param {import("./page.js").Host} host */
export function typeView(name, root, host) {
  const given = root.components.schemas[name];
  const schema = resolve(given, root);
  const context = { root, link: host.link };
  const example = exampleOf(given, root);
  host.catalogue.loadWhole().catch(() => {}); // the type is of use without its uses
  return html`
    <header><h1 tabindex="-1">${name}</h1><div class="lead prose">${paragraphs(descriptionOf(schema))}</div></header>
    <div class="described">
      <section><h2>Type ${typeLabel(given, context)}</h2>${rules(schema, context)}${tree(membersOf(given, root), context)}</section>
      ${() => uses(name, host.catalogue.whole.value, host)}
    </div>
    <div class="beside"><section class="card"><header><h2>Example</h2>${copyButton(() => JSON.stringify(example, null, 2))}</header>${jsonView(example, "Example")}</section></div>`;
}

/** @param {any} part of a document @param {string} reference @returns {boolean} */
function refers(part, reference) {
  if (typeof part !== "object") return part === reference;
  // This visits megabytes, so it builds no lists.
  for (const name in part) if (refers(part[name], reference)) return true;
  return false;
}

/** @param {string} name @param {any} whole @param {import("./page.js").Host} host */
function uses(name, whole, { link }) {
  const reference = `#/components/schemas/${name}`;
  const all = [
    ...operationsOf(whole)
      .filter(({ about }) => refers(about, reference))
      .map(({ id }) => ({ title: id, href: link({ operation: id }) })),
    ...Object.entries(whole?.components.schemas ?? {})
      .filter(([, schema]) => refers(schema, reference))
      .map(([type]) => ({ title: type, href: link({ type }) })),
  ];
  if (all.length === 0) return null;
  const links = all.slice(0, USES_MAX).map(({ title, href }) => html`<a href=${href}>${title}</a>`);
  return html`<section><h2>Used by</h2><p class="uses">${links}${all.length > USES_MAX ? `and ${all.length - USES_MAX} more` : null}</p></section>`;
}

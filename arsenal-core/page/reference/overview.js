/** The first page of a program with a public: what the program says about itself, how to sign in, and its operations. */
import { count } from "../format.js";
import { prose } from "../notes.js";
import { html } from "../view.js";
import { schemesIn } from "./schemes.js";
import { paragraphs } from "./text.js";

/** @typedef {import("./page.js").Host} Host */

const OPERATIONS_MAX = 100;

/**
 * Renders the overview.
 * @param {import("./catalogue.js").Index} index
 * @param {Host} host
 */
export function overview({ title, info = {}, schemes, operations }, host) {
  const { description, license, contact, termsOfService } = info ?? {};
  const facts = [
    { title: "Address", value: html`<code>${host.address}</code>` },
    license && { title: "Licence", value: linked(license.name, license.url) },
    termsOfService && { title: "Terms", value: linked("Terms of service", termsOfService) },
    contact && {
      title: "Contact",
      value: linked(contact.name ?? contact.email ?? contact.url, contact.url ?? `mailto:${contact.email}`),
    },
  ].filter(Boolean);
  const own = operations.filter(({ is_own }) => is_own);
  /** @param {import("./catalogue.js").Row} row */
  const operationItem = ({ name, method, summary }) =>
    html`<li><b data-method=${method}>${method}</b><div><a href=${() => host.link({ operation: name })}>${name}</a><p class="prose">${prose(summary)}</p></div></li>`;
  return html`
    <header><h1 tabindex="-1">${title}</h1><div class="lead prose">${paragraphs(description)}</div></header>
    <div class="described">
      <dl class="limits">${facts.map(({ title, value }) => html`<div><dt>${title}</dt><dd>${value}</dd></div>`)}</dl>
      <section aria-label="Operations">
        <h2>Operations</h2>
        <ul class="members codes">${own.slice(0, OPERATIONS_MAX).map(operationItem)}</ul>
        ${own.length > OPERATIONS_MAX ? html`<p class="note">The list has ${count(own.length - OPERATIONS_MAX)} more.</p>` : null}
      </section>
    </div>
    <div class="beside">${schemesSection(schemesIn(schemes), host)}</div>`;
}

/**
 * Renders a text as a link, if the address is one that a browser only visits.
 * @param {string} text
 * @param {string} address
 */
const linked = (text, address = "") =>
  /^(https?|mailto):/i.test(address) ? html`<a href=${address} rel="noreferrer">${text}</a>` : text;

/**
 * Renders the ways to sign in, with the operations that hand out credentials.
 * @param {readonly import("./schemes.js").Scheme[]} schemes
 * @param {Host} host
 */
function schemesSection(schemes, { link }) {
  if (schemes.length === 0) return null;
  /** @param {import("./schemes.js").Scheme} scheme */
  const schemeItem = ({ name, header, prefix, description, issuedBy, flows }) => {
    const scopes = Object.entries(Object.assign({}, ...Object.values(flows).map((flow) => flow.scopes)));
    const tokenUrls = new Set(Object.values(flows).flatMap(({ tokenUrl }) => tokenUrl ?? []));
    return html`
      <li>
        <p><code>${name}</code><span class="type-name">${header}: ${prefix}…</span></p>
        <div class="prose">${paragraphs(description)}${[...tokenUrls].map((url) => html`<p>Tokens come from <code>${url}</code>.</p>`)}</div>
        ${issuedBy.length > 0 ? html`<p class="uses">Sign in with ${issuedBy.map((operation) => html`<a href=${() => link({ operation })}>${operation}</a>`)}</p>` : null}
        ${scopes.length > 0 ? html`<ul class="members" aria-label="Scopes">${scopes.map(([scope, meaning]) => html`<li class="value"><code>${scope}</code><p class="prose">${meaning}</p></li>`)}</ul>` : null}
      </li>`;
  };
  return html`<section class="card" aria-label="Ways to sign in"><header><h2>Ways to sign in</h2></header><ul class="members">${schemes.map(schemeItem)}</ul></section>`;
}

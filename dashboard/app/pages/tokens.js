/** The page Tokens, which lists, creates and revokes named tokens. */

import { choice, guarded, moment } from "../access/parts.js";
import { withQuery } from "../api.js";
import { callerInWords } from "../callers.js";
import { OTHER } from "../clusters/chosen.js";
import { description, loadOperations } from "../description.js";
import { ago, dateAndTime, list as inWords } from "../format.js";
import { problemOf } from "../http.js";
import { copyButton } from "../json-view.js";
import { now } from "../live.js";
import { LIMIT, paged } from "../paged.js";
import { actions, mark, nodesInWords, state, trouble } from "../parts.js";
import { place } from "../place.js";
import { operationForm, schemaOf } from "../sandbox/form.js";
import { caller } from "../session.js";
import { cell, computed, each, html, onEnd, untracked } from "../view.js";

/** @typedef {import("../types.d.ts").NamedToken} NamedToken */
/** @typedef {import("../types.d.ts").CreatedToken} CreatedToken */
/** @typedef {import("../types.d.ts").RevokedTokens} RevokedTokens */

const PATH = "/api/v1/access/tokens";
const STATES = { valid: "Valid", expired: "Expired", revoked: "Revoked" };
/** Overrides for the field `ttl`. In the empty field, the operation's own example would look like the default. */
const TTL_FIELD = {
  examples: ["90d"],
  description:
    "A duration such as `12h` or `30d`, or `never`; by default 90 days, or less if your own token expires earlier.",
};

/** Renders the page if the caller may list tokens. */
export const tokensPage = () => html`
  <section class="access">
    <h1>Tokens</h1>
    ${guarded("token.list", "operate", "named tokens", tokenTable)}
  </section>`;

/** Renders the filter, the form for a new token, and one page of tokens. */
function tokenTable() {
  const stateFilter = () => place.value.query.state;
  const { list, pages, items } = paged((cursor) => withQuery(PATH, { state: stateFilter(), limit: LIMIT, cursor }));
  const isCreating = cell(false);
  /** The token that was just created. The page keeps its secret nowhere else. */
  const created = cell(/** @type {CreatedToken | undefined} */ (undefined));
  const revoked = cell(/** @type {RevokedTokens | undefined} */ (undefined));
  /** @type {HTMLElement | undefined} */
  let newTokenButton;
  const forgetToken = () => {
    created.value = undefined;
    queueMicrotask(() => newTokenButton?.focus());
  };
  // The browser caches a page for its Back button, and the cached page must not hold the secret.
  addEventListener("pagehide", forgetToken);
  onEnd(() => removeEventListener("pagehide", forgetToken));
  /** @param {CreatedToken} token */
  const onCreated = (token) => {
    isCreating.value = false;
    created.value = token;
    list.again();
  };
  /** @param {RevokedTokens} outcome */
  const onRevoked = (outcome) => {
    revoked.value = outcome;
    list.again();
  };
  const emptyText = () => {
    if (items().length > 0) return undefined;
    return stateFilter()
      ? `No token is ${stateFilter()}.`
      : "There are no named tokens yet. Give each person and each program a token of its own, so that you can revoke one without affecting the others.";
  };
  const unansweredNodes = computed(() => {
    const names = list.data.value?.unanswered ?? [];
    return names.length > 0 ? nodesInWords(names) : "";
  });
  return html`
    <div class="filters">
      ${choice("State", "state", STATES)}
      <button ref=${(/** @type {HTMLElement} */ button) => (newTokenButton = button)} disabled=${() => Boolean(created.value)} aria-expanded=${() => String(isCreating.value)} @click=${() => (isCreating.value = !isCreating.peek())}>New token</button>
      <span class="note" hidden=${caller.peek()?.role === "admin"}>You see your own token, and the tokens that were created with it.</span>
    </div>
    ${() => (isCreating.value ? untracked(() => createForm(onCreated)) : null)}
    ${() => created.value && newTokenView(created.value, forgetToken)}
    <div>
      <div role="status">${() => revoked.value && revocationNotice(revoked.value)}</div>
      ${state(list, emptyText)}
      ${() => unansweredNodes.value && html`<p class="notice">${mark("warning", "partial")}<span>${unansweredNodes.value} did not answer, so a token may have been used later than the table says.</span></p>`}
      <table aria-label="Tokens" data-old=${list.isOther} hidden=${() => items().length === 0}>
        <thead><tr><th>Name</th><th>Role</th><th>Scopes</th><th>State</th><th>Expires</th><th>Last used</th><th>Created by</th><td></td></tr></thead>
        ${each(
          /** @type {() => NamedToken[]} */ (items),
          ({ id }) => id,
          (token) => tokenRow(token, onRevoked),
        )}
      </table>
      ${pages}
    </div>`;
}

/** Returns the overrides for the field `role`, which leave out the role that only an administrator can give. */
function roleField() {
  const { enum: roles = [], "x-enum-descriptions": meanings = [] } = schemaOf("token.create", "role").schema;
  const isOffered = (/** @type {unknown} */ _, /** @type {number} */ index) =>
    roles[index] !== "admin" || caller.peek()?.role === "admin";
  return {
    enum: roles.filter(isOffered),
    "x-enum-descriptions": meanings.filter(isOffered),
    description: "The role decides what the token may do; choose one to see its rights.",
  };
}

/**
 * Renders the form of `token.create` once the OpenAPI document has loaded.
 * @param {(token: CreatedToken) => void} onCreated
 */
function createForm(onCreated) {
  const failure = cell(/** @type {unknown} */ (null));
  loadOperations().catch((error) => (failure.value = trouble(problemOf(error))));
  const fields = () => {
    const form = operationForm("token.create", {}, { change: { role: roleField(), ttl: TTL_FIELD } });
    return (
      form && [form.view, actions([{ label: "Create", request: form.request, failed: form.failed, done: onCreated }])]
    );
  };
  return html`<div class="fresh-token" role="group" aria-label="New token">${() => (description.value ? untracked(fields) : (failure.value ?? html`<p class="waiting">Loading …</p>`))}</div>`;
}

/**
 * Renders the secret of a new token, which the server returns only once.
 * @param {CreatedToken} created
 * @param {() => void} forgetToken
 */
const newTokenView = ({ name, token }, forgetToken) => html`
  <div class="fresh-token" role="group" aria-label="The new token" tabindex="-1" ref=${(/** @type {HTMLElement} */ element) => queueMicrotask(() => element.focus())}>
    <p>${mark("ok", "created")}<b>Copy the token of ${name} now.</b> It will not be shown again.</p>
    <code class="json" translate="no">${token}</code>
    <p>${copyButton(() => token, "Copy the token")} <button @click=${forgetToken}>Done</button></p>
  </div>`;

/**
 * Renders the result of a revocation, and names the nodes that have not confirmed it.
 * @param {RevokedTokens} outcome
 */
const revocationNotice = ({ revoked, unanswered = [] }) => html`
  <p class="notice">${unanswered.length > 0 ? mark("warning", "partial") : mark("ok", "done")}<span>${revoked.length > 0 ? `Revoked ${inWords(revoked, 10)}.` : "The token was already revoked."}
    ${unanswered.length > 0 ? ` ${nodesInWords(unanswered)} did not confirm this. The revocation takes effect there when the connection is back.` : ""}</span></p>`;

/**
 * Renders one token, with a button that revokes the token while it is valid.
 * @param {import("../view.js").Cell<NamedToken>} token
 * @param {(outcome: RevokedTokens) => void} onRevoked
 */
function tokenRow(token, onRevoked) {
  const { name, role, scopes, expires_at, created_by, created_at } = token.peek();
  const isValid = computed(() => token.value.state === "valid");
  const isOwn = !OTHER && caller.peek()?.name === `token:${name}`;
  const revokeButton = () =>
    actions([
      {
        label: "Revoke",
        request: () => ({ method: "DELETE", path: `${PATH}/${encodeURIComponent(name)}` }),
        sure: `${name} and all tokens created with it stop working at once.${isOwn ? " You are signed in with it." : ""}`,
        done: onRevoked,
      },
    ]);
  const titleOf = (/** @type {string | null | undefined} */ time) => time && dateAndTime(time);
  const lastUsedAt = () => token.value.last_used_at;
  return html`
    <tbody><tr data-row tabindex="-1" data-quiet=${() => !isValid.value}>
      <th scope="row">${name}</th>
      <td data-title="Role">${role}</td>
      <td data-title="Scopes" class="long">${scopes.join(", ") || html`<span class="faint">all that the role allows</span>`}</td>
      <td data-title="State" title=${() => titleOf(token.value.revoked_at)}><span aria-hidden="true">${mark(() => (isValid.value ? "ok" : "left"))}</span>${() => token.value.state}</td>
      <td data-title="Expires">${expires_at ? moment(expires_at) : "never"}</td>
      <td data-title="Last used" title=${() => titleOf(lastUsedAt())}>${() => (lastUsedAt() ? `${ago(lastUsedAt(), now.value)} ago` : "no known use")}</td>
      <td data-title="Created by" class="long" title=${() => titleOf(created_at)}><bdi>${callerInWords(created_by)}</bdi></td>
      <td class="does">${() => (isValid.value ? untracked(revokeButton) : null)}</td>
    </tr></tbody>`;
}

/** The dialog that signs a caller of the program's own in, and the line of a form that says who calls. */
import { inBytes, problemOf } from "../http.js";
import { modal, prose, sign, trouble } from "../notes.js";
import { cell, html, untracked } from "../view.js";
import { fetchToken, flowsOf } from "./oauth.js";

/** @typedef {import("./page.js").Host} Host */
/** @typedef {import("./schemes.js").Scheme} Scheme */
/**
 * @typedef {object} Way one tab of the dialog
 * @property {string} title
 * @property {Scheme} scheme
 * @property {(import("./oauth.js").Input & { value?: string })[]} inputs
 * @property {string} note
 * @property {(values: Record<string, string>) => string | Promise<string>} secretOf
 */

/**
 * Renders the state of the sign-in for an operation, with the button that changes it.
 * @param {readonly Scheme[]} schemes those of the operation
 * @param {readonly string[]} scopes
 * @param {Host} host
 */
export function callerLine(schemes, scopes, { callers }) {
  const chosen = () => callers.chosenOf(schemes)?.scheme;
  const signInOrOut = () => (chosen() ? callers.signOut() : callers.ask(schemes, { scopes }));
  return html`
    <span class="caller note">${sign("person")}${() => (chosen() ? `Signed in with ${chosen()?.name}` : "Not signed in")}</span>
    <button type="button" @click=${signInOrOut}>${() => (chosen() ? "Sign out" : "Sign in")}</button>`;
}

/** Renders the dialog while a prompt for credentials is pending. @param {Host} host */
export const callerDialog = (host) =>
  html`${() => {
    const question = host.callers.question.value;
    return question && untracked(() => dialog(question, host));
  }}`;

/**
 * Renders a tab for each way to sign in, and the form of the chosen one.
 * @param {import("./callers.js").Question} question
 * @param {Host} host
 */
function dialog(question, host) {
  const { schemes, scopes, reason, end } = question;
  const ways = schemes.flatMap((scheme) => waysOf(scheme, scopes, host.address));
  const chosen = cell(ways[0]);
  const tab = (/** @type {Way} */ way) =>
    html`<button type="button" aria-pressed=${() => String(chosen.value === way)} @click=${() => (chosen.value = way)}>${way.title}</button>`;
  return html`
    <dialog class="box" aria-labelledby="caller-sign-in" ref=${modal} @cancel=${() => end(false)}>
      <h1 id="caller-sign-in">Sign in to ${host.catalogue.index.peek()?.title}</h1>
      ${reason ? html`<p>${prose(reason)}</p>` : null}
      ${ways.length > 1 ? html`<span class="choice" role="group" aria-label="Way to sign in">${ways.map(tab)}</span>` : null}
      ${() => {
        const way = chosen.value;
        return way && untracked(() => wayForm(way, question, host));
      }}
    </dialog>`;
}

/**
 * Renders the inputs of one way to sign in.
 * @param {Way} way
 * @param {import("./callers.js").Question} question
 * @param {Host} host
 */
function wayForm({ scheme, inputs, note, secretOf }, question, { callers, link }) {
  const problem = cell(/** @type {import("../http.js").Problem | undefined} */ (undefined));
  const isWaiting = cell(false);
  /** @param {SubmitEvent} event */
  const submit = async (event) => {
    event.preventDefault();
    const formData = new FormData(/** @type {HTMLFormElement} */ (event.target));
    isWaiting.value = true;
    try {
      const secret = await secretOf(Object.fromEntries(inputs.map(({ name }) => [name, String(formData.get(name))])));
      if (callers.question.peek() !== question) return; // the reader has cancelled meanwhile
      callers.keep(scheme, secret);
      question.end(true);
    } catch (error) {
      problem.value = problemOf(error);
    }
    isWaiting.value = false;
  };
  const cancel = () => question.end(false);
  const issuers = scheme.issuedBy.map(
    (operation, index) =>
      html`${index > 0 ? " or " : ""}<a href=${link({ operation })} @click=${cancel}>${operation}</a>`,
  );
  const inputViews = inputs.map(
    ({ label, name, value, isSecret, isOptional }, index) =>
      html`<label>${label}${isOptional ? " (optional)" : ""}<input name=${name} type=${isSecret ? "password" : "text"} value=${value} required=${!isOptional} autofocus=${index === 0} autocomplete="off" autocapitalize="off" spellcheck="false"></label>`,
  );
  return html`
    <form @submit=${submit}>
      ${issuers.length > 0 ? html`<p>Run ${issuers} to sign in${inputs.length > 0 ? `, or paste a ${scheme.noun.toLowerCase()}` : ""}.</p>` : null}
      ${inputViews}
      <p class="note">${prose(`${scheme.description} ${note}`)}</p>
      ${() => problem.value && trouble(problem.value)}
      <p class="buttons"><button class="primary" disabled=${isWaiting}>${inputs.length > 0 ? "Sign in" : "Use the browser's cookie"}</button><button type="button" @click=${cancel}>Cancel</button></p>
    </form>`;
}

/**
 * Returns the ways to get a credential of a scheme.
 * @param {Scheme} scheme
 * @param {readonly string[]} scopes those that the operation needs
 * @param {string} address of the server
 * @returns {Way[]}
 */
function waysOf(scheme, scopes, address) {
  const { name: title, kind, header, prefix, noun } = scheme;
  if (kind === "cookie") {
    const note = `The browser keeps the cookie \`${prefix.slice(0, -1)}\`, and sends it by itself. This page cannot read it.`;
    return [{ title, scheme, inputs: [], note, secretOf: () => "" }];
  }
  if (kind === "basic") {
    const inputs = [
      { label: "User", name: "user" },
      { label: "Password", name: "password", isSecret: true },
    ];
    const note = "The page keeps the password until it is reloaded.";
    return [{ title, scheme, inputs, note, secretOf: ({ user, password }) => btoa(inBytes(`${user}:${password}`)) }];
  }
  const note = `This tab keeps the ${noun.toLowerCase()}, and sends \`${header}: ${prefix}…\` to the operations that take it.`;
  /** @type {Way} */
  const pasted = {
    title,
    scheme,
    inputs: [{ label: noun, name: "token", isSecret: true }],
    note,
    secretOf: ({ token = "" }) => withoutPrefix(token.trim(), prefix),
  };
  /** @type {Way[]} */
  const fetched = flowsOf(scheme, address).map((flow) => {
    const value = (scopes.length > 0 ? scopes : flow.scopes).join(" ");
    return {
      title: `${title}: ${flow.title}`,
      scheme,
      inputs: [...flow.inputs, { label: "Scopes", name: "scope", value, isOptional: true }],
      note: `The page fetches a token from \`${flow.url.pathname}\`. ${note}`,
      secretOf: (values) => fetchToken(flow, values),
    };
  });
  return [...fetched, pasted];
}

/**
 * Returns a token without the word before it, which people often copy with it.
 * @param {string} token
 * @param {string} prefix
 */
const withoutPrefix = (token, prefix) =>
  token.toLowerCase().startsWith(prefix.toLowerCase()) ? token.slice(prefix.length) : token;

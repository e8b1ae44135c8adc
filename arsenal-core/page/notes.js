/** Small components: icons, states, dialogs, and the texts and problems of the server. */
import { list } from "./format.js";
import { cell, html, onEnd } from "./view.js";

/** The SVG path of each icon. */
const SIGNS = {
  lock: "M5 9h10v8H5zM7 9V6.5a3 3 0 0 1 6 0V9",
  unlocked: "M5 9h10v8H5zM7 9V6a3 3 0 0 1 5.8-1",
  person: "M10 10a3.2 3.2 0 1 0 0-6.4a3.2 3.2 0 0 0 0 6.4M3.8 17a6.2 5 0 0 1 12.4 0",
  search: "M9 14.5a5.5 5.5 0 1 0 0-11a5.5 5.5 0 0 0 0 11M13.1 13.1L17 17",
  sun: "M10 13.5a3.5 3.5 0 1 0 0-7a3.5 3.5 0 0 0 0 7M10 2v1.5M10 16.5V18M2 10h1.5M16.5 10H18M4.3 4.3l1.1 1.1M14.6 14.6l1.1 1.1M4.3 15.7l1.1-1.1M14.6 5.4l1.1-1.1",
  moon: "M16.5 12.2A7 7 0 1 1 8.2 3.5a5.5 5.5 0 0 0 8.3 8.7z",
  terminal: "M4 6l4 4l-4 4M10.5 14.5H16",
  help: "M7.5 7.5a2.5 2.5 0 1 1 3.6 2.2c-.8.4-1.1 1-1.1 1.8v.3M10 14.7h.01",
};

/**
 * Renders an icon.
 * @param {keyof typeof SIGNS} name
 * @param {string=} title text for screen readers; without it, the icon is decoration
 */
export const sign = (name, title) =>
  html`<svg class="sign" viewBox="0 0 20 20" role=${title ? "img" : null} aria-label=${title} aria-hidden=${title ? null : "true"}><title>${title}</title><path d=${SIGNS[name]}></path></svg>`;

/**
 * Renders a state as a shape, with a word for screen readers.
 * @param {string | (() => string)} state
 * @param {(string | (() => string))=} word
 */
export const mark = (state, word) =>
  html`<i class="mark" data-state=${state} title=${word ?? state} role="img" aria-label=${word ?? state}></i>`;

/**
 * Opens a dialog as modal. The dialog closes when its template ends, which gives the focus back.
 * @param {HTMLDialogElement} dialog
 */
export function modal(dialog) {
  queueMicrotask(() => dialog.showModal());
  onEnd(() => dialog.close());
}

/** Returns the key under which the session storage holds the address where single sign-on began. @param {URL} root */
const startKey = (root) => `arsenal-sign-on-from ${root.pathname}`;

/**
 * Renders the button for single sign-on, if the server offers single sign-on.
 * @param {URL} root the address of the server
 */
export function signOnButton(root) {
  const provider = cell("");
  fetch(new URL("-/session", root))
    .then((response) => response.json())
    .then(({ single_sign_on: signOn }) => (provider.value = signOn ? new URL(signOn.issuer).host : ""))
    // a router in another program has no sessions
    .catch(() => {});
  const startSignOn = () => {
    sessionStorage.setItem(startKey(root), location.href);
    location.assign(new URL("-/session/sso", root));
  };
  return html`${() => (provider.value ? html`<button type="button" title=${`At ${provider.value}`} @click=${startSignOn}>Use single sign-on</button>` : null)}`;
}

/**
 * Returns to the address where single sign-on began, because the server ends every sign-on at its root.
 * @param {URL} root
 * @returns {boolean} true if the sign-on began in this document, and has just ended
 */
export function returnFromSignOn(root) {
  const startAddress = sessionStorage.getItem(startKey(root));
  if (!startAddress) return false;
  const { pathname, search } = new URL(startAddress);
  const isSameDocument = pathname === location.pathname && search === location.search;
  // The reader has gone to another place in the meantime, which must not be replaced.
  const isAbandoned = location.hash !== "" && location.href !== startAddress;
  if (isSameDocument || isAbandoned) sessionStorage.removeItem(startKey(root));
  if (isAbandoned) return false;
  if (isSameDocument) history.replaceState(null, "", startAddress);
  else location.replace(startAddress);
  return isSameDocument;
}

/** Renders a text so that a line can break after each `::`, and need not break within a name. @param {string} text */
export const rustPath = (text) => text.split(/(?<=::)/).map((part, index) => (index > 0 ? html`<wbr>${part}` : part));

/** Renders a text of the server, with the parts in backticks as code. @param {string | null | undefined} text */
export const prose = (text) =>
  (text ?? "").split("`").map((part, index) => (index % 2 ? html`<code>${rustPath(part)}</code>` : part));

/** Says whether an operation ran on a node that has failed. @param {string} ran */
function ranInWords(ran) {
  if (ran === "no") return "the operation did not run there";
  if (ran === "yes") return "the operation ran there";
  return "it is unknown whether the operation ran there";
}

/**
 * Renders a problem as the server reports it, with its violations, failed nodes and suggestion.
 * @param {import("./http.js").Problem} problem
 */
export function trouble({ document }) {
  const { title, detail, suggestion, violations = [], failures = [], request_id } = document;
  if (document.code === "not_in_cluster")
    return html`<p class="empty"><b>Not in this version:</b> ${prose(detail)}</p>`;
  // If all nodes refuse for one reason, the detail of the problem is that of one node, and need not be repeated.
  const reasonOf = (/** @type {import("./http.js").Failure} */ failure) =>
    failure.detail.replace(`\`${failure.node}\``, "");
  const quoted = failures.find((failure) => failure.detail === detail);
  const alike = failures.filter((failure) => quoted && failure.ran === "yes" && reasonOf(failure) === reasonOf(quoted));
  const otherFailures = failures.filter((failure) => !alike.includes(failure));
  return html`
    <div class="trouble" role="alert">
      <p>${mark("critical", "failed")}<b>${title ?? "The request failed"}.</b> ${prose(detail)}</p>
      ${violations.map(({ name, message }) => html`<p class="note"><code>${name}</code> ${prose(message)}</p>`)}
      ${
        alike.length > 1
          ? html`<p class="note">This applies to the nodes ${list(
              alike.map(({ node }) => node),
              12,
            )}.</p>`
          : null
      }
      ${otherFailures.map(({ node, ran, detail }) => html`<p class="note">${node}: ${prose(detail)}; ${ranInWords(ran)}</p>`)}
      ${suggestion ? html`<p class="note">${prose(suggestion)}</p>` : null}
      ${request_id ? html`<p class="note faint">request ${request_id}</p>` : null}
    </div>`;
}

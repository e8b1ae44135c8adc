/** The entry point of the page `/docs`: the reference, with its address, its header and its keyboard shortcuts. */
import { hashOf, placeOf } from "./address.js";
import { sign } from "./notes.js";
import { callersOf } from "./reference/callers.js";
import { catalogueOf } from "./reference/catalogue.js";
import { referencePage } from "./reference/page.js";
import { schemesIn } from "./reference/schemes.js";
import { askForToken, checkSession, isSignedIn, open, ROOT, send, sendQuietly, signIn, signOut } from "./server.js";
import { signInDialog } from "./sign-in.js";
import { isDark, switchTheme } from "./theme.js";
import { cell, computed, effect, html, mount, untracked } from "./view.js";

/** Signs in with the code in the address. The code is removed first, because addresses are shared. */
async function signInWithLinkCode() {
  const code = new URLSearchParams(location.hash.slice(1)).get("sign-in");
  if (!code) return;
  history.replaceState(null, "", hashOf({}));
  await signIn({ code }).catch(({ message }) => void askForToken(`The sign-in link did not work: ${message}`));
}

const signingIn = signInWithLinkCode();
// The first requests wait for the sign-in of a link, so that they do not ask for a token needlessly.
const catalogue = catalogueOf((request) => signingIn.then(() => send(request)), sendQuietly);
const callers = callersOf(ROOT.pathname);
/** The address that `place` was read from. */
let parsedHash = location.hash;
const place = cell(placeOf(parsedHash));
addEventListener("hashchange", () => {
  void signInWithLinkCode();
  readPlace();
});

/** Updates `place` from the address. */
function readPlace() {
  parsedHash = location.hash;
  place.value = placeOf(parsedHash);
}

/**
 * Changes the place, without adding a step to the browser's history.
 * @param {import("./reference/page.js").Place} change
 */
function choose(change) {
  if (location.hash !== parsedHash) return; // the reader has just followed a link, which must not be undone
  history.replaceState(null, "", hashOf({ ...place.peek(), ...change }));
  readPlace();
}

effect(() => {
  const { operation, type } = place.value;
  document.title = [operation ?? type, catalogue.index.value?.title ?? "Documentation"].filter(Boolean).join(" – ");
});

addEventListener("keydown", (event) => {
  const isTyping = /** @type {Element} */ (event.target).matches("input, textarea, select");
  const hasModifier = event.ctrlKey || event.metaKey;
  const isSearchShortcut = hasModifier ? event.key === "k" : event.key === "/" && !isTyping;
  if (!isSearchShortcut) return;
  event.preventDefault();
  const search = /** @type {HTMLInputElement | null} */ (document.querySelector("[data-filter]"));
  search?.focus();
  search?.select();
});

/** True if the reader may ask the server who the caller is. */
const knowsCaller = computed(() =>
  catalogue.index.value?.operations.some(({ name, is_own }) => name === "caller.show" && !is_own),
);
effect(() => void (knowsCaller.value && checkSession()));
document.addEventListener("visibilitychange", () => {
  if (!document.hidden && knowsCaller.peek()) void checkSession();
});

const signInOrOut = () =>
  isSignedIn.peek() ? signOut().catch(({ message }) => askForToken(`Signing out failed: ${message}`)) : askForToken();

const schemes = () => schemesIn(catalogue.index.value?.schemes);
const hasSchemes = computed(() => schemes().length > 0);
/** True if most readers are not operators, so that the sign-in with Arsenal's token takes the second place. */
const hasPublic = computed(() => Boolean(catalogue.index.value?.is_for_outsiders) || hasSchemes.value);
const signCallerInOrOut = () => (callers.isSignedIn() ? callers.signOut() : callers.ask(schemes()));

/** Counts the changes between the view of an outsider and that of an operator. Each builds the reference anew. */
const viewChanges = cell(0);

/** Reads the list again, which has the closed operations only for an operator. */
async function followOperator() {
  const before = catalogue.index.peek();
  if (!before?.info) return; // the program has no public
  await catalogue.refresh();
  if (catalogue.index.peek()?.is_for_outsiders === before.is_for_outsiders) return;
  catalogue.whole.value = undefined;
  viewChanges.value++;
}

effect(() => {
  isSignedIn.value; // a sign-in or a sign-out reruns this effect
  // After a failure the old list stays, and the next request of the reader reports the cause.
  followOperator().catch(() => {});
});

function reference() {
  viewChanges.value; // a change reruns the hole that calls this function
  const host = { catalogue, callers, address: ROOT.href, place, link: hashOf, choose, send, open };
  return untracked(() => referencePage({ ...host, isSignedIn: () => isSignedIn.value }));
}

const page = () => html`
  <header>
    <button class="skip" @click=${() => document.querySelector("article")?.focus()}>Skip the list</button>
    <a class="program" href="#/"><b>${() => catalogue.index.value?.title ?? "Documentation"}</b><span>${() => catalogue.index.value?.version}</span></a>
    <a href="../openapi.json">OpenAPI</a>
    <a href="swagger" hidden=${() => !catalogue.index.value?.has_swagger}>Swagger UI</a>
    ${() => hasPublic.value && html`<button class="plain operator" @click=${signInOrOut}>${() => (isSignedIn.value ? "Sign operator out" : "For operators")}</button>`}
    <button class="plain" aria-label="Dark colours" aria-pressed=${() => String(isDark.value)} @click=${switchTheme}>${() => sign(isDark.value ? "moon" : "sun")}</button>
    ${() => !hasPublic.value && html`<button @click=${signInOrOut}>${() => (isSignedIn.value ? "Sign out" : "Sign in")}</button>`}
    ${() => hasSchemes.value && html`<button @click=${signCallerInOrOut}>${() => (callers.isSignedIn() ? "Sign out" : "Sign in")}</button>`}
  </header>
  <main>${reference}</main>
  ${signInDialog()}`;

mount(document.body, page);

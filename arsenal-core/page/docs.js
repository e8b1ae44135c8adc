/** The page `/docs`: the reference, with its address, its header and its keys. */
import { hashOf, placeOf } from "./address.js";
import { sign } from "./notes.js";
import { catalogueOf } from "./reference/catalogue.js";
import { referencePage } from "./reference/page.js";
import { askForToken, isSignedIn, open, ROOT, send, sendQuietly, signIn, signOut } from "./server.js";
import { signInDialog } from "./sign-in.js";
import { isDark, switchTheme } from "./theme.js";
import { cell, effect, html, mount } from "./view.js";

/** Signs in with the code in the address. The code is removed first, because addresses are shared. */
async function useCode() {
  const code = new URLSearchParams(location.hash.slice(1)).get("sign-in");
  if (!code) return;
  history.replaceState(null, "", hashOf({}));
  await signIn({ code }).catch(({ message }) => void askForToken(`The sign-in link did not work: ${message}`));
}

const signingIn = useCode();
const catalogue = catalogueOf((request) => signingIn.then(() => send(request)), sendQuietly);
/** The address that `place` was read from. */
let known = location.hash;
const place = cell(placeOf(known));
addEventListener("hashchange", () => {
  void useCode();
  place.value = placeOf((known = location.hash));
});

/** @param {import("./reference/page.js").Place} change */
function choose(change) {
  if (location.hash !== known) return; // the reader has just followed a link, which must not be undone
  history.replaceState(null, "", hashOf({ ...place.peek(), ...change }));
  place.value = placeOf((known = location.hash));
}

effect(() => {
  const { operation, type } = place.value;
  document.title = [operation ?? type, catalogue.index.value?.title ?? "Documentation"].filter(Boolean).join(" – ");
});

addEventListener("keydown", (event) => {
  const isTyping = /** @type {Element} */ (event.target).matches("input, textarea, select");
  const hasModifier = event.ctrlKey || event.metaKey;
  if (hasModifier ? event.key !== "k" : event.key !== "/" || isTyping) return;
  event.preventDefault();
  const search = /** @type {HTMLInputElement | null} */ (document.querySelector("[data-filter]"));
  search?.focus();
  search?.select();
});

const account = () =>
  isSignedIn.peek() ? signOut().catch(({ message }) => askForToken(`Signing out failed: ${message}`)) : askForToken();

const page = () => html`
  <header>
    <button class="skip" @click=${() => document.querySelector("article")?.focus()}>Skip the list</button>
    <a class="program" href="#/"><b>${() => catalogue.index.value?.title ?? "Documentation"}</b><span>${() => catalogue.index.value?.version}</span></a>
    <a href="../openapi.json">OpenAPI</a>
    <a href="swagger" hidden=${() => !catalogue.index.value?.has_swagger}>Swagger UI</a>
    <button class="plain" aria-label="Dark colours" aria-pressed=${() => String(isDark.value)} @click=${switchTheme}>${() => sign(isDark.value ? "moon" : "sun")}</button>
    <button @click=${account}>${() => (isSignedIn.value ? "Sign out" : "Sign in")}</button>
  </header>
  <main>${referencePage({ catalogue, address: ROOT.href, place, link: hashOf, choose, send, open, isSignedIn: () => isSignedIn.value })}</main>
  ${signInDialog()}`;

mount(document.body, page);

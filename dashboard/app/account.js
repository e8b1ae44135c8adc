/** Sign-in and the lock of the controls, in the header of every page. */
import { addressOf, mode, Problem } from "./api.js";
import { clock } from "./format.js";
import { signOnButton } from "./notes.js";
import { sign, trouble } from "./parts.js";
import {
  asking,
  caller,
  callerName,
  canSignIn,
  isAtTokens,
  isMonitor,
  lock,
  roleOf,
  signIn,
  signOut,
  unlock,
  unlockedFor,
} from "./session.js";
import { hasCluster } from "./size.js";
import { cell, computed, html, untracked } from "./view.js";

/** Formats a remaining time as minutes and seconds: `4:05`. @param {number} ms */
const countdown = (ms) => `${Math.floor(ms / 60_000)}:${String(Math.floor(ms / 1000) % 60).padStart(2, "0")}`;

const SIGNED_OUT_HERE =
  "This browser is signed out. Servers that were not reached accept its session until they learn of the sign-out.";

/** Returns the name on the account button: that of the token or of the person, without an article. */
function buttonLabel() {
  const words = callerName.value;
  return /“(.*)”/s.exec(words)?.[1] ?? words.replace(/^the (.)/, (_, letter) => letter.toUpperCase());
}

export function account() {
  const isUnlocked = computed(() => unlockedFor.value > 0);
  const isSignedIn = computed(() => caller.value?.is_authenticated ?? false);
  return html`
    ${() =>
      mode() === "simulated" && !isAtTokens.value
        ? null // a simulated cluster needs no lock: nothing in it is real
        : isUnlocked.value
          ? html`<button class="lock" data-open title="Controls are unlocked. Press to lock them." @click=${lock}>${sign("unlocked")}<span>Lock<span class="unseen"> controls</span></span><b>${() => countdown(unlockedFor.value)}</b></button>`
          : html`<button class="lock" title="Controls are locked to prevent accidental changes" aria-label="Unlock controls" @click=${unlock}>${sign("lock")}<span>Unlock controls</span></button>`}
    ${() =>
      isSignedIn.value
        ? html`<button class="who" popovertarget="who" title="Your sign-in">${sign("person")}<span title=${buttonLabel}>${buttonLabel}</span></button>`
        : html`<button class="who" @click=${() => (asking.value = {})}>${sign("person")}<span>Sign in</span></button>`}
    <div id="who" popover>${() => (isSignedIn.value ? about() : null)}</div>`;
}

/** The name and role of the signed-in user, and the end of the session. */
function about() {
  const until = () => caller.value?.signed_in_until;
  const end = async () => {
    document.getElementById("who")?.hidePopover();
    const reason = await signOut().then(
      (isEverywhere) => (isEverywhere ? "" : SIGNED_OUT_HERE),
      (error) => `Signing out failed: ${error.message}`,
    );
    if (reason) asking.value = { reason };
  };
  const scopes = () => caller.value?.limited_to?.scopes.join(", ");
  return html`
    <p>Signed in as <b>${callerName}</b></p>
    <p class="note">Role: ${() => roleOf(caller.value)}</p>
    <p class="note" hidden=${() => !until()}>The session ends at ${() => clock(until() ?? 0, "minute")}.</p>
    <p class="note" hidden=${() => !scopes()}>Scopes: ${scopes}</p>
    <p class="note" hidden=${() => !isMonitor.value}>Arguments, states, message contents and values are withheld.</p>
    <p><button @click=${end}>Sign out</button></p>`;
}

/** The sign-in dialog. It is open while `asking` has a value. */
export const signInDialog = () => html`${() => (asking.value ? untracked(dialog) : null)}`;

function dialog() {
  const { reason, after } = asking.peek() ?? {};
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  const isPossible = computed(() => canSignIn.value && problem.value?.document.status !== 404);
  const isRunning = cell(false);
  /** @type {HTMLDialogElement | undefined} */
  let box;
  const close = () => box?.close(); // returns the focus to the element that had it
  const closed = () => void (asking.value = undefined);
  const open = (/** @type {HTMLDialogElement} */ element) => {
    box = element;
    queueMicrotask(() => element.showModal());
  };
  /** @param {SubmitEvent} event */
  const send = async (event) => {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    const token = String(new FormData(form).get("token")).trim();
    isRunning.value = true;
    try {
      await signIn({ token });
      close();
      after?.();
    } catch (error) {
      problem.value = error instanceof Problem ? error : new Problem({ detail: String(error) });
    }
    isRunning.value = false;
  };
  const cannot = () =>
    html`<p>This node runs a version without sign-in. You can read everything here. To make a change, copy the command beside its button.</p>`;
  return html`
    <dialog class="box" aria-labelledby="sign-in-title" ref=${open} @close=${closed}>
      <form @submit=${send}>
        <h1 id="sign-in-title">Sign in</h1>
        ${reason ? html`<p>${reason}</p>` : null}
        ${() =>
          isPossible.value
            ? html`
              <label>Token<input name="token" type="password" autocomplete="current-password" spellcheck="false" required autofocus></label>
              <p class="note">${hasCluster ? html`Use a named token, or the admin token from the file <code>token</code> in the node's data directory. <code>arsenal dev</code> prints the path of that file.` : "You can also open the address that the program printed at its start. It signs you in once, without a token."}</p>
              ${() => (problem.value ? trouble(problem.value) : null)}
              <p class="buttons"><button class="primary" disabled=${() => isRunning.value}>${() => (isRunning.value ? "Signing in …" : "Sign in")}</button><button type="button" @click=${close}>Cancel</button>${signOnButton(addressOf("/"))}</p>`
            : html`${cannot()}<p class="buttons"><button type="button" @click=${close}>Close</button></p>`}
      </form>
    </dialog>`;
}

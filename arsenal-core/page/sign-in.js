/** The dialog of `/docs` that asks for the token. */
import { problemOf } from "./http.js";
import { modal, signOnButton, trouble } from "./notes.js";
import { question, ROOT, signIn } from "./server.js";
import { cell, html, untracked } from "./view.js";

/** Renders the dialog while a prompt for a token is pending. */
export const signInDialog = () =>
  html`${() => {
    const pending = question.value;
    return pending && untracked(() => dialog(pending.reason, pending.end));
  }}`;

/**
 * Renders the sign-in form. `end` receives true after a sign-in, and false if the reader cancels.
 * @param {string} reason
 * @param {(isDone: boolean) => void} end
 */
function dialog(reason, end) {
  const problem = cell(/** @type {import("./http.js").Problem | undefined} */ (undefined));
  /** @param {SubmitEvent} event */
  const submit = (event) => {
    event.preventDefault();
    const formData = new FormData(/** @type {HTMLFormElement} */ (event.target));
    const token = String(formData.get("token")).trim();
    signIn({ token }).then(
      () => end(true),
      (error) => (problem.value = problemOf(error)),
    );
  };
  return html`
    <dialog class="box" aria-labelledby="sign-in" ref=${modal} @cancel=${() => end(false)}>
      <form @submit=${submit}>
        <h1 id="sign-in">Sign in</h1>
        ${reason ? html`<p>${reason}</p>` : null}
        <label>Token<input name="token" type="password" autocomplete="current-password" required autofocus></label>
        <p class="note">Use a named token or the admin token. The admin token is in the file <code>token</code> in the data directory of the server, or in the file that <code>--token-file</code> names. The server logs the path when it starts.</p>
        ${() => problem.value && trouble(problem.value)}
        <p class="buttons"><button class="primary">Sign in</button><button type="button" @click=${() => end(false)}>Cancel</button>${signOnButton(ROOT)}</p>
      </form>
    </dialog>`;
}

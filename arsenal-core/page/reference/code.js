/** The call of an operation, in the language that the reader has chosen. */
import { copyButton } from "../json-view.js";
import { cell, computed, html } from "../view.js";
import { LANGUAGES } from "./calls.js";

const KEY = "arsenal-language";
const language = cell(localStorage.getItem(KEY) ?? "curl");

/** Texts, comments and keywords: a match is in the group of its kind. */
const TOKENS =
  /("(?:[^"\\\n]|\\.)*"|(?<!\\)'[^']*')|((?:^#|^\/\/) .*)|((?<=\s)--?[a-zA-Z][\w-]*|(?<![\w/.-])(?:use|let|mut|while|import|from|for|in|of|const|await|if|throw|new)(?= ))/m;
const KINDS = ["", "text", "comment", "keyword"];

/** @param {string} code */
const coloured = (code) =>
  code.split(TOKENS).map((part, i) => (part && i % 4 ? html`<span data-token=${KINDS[i % 4]}>${part}</span>` : part));

/** @param {() => import("./calls.js").Call} call */
export function codeView(call) {
  const code = computed(() => (LANGUAGES[language.value] ?? LANGUAGES.curl)?.(call()) ?? "");
  const choose = (/** @type {string} */ name) => localStorage.setItem(KEY, (language.value = name));
  return html`
    <section class="card call" aria-label="The call">
      <header>
        <span class="tabs" role="group" aria-label="Language">${Object.keys(LANGUAGES).map((name) => html`<button type="button" aria-pressed=${() => String(language.value === name)} @click=${() => choose(name)}>${name}</button>`)}</span>
        ${copyButton(() => code.peek())}
      </header>
      <pre tabindex="0" role="group" aria-label="Code">${() => coloured(code.value)}</pre>
    </section>`;
}

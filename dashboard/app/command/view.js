/** Shows requests as commands of the program and of curl, each complete and with a button that copies it. */
import { addressOf, call, modeFor } from "../api.js";
import { catalogue } from "../catalogue.js";
import { clusterOf, OTHER } from "../clusters/chosen.js";
import { problemOf } from "../http.js";
import { copyButton } from "../json-view.js";
import { trouble } from "../notes.js";
import { callOf } from "../reference/calls.js";
import { catalogueOf } from "../reference/catalogue.js";
import { command, curl } from "../reference/shell-calls.js";
import { routeOf, valuesOf } from "../routes.js";
import { withoutSecrets } from "../secrets.js";
import { caller } from "../session.js";
import { loadSheet } from "../sheets.js";
import { cell, effect, html, onEnd, steady } from "../view.js";

/** @typedef {import("../http.js").Request} Request */
/** @typedef {import("../reference/calls.js").Call} Call */

const styled = loadSheet("command");
/** The operations of the server's own cluster, which answers some requests also while another cluster is shown. */
const homeCatalogue = OTHER ? catalogueOf((request) => call(request, { isReal: true, isHome: true })) : catalogue;

/** Collects the facts from which the commands for a request are written. @param {Request} request */
async function callFor(request) {
  const cluster = clusterOf(request);
  const known = cluster === OTHER ? catalogue : homeCatalogue;
  const index = await known.load();
  const route = routeOf(index.operations, request);
  const described = route && (await known.operation(route.name));
  if (!described) throw new Error(`this program has no operation at ${request.method} ${request.path}`);
  // An empty field leaves its template in the path. Without that value, the command gets a placeholder such as NAME.
  const values = Object.entries(valuesOf(described.operation, request, described.root));
  const filled = values.filter(([name, value]) => value !== `{${name}}`);
  return callOf(described, Object.fromEntries(filled), {
    address: addressOf("/").href,
    command: index.command,
    rows: index.operations,
    cluster,
    mode: modeFor(request.path),
    isSignedIn: Boolean(caller.peek()?.signed_in_until),
  });
}

/**
 * Renders the commands of one action. They wrap by themselves, so each is on one line.
 * @param {readonly string[]} commands
 */
function commandBox(commands) {
  const lines = commands.map((each) => each.replaceAll(" \\\n  ", " "));
  const wordsOf = (/** @type {string} */ line) =>
    line.split(/(\s)/).map((word, index) => (index % 2 ? word : html`<span>${word}</span>`));
  return html`<div class="command"><code>${lines.map((line) => html`<span>${wordsOf(line)}</span>`)}</code>${copyButton(() => lines.join("\n"))}</div>`;
}

/**
 * Renders the commands of each action, and follows the changes of its requests.
 * @param {readonly import("./fold.js").Requests[]} alternatives
 */
export function commandsView(alternatives) {
  const requests = steady(() => alternatives.map((each) => /** @type {Request[]} */ ([withoutSecrets(each)].flat())));
  const calls = cell(/** @type {Call[][] | undefined} */ (undefined));
  const problem = cell(/** @type {import("../http.js").Problem | undefined} */ (undefined));
  effect(() => {
    let isCurrent = true;
    onEnd(() => (isCurrent = false));
    const loading = Promise.all(requests.value.map((ofAction) => Promise.all(ofAction.map(callFor))));
    Promise.all([loading, styled]).then(
      ([loaded]) => {
        if (!isCurrent) return;
        calls.value = loaded.filter((ofAction) => ofAction.length > 0);
        problem.value = undefined;
      },
      (error) => {
        if (!isCurrent) return;
        calls.value = undefined;
        problem.value = problemOf(error);
      },
    );
  });
  const isCurl = cell(false);
  const program = () => calls.value?.[0]?.[0]?.command ?? "arsenal";
  const needsToken = () => isCurl.value && calls.value?.flat().some(({ secretHeader }) => secretHeader);
  /** @param {unknown} title @param {boolean} value */
  const tab = (title, value) =>
    html`<button type="button" aria-pressed=${() => String(isCurl.value === value)} @click=${() => (isCurl.value = value)}>${title}</button>`;
  return html`
    <div class="commands" hidden=${() => !calls.value && !problem.value}>
      <p hidden=${() => !calls.value}>
        <span class="choice" role="group" aria-label="Program">${tab(program, false)}${tab("curl", true)}</span>
        <span class="note" hidden=${() => !needsToken()}>Put your token into the variable <code>TOKEN</code>.</span>
      </p>
      ${() => calls.value?.map((ofAction) => commandBox(ofAction.map(isCurl.value ? curl : command)))}
      ${() => problem.value && trouble(problem.value)}
    </div>`;
}

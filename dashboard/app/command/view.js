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
  return callOf(described, valuesOf(described.operation, request, described.root), {
    address: addressOf("/").href,
    command: index.command,
    cluster,
    mode: modeFor(request.path),
    isSignedIn: Boolean(caller.peek()?.signed_in_until),
  });
}

/**
 * Renders the commands of one program. They wrap by themselves, so each is on one line.
 * @param {string} program
 * @param {readonly string[]} commands
 */
function commandLines(program, commands) {
  const text = commands.map((each) => each.replaceAll(" \\\n  ", " ")).join("\n");
  const words = text.split(/(\s)/).map((word, index) => (index % 2 ? word : html`<span>${word}</span>`));
  return html`<div role="group" aria-label=${`With ${program}`}><code>${words}</code>${copyButton(() => text)}</div>`;
}

/** Renders the commands for requests, and follows their changes. @param {import("./fold.js").Requests} requests */
export function commandsView(requests) {
  const shown = steady(() => /** @type {Request[]} */ ([withoutSecrets(requests)].flat()));
  const content = cell(/** @type {(() => unknown) | undefined} */ (undefined));
  effect(() => {
    let isCurrent = true;
    onEnd(() => (isCurrent = false));
    const show = (/** @type {() => unknown} */ view) => isCurrent && (content.value = view);
    const loading = Promise.all(shown.value.map(callFor));
    Promise.all([loading, styled]).then(
      ([calls]) => show(() => commandsOf(calls)),
      (error) => show(() => trouble(problemOf(error))),
    );
  });
  return html`<div class="commands" hidden=${() => !content.value}>${() => content.value?.()}</div>`;
}

/** Renders the commands of the program first, and those of curl second. @param {import("../reference/calls.js").Call[]} calls */
function commandsOf(calls) {
  const program = calls[0]?.command ?? "arsenal";
  const needsToken = calls.some(({ secretHeader }) => secretHeader);
  return [
    commandLines(program, calls.map(command)),
    commandLines("curl", calls.map(curl)),
    needsToken && html`<p class="note">For curl, put your token into the variable <code>TOKEN</code>.</p>`,
  ];
}

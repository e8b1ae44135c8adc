/** Sends the input of a form, and shows how the request ends. */
import { list } from "../format.js";
import { problemOf, silentIn } from "../http.js";
import { mark } from "../notes.js";
import { withoutSecrets } from "../secrets.js";
import { parseExactly } from "../shapes.js";
import { cell, html, onEnd } from "../view.js";
import { failuresOf, outcome, problemView, rehearsal } from "./answer.js";
import { withoutFiles } from "./bodies.js";
import { channelOf, keepIssued, requestToSend, unsendable } from "./channel.js";
import { size } from "./columns.js";
import { readFile } from "./download.js";
import { ownErrorShapeOf, resultOf, successesOf } from "./facts.js";
import { runView } from "./run.js";
import { streamView } from "./stream.js";

/** @typedef {import("./form.js").Ending} Ending */

/**
 * Creates the sender of a form. A pending request ends with the calling effect.
 * @param {import("./catalogue.js").Described} described
 * @param {import("./page.js").Host} host
 * @param {import("./form.js").Panel} panel
 */
export function senderOf(described, host, { form, values, hasFields, show, showViolations }) {
  const { operation, root } = described;
  const { id, about } = operation;
  const channel = channelOf(described, host);
  const successes = successesOf(about, root);
  const isRunning = cell(false);
  /** The size of the part of a file that has arrived, as text. */
  const progress = cell("");
  let controller = new AbortController();
  onEnd(() => controller.abort());

  /** @param {import("../http.js").Answer} response @param {boolean} isDry */
  const viewOf = (response, isDry) => {
    const { has_cluster, is_for_outsiders } = host.catalogue.index.peek() ?? {};
    if (isDry) return () => rehearsal(response.data, Boolean(has_cluster && !is_for_outsiders));
    const issued = keepIssued(described, response.data, host);
    return () => outcome(response, successes, root, issued.length > 0 && signedInNote(issued));
  };

  /** Sends the input of the form, as a dry run or for real. @param {boolean} isDry */
  const send = async (isDry) => {
    form.forgive();
    const violations = unsendable(described, values(), host);
    if (violations.length > 0) return showViolations(violations);
    const request = requestToSend(operation, values(), hasFields);
    const sent = { operation: id, values: withoutFiles(withoutSecrets(values)), isDry };
    const remember = host.history?.begin(sent) ?? (() => {});
    if (about["x-arsenal-stream"] && !isDry) return show(() => streamView(request, channel, remember, showViolations));
    controller = new AbortController();
    const { signal } = controller;
    /** Shows the end of the request, and records it in the history. @param {Ending & { view: () => unknown }} ending */
    const end = (ending) => {
      show(ending.view);
      remember(ending);
    };
    isRunning.value = true;
    progress.value = "";
    try {
      const reading = isDry ? {} : readingOf(successes, (bytes) => (progress.value = size(bytes)));
      const response = await channel.send(request, { ...reading, dryRun: isDry, signal, parse: parseExactly });
      if (about["x-arsenal-long"] && !isDry) {
        show(() => runView(response.data, { schema: resultOf(about, root), root }, channel, remember));
      } else {
        const state = silentIn(failuresOf(response.data)).length > 0 ? "partial" : "ok";
        end({ state, says: String(response.status || "redirect"), view: viewOf(response, isDry) });
      }
    } catch (error) {
      const problem = problemOf(error);
      if (signal.aborted) end({ state: "stopped", says: "stopped", view: stoppedNote });
      else {
        showViolations(problem.document.violations);
        const view = () => problemView(problem, Boolean(ownErrorShapeOf(about, root)));
        end({ state: "failed", says: problem.document.code ?? "failed", view });
      }
    }
    isRunning.value = false;
  };
  return { send, stop: () => controller.abort(), isRunning, progress };
}

/**
 * Returns the options with which the page gets the very answer of an operation: not a cached one, not that of the
 * target of a redirect, and a file as bytes.
 * @param {readonly import("./facts.js").Success[]} successes
 * @param {(bytes: number) => void} onProgress
 * @returns {import("../http.js").Options}
 */
const readingOf = (successes, onProgress) => ({
  init: { cache: "no-store", redirect: successes.some(({ isRedirect }) => isRedirect) ? "manual" : "follow" },
  read: (response) => {
    const declared = successes.find(({ status }) => status === String(response.status));
    return declared?.isFile ? readFile(response, onProgress) : undefined;
  },
});

/** Renders the note that an answer has signed the reader in. @param {readonly import("./schemes.js").Scheme[]} schemes */
function signedInNote(schemes) {
  const keeper = schemes.every(({ kind }) => kind === "cookie")
    ? "The browser keeps the cookie"
    : "This tab keeps the credential";
  return html`<p class="notice">${mark("ok", "signed in")}<span><b>You are signed in with ${list(schemes.map(({ name }) => name))}.</b> ${keeper} for the operations that take it.</span></p>`;
}

/** Renders the note that the reader has stopped waiting for the answer. */
const stoppedNote = () =>
  html`<p class="note" role="status">${mark("plain", "stopped")}You have stopped waiting. The server stops the operation too, unless the operation is a change that was sent with an idempotency key.</p>`;

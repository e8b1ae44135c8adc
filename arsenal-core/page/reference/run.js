/** Follows the run of a long operation: its progress, a button that cancels it, and its end. */
import { count, span } from "../format.js";
import { Problem, problemOf } from "../http.js";
import { mark, trouble } from "../notes.js";
import { parseExactly, textOf } from "../shapes.js";
import { cell, computed, html, onEnd, untracked } from "../view.js";
import { troubleWithFields, valueView } from "./answer.js";

/**
 * @typedef {{ id: string, state: string, elapsed_ms?: number, progress: { done?: number, total?: number, step?: string },
 *   result?: unknown, error?: import("../http.js").ProblemDocument }} Run
 */

/** The time that the server may hold each request for the state of a run. */
const WAIT_MS = 500;
/** The delay after a request that got no answer. */
const RETRY_MS = 1000;

/** @typedef {{ title: string, markState: string, historyState: import("./form.js").Ending["state"] }} End */

/** The presentation of each final state of a run. @type {Record<string, End>} */
const ENDS = {
  succeeded: { title: "Succeeded", markState: "ok", historyState: "ok" },
  failed: { title: "Failed", markState: "critical", historyState: "failed" },
  cancelled: { title: "Cancelled", markState: "plain", historyState: "stopped" },
  lost: { title: "Lost", markState: "warning", historyState: "failed" },
};

/**
 * Renders the progress of a run, and then its end. The run continues on the server if this view is closed.
 * @param {Run} startedRun
 * @param {import("./answer.js").Typed} typed the schema of the result
 * @param {import("./page.js").Host} host
 * @param {(ending: import("./form.js").Ending) => void} remember
 */
export function runView(startedRun, typed, host, remember) {
  const run = cell(startedRun);
  const hasEnded = computed(() => run.value.state in ENDS);
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  const cancelProblem = cell(/** @type {Problem | undefined} */ (undefined));
  const path = `/api/v1/operations/runs/${encodeURIComponent(startedRun.id)}`;
  const controller = new AbortController();
  const options = { signal: controller.signal, parse: parseExactly };
  onEnd(() => controller.abort());

  /** Polls the run until it has ended, and records the end in the history. */
  const follow = async () => {
    while (!(run.peek().state in ENDS)) {
      try {
        run.value = (await host.send({ method: "GET", path: `${path}?wait_ms=${WAIT_MS}` }, options)).data;
        problem.value = undefined;
      } catch (error) {
        if (controller.signal.aborted) return remember({ state: "stopped", says: "not followed" });
        const { status = 503, code } = problemOf(error).document;
        if (problem.peek()?.document.code !== (code ?? "")) problem.value = problemOf(error);
        // A client error would only repeat, unless it is the rate limit.
        if (status < 500 && status !== 429) return remember({ state: "failed", says: code ?? "failed" });
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
    }
    const finalRun = run.peek();
    remember({
      state: ENDS[finalRun.state]?.historyState ?? "failed",
      says: finalRun.state,
      view: () => endView(finalRun, typed),
    });
  };
  void follow();
  // The next answer of `follow` shows the effect.
  const cancel = () =>
    host
      .send({ method: "POST", path: `${path}/cancel` }, options)
      .catch((error) => (cancelProblem.value = problemOf(error)));

  const progressView = () => {
    const progress = () => run.value.progress;
    const share = () => {
      const { done, total } = progress();
      return total ? Number(textOf(done ?? 0)) / Number(textOf(total)) : null;
    };
    const counts = () =>
      [progress().done, progress().total].flatMap((amount) =>
        amount === undefined ? [] : count(Number(textOf(amount))),
      );
    return html`
      <header>
        <p role="status"><b>${() => (run.value.state === "cancelling" ? "Cancelling" : "Running")}</b> <bdi>${() => progress().step}</bdi></p>
        <button type="button" disabled=${() => run.value.state === "cancelling"} @click=${cancel}>Cancel</button>
      </header>
      <progress aria-label="Progress" value=${share}></progress>
      <p class="note">${() => [counts().join(" of "), span(run.value.elapsed_ms), `run ${startedRun.id}`].filter(Boolean).join(" · ")}</p>
      ${() => problem.value && trouble(problem.value)}${() => cancelProblem.value && trouble(cancelProblem.value)}`;
  };
  return html`${() => untracked(hasEnded.value ? () => endView(run.peek(), typed) : progressView)}`;
}

/**
 * Renders the final state of a run, with its result or its error.
 * @param {Run} run
 * @param {import("./answer.js").Typed} typed
 */
function endView({ state, elapsed_ms, result, error }, typed) {
  const end = ENDS[state];
  const time = elapsed_ms === undefined ? "" : ` after ${span(elapsed_ms)}`;
  let remark = "";
  if (state === "lost") remark = ": it is unknown whether the operation ran";
  if (state === "cancelled" && result !== undefined) remark = ", with a partial result";
  const title = html`${mark(end?.markState ?? "plain", state)}<b>${end?.title}</b>${time}${remark}`;
  const errorView = error && troubleWithFields(new Problem(error));
  return result === undefined
    ? html`<header><p role="status">${title}</p></header>${errorView}`
    : valueView(result, typed, title, errorView);
}

/** Follows the run of a long operation: its progress, a button that cancels it, and its end. */
import { count, span } from "../format.js";
import { Problem, problemOf } from "../http.js";
import { mark, trouble } from "../notes.js";
import { parseExactly, textOf } from "../shapes.js";
import { cell, computed, html, onEnd, untracked } from "../view.js";
import { valueView } from "./answer.js";

/**
 * @typedef {{ id: string, state: string, elapsed_ms?: number, progress: { done?: number, total?: number, step?: string },
 *   result?: unknown, error?: import("../http.js").ProblemDocument }} Run
 */

const WAIT_MS = 500;
const AGAIN_MS = 1000; // delay after a request that got no answer

/** The ends of a run: a title, a mark, and the state in the history. @type {Record<string, [string, string, import("./form.js").Ending["state"]]>} */
const ENDS = {
  succeeded: ["Succeeded", "ok", "ok"],
  failed: ["Failed", "critical", "failed"],
  cancelled: ["Cancelled", "plain", "stopped"],
  lost: ["Lost", "warning", "failed"],
};

/**
 * The run continues if this view ends.
 * @param {Run} first @param {import("./answer.js").Typed} typed the schema of the result @param {import("./page.js").Host} host
 * @param {(ending: import("./form.js").Ending) => void} remember
 */
export function runView(first, typed, host, remember) {
  const run = cell(first);
  const hasEnded = computed(() => run.value.state in ENDS);
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  const refusal = cell(/** @type {Problem | undefined} */ (undefined));
  const path = `/api/v1/operations/runs/${encodeURIComponent(first.id)}`;
  const stop = new AbortController();
  const options = { signal: stop.signal, parse: parseExactly };
  onEnd(() => stop.abort());

  const follow = async () => {
    while (!(run.peek().state in ENDS)) {
      try {
        run.value = (await host.send({ method: "GET", path: `${path}?wait_ms=${WAIT_MS}` }, options)).data;
        problem.value = undefined;
      } catch (error) {
        if (stop.signal.aborted) return remember({ state: "stopped", says: "not followed" });
        const { status = 503, code } = problemOf(error).document;
        if (problem.peek()?.document.code !== (code ?? "")) problem.value = problemOf(error);
        if (status < 500 && status !== 429) return remember({ state: "failed", says: code ?? "failed" });
        await new Promise((done) => setTimeout(done, AGAIN_MS));
      }
    }
    const last = run.peek();
    remember({ state: ENDS[last.state]?.[2] ?? "failed", says: last.state, view: () => ended(last, typed) });
  };
  void follow();
  // The next answer of `follow` shows the effect.
  const cancel = () =>
    host.send({ method: "POST", path: `${path}/cancel` }, options).catch((error) => (refusal.value = problemOf(error)));

  const running = () => {
    const progress = () => run.value.progress;
    const share = () => {
      const { done, total } = progress();
      return total ? Number(textOf(done ?? 0)) / Number(textOf(total)) : null;
    };
    const parts = () =>
      [progress().done, progress().total].flatMap((n) => (n === undefined ? [] : count(Number(textOf(n)))));
    return html`
      <header>
        <p role="status"><b>${() => (run.value.state === "cancelling" ? "Cancelling" : "Running")}</b> <bdi>${() => progress().step}</bdi></p>
        <button type="button" disabled=${() => run.value.state === "cancelling"} @click=${cancel}>Cancel</button>
      </header>
      <progress aria-label="Progress" value=${share}></progress>
      <p class="note">${() => [parts().join(" of "), span(run.value.elapsed_ms), `run ${first.id}`].filter(Boolean).join(" · ")}</p>
      ${() => problem.value && trouble(problem.value)}${() => refusal.value && trouble(refusal.value)}`;
  };
  return html`${() => untracked(hasEnded.value ? () => ended(run.peek(), typed) : running)}`;
}

/** @param {Run} run @param {import("./answer.js").Typed} typed */
function ended({ state, elapsed_ms, result, error }, typed) {
  const [word, sign = "plain"] = ENDS[state] ?? [];
  const time = elapsed_ms === undefined ? "" : ` after ${span(elapsed_ms)}`;
  const more =
    state === "lost"
      ? ": it is unknown whether the operation ran"
      : state === "cancelled" && result !== undefined
        ? ", with a partial result"
        : "";
  const title = html`${mark(sign, state)}<b>${word}</b>${time}${more}`;
  const why = error && trouble(new Problem(error));
  return result === undefined
    ? html`<header><p role="status">${title}</p></header>${why}`
    : valueView(result, typed, title, why);
}

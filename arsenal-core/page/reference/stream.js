/** Shows the events of a stream as they arrive, the newest first. */
import { clock, count, many } from "../format.js";
import { eventsOf, Problem, problemOf } from "../http.js";
import { copyButton, jsonView } from "../json-view.js";
import { mark, prose, trouble } from "../notes.js";
import { parseExactly } from "../shapes.js";
import { cell, each, effect, html, onEnd, untracked } from "../view.js";

/** @typedef {import("../http.js").Failure} Failure */

/** The number of events that the page keeps. */
const EVENTS_MAX = 500;
/** The status mark for each state of a stream, and the text that follows the number of events. */
const STATES = {
  live: { markState: "ok", suffix: " so far" },
  ok: { markState: "plain", suffix: "; the stream has ended" },
  stopped: { markState: "plain", suffix: "; stopped" },
  failed: { markState: "critical", suffix: "; the stream has failed" },
};

/** Returns the timestamp in the field `at` of an event, if the event has a valid one. @param {any} data */
const timeOf = (data) => (typeof data?.at === "string" && !Number.isNaN(Date.parse(data.at)) ? data.at : undefined);

/**
 * Opens a stream, and renders its events until the stream ends or the reader stops it.
 * @param {import("../http.js").Request} request
 * @param {import("./page.js").Host} host
 * @param {(ending: import("./form.js").Ending) => void} remember
 * @param {(violations?: import("../http.js").Violation[]) => void} showViolations
 */
export function streamView(request, host, remember, showViolations) {
  const events = cell(/** @type {{ number: number, at: number, data: unknown }[]} */ ([]));
  const state = cell(/** @type {keyof typeof STATES} */ ("live"));
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  /** The last failure of each node. */
  const failures = cell(/** @type {Failure[]} */ ([]));
  const eventCount = () => events.value[0]?.number ?? 0;
  const payloads = () => events.peek().map(({ data }) => data);
  /**
   * Ends the stream, and records the end in the history. Only the first call has an effect.
   * @param {"ok" | "stopped" | "failed"} finalState
   * @param {Problem=} cause
   */
  const end = (finalState, cause) => {
    if (state.peek() !== "live") return;
    state.value = finalState;
    problem.value = cause;
    const kept = payloads();
    remember({
      state: finalState,
      says: cause ? (cause.document.code ?? "failed") : many(eventCount(), "event"),
      view: () => [cause && trouble(cause), (kept.length > 0 || !cause) && jsonView(kept)],
    });
    if (cause) showViolations(cause.document.violations);
  };
  /** @param {unknown} data */
  const addEvent = (data) =>
    (events.value = [{ number: eventCount() + 1, at: Date.now(), data }, ...events.peek()].slice(0, EVENTS_MAX));
  /** @param {Failure} failure */
  const addFailure = (failure) =>
    (failures.value = [...failures.peek().filter(({ node }) => node !== failure.node), failure]);
  /**
   * Reads the stream over HTTP. A stream that closes without the event `end` has failed.
   * @param {AbortSignal} signal
   */
  const readEvents = async (signal) => {
    for await (const { event, data } of eventsOf(await host.open(request, { signal }))) {
      if (event === "end") return end("ok");
      if (event === "problem") throw new Problem(JSON.parse(data || "{}"));
      if (!data) continue;
      if (event === "failure") addFailure(parseExactly(data));
      else addEvent(parseExactly(data));
    }
    throw new Problem({ title: "Connection lost", detail: "The server closed the stream before its end." });
  };
  effect(() => {
    if (state.value !== "live") return;
    const { follow } = host;
    if (follow && request.method === "GET" && !request.headers)
      return untracked(() =>
        follow(request.path, addEvent, (cause) => end(cause ? "failed" : "ok", cause), addFailure),
      );
    const controller = new AbortController();
    onEnd(() => controller.abort());
    untracked(() => readEvents(controller.signal)).catch(
      (error) => controller.signal.aborted || end("failed", problemOf(error)),
    );
  });
  return html`
    <header>
      <p>${() => mark(STATES[state.value].markState, state.value)}<b>${() => many(eventCount(), "event")}</b>${() => STATES[state.value].suffix}</p>
      <button type="button" hidden=${() => state.value !== "live"} @click=${() => end("stopped")}>Stop</button>
      ${copyButton(() => JSON.stringify(payloads(), null, 2))}
    </header>
    ${() => problem.value && trouble(problem.value)}
    ${() => failures.value.map(({ node, detail }) => html`<p class="notice">${mark("warning", "partial")}<span>Events of node <b>${node}</b> are missing: ${prose(detail)}</span></p>`)}
    <p class="note" hidden=${() => eventCount() > 0 || state.value === "failed"}>${() => (state.value === "live" ? "Waiting for the first event …" : "No events arrived.")}</p>
    <ol class="stream">${each(
      () => events.value,
      (event) => event.number,
      (event) => {
        const { at, data } = event.peek();
        return html`<li><time>${() => clock(timeOf(data) ?? at)}</time>${jsonView(data)}</li>`;
      },
    )}</ol>
    <p class="note" hidden=${() => eventCount() <= EVENTS_MAX}>Only the last ${count(EVENTS_MAX)} are kept here.</p>`;
}

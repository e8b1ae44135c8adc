/** The events of a stream as they arrive, the newest first. */
import { clock, count, many } from "../format.js";
import { eventsOf, Problem, problemOf } from "../http.js";
import { copyButton, jsonView } from "../json-view.js";
import { mark, prose, trouble } from "../notes.js";
import { parseExactly } from "../shapes.js";
import { cell, each, effect, html, onEnd, untracked } from "../view.js";

/** @typedef {import("../http.js").Failure} Failure */

const EVENTS_MAX = 500; // events that the page keeps
/** The mark and the text for each state. */
const STATES = {
  live: ["ok", " so far"],
  ok: ["plain", "; it has ended"],
  stopped: ["plain", "; stopped"],
  failed: ["critical", "; it failed"],
};

/** The time of an event, if the event has one. @param {any} data */
const timeOf = (data) => (typeof data?.at === "string" && !Number.isNaN(Date.parse(data.at)) ? data.at : undefined);

/**
 * @param {import("../http.js").Request} request @param {import("./page.js").Host} host
 * @param {(ending: import("./form.js").Ending) => void} remember
 * @param {(violations?: import("../http.js").Violation[]) => void} blame
 */
export function streamView(request, host, remember, blame) {
  const events = cell(/** @type {{ number: number, at: number, data: unknown }[]} */ ([]));
  const state = cell(/** @type {keyof typeof STATES} */ ("live"));
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  /** The last failure of each node. */
  const failures = cell(/** @type {Failure[]} */ ([]));
  const number = () => events.value[0]?.number ?? 0;
  const all = () => events.peek().map(({ data }) => data);
  /** @param {"ok" | "stopped" | "failed"} how @param {Problem=} why */
  const end = (how, why) => {
    if (state.peek() !== "live") return;
    state.value = how;
    problem.value = why;
    const kept = all();
    remember({
      state: how,
      says: why ? (why.document.code ?? "failed") : many(number(), "event"),
      view: () => [why && trouble(why), (kept.length > 0 || !why) && jsonView(kept)],
    });
    if (why) blame(why.document.violations);
  };
  /** @param {unknown} data */
  const take = (data) =>
    (events.value = [{ number: number() + 1, at: Date.now(), data }, ...events.peek()].slice(0, EVENTS_MAX));
  /** @param {Failure} failure */
  const miss = (failure) =>
    (failures.value = [...failures.peek().filter(({ node }) => node !== failure.node), failure]);
  /** @param {AbortSignal} signal */
  const read = async (signal) => {
    for await (const { event, data } of eventsOf(await host.open(request, { signal }))) {
      if (event === "end") return end("ok");
      if (event === "problem") throw new Problem(JSON.parse(data || "{}"));
      if (data) (event === "failure" ? miss : take)(parseExactly(data));
    }
    throw new Problem({ title: "Connection lost", detail: "The server closed the stream before its end." });
  };
  effect(() => {
    if (state.value !== "live") return;
    const { follow } = host;
    if (follow && request.method === "GET" && !request.headers)
      return untracked(() => follow(request.path, take, (why) => end(why ? "failed" : "ok", why), miss));
    const stop = new AbortController();
    onEnd(() => stop.abort());
    untracked(() => read(stop.signal)).catch((error) => stop.signal.aborted || end("failed", problemOf(error)));
  });
  return html`
    <header>
      <p>${() => mark(STATES[state.value][0] ?? "", state.value)}<b>${() => many(number(), "event")}</b>${() => STATES[state.value][1]}</p>
      <button type="button" hidden=${() => state.value !== "live"} @click=${() => end("stopped")}>Stop</button>
      ${copyButton(() => JSON.stringify(all(), null, 2))}
    </header>
    ${() => problem.value && trouble(problem.value)}
    ${() => failures.value.map(({ node, detail }) => html`<p class="notice">${mark("warning", "partial")}<span>Events of node <b>${node}</b> are missing: ${prose(detail)}</span></p>`)}
    <p class="note" hidden=${() => number() > 0 || state.value === "failed"}>${() => (state.value === "live" ? "Waiting for the first event …" : "No events arrived.")}</p>
    <ol class="stream">${each(
      () => events.value,
      (event) => event.number,
      (event) => {
        const { at, data } = event.peek();
        return html`<li><time>${clock(timeOf(data) ?? at)}</time>${jsonView(data)}</li>`;
      },
    )}</ol>
    <p class="note" hidden=${() => number() <= EVENTS_MAX}>Only the last ${count(EVENTS_MAX)} are kept here.</p>`;
}

/** The view of a trace over several clusters. Each cluster runs a trace session, and the server joins the sessions. */
import { call, poll } from "../api.js";
import { byName, list, span } from "../format.js";
import { messages } from "../messages.js";
import { actions } from "../parts.js";
import { link, place } from "../place.js";
import { rowsOf } from "../sequence.js";
import { EVENTS_MAX, exports, standing } from "../trace.js";
import { cell, computed, effect, html, onEnd, steady, untracked } from "../view.js";
import { sentTo } from "./chosen.js";
import { clusterChoice, durationChoice, failureNote, inEach } from "./parts.js";

/** @typedef {import("../types.d.ts").JoinedTrace} Joined */

const PATH = "/api/v1/clusters/trace";
/** The smallest difference between the clocks of two clusters that the page mentions. */
const CLOCK_SKEW_MIN_US = 100_000;

/** Renders the form for a new trace beside the joined trace that the address names. */
export function traceView() {
  const sessions = computed(() => place.value.query.sessions);
  const explanation = () =>
    html`<div class="trace-page blank"><p class="empty">A trace of the fleet shows the messages of several clusters in one diagram. A call from one cluster to another appears as an arrow if it carries the header <code>traceparent</code>.</p></div>`;
  return html`
    <div class="traces">
      <aside aria-label="New trace">${startForm()}<a href=${link("clusters", { view: "trace", sessions: "" })}>Join the newest trace of each cluster</a></aside>
      ${() => {
        const ids = sessions.value?.split(",").filter(Boolean);
        return ids ? untracked(() => joinedView(ids)) : explanation();
      }}
    </div>`;
}

/**
 * Returns the sorted actor types of a cluster. For a program without a cluster, only its 1,000 oldest actors are
 * considered.
 * @param {string} cluster
 * @returns {Promise<string[]>}
 */
async function typesOf(cluster) {
  const read = async (/** @type {string} */ path) => (await call(sentTo(cluster, { method: "GET", path }))).data;
  const index = await read("/docs/index.json");
  /** @type {{ type?: string }[]} */
  const rows = index.has_cluster
    ? (await read("/api/v1/cluster/distribution")).types
    : (await read("/api/v1/cluster/processes?sort=age&limit=1000")).data.items;
  return [...new Set(rows.flatMap(({ type }) => type ?? []))].sort(byName);
}

/**
 * Renders the choice of the actor type that a cluster traces. The first type is chosen as soon as the types are
 * loaded.
 * @param {string} cluster
 * @param {(type: string | undefined) => void} onChoice
 */
function typeChoice(cluster, onChoice) {
  const types = cell(/** @type {string[]} */ ([]));
  const note = cell("Loading its actor types …");
  untracked(() => typesOf(cluster)).then(
    (loadedTypes) => {
      types.value = loadedTypes;
      note.value = loadedTypes.length > 0 ? "" : "This cluster is left out, because it has no actors.";
      onChoice(loadedTypes[0]);
    },
    ({ message }) => {
      note.value = `This cluster is left out: ${message}`;
      onChoice(undefined);
    },
  );
  return html`
    <select aria-label=${`Type in ${cluster}`} hidden=${() => Boolean(note.value)} @change=${(/** @type {any} */ event) => onChoice(event.target.value)}>${() => types.value.map((type) => html`<option value=${type}>${type}</option>`)}</select>
    <p class="note" hidden=${() => !note.value}>${note}</p>`;
}

/** Renders the form that starts a trace session in each chosen cluster. */
function startForm() {
  const choice = clusterChoice();
  const types = cell(/** @type {Map<string, string | undefined>} */ (new Map()));
  const seconds = cell(15);
  const hasPayloads = cell(true);
  const names = () => choice.names.value.filter((name) => types.value.get(name));
  let isMounted = true;
  onEnd(() => (isMounted = false));
  const requestFor = (/** @type {string} */ cluster) => {
    const body = { type: types.value.get(cluster), duration_ms: seconds.value * 1000, payloads: hasPayloads.value };
    return sentTo(cluster, { method: "POST", path: "/api/v1/traces", body });
  };
  const send = async () => {
    const { ids, failures } = await inEach(names(), async (name) => (await call(requestFor(name))).data.session.id);
    if (ids.length > 0 && isMounted) location.hash = link("clusters", { view: "trace", sessions: ids.join(",") });
    return failures;
  };
  return html`
    <form class="start" @submit=${(/** @type {Event} */ event) => event.preventDefault()}>
      ${choice.view((name) => typeChoice(name, (type) => (types.value = new Map(types.peek()).set(name, type))))}
      ${durationChoice(seconds, [5, 15, 60, 600])}
      <label class="check"><input type="checkbox" checked @change=${(/** @type {any} */ event) => (hasPayloads.value = event.target.checked)}> include message contents</label>
      <div hidden=${() => names().length === 0}>${actions([{ label: "Start", access: "operate", request: () => names().map(requestFor), send, show: (failures) => failures.map(failureNote) }])}</div>
    </form>`;
}

/**
 * Renders the messages of several trace sessions as one sequence diagram.
 * @param {readonly string[]} ids as `CLUSTER/ID`; none for the newest session of each cluster
 */
function joinedView(ids) {
  const trace = cell(/** @type {Joined | undefined} */ (undefined));
  const sessions = () => trace.value?.sessions ?? [];
  const running = () => sessions().filter(({ is_running }) => is_running);
  const isRunning = computed(() => !trace.value || running().length > 0);
  const failures = steady(() => trace.value?.failures ?? []);
  const isComplete = computed(() => !isRunning.value && (ids.length === 0 || failures.value.length === 0));
  /** @param {readonly string[]} sessionIds */
  const queryOf = (sessionIds) =>
    new URLSearchParams([...sessionIds.map((id) => ["session", id]), ["limit", String(EVENTS_MAX)]]);
  /** @type {ReturnType<typeof poll<Joined>>} */
  const source = poll(() => (isComplete.value ? undefined : `${PATH}?${queryOf(ids)}`), 1000);
  // Polling ends when the trace is complete, so the last answer is kept here.
  effect(() => {
    trace.value = source.data.value ?? trace.peek();
  });
  const combinedSession = {
    isRunning,
    rows: computed(() => rowsOf(trace.value?.events ?? [])),
    omitted: computed(() => trace.value?.omitted ?? 0),
    problem: source.problem,
    about: cell(/** @type {import("../trace.js").TraceSession | undefined} */ (undefined)),
    missing: cell(/** @type {readonly string[]} */ ([])),
  };
  const endRequests = () =>
    running().map(({ cluster, id }) =>
      sentTo(cluster, { method: "DELETE", path: `/api/v1/traces/${encodeURIComponent(id)}` }),
    );
  const exportPathOf = (/** @type {string} */ format) =>
    `${PATH}${format === "chrome" ? "/export" : ""}?${queryOf(sessions().map(({ cluster, id }) => `${cluster}/${id}`))}`;
  return html`
    <div class="trace-page">
      <header>
        <h2>Trace <span>${() => list(sessions().map(({ cluster }) => cluster))}</span></h2>
        <span class="end" hidden=${() => running().length === 0}>${actions([{ label: "Stop", access: "operate", request: endRequests, show: () => "" }])}</span>
        ${exports("clusters", exportPathOf)}
      </header>
      ${standing(combinedSession)}${() => failures.value.map(failureNote)}${() => sessions().map(clockNote)}
      ${messages(combinedSession, true)}
    </div>`;
}

/**
 * Renders a note if the clock of a session's cluster is noticeably ahead or behind.
 * @param {Joined["sessions"][number]} session
 */
const clockNote = ({ cluster, clock_ahead_us: aheadUs }) =>
  Math.abs(aheadUs) >= CLOCK_SKEW_MIN_US &&
  html`<p class="note">The clock of <bdi>${cluster}</bdi> is ${span(Math.abs(aheadUs) / 1000)} ${aheadUs > 0 ? "ahead" : "behind"}. The diagram corrects its times.</p>`;

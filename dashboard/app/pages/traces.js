/** Trace sessions, and the messages of one session as a sequence diagram. */
import { poll, withQuery } from "../api.js";
import { ago, byName, many, typedDuration } from "../format.js";
import { nameOf, now, watchTypes } from "../live.js";
import { messages } from "../messages.js";
import { actions, mark, state } from "../parts.js";
import { link, place } from "../place.js";
import { hasCluster, onNode, WHOLE } from "../size.js";
import { exports, session, standing, subjectOf } from "../trace.js";
import { cell, computed, each, html, untracked } from "../view.js";

/** @typedef {import("../types.d.ts").TraceSession} TraceSession */

const DURATIONS_MS = [5_000, 15_000, 60_000, 600_000];

export function tracesPage() {
  const query = () => place.value.query;
  const id = computed(() => query().trace);
  /** @type {ReturnType<typeof poll<{ data: TraceSession[] }>>} */
  const sessions = poll(() => "/api/v1/traces", 2000);
  const all = () => sessions.data.value?.data ?? [];
  return html`
    <section class="traces" data-chosen=${() => Boolean(id.value)}>
      <aside aria-label="Traces">
        <h1>Traces</h1>
        ${start(sessions.again)}
        <h2>Recent traces <span>kept for ten minutes</span></h2>
        ${state(sessions, () => (all().length > 0 ? undefined : "No trace has run recently."))}
        <ol class="sessions">${each(all, ({ id }) => id, sessionRow)}</ol>
      </aside>
      ${() => {
        const chosen = id.value;
        return chosen ? untracked(() => one(chosen)) : untracked(() => explain(all));
      }}
    </section>`;
}

/** @param {() => readonly TraceSession[]} all */
const explain = (all) => html`
  <div class="trace-page blank">
    <p class="empty">${() => (all().length > 0 ? "Choose a trace to see its messages." : `A trace shows the messages of one actor, or of all actors of a type${hasCluster ? ", on all nodes" : ""}: their senders, their waiting times and the result of each handler. Tracing changes nothing in the ${WHOLE}, and costs nothing while no trace runs.`)}</p>
  </div>`;

/** @param {import("../view.js").Cell<TraceSession>} listed */
function sessionRow(listed) {
  const { id } = listed.peek();
  const started = () =>
    Object.values(listed.value.nodes)
      .map(({ started_at }) => started_at)
      .sort()[0];
  return html`
    <li><a data-row href=${() => link("traces", { trace: id })} aria-current=${() => (place.value.query.trace === id ? "true" : null)}>
      ${mark(() => (listed.value.is_running ? "ok" : "plain"))}<bdi title=${() => Object.values(subjectOf(listed.value)).join(", ")}>${() => subjectOf(listed.value).name}</bdi><span>${() => many(listed.value.events, "event")}</span>
      <small>${() => `${!listed.value.on.process ? "all actors of this type" : listed.value.on.process.follow ? "one actor and the messages that it causes" : "one actor"}, ${listed.value.is_running ? "running" : `${ago(started(), now.value)} ago`}`}</small>
    </a></li>`;
}

/** A form that starts a session. @param {() => void} again */
function start(again) {
  const { of, type } = place.peek().query;
  const kind = cell(/** @type {"type" | "actor"} */ (of ? "actor" : "type"));
  const wantedType = cell(type ?? "");
  const wantedActor = cell(of ?? "");
  const duration = cell(15_000);
  const isFollowed = cell(true);
  const hasPayloads = cell(true);
  const known = watchTypes();
  const types = computed(() => [...new Set([...known.value, ...(type ? [type] : [])])].sort(byName));
  const found = computed(() => wantedActor.value.trim());
  /** @type {ReturnType<typeof poll<{ data: import("../types.d.ts").PageOfProcess }>>} */
  const offers = poll(
    () =>
      kind.value === "actor" && found.value.length > 1 && !/\.\d+\.\d+$/.test(found.value)
        ? withQuery("/api/v1/cluster/processes", { name: found.value, limit: 12 })
        : undefined,
    5000,
  );
  const typeOf = () => wantedType.value || types.value[0] || "";
  const request = () => {
    const about = { duration_ms: duration.value, payloads: hasPayloads.value };
    return kind.value === "type"
      ? { method: "POST", path: "/api/v1/traces", body: { type: typeOf(), ...about } }
      : {
          method: "POST",
          path: `/api/v1/processes/${encodeURIComponent(found.value)}/trace`,
          body: { follow: isFollowed.value, ...about },
        };
  };
  /** @param {{ session: TraceSession }} data */
  const done = ({ session }) => {
    again();
    location.hash = link("traces", { trace: session.id });
  };
  const check = (/** @type {import("../view.js").Cell<boolean>} */ isChecked, /** @type {string} */ text) =>
    html`<label class="check"><input type="checkbox" .checked=${() => isChecked.value} @change=${(/** @type {any} */ event) => (isChecked.value = event.target.checked)}> ${text}</label>`;
  return html`
    <form class="start" @submit=${(/** @type {Event} */ event) => event.preventDefault()}>
      <span class="choice" role="group" aria-label="What to trace">
        <button type="button" aria-pressed=${() => String(kind.value === "type")} @click=${() => (kind.value = "type")}>All of a type</button>
        <button type="button" aria-pressed=${() => String(kind.value === "actor")} @click=${() => (kind.value = "actor")}>One actor</button>
      </span>
      <select aria-label="Type" hidden=${() => kind.value !== "type"} @change=${(/** @type {any} */ event) => (wantedType.value = event.target.value)}>${each(
        () => types.value,
        (type) => type,
        (type) => html`<option .selected=${() => typeOf() === type.value}>${type.peek()}</option>`,
      )}</select>
      <input aria-label="Name or id of the actor" placeholder="Name or id" spellcheck="false" autocomplete="off" list="traced-actors" hidden=${() => kind.value !== "actor"} .value=${of ?? ""} @input=${(/** @type {any} */ event) => (wantedActor.value = event.target.value)}>
      <datalist id="traced-actors">${each(
        () => offers.data.value?.data.items ?? [],
        ({ pid }) => pid,
        (process) =>
          html`<option value=${process.peek().pid}>${nameOf(process.peek()).name}${onNode(process.peek().node)}</option>`,
      )}</datalist>
      <label class="for">for <select aria-label="Duration" @change=${(/** @type {any} */ event) => (duration.value = Number(event.target.value))}>${DURATIONS_MS.map((ms) => html`<option value=${ms} selected=${ms === duration.peek()}>${typedDuration(ms)}</option>`)}</select></label>
      ${check(hasPayloads, "include message contents")}
      <span hidden=${() => kind.value !== "actor"}>${check(isFollowed, "also trace the messages that it causes")}</span>
      ${actions([{ label: "Start", request, done, show: () => "" }])}
    </form>`;
}

/** The trace with this id. @param {string} id */
function one(id) {
  const trace = session(id);
  const about = () => trace.about.value;
  const subject = () => {
    const session = about();
    return session && subjectOf(session, trace.rows.value);
  };
  return html`
    <div class="trace-page">
      <header>
        <a class="back" href=${() => link("traces")}>‹ All traces</a>
        <h1><bdi title=${() => Object.values(subject() ?? {}).join(", ")}>${() => subject()?.name ?? "Trace"}</bdi></h1>
        <span class="end">${() => (trace.isRunning.value && about() ? untracked(() => actions([{ label: "Stop the trace", request: () => ({ method: "DELETE", path: trace.path }), show: () => "" }])) : null)}</span>
        ${exports(id, (format) => `${trace.path}/export?format=${format}`)}
      </header>
      ${standing(trace)}
      ${messages(trace, hasCluster)}
    </div>`;
}

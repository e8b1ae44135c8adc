/** The timeline of events: nodes, actors, callers and alerts. Its other view is the audit. */

import { auditView } from "../access/audit.js";
import { follow, lookedAt, signIns } from "../api.js";
import { gapOf, LANES, laneOf, likeOf, occurrences, onceOf, strokes, subjectOf, timesOf } from "../changes.js";
import { clusterNow } from "../cluster-time.js";
import { tell } from "../findings.js";
import { byName, clock, count, span } from "../format.js";
import { status } from "../live.js";
import { mark, trouble } from "../parts.js";
import { choose, link, place } from "../place.js";
import { loadSheet } from "../sheets.js";
import { hasCluster } from "../size.js";
import { cell, computed, each, effect, html, onEnd, steady, untracked } from "../view.js";

await loadSheet("events");

/** @typedef {import("../types.d.ts").ClusterEvent} ClusterEvent */
/** @typedef {import("../api.js").Problem} Problem */
/** @typedef {import("../changes.js").Change} Change */
/** @typedef {import("../changes.js").Lane} Lane */
/**
 * @typedef {object} Row
 * @property {string} id @property {number} at @property {Lane} lane @property {Change} change
 * @property {string} by the caller, or the node that reports it @property {string} seen the node that reports it
 * @property {string} state @property {string} text @property {string=} gap why events before it are missing
 */

const KEPT = 5000; // events that the page keeps
const ROWS = 200; // rows that are shown at a time
const GATHER_MS = 80; // events that arrive within this time update the page once
const SPANS = /** @type {const} */ ([
  { name: "15m", title: "15 min", ms: 900_000 },
  { name: "1h", title: "1 h", ms: 3_600_000 },
  { name: undefined, title: "All", ms: Infinity },
]);
const WIDTH = 1000; // of the picture, in its own units
const HEIGHT = 18;
const FILTERS = ["kind", "node", "search", "lane", "over"];

/** @param {ClusterEvent} event @returns {Row} */
function rowOf({ number, at, seen_by, change }) {
  const known = /** @type {Change} */ (change);
  const gap = gapOf(known);
  return {
    id: `${seen_by} ${number} ${at} ${known.kind}`,
    at: Date.parse(at),
    by: known.by || seen_by,
    seen: seen_by,
    lane: laneOf(known),
    change: known,
    ...(gap && { gap }),
    ...tell(known),
    ...(known.kind === "paused" && { text: `${seen_by} was paused for ${span(known.for_ms)}` }),
  };
}

/** Follows the events that the answering node reports: the newest first, with their total number. */
function gather() {
  const rows = cell(/** @type {Row[]} */ ([]));
  const total = cell(0);
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  const hasActivity = cell(true); // nodes of older versions do not know the parameter
  const held = cell(/** @type {{ rows: Row[], total: number } | undefined} */ (undefined)); // while it is paused
  /** @type {Row[]} */
  let waiting = [];
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const take = () => {
    timer = undefined;
    total.value += waiting.length;
    const fresh = waiting.reverse();
    waiting = [];
    const oldest = fresh.at(-1)?.at ?? 0;
    const isSorted =
      fresh.every((row, i) => i === 0 || row.at <= (fresh[i - 1]?.at ?? 0)) && oldest >= (rows.peek()[0]?.at ?? 0);
    const next = [...fresh, ...rows.peek()];
    rows.value = (isSorted ? next : next.sort((one, other) => other.at - one.at)).slice(0, KEPT);
  };
  effect(() => {
    lookedAt();
    signIns.value;
    rows.value = [];
    waiting = [];
    total.value = 0;
    problem.value = held.value = undefined;
    const path = `/api/v1/cluster/events?replay=1000${hasActivity.value ? "&include_activity=true" : ""}`;
    /** @param {ClusterEvent} event */
    const add = (event) => {
      waiting.push(rowOf(event));
      timer ??= setTimeout(take, GATHER_MS);
    };
    /** @param {Problem=} told */
    const over = (told) => {
      if (told?.document.status === 422 && hasActivity.peek()) hasActivity.value = false;
      else problem.value = told;
    };
    untracked(() => follow(path, add, over));
  });
  onEnd(() => clearTimeout(timer));
  return { rows, total, problem, hasActivity, held };
}

/** @typedef {{ id: string, says: string, rows: [Row, ...Row[]] }} Group successive events that differ only in numbers */

/** Number of kinds of events that may alternate, such as failures and restarts, and still be one group each. */
const TURNS = 2;

/** @param {readonly Row[]} rows @returns {Group[]} */
function grouped(rows) {
  /** @type {Group[]} */
  const all = [];
  for (const row of rows) {
    const says = `${row.seen} ${row.by} ${likeOf(row.change)}`;
    const group = all.slice(-TURNS).find((each) => each.says === says);
    if (group) {
      group.rows.push(row);
      group.id = row.id; // the id of the oldest event is stable while more arrive
    } else all.push({ id: row.id, says, rows: [row] });
  }
  return all;
}

export function eventsPage() {
  const isAudit = computed(() => !hasCluster || place.value.query.view === "audit");
  return html`
    <section class="events-page">
      <header>
        <h1>${() => (isAudit.value ? "Audit" : "Events")}</h1>
      </header>
      ${() => untracked(isAudit.value ? auditView : timeline)}
    </section>`;
}

function timeline() {
  const { rows, total, problem, hasActivity, held } = gather();
  const limit = cell(ROWS);
  const query = () => place.value.query;
  const range = () => SPANS.find(({ name }) => name === query().over) ?? SPANS[2];
  const source = computed(() => held.value?.rows ?? rows.value);
  const beat = computed(() => Math.floor(clusterNow.value / 5000) * 5000); // the timeline moves every five seconds
  const since = computed(() => (range().ms === Infinity ? 0 : beat.value - range().ms));
  const lane = () => /** @type {Lane | undefined} */ (Object.keys(LANES).find((name) => name === query().lane));

  /** Events that match all filters except the lane: each lane shows its number of events. */
  const matching = computed(() => {
    const { kind, node, search = "" } = query();
    const words = search.toLowerCase().split(/\s+/).filter(Boolean);
    return source.value.filter(({ at, change, seen, by, text }) => {
      if (at < since.value || (kind && change.kind !== kind)) return false;
      if (node && change.node !== node && seen !== node) return false;
      const all = `${text} ${by} ${change.kind} ${change.path ?? ""}`.toLowerCase();
      return words.every((word) => all.includes(word));
    });
  });
  const shown = computed(() => {
    const only = lane();
    return only ? matching.value.filter((row) => row.lane === only || row.gap) : matching.value;
  });
  const groups = computed(() => grouped(shown.value));
  const opened = cell(/** @type {ReadonlySet<string>} */ (new Set()));
  /** Groups as lines; those that were opened have a line for each event. */
  const lines = computed(() =>
    groups.value
      .slice(0, limit.value)
      .flatMap((group) =>
        opened.value.has(group.id)
          ? group.rows.map((row) => /** @type {Group} */ ({ id: row.id, says: "", rows: [row] }))
          : [group],
      ),
  );
  const open = (/** @type {string} */ id) => (opened.value = new Set([...opened.peek(), id]));
  const bounds = computed(() => [since.value || (matching.value.at(-1)?.at ?? beat.value), beat.value + 5000]);
  const kinds = steady(() => [...new Set(source.value.map(({ change }) => change.kind))].sort());
  const nodes = steady(() => [...new Set(source.value.map(({ change, seen }) => change.node ?? seen))].sort(byName));

  /** Scrolls to the events at a position in the timeline. @param {MouseEvent} event */
  const seek = ({ currentTarget, clientX }) => {
    const { left, width } = /** @type {Element} */ (currentTarget).getBoundingClientRect();
    const [from = 0, to = 0] = bounds.peek();
    const at = from + ((clientX - left + 3) / width) * (to - from);
    limit.value = Math.max(limit.peek(), groups.peek().findIndex(({ rows }) => (rows.at(-1)?.at ?? 0) <= at) + ROWS);
    const index = lines.peek().findIndex(({ rows }) => (rows.at(-1)?.at ?? 0) <= at);
    setTimeout(() => {
      const row = /** @type {HTMLElement | undefined} */ (document.querySelectorAll(".event-list > li")[index]);
      row?.scrollIntoView({ block: "center" });
      row?.focus({ preventScroll: true });
    });
  };

  /** @param {Lane} name */
  const strip = (name) => {
    const own = computed(() => matching.value.filter((row) => row.lane === name));
    const paths = computed(() =>
      strokes(occurrences(own.value), bounds.value[0] ?? 0, bounds.value[1] ?? 0, WIDTH, HEIGHT),
    );
    const path = (/** @type {string} */ state) => () => paths.value.find((each) => each.state === state)?.path ?? "";
    return html`
      <button class="plain" aria-pressed=${() => String(lane() === name)} title=${`Show only ${LANES[name].toLowerCase()}`} @click=${() => choose({ lane: lane() === name ? undefined : name })}>${LANES[name]}<span>${() => count(timesOf(own.value.map(({ change }) => change)))}</span></button>
      <svg viewBox=${`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true" data-off=${() => Boolean(lane()) && lane() !== name} @click=${seek}><path data-state="plain" d=${path("plain")}></path><path data-state="warning" d=${path("warning")}></path><path data-state="critical" d=${path("critical")}></path></svg>`;
  };

  /** @param {string} title @param {string} name @param {import("../view.js").Cell<string[]>} values */
  const select = (title, name, values) => html`
    <select aria-label=${title} data-set=${() => Boolean(query()[name])} @change=${(/** @type {any} */ event) => choose({ [name]: event.target.value || undefined })}>
      <option value="">${`Any ${title.toLowerCase()}`}</option>
      ${() => [...new Set([...values.value, query()[name] ?? ""])].filter(Boolean).map((value) => html`<option value=${value} .selected=${() => query()[name] === value}>${value.replaceAll("_", " ")}</option>`)}
    </select>`;

  return html`
      <header>
        <p class="live" role="status">${() => {
          if (held.value) return [mark("plain", "paused"), "Paused"];
          if (problem.value || status.problem.value) return [mark("warning", "not live"), "Not live"];
          return [mark("ok", "live"), "Live"];
        }}</p>
        <button @click=${() => (held.value = held.peek() ? undefined : { rows: rows.peek(), total: total.peek() })}>${() => {
          const fresh = held.value ? total.value - held.value.total : 0;
          return held.value ? `Resume${fresh > 0 ? `: ${count(fresh)} new` : ""}` : "Pause";
        }}</button>
        <span class="choice" role="group" aria-label="Time range">${SPANS.map(({ name, title }) => html`<button aria-pressed=${() => String(range().name === name)} @click=${() => choose({ over: name })}>${title}</button>`)}</span>
        <input type="search" data-filter placeholder="Search" aria-label="Search in events" .value=${() => query().search ?? ""} @input=${(/** @type {any} */ event) => choose({ search: event.target.value || undefined })}>
        ${select("Kind", "kind", kinds)}${select("Node", "node", nodes)}
        <button class="plain" hidden=${() => !FILTERS.some((name) => query()[name])} @click=${() => choose(Object.fromEntries(FILTERS.map((name) => [name, undefined])))}>Show all</button>
        <span class="note">${() => `${count(shown.value.length)}${shown.value.length < source.value.length ? ` of ${count(source.value.length)}` : ""} ${source.value.length === 1 ? "event" : "events"}`}</span>
      </header>
      <div class="lanes">
        ${Object.keys(LANES).map((name) => strip(/** @type {Lane} */ (name)))}
        <p aria-hidden="true"><span>${() => clock(bounds.value[0] ?? 0)}</span><span>${() => clock(((bounds.value[0] ?? 0) + (bounds.value[1] ?? 0)) / 2)}</span><span>now</span></p>
      </div>
      ${() => (problem.value ? trouble(problem.value) : null)}
      <p class="note" hidden=${() => hasActivity.value}>The answering node runs an older version. It reports only changes of the nodes and of the quorum.</p>
      <p class="empty" hidden=${() => shown.value.length > 0 || Boolean(problem.value)}>${() => (source.value.length === 0 ? "Nothing has happened since this node started." : "No event matches.")}</p>
      <ol class="event-list">${each(
        () => lines.value,
        ({ id }) => id,
        (group) => line(group, open),
      )}</ol>
      <p hidden=${() => groups.value.length <= limit.value}><button @click=${() => (limit.value += ROWS)}>Show ${ROWS} more</button></p>`;
}

/** @param {import("../view.js").Cell<Group>} group @param {(id: string) => void} open */
function line(group, open) {
  const { seen, change, state, gap } = group.peek().rows[0];
  const row = () => group.value.rows[0];
  const subject = subjectOf(change);
  const time = html`<time datetime=${() => new Date(row().at).toISOString()}>${() => clock(row().at)}</time>`;
  if (gap) return html`<li class="gap" data-row tabindex="-1">${time}${mark("warning", "gap")}<span>${gap}</span></li>`;
  return html`
    <li data-row tabindex="-1">${time}${mark(state)}<span class="text"><bdi>${() => (group.value.rows.length > 1 ? onceOf(row().change, row().text) : row().text)}</bdi>${() => {
      const { id, rows } = group.value;
      return rows.length > 1
        ? html`<button class="plain" title="Show each event" @click=${() => open(id)}>${count(timesOf(rows.map(({ change }) => change)))} times since ${clock(rows.at(-1)?.at ?? 0)}</button>`
        : null;
    }}</span>
      <span class="by" title=${`Reported by node ${seen}`}><bdi>${`node ${seen}`}</bdi></span>
      ${subject ? html`<a href=${() => link(subject.page, subject.query)} title=${subject.label}><bdi>${subject.label}</bdi></a>` : html`<span></span>`}</li>`;
}

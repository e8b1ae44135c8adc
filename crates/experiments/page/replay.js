/**
 * The replay of an experiment: lanes on a time axis, the view of each node at a cursor, and the results. The dashboard
 * imports this module, and an exported replay contains its text, so it has no imports.
 */

/**
 * @typedef {number | null | undefined} Maybe
 * @typedef {Record<(typeof OUTCOMES)[number], number>} Counts
 * @typedef {{ fault: string, kind: string, nodes: string[], at_ms: number, for_ms: number, actors?: Maybe, detect_ms?: Maybe,
 *   recover_ms?: Maybe, load: Counts }} Fault
 * @typedef {{ name: string, holds: string, state: string, held: number, failed: number, unknown: number, detail?: string | null }} Check
 * @typedef {{ name: string, counts: Counts, skipped: number, p50_ms?: Maybe, p99_ms?: Maybe, errors: Record<string, number> }} Load
 * @typedef {{ name: string, verdict: string, problem?: string | null, failed_at_ms?: Maybe, stage: string, seed: number,
 *   runner?: string | null, started_at: string, duration_ms: number, notes: string[], faults: Fault[], checks: Check[], load: Load[] }} Report
 * @typedef {{ at_ms: number, node: string, kind: string, subject: string, state: string, text: string, is_bad: boolean }} Change
 * @typedef {{ report: Report, nodes: string[], events: Change[], omitted: number, slice_ms: number, slices: Counts[] }} Replay
 * @typedef {{ from: number, to: number }} Period in ms; `to` is not part of it
 * @typedef {Change & Period} Belief a change, until the next one of its subject
 * @typedef {{ node: string, beliefs: Belief[], faults: (Fault & Period)[] }} Lane
 * @typedef {Period & { tone: string, text: string }} Bar
 * @typedef {Node | string | null | undefined | false} Child
 */

/** The outcomes of a call, in the order in which they are stacked and listed. */
const OUTCOMES = /** @type {const} */ (["acknowledged", "rejected", "failed", "unknown"]);
const OUTCOME_TONES = { acknowledged: "ok", rejected: "plain", failed: "critical", unknown: "warning" };
/** The state of a `finally` check that does not hold, but still has time to. */
const NOT_YET = "not yet";
/** The state of a check that does not hold and need not, as a `sometimes` check. */
const NOT_HELD = "not held";
/** The states of each tone, from the best tone to the worst. All other states are warnings. */
const TONES = {
  ok: ["passed", "held", "whole", "solo", "up"],
  plain: ["running", "unknown", "left", NOT_YET, NOT_HELD],
  warning: [],
  critical: ["failed", "critical", "minority", "split_brain", "down", "partitioned"],
};
/** The faults under which a node does not run, each with the word for the state of the node. */
const OUTAGES = new Map(Object.entries({ kill: "killed", restart: "restarting", freeze: "frozen" }));
/** The text for a number that is not known. */
const UNKNOWN = "–";

/** Returns the tone of a verdict or a state, which decides its colour and shape. @param {string} state */
export const toneOf = (state) =>
  Object.entries(TONES).find(([, states]) => states.some((each) => each === state))?.[0] ?? "warning";

/** Formats a time since the start, exact to the millisecond. @param {number} ms */
const moment = (ms) => `${Math.round(ms) / 1000} s`;

/** Formats a length of time, in milliseconds below one second. @param {Maybe} ms */
export function duration(ms) {
  if (ms == null) return UNKNOWN;
  return ms < 1000 ? `${Number(ms.toPrecision(3))} ms` : `${Number((ms / 1000).toFixed(2))} s`;
}

/** Formats a count with separators of thousands. @param {Maybe} count */
const amount = (count) => count?.toLocaleString("en") ?? UNKNOWN;

/** Formats a timestamp in UTC. @param {string} timestamp */
const inUtc = (timestamp) => `${new Date(timestamp).toJSON()?.slice(0, 19).replace("T", " ")} UTC`;

/**
 * Returns the events with other states for the readings of checks that have failed without harm. A `finally` check has
 * failed only from its last readings on, and only if the experiment has failed by it.
 * @param {Report} report @param {readonly Change[]} events
 */
function withPendingChecks({ checks = [], verdict, failed_at_ms }, events) {
  const finalChecks = new Map(checks.filter(({ holds }) => holds === "finally").map((check) => [check.name, check]));
  const isReading = (/** @type {Change} */ { kind, subject }) => kind === "check" && finalChecks.has(subject);
  const readings = events.filter((event) => isReading(event) && event.at_ms <= (failed_at_ms ?? Infinity));
  // A later reading of the same node and check replaces an earlier one.
  const lastReadings = new Map(readings.map((event) => [JSON.stringify([event.node, event.subject]), event]));
  const decisive = new Set(verdict === "running" ? [] : lastReadings.values());
  return events.map((event) => {
    if (event.state !== "failed") return event;
    if (!isReading(event)) return event.is_bad ? event : { ...event, state: NOT_HELD };
    const isAfterFailure = event.at_ms > (failed_at_ms ?? Infinity);
    const hasFailed = finalChecks.get(event.subject)?.state === "failed" && (decisive.has(event) || isAfterFailure);
    return hasFailed ? event : { ...event, state: NOT_YET };
  });
}

/** Describes a change. @param {Change} change @param {Change | undefined} before the previous one of its subject */
function changeInWords({ node, kind, subject, state, text }, before) {
  const words = state.replaceAll("_", " ");
  if (kind === "member") return `${node} sees ${subject} as ${words}`;
  if (kind === "quorum") return `the quorum on ${node} becomes “${words}”`;
  if (kind === "check") return `the check “${subject}” on ${node} becomes “${words}”`;
  return `${node} ${state === "gone" ? "stops reporting" : "reports"} “${text || before?.text || subject}”`;
}

/**
 * Sorts a replay into a lane for each node. The `stops` of the result are the times at which something changed.
 * @param {Replay} data
 */
export function timelineOf({ report, nodes, events }) {
  const end = Math.max(1, report.duration_ms, report.failed_at_ms ?? 0, events.at(-1)?.at_ms ?? 0);
  /** @type {Map<string, Lane>} */
  const lanes = new Map();
  /** @param {string} node */
  const laneOf = (node) => {
    const lane = lanes.get(node) ?? { node, beliefs: [], faults: [] };
    lanes.set(node, lane);
    return lane;
  };
  nodes.forEach(laneOf);
  /** @type {Map<string, Belief>} */
  const latest = new Map();
  /** @type {{ at: number, text: string }[]} */
  const stops = [];
  for (const fault of report.faults.filter(({ at_ms }) => at_ms <= end)) {
    // A fault that lasts until the end is still active at the last moment.
    const from = fault.at_ms;
    const to = from + fault.for_ms < end ? from + fault.for_ms : Infinity;
    for (const node of fault.nodes.length > 0 ? fault.nodes : nodes) laneOf(node).faults.push({ ...fault, from, to });
    stops.push({ at: from, text: `${fault.fault} begins` });
    if (from < to && to < end) stops.push({ at: to, text: `${fault.fault} ends` });
  }
  if (report.failed_at_ms != null) stops.push({ at: report.failed_at_ms, text: "the experiment fails" });
  for (const event of withPendingChecks(report, events)) {
    const key = JSON.stringify([event.node, event.kind, event.subject]);
    const before = latest.get(key);
    const belief = { ...event, from: event.at_ms, to: Infinity };
    if (before) before.to = belief.from;
    latest.set(key, belief);
    if (event.state !== "gone") laneOf(event.node).beliefs.push(belief);
    stops.push({ at: event.at_ms, text: changeInWords(event, before) });
  }
  return { end, lanes: [...lanes.values()], stops: stops.sort((one, other) => one.at - other.at) };
}

/**
 * Returns the faults and the beliefs of a node at a time. If the node does not run, `still` says why.
 * @param {Lane} lane @param {number} at
 */
export function viewAt(lane, at) {
  const isCurrent = (/** @type {Period} */ { from, to }) => from <= at && at < to;
  const faults = lane.faults.filter(isCurrent);
  const still = faults.map(({ kind }) => OUTAGES.get(kind)).find(Boolean);
  return { node: lane.node, faults, still, beliefs: lane.beliefs.filter(isCurrent) };
}

/**
 * Puts each period into the first free row. If all rows are taken, periods overlap in the last one.
 * @template {Period} T @param {readonly T[]} periods @param {number} most number of rows
 */
export function packed(periods, most) {
  /** @type {number[]} */
  const ends = [];
  return periods
    .toSorted((one, other) => one.from - other.from)
    .map((period) => {
      const free = ends.findIndex((end) => end <= period.from);
      const row = free < 0 ? Math.min(ends.length, most - 1) : free;
      ends[row] = Math.max(ends[row] ?? 0, period.to, period.from + 1);
      return { ...period, row };
    });
}

/**
 * Returns the bars of one kind of belief. A new value in the same state continues its bar.
 * @param {readonly Belief[]} beliefs @param {string} kind @param {(belief: Belief) => string} label
 */
export function barsOf(beliefs, kind, label) {
  /** @type {Map<string, Bar>} */
  const latest = new Map();
  /** @type {Bar[]} */
  const bars = [];
  for (const belief of beliefs.filter((each) => each.kind === kind)) {
    const bar = { from: belief.from, to: belief.to, tone: toneOf(belief.state), text: label(belief) };
    const key = `${belief.state} ${bar.tone} ${belief.subject}`;
    const before = latest.get(key);
    if (before?.to === bar.from) before.to = bar.to;
    else {
      latest.set(key, bar);
      bars.push(bar);
    }
  }
  return bars;
}

/**
 * Replaces the parts of bars that lie in the outages of a node, because a node that does not run believes nothing.
 * @param {readonly Bar[]} bars @param {Lane["faults"]} faults those of the node @returns {Bar[]}
 */
export function withOutages(bars, faults) {
  const outages = faults.flatMap(({ kind, from, to }) => {
    const text = OUTAGES.get(kind);
    return text && from < to ? [{ from, to, tone: "outage", text }] : [];
  });
  /** @param {readonly Bar[]} remaining @param {Period} outage */
  const cut = (remaining, { from, to }) =>
    remaining.flatMap((bar) => {
      if (bar.to <= from || to <= bar.from) return [bar];
      const before = { ...bar, to: from };
      const after = { ...bar, from: to };
      return [before, after].filter((part) => part.from < part.to);
    });
  return bars.length > 0 ? [...outages.reduce(cut, [...bars]), ...outages] : [];
}

/** Returns at most eleven round times for the axis. @param {number} end */
export function ticksOf(end) {
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(end / 10)));
  const step = unit * ([1, 2, 5].find((factor) => end / (unit * factor) <= 10) ?? 10);
  return Array.from({ length: Math.floor(end / step) + 1 }, (_, i) => i * step);
}

/**
 * Creates an element. Strings become text, never markup.
 * @template {keyof HTMLElementTagNameMap} T @param {T} tag
 * @param {Record<string, string | undefined>} attributes @param {...(Child | Child[])} children
 */
function element(tag, attributes = {}, ...children) {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined) continue;
    // The content security policy of the dashboard forbids the attribute `style`.
    if (name === "style") created.style.cssText = value;
    else created.setAttribute(name, value);
  }
  for (const child of children.flat()) if (child) created.append(child);
  return created;
}

/** Creates a text with the mark of a tone. @param {string} tone @param {...(Child | Child[])} text */
const marked = (tone, ...text) => element("span", { class: "replay-state", "data-tone": tone }, ...text);
/** Turns the parts of a text that stand in backticks into code. @param {string} text */
const prose = (text) => text.split("`").map((part, i) => (i % 2 ? element("code", {}, part) : part));
/** Returns a part of a whole as a percentage for CSS. @param {number} part @param {number} whole */
const share = (part, whole) => `${(part / whole) * 100}%`;
/** @param {string} label @param {() => void} onclick */
const button = (label, onclick) => Object.assign(element("button", { type: "button" }, label), { onclick });
/** The attributes of an area that the keyboard can scroll. @param {string} name @param {string} label */
const scrollable = (name, label) => ({ class: name, tabindex: "0", role: "group", "aria-label": label });

/** Creates the title with the verdict, the facts of the run, its problem and its notes. @param {Replay} data @param {typeof inUtc} formatTime */
function heading({ report, omitted }, formatTime) {
  const { name, verdict, problem, stage, seed, runner, started_at, duration_ms, notes } = report;
  const facts = [stage, `seed ${seed}`, duration(duration_ms), runner && `run by node ${runner}`];
  if (stage === "real") facts.push(formatTime(started_at));
  const gaps =
    omitted > 0
      ? [`The replay leaves out ${amount(omitted)} of the events, so its lanes and views are incomplete.`]
      : [];
  return [
    element("h1", {}, element("bdi", {}, name), " ", marked(toneOf(verdict), verdict)),
    element("small", {}, facts.filter(Boolean).join(" · ")),
    problem ? element("p", { class: "replay-problem", "data-tone": toneOf(verdict) }, prose(problem)) : "",
    ...[...notes, ...gaps].map((note) => element("p", {}, marked("plain", prose(note)))),
  ];
}

/** Creates a lane: a name beside some tracks. @param {string} name @param {...Child[]} tracks */
const lane = (name, ...tracks) =>
  element("div", { class: "replay-lane" }, element("b", {}, name), element("div", {}, ...tracks));

/** Creates the lane of a node: its faults, quorum, findings and checks. @param {Lane} lane @param {number} end */
function nodeLane({ node, beliefs, faults }, end) {
  /** Good states are a line behind the other bars. @param {string} name @param {Bar[]} bars @param {number} most */
  const track = (name, bars, most) => {
    if (bars.length === 0) return [];
    const good = bars.filter(({ tone }) => tone === "ok");
    const others = bars.filter(({ tone }) => tone !== "ok");
    const rank = (/** @type {Bar} */ { tone }) => Object.keys(TONES).indexOf(tone);
    const all = [...packed(good, 1), ...packed(others, most)].sort((one, other) => rank(one) - rank(other));
    const drawn = all.map(({ from, to, tone, text, row }) => {
      const until = Math.min(to, end);
      const style = `left: ${share(from, end)}; width: ${share(until - from, end)}; --at-row: ${row}`;
      const title = `${text}, ${moment(from)} to ${moment(until)}`;
      return element("span", { "data-tone": tone, style, title }, tone !== "ok" && until - from > end / 50 && text);
    });
    const rows = new Set(all.map(({ row }) => row)).size;
    return [element("small", {}, name), element("div", { class: "replay-track", style: `--rows: ${rows}` }, drawn)];
  };
  const injected = faults.map(({ from, to, fault }) => ({ from, to, tone: "fault", text: fault }));
  const quorum = barsOf(beliefs, "quorum", ({ state }) => state.replace("_", " "));
  const findings = barsOf(beliefs, "finding", ({ text }) => text.replaceAll("`", ""));
  const checks = barsOf(beliefs, "check", ({ subject, state }) => `${subject}: ${state}`);
  return lane(
    node,
    track("faults", injected, 8),
    track("quorum", withOutages(quorum, faults), 1),
    track("findings", withOutages(findings, faults), 3),
    track("checks", withOutages(checks, faults), 3),
  );
}

/** Creates the lane of the load, with a column for each slice of time. @param {Replay} data @param {number} end */
function loadLane({ slices, slice_ms }, end) {
  const totals = slices.map((counts) => OUTCOMES.reduce((sum, name) => sum + counts[name], 0));
  const most = totals.reduce((one, other) => Math.max(one, other), 0);
  if (most === 0) return "";
  const columns = slices.map((counts, i) =>
    element(
      "span",
      { style: `left: ${share(i * slice_ms, end)}; width: ${share(slice_ms, end)}` },
      OUTCOMES.filter((name) => counts[name] > 0).map((name) =>
        element("i", { "data-tone": OUTCOME_TONES[name], style: `height: ${share(counts[name], most)}` }),
      ),
    ),
  );
  return lane("Load", [element("small", {}, "calls"), element("div", { class: "replay-calls" }, columns)]);
}

/**
 * Lists the calls of the slice around a time. The list is also the legend of the load's lane.
 * @param {Replay} data @param {number} at
 */
function callsAt({ report, slices, slice_ms }, at) {
  if (report.load.length === 0) return [];
  const index = Math.floor(at / slice_ms);
  const counts = slices[index];
  if (!counts) return ["Calls:", ...OUTCOMES.map((name) => marked(OUTCOME_TONES[name], name))];
  return [
    `Calls from ${moment(index * slice_ms)} to ${moment((index + 1) * slice_ms)}:`,
    ...OUTCOMES.map((name) => marked(OUTCOME_TONES[name], `${amount(counts[name])} ${name}`)),
  ];
}

/** Creates the card that shows what one node believed at the cursor. @param {ReturnType<typeof viewAt>} view */
function card({ node, faults, still, beliefs }) {
  const sorted = beliefs.toSorted((one, other) => (one.subject < other.subject ? -1 : 1));
  const { quorum = [], member = [], finding = [], check = [] } = Object.groupBy(sorted, ({ kind }) => kind);
  const rows = {
    Faults: faults.map(({ fault }) => element("span", {}, fault)),
    Quorum: quorum.map(({ state }) => marked(toneOf(state), state)),
    Members: [...Map.groupBy(member, ({ state }) => state)].map(([state, all]) =>
      marked(toneOf(state), `${state}: ${all.map(({ subject }) => subject).join(", ")}`),
    ),
    Findings: finding.map(({ state, text }) => marked(toneOf(state), prose(text))),
    Checks: check.map((reading) =>
      marked(toneOf(reading.state), `${reading.subject}: ${reading.state} `, element("small", {}, reading.text)),
    ),
  };
  const terms = Object.entries(rows).flatMap(([name, all]) =>
    all.length > 0 ? [element("dt", {}, name), element("dd", {}, all)] : [],
  );
  return element(
    "div",
    { "data-still": still },
    element("h3", {}, element("bdi", {}, node), still && [` is ${still} `, element("small", {}, "(its last view)")]),
    terms.length > 0 ? element("dl", {}, terms) : element("small", {}, "Nothing has been recorded yet."),
  );
}

/**
 * Creates a table with a heading, or nothing if there are no rows.
 * @param {string} title @param {Record<string, Child | Child[]>[]} rows the cells by the names of their columns
 * @param {string[]} texts the columns that are not numbers @param {string=} note
 */
export function table(title, rows, texts, note) {
  if (!rows[0]) return [];
  const align = (/** @type {string} */ name) => ({ "data-text": texts.includes(name) ? "" : undefined });
  const names = Object.keys(rows[0]);
  const head = names.map((name) => element("th", align(name), name));
  const body = rows.map((row) => element("tr", {}, ...names.map((name) => element("td", align(name), row[name]))));
  const whole = element("table", {}, element("thead", {}, element("tr", {}, head)), element("tbody", {}, body));
  return [
    element("h2", {}, title),
    element("small", {}, note),
    element("div", scrollable("replay-table", title), whole),
  ];
}

/**
 * Creates the tables of the faults, the checks and the loads.
 * @param {Report} report @param {(at: number) => void} go moves the cursor
 */
function results(report, go) {
  /** @param {Counts} counts */
  const calls = ({ acknowledged, rejected, failed, unknown }) => ({
    Acknowledged: amount(acknowledged),
    Rejected: amount(rejected),
    Failed: amount(failed),
    Unknown: amount(unknown),
  });
  const faults = report.faults.map((fault) => ({
    Fault: [fault.fault, fault.actors != null && element("small", {}, ` actors: ${amount(fault.actors)}`)],
    At: button(moment(fault.at_ms), () => go(fault.at_ms)),
    For: duration(fault.for_ms),
    "Time to detect": duration(fault.detect_ms),
    "Time to recover": duration(fault.recover_ms),
    ...(report.load.length > 0 && calls(fault.load)),
  }));
  /** @param {Check} check */
  const resultOf = ({ holds, state }) => {
    const isPending = holds === "finally" && state !== "held" && report.verdict === "running";
    return isPending ? marked("plain", NOT_YET) : marked(toneOf(state), state);
  };
  const checks = report.checks.map((check) => ({
    Check: check.name,
    "Must hold": check.holds,
    Result: resultOf(check),
    Held: amount(check.held),
    "Not held": amount(check.failed),
    Unknown: amount(check.unknown),
    Detail: prose(check.detail ?? ""),
  }));
  const loads = report.load.map((load) => ({
    Load: load.name,
    ...calls(load.counts),
    Skipped: amount(load.skipped),
    p50: duration(load.p50_ms),
    p99: duration(load.p99_ms),
    Errors: Object.entries(load.errors).map(([text, count]) => element("div", {}, `${amount(count)} × `, prose(text))),
  }));
  const times = "The time to recover counts from the end of the fault. A dash means that the value is unknown.";
  const readings = "The numbers count how often a check was read. Only a check that must always hold fails at once.";
  const outcomes =
    "A rejected call was refused by the program. A failed call did not run. An unknown one may have run.";
  return [
    ...table("Faults", faults, ["Fault"], times),
    ...table("Checks", checks, ["Check", "Must hold", "Result", "Detail"], readings),
    ...table("Load", loads, ["Load", "Errors"], outcomes),
  ];
}

/**
 * Describes the last changes at or before a time.
 * @param {{ at: number, text: string }[]} stops @param {number} at
 */
export function latestAt(stops, at) {
  const time = stops.findLast((stop) => stop.at <= at)?.at;
  if (time === undefined) return "";
  const texts = stops.filter((stop) => stop.at === time).map(({ text }) => text);
  return `${moment(time)}: ${texts.slice(0, 2).join("; ")}${texts.length > 2 ? `; and ${texts.length - 2} more` : ""}`;
}

/** Replaces only the children that differ, so that the others keep focus and layout. @param {Element} parent @param {(Node | string)[]} children */
function renew(parent, children) {
  const old = [...parent.childNodes];
  children.forEach((child, i) => {
    if (!old[i]) parent.append(child);
    else if (typeof child === "string" || !child.isEqualNode(old[i])) old[i].replaceWith(child);
  });
  for (const rest of old.slice(children.length)) rest.remove();
}

/**
 * Creates the axis with its slider, and the lanes.
 * @param {(at: number) => void} go moves the cursor @param {(direction: number) => void} step moves it to an event
 */
function chart(go, step) {
  const slider = element("input", { type: "range", min: "0", "aria-label": "Time" });
  const ticks = element("div");
  const lanes = element("div");
  const cursor = element("i");
  const failure = element("i", { "data-tone": "critical" });
  const lines = element("div", { class: "replay-lines" }, failure, cursor);
  const axis = element("div", { class: "replay-axis" }, ticks, slider);
  slider.oninput = () => go(slider.valueAsNumber);
  slider.onkeydown = (event) => {
    const direction = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }[event.key];
    if (!direction || event.altKey || event.metaKey) return;
    event.preventDefault();
    step(direction);
  };
  lanes.onclick = ({ clientX }) => {
    const { left, width } = lines.getBoundingClientRect();
    if (clientX < left) return;
    go(Math.round(((clientX - left) / width) * Number(slider.max)));
    slider.focus({ preventScroll: true });
  };
  return {
    root: element("div", scrollable("replay-chart", "Lanes"), element("div", {}, axis, lanes, lines)),
    slider,
    /** @param {Replay} data @param {ReturnType<typeof timelineOf>} timeline */
    draw(data, { end, lanes: all }) {
      slider.max = String(end);
      failure.hidden = data.report.failed_at_ms == null;
      failure.style.left = share(data.report.failed_at_ms ?? 0, end);
      const labels = ticksOf(end).map((at) => element("small", { style: `left: ${share(at, end)}` }, moment(at)));
      renew(ticks, labels);
      renew(lanes, [loadLane(data, end), ...all.map((each) => nodeLane(each, end))]);
    },
    /** @param {number} at */
    point(at) {
      slider.value = String(at);
      slider.ariaValueText = moment(at);
      cursor.style.left = share(at, Number(slider.max));
    },
  };
}

/**
 * Renders a replay. The element's `update` shows a later state of the same experiment, and keeps the cursor.
 * @param {Replay} data @param {typeof inUtc} formatTime
 */
export function replay(data, formatTime = inUtc) {
  /** @type {ReturnType<typeof timelineOf>} */
  let timeline;
  /** The time that the user chose. Without one, the cursor is at the failure or at the end. @type {number | undefined} */
  let chosen;
  const now = () => Math.min(chosen ?? data.report.failed_at_ms ?? Infinity, timeline.end);
  /** @param {number} direction */
  const neighbour = (direction) =>
    direction < 0 ? timeline.stops.findLast(({ at }) => at < now()) : timeline.stops.find(({ at }) => at > now());
  const step = (/** @type {number} */ direction) => go(neighbour(direction)?.at ?? chosen);
  const { root, slider, draw, point } = chart(go, step);
  const previous = button("‹ Previous event", () => step(-1));
  const next = button("Next event ›", () => step(1));
  const toFailure = button("Go to the failure", () => go(undefined));
  const header = element("header");
  const title = element("h2");
  const tables = element("div");
  const calls = element("small", { class: "replay-counts" });
  const latest = element("p", { class: "replay-latest" });
  const views = element("div", scrollable("replay-views", "Views"));

  /** Moves the cursor. Without a time, it returns to its default. @param {number | undefined} time */
  function go(time) {
    chosen = time;
    const at = now();
    point(at);
    previous.ariaDisabled = String(!neighbour(-1));
    next.ariaDisabled = String(!neighbour(1));
    title.textContent = `What ${timeline.lanes.length > 1 ? "each node" : "the program"} believed at ${moment(at)}`;
    latest.ariaLive = data.report.verdict === "running" ? "off" : "polite";
    renew(latest, prose(latestAt(timeline.stops, at)));
    renew(calls, callsAt(data, at));
    const cards = timeline.lanes.map((each) => card(viewAt(each, at)));
    renew(views, cards);
  }
  /** Moves the cursor, and brings the chart into view by focusing its slider. @param {number} at */
  function reveal(at) {
    go(at);
    slider.focus();
  }
  /** @param {Replay} later */
  function update(later) {
    data = later;
    timeline = timelineOf(data);
    toFailure.hidden = data.report.failed_at_ms == null;
    renew(header, heading(data, formatTime));
    renew(tables, results(data.report, reveal));
    draw(data, timeline);
    go(chosen);
  }

  update(data);
  const steps = element("div", { class: "replay-steps" }, previous, next, toFailure, calls);
  const parts = [header, root, steps, element("div", {}, title, latest), views, tables];
  return Object.assign(element("article", { class: "replay" }, parts), { update });
}

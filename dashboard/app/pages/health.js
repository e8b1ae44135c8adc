/** The measurements of all nodes as charts, the alerts, the remedies and the thresholds. */
import { alertsView } from "../alerts.js";
import { lookedAt, poll } from "../api.js";
import { COLOURS_MAX, chart, colourOf, sharedState } from "../chart.js";
import { findingPanel } from "../finding/list.js";
import { byName, clock, count, many, span, zoneAt } from "../format.js";
import { watchHistory } from "../history.js";
import { findings, now, topology } from "../live.js";
import { hasValues, IMPORTANT, IMPORTANT_FOR_ACTORS, RANGES, seriesIn, withoutEmptyStart } from "../measurements.js";
import { mark, nodesInWords, state } from "../parts.js";
import { choose, link, place } from "../place.js";
import { hasRemedies } from "../remedy/attempt.js";
import { remediesView } from "../remedy/rules.js";
import { REMEMBERED_MS } from "../rewind.js";
import { everyNode, isOrdinary } from "../sandbox/nodes.js";
import { hasCluster, WHOLE } from "../size.js";
import { thresholdsView } from "../thresholds.js";
import { computed, each, html, steady, untracked } from "../view.js";

/** The views by their names in the address. Those with the same heading are tabs of each other. */
const VIEWS = [
  { name: undefined, heading: "Health", tab: "Measurements", render: measurements },
  { name: "thresholds", heading: "Health", tab: "Thresholds", render: thresholdsView },
  { name: "alerts", heading: "Alerts", render: alertsView },
  { name: "remedies", heading: "Remedies", render: remediesView },
];
const CHIPS_MAX = 24; // with more nodes, a list selects one

export function healthPage() {
  const view = computed(() => {
    const offered = VIEWS.filter(({ name }) => name !== "remedies" || hasRemedies());
    return offered.find(({ name }) => name === place.value.query.view) ?? offered[0];
  });
  const tabs = VIEWS.filter(({ tab }) => tab);
  return html`
    <section class="health">
      <header>
        <h1>${() => view.value?.heading}</h1>
        <span class="choice" role="group" aria-label="Show" hidden=${() => !view.value?.tab}>${tabs.map((each) => html`<button aria-pressed=${() => String(view.value === each)} @click=${() => choose({ view: each.name })}>${each.tab}</button>`)}</span>
      </header>
      ${() => view.value && untracked(view.value.render)}
    </section>`;
}

/** Returns the current findings that concern one of these nodes. @param {readonly string[]} names */
const findingsOn = (names) =>
  (findings.data.value?.findings ?? []).filter(({ nodes }) => nodes.some((node) => names.includes(node)));

function measurements() {
  const query = () => place.value.query;
  const range = computed(() => (RANGES[query().range ?? ""] ? (query().range ?? "") : "15m"));
  const asked = steady(() => seriesIn(query().series));
  const chosen = steady(() => (query().node ? (query().node ?? "").split(",") : []));
  /** Nodes that belong to one sandbox alone are shown only if they are chosen. */
  const isShown = (/** @type {string} */ name) => isOrdinary(name) || chosen.value.includes(name);
  const names = steady(() =>
    everyNode(topology.data.value)
      .map(({ name }) => name)
      .filter(isShown)
      .sort(byName),
  );
  const size = computed(() => names.value.length);
  const history = watchHistory(() => {
    lookedAt();
    const important = hasCluster ? IMPORTANT : IMPORTANT_FOR_ACTORS;
    const series = asked.value.length > 0 ? asked.value : important;
    const [node, ...others] = chosen.value;
    if (size.value === 0) return undefined;
    return {
      range: /** @type {import("../measurements.js").Range} */ (RANGES[range.value]),
      series,
      node: others.length === 0 ? node : undefined,
      nodes: node && others.length === 0 ? 1 : size.value,
    };
  });
  /** The nodes with a line. Nodes that have left may have measurements, too. */
  const nodes = steady(() => {
    const known = Object.keys(history.data.value?.series[0]?.nodes ?? {}).sort(byName);
    return known.filter((name) => (chosen.value.length > 0 ? chosen.value.includes(name) : isOrdinary(name)));
  });
  /** The nodes with colours. A node keeps its colour if others are hidden. */
  const palette = computed(() => (names.value.length <= COLOURS_MAX ? names.value : nodes.value));
  /** @type {ReturnType<typeof poll<import("../types.d.ts").ThresholdRow[]>>} */
  const thresholds = poll(() => "/api/v1/health/thresholds", 10_000);
  const limits = computed(() => new Map((thresholds.data.value ?? []).map((row) => [String(row.name), row])));
  const shared = sharedState();
  const measured = computed(() => history.data.value && withoutEmptyStart(history.data.value));
  const shown = {
    ...shared,
    history: () => measured.value,
    nodes: () => nodes.value,
    palette: () => palette.value,
    limits: (/** @type {string} */ name) => limits.value.get(name),
  };
  /** Series without values are left out: a simulated node has no machine. */
  const series = steady(() =>
    (history.data.value?.series ?? [])
      .filter(({ name, nodes }) => asked.value.includes(name) || Object.values(nodes).some(hasValues))
      .map(({ name }) => name),
  );
  /** @param {string} name @param {boolean} isMore */
  const select = (name, isMore) => {
    const before = chosen.peek();
    const others = before.filter((each) => each !== name);
    const isBefore = others.length < before.length;
    const next = isMore ? (isBefore ? others : [...others, name]) : isBefore && others.length === 0 ? [] : [name];
    choose({ node: next.join(",") || undefined });
  };
  return html`
    <div class="filters">
      <span class="choice" role="group" aria-label="Time range">${Object.entries(RANGES).map(([name, { title }]) => html`<button aria-pressed=${() => String(range.value === name)} @click=${() => choose({ range: name === "15m" ? undefined : name })}>${title}</button>`)}</span>
      ${() => (!hasCluster ? null : size.value > CHIPS_MAX ? untracked(() => selection(names, chosen)) : untracked(() => legend(names, chosen, palette, shared.marked, select)))}
      ${pace()}
      <span class="moment">${() => moment(shared)}</span>
    </div>
    ${findingPanel(() => findingsOn(chosen.value))}
    ${() => (asked.value.length > 0 ? html`<p><button @click=${() => choose({ series: undefined })}>Show all charts</button></p>` : null)}
    ${state(history)}
    ${() => {
      const missing = history.data.value?.missing ?? [];
      return missing.length > 0
        ? html`<p class="notice">${mark("warning", "partial")}<span>${nodesInWords(missing)} did not answer, so some lines may be missing.</span></p>`
        : null;
    }}
    ${() => (history.data.value && series.value.length === 0 ? html`<p class="empty">No measurements yet.</p>` : null)}
    <div class="charts" data-few=${() => asked.value.length === 1}>${each(
      () => series.value,
      (name) => name,
      (name) => chart(name.peek(), shown),
    )}</div>`;
}

/**
 * The nodes with the colours of their lines. A click shows only this node.
 * @param {import("../view.js").Cell<string[]>} names @param {import("../view.js").Cell<string[]>} chosen
 * @param {import("../view.js").Cell<string[]>} palette @param {import("../view.js").Cell<string>} marked
 * @param {(name: string, isMore: boolean) => void} select
 */
function legend(names, chosen, palette, marked, select) {
  return html`<span class="legend" role="group" aria-label="Nodes">${each(
    () => names.value,
    (name) => name,
    (name) => {
      const nodeName = name.peek();
      return html`<button title="Show only this node and its problems. Shift selects several." aria-pressed=${() => String(chosen.value.includes(nodeName))} @click=${(/** @type {MouseEvent} */ event) => select(nodeName, event.shiftKey)}
        @mouseenter=${() => (marked.value = nodeName)} @mouseleave=${() => (marked.value = "")} @focus=${() => (marked.value = nodeName)} @blur=${() => (marked.value = "")}>
        <i class="line" hidden=${() => !colourOf(palette.value, nodeName)} data-colour=${() => colourOf(palette.value, nodeName) ?? null}></i><bdi title=${nodeName.length > 12 ? nodeName : null}>${nodeName}</bdi>${() => {
          const problems = findingsOn([nodeName]);
          return (
            problems.length > 0 &&
            html`<small data-level=${problems[0]?.level}>${many(problems.length, "problem")}</small>`
          );
        }}</button>`;
    },
  )}</span>`;
}

/** @param {import("../view.js").Cell<string[]>} names @param {import("../view.js").Cell<string[]>} chosen */
function selection(names, chosen) {
  return html`<select aria-label="Node" data-filter data-set=${() => chosen.value.length > 0} @change=${(/** @type {any} */ { target }) => choose({ node: target.value || undefined })}>
    <option value="">All ${() => count(names.value.length)} nodes</option>
    ${each(
      () => names.value,
      (name) => name,
      (name) =>
        html`<option value=${name.peek()} .selected=${() => chosen.value[0] === name.peek()}>${name.peek()}</option>`,
    )}
  </select>`;
}

/** How often the nodes measure themselves at the moment. */
function pace() {
  /** @type {ReturnType<typeof poll<{ data: Record<string, import("../types.d.ts").NodeMeasurements> }>>} */
  const last = poll(() => "/api/v1/health/metrics", 10_000);
  const rates = computed(() => Object.values(last.data.value?.data ?? {}).map(({ sampling }) => sampling));
  return html`<span class="pace" title="Values are measured every second while this page is open or something is wrong, and otherwise every 10 s.">${() => {
    const all = rates.value.map(({ every_ms }) => every_ms);
    if (all.length === 0) return "";
    const [least, most] = [Math.min(...all), Math.max(...all)];
    return `Measured every ${least === most ? span(least) : `${span(least)} to ${span(most)}`}. Times are in ${zoneAt(now.peek())}.`;
  }}</span>`;
}

/**
 * The time under the cursor, and how to keep it.
 * @param {ReturnType<typeof sharedState>} shared
 */
function moment({ cursor, isPinned }) {
  const at = cursor.value;
  if (at === undefined) return "";
  const text = clock(at);
  if (!isPinned.value) return [html`<b>${text}</b>`, html`<span>Click to pin this time</span>`];
  return [
    html`<b>${text}</b>`,
    now.peek() - at < REMEMBERED_MS
      ? html`<a href=${link("now", { at: new Date(at).toISOString() })}>Show the ${WHOLE} at this time</a>`
      : null,
    html`<button class="plain" @click=${() => {
      isPinned.value = false;
      cursor.value = undefined;
    }}>Unpin</button>`,
  ];
}

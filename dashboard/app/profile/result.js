/** One profile: its flame graph, its top functions, and its differences from a baseline. */
import { call, lookedAt, Problem, withQuery } from "../api.js";
import { clock, count, many, span } from "../format.js";
import { mark, prose, trouble } from "../parts.js";
import { choose, link, place } from "../place.js";
import { hasCluster } from "../size.js";
import { cell, computed, effect, html, onEnd, steady, untracked } from "../view.js";
import { downloads } from "./files.js";
import { flame } from "./flame.js";
import { sumOf, treeOf } from "./tree.js";
import { amount, legendOf, nameOfProfile, shareOf } from "./words.js";

/**
 * @typedef {import("./tree.js").Profile} Profile
 * @typedef {import("./tree.js").Box} Box
 * @typedef {import("../types.d.ts").ProfileSummary} Summary
 */

const query = () => place.value.query;
const pathOf = (/** @type {string} */ id) => `/api/v1/cluster/profiles/${encodeURIComponent(id)}`;

/**
 * Reads a path once, and again if it changes: a profile never does.
 * @template T @param {() => string | undefined} path @param {import("../view.js").Cell<Problem | undefined>} problem
 */
function read(path, problem) {
  const [wanted, data] = [computed(path), cell(/** @type {T | undefined} */ (undefined))];
  effect(() => {
    lookedAt();
    data.value = undefined;
    problem.value = undefined;
    if (!wanted.value) return;
    const stop = new AbortController();
    onEnd(() => stop.abort());
    call({ method: "GET", path: wanted.value }, { signal: stop.signal }).then(
      (answer) => (data.value = answer.data),
      (error) =>
        stop.signal.aborted ||
        (problem.value = error instanceof Problem ? error : new Problem({ detail: String(error) })),
    );
  });
  return data;
}

/** @param {string} id @param {() => readonly Summary[]} all the profiles that it can be compared with */
export function result(id, all) {
  const path = pathOf(id);
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  const sides = steady(() => ({ of_node: query().on, baseline: query().baseline, baseline_node: query().against }));
  const isCompared = computed(() => Boolean(sides.value.baseline || sides.value.baseline_node));
  const reading = steady(() => {
    const { on = "", split, own, callers = "" } = query();
    return { node: on, isSplit: Boolean(split), isOwnOnly: Boolean(own), callersOf: callers };
  });
  /** @type {import("../view.js").Cell<Profile | undefined>} */
  const profile = read(() => `${path}/stacks`, problem);
  /** @type {import("../view.js").Cell<Profile | undefined>} */
  const other = read(() => sides.value.baseline && `${pathOf(sides.value.baseline)}/stacks`, problem);
  const view = () => ({ own_code: reading.value.isOwnOnly, limit: 15 });
  /** @type {import("../view.js").Cell<import("../types.d.ts").ProfileReport | undefined>} */
  const report = read(
    () => (isCompared.value ? undefined : withQuery(path, { of_node: sides.value.of_node, ...view() })),
    problem,
  );
  /** @type {import("../view.js").Cell<import("../types.d.ts").ProfileComparison | undefined>} */
  const comparison = read(
    () => (isCompared.value ? withQuery(`${path}/comparison`, { ...sides.value, ...view() }) : undefined),
    problem,
  );
  return html`
    <div class="trace-page profile">
      <header>
        <a class="back" href=${() => link("profiles")}>‹ All profiles</a>
        <h1><bdi>${() => (profile.value ? nameOfProfile(profile.value.summary) : "Profile")}</bdi></h1>
        ${downloads(
          path,
          () => sides.value,
          () => profile.value,
        )}
      </header>
      ${() => (problem.value ? trouble(problem.value) : profile.value ? null : html`<p class="empty waiting">Loading …</p>`)}
      ${() => (comparison.value ? html`<p>${prose(comparison.value.summary)}</p>` : null)}
      ${() => {
        const own = profile.value;
        if (!own) return null;
        const baseline = () => {
          const it = sides.value.baseline ? other.value : isCompared.value && own;
          return it ? { profile: it, node: sides.value.baseline_node } : undefined;
        };
        return untracked(() => {
          const tree = computed(() => treeOf(own, reading.value, baseline()));
          return [standing(own.summary), own.stacks.length > 0 ? graph(own.summary, tree, all) : nothing(own.summary)];
        });
      }}
      ${() => (comparison.value ? changes(comparison.value) : report.value && functions(report.value))}
    </div>`;
}

/** What the profile covers, and what it lacks. @param {Summary} summary */
function standing({ started_at, duration_ms, nodes, failures, notes = [], kind }) {
  const sum = (/** @type {"samples" | "incomplete" | "lost"} */ name) =>
    nodes.reduce((all, node) => all + node[name], 0);
  const parts = [
    `${span(duration_ms)} from ${clock(started_at)}`,
    hasCluster && many(nodes.length, "node"),
    kind !== "busy" && many(sum("samples"), "sample"),
    sum("incomplete") > 0 && `${count(sum("incomplete"))} incomplete`,
    sum("lost") > 0 &&
      `${count(sum("lost"))} ${kind === "waits" ? "more waits ended too soon or did not answer" : "lost"}`,
  ];
  const lacks = [...failures.map(({ node, detail }) => `The part of ${node} is missing: ${detail}.`), ...notes];
  return html`<p class="note">${parts.filter(Boolean).join(", ")}</p>${lacks.map((text) => html`<p class="notice">${mark("warning", "partial")}<span>${prose(text)}</span></p>`)}`;
}

/** @param {Summary} summary */
const nothing = ({ kind }) =>
  html`<p class="empty">Nothing that this profile covers ${kind === "waits" ? "waited" : "ran"} in this time.</p>`;

/** @param {Summary} summary @param {import("../view.js").Cell<import("./tree.js").Tree>} tree @param {() => readonly Summary[]} all */
function graph(summary, tree, all) {
  const find = computed(() => query().find?.toLowerCase());
  const matches = computed(() => {
    const text = find.value;
    if (!text) return undefined;
    return (/** @type {Box} */ { frame, title }) =>
      Boolean(frame) && `${title} ${frame?.file ?? ""}`.toLowerCase().includes(text);
  });
  /** @param {Box} box */
  const describe = ({ title, value, baseline, frame }) => {
    const { total, totalBefore } = tree.value;
    const before = totalBefore === undefined ? "" : `, against ${shareOf(baseline, totalBefore)}`;
    const file = frame?.file ? `, in ${frame.file}` : "";
    return `${title}: ${amount(value, summary.kind)}, ${shareOf(value, total)}${before}${file}`;
  };
  const legend = () => legendOf(summary.kind, Boolean(query().callers), tree.value.totalBefore !== undefined);
  return html`
    <div class="filters">
      <input type="search" data-filter aria-label="Find" placeholder="Name or file    /" .value=${() => query().find ?? ""} @input=${(/** @type {any} */ event) => choose({ find: event.target.value || undefined })}>
      ${summary.nodes.length > 1 ? nodeChoice(summary) : null}
      ${baselineChoice(summary, all)}
      <label><input type="checkbox" .checked=${() => Boolean(query().own)} @change=${(/** @type {any} */ event) => choose({ own: event.target.checked ? "1" : undefined })}> only your code</label>
      ${() => (query().callers ? html`<button class="plain" @click=${() => choose({ callers: undefined })}>callers of <bdi>${query().callers}</bdi> ×</button>` : null)}
      <span class="pages" role="status">${() => (matches.value ? `${shareOf(sumOf(tree.value.root, matches.value), tree.value.total)} match` : "")}</span>
    </div>
    ${flame({ tree: () => tree.value, matches: () => matches.value, describe, showCallers: ({ frame }) => choose({ callers: frame?.name }) })}
    <p class="note">${legend}</p>`;
}

/**
 * A choice between parts of the address.
 * @param {string} label @param {() => [text: string, query: Record<string, string | undefined>][]} options
 */
function select(label, options) {
  const all = steady(options);
  const isChosen = (/** @type {Record<string, string | undefined>} */ own) =>
    Object.keys(own).every((name) => (query()[name] ?? "") === own[name]);
  /** @param {any} event */
  const change = ({ target }) =>
    choose(
      Object.fromEntries(
        Object.entries(all.peek()[target.selectedIndex]?.[1] ?? {}).map(([name, value]) => [name, value || undefined]),
      ),
    );
  return html`<select aria-label=${label} hidden=${() => all.value.length < 2} @change=${change}>${() => all.value.map(([text, own]) => html`<option .selected=${() => isChosen(own)}>${text}</option>`)}</select>`;
}

/** @typedef {[string, Record<string, string>]} Option */

/** Nodes of several clusters may have the same name. @param {Summary["nodes"]} nodes */
const namesOf = (nodes) => [...new Set(nodes.map(({ node }) => node))];

/** @param {Summary} summary */
const nodeChoice = ({ nodes }) =>
  select("Nodes in the graph", () => [
    ["Nodes merged", { split: "", on: "" }],
    ["Split by node", { split: "1", on: "" }],
    ...namesOf(nodes).map((node) => /** @type {Option} */ ([`Only ${node}`, { split: "", on: node }])),
  ]);

/** @param {Summary} summary @param {() => readonly Summary[]} all */
const baselineChoice = ({ id, kind, nodes }, all) =>
  select("Baseline", () => [
    ["Compare with …", { baseline: "", against: "" }],
    ...all()
      .filter((each) => each.kind === kind && each.id !== id)
      .map(
        (each) =>
          /** @type {Option} */ ([
            `Against ${nameOfProfile(each)}, ${clock(each.started_at)}`,
            { baseline: each.id, against: "" },
          ]),
      ),
    ...(namesOf(nodes).length > 1 ? namesOf(nodes) : []).map(
      (node) => /** @type {Option} */ ([`Against node ${node}`, { baseline: "", against: node }]),
    ),
  ]);

/** @param {string} name */
const callers = (name) =>
  html`<a data-row title="Show its callers" href=${() => link(place.value.page, { ...query(), callers: name })}><bdi>${name}</bdi></a>`;

/** @param {import("../types.d.ts").ProfileReport} report */
function functions({ functions, owners, kind }) {
  const number = (/** @type {number} */ percent) =>
    html`<td class="number" data-bar --share=${percent / 100}>${percent.toFixed(1)} %</td>`;
  if (functions.length === 0)
    return owners.length === 0
      ? null
      : html`<table><thead><tr><th class="number">Share</th><th>Actor</th></tr></thead>
        <tbody>${owners.map(({ name, share_percent }) => html`<tr>${number(share_percent)}<td><bdi>${name}</bdi></td></tr>`)}</tbody></table>`;
  return html`
    <h2>${kind === "waits" ? "Longest waits" : "Top functions"}</h2>
    <table class="functions"><thead><tr><th class="number" title="Without the functions that it calls">Self</th><th class="number" title="With the functions that it calls">Total</th><th>Function</th>${kind === "waits" ? html`<th>Waits for</th>` : null}<th>Line</th></tr></thead>
      <tbody>${functions.map((row) => html`<tr data-own=${row.is_own}>${number(row.self_percent)}${number(row.total_percent)}<td>${callers(row.function)}</td>${kind === "waits" ? html`<td>${row.waits_for}</td>` : null}<td><code>${row.place}</code></td></tr>`)}</tbody></table>`;
}

/** @param {import("../types.d.ts").ProfileComparison} comparison */
const changes = ({ changes }) => html`
  <h2>Differences</h2>
  <table><thead><tr><th class="number">Baseline</th><th class="number">Share</th><th>Name</th><th>Change</th></tr></thead>
    <tbody>${changes.map((row) => html`<tr data-own=${row.is_significant}><td class="number">${row.baseline_percent.toFixed(1)} %</td><td class="number">${row.share_percent.toFixed(1)} %</td><td><bdi>${row.name}</bdi></td><td>${row.is_significant ? `${Math.abs(row.change_points).toFixed(1)} points ${row.change_points > 0 ? "more" : "less"}` : "not significant"}</td></tr>`)}</tbody></table>`;

/** The view of one profile: its flame graph, its top functions, and its differences from a baseline. */
import { call, lookedAt, Problem, withQuery } from "../api.js";
import { clock, count, many, span } from "../format.js";
import { mark, prose, rustPath, trouble } from "../parts.js";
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
 * Returns a cell with the answer for a path. A profile never changes, so the path is not polled, but only read again
 * when the path changes.
 * @template T
 * @param {() => string | undefined} path
 * @param {import("../view.js").Cell<Problem | undefined>} problem
 */
function fetchOnce(path, problem) {
  const currentPath = computed(path);
  const data = cell(/** @type {T | undefined} */ (undefined));
  effect(() => {
    lookedAt(); // a switch to another cluster reruns this effect
    data.value = undefined;
    problem.value = undefined;
    if (!currentPath.value) return;
    const controller = new AbortController();
    onEnd(() => controller.abort());
    call({ method: "GET", path: currentPath.value }, { signal: controller.signal }).then(
      (answer) => (data.value = answer.data),
      (error) => {
        if (controller.signal.aborted) return;
        problem.value = error instanceof Problem ? error : new Problem({ detail: String(error) });
      },
    );
  });
  return data;
}

/**
 * Renders a profile. The address says which node is shown, and which baseline the profile is compared with.
 * @param {string} id
 * @param {() => readonly Summary[]} summaries the profiles that it can be compared with
 */
export function result(id, summaries) {
  const path = pathOf(id);
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  const selection = steady(() => ({ of_node: query().on, baseline: query().baseline, baseline_node: query().against }));
  const isCompared = computed(() => Boolean(selection.value.baseline || selection.value.baseline_node));
  const treeOptions = steady(() => {
    const { on = "", split, own, callers = "" } = query();
    return { node: on, isSplit: Boolean(split), isOwnOnly: Boolean(own), callersOf: callers };
  });
  /** @type {import("../view.js").Cell<Profile | undefined>} */
  const profile = fetchOnce(() => `${path}/stacks`, problem);
  /** @type {import("../view.js").Cell<Profile | undefined>} */
  const baselineProfile = fetchOnce(
    () => selection.value.baseline && `${pathOf(selection.value.baseline)}/stacks`,
    problem,
  );
  const tableParameters = () => ({ own_code: treeOptions.value.isOwnOnly, limit: 15 });
  /** @type {import("../view.js").Cell<import("../types.d.ts").ProfileReport | undefined>} */
  const report = fetchOnce(
    () => (isCompared.value ? undefined : withQuery(path, { of_node: selection.value.of_node, ...tableParameters() })),
    problem,
  );
  /** @type {import("../view.js").Cell<import("../types.d.ts").ProfileComparison | undefined>} */
  const comparison = fetchOnce(
    () =>
      isCompared.value ? withQuery(`${path}/comparison`, { ...selection.value, ...tableParameters() }) : undefined,
    problem,
  );
  return html`
    <div class="trace-page profile">
      <header>
        <a class="back" href=${() => link("profiles")}>‹ All profiles</a>
        <h1><bdi>${() => (profile.value ? nameOfProfile(profile.value.summary) : "Profile")}</bdi></h1>
        ${downloads(
          path,
          () => selection.value,
          () => profile.value,
        )}
      </header>
      ${() => (problem.value ? trouble(problem.value) : profile.value ? null : html`<p class="empty waiting">Loading …</p>`)}
      ${() => (comparison.value ? html`<p>${prose(comparison.value.summary)}</p>` : null)}
      ${() => {
        const loaded = profile.value;
        if (!loaded) return null;
        const baseline = () => {
          // Without a baseline profile, one node is compared with another part of the same profile.
          const compared = selection.value.baseline ? baselineProfile.value : isCompared.value && loaded;
          return compared ? { profile: compared, node: selection.value.baseline_node } : undefined;
        };
        return untracked(() => {
          const tree = computed(() => treeOf(loaded, treeOptions.value, baseline()));
          const { summary, stacks } = loaded;
          return [coverage(summary), stacks.length > 0 ? graphView(summary, tree, summaries) : emptyNote(summary)];
        });
      }}
      ${() => (comparison.value ? changeTable(comparison.value) : report.value && functionTable(report.value))}
    </div>`;
}

/**
 * Renders the time, the nodes and the samples that a profile covers, and the parts that are missing.
 * @param {Summary} summary
 */
function coverage({ started_at, duration_ms, nodes, failures, notes = [], kind }) {
  const sum = (/** @type {"samples" | "incomplete" | "lost"} */ name) =>
    nodes.reduce((total, node) => total + node[name], 0);
  const parts = [
    `${span(duration_ms)} from ${clock(started_at)}`,
    hasCluster && many(nodes.length, "node"),
    kind !== "busy" && many(sum("samples"), "sample"),
    sum("incomplete") > 0 && `${count(sum("incomplete"))} incomplete`,
    sum("lost") > 0 &&
      (kind === "waits"
        ? `${many(sum("lost"), "more wait")} ended too soon or did not answer`
        : `${count(sum("lost"))} lost`),
  ];
  const gaps = [...failures.map(({ node, detail }) => `The profile lacks node ${node}: ${detail}.`), ...notes];
  return html`<p class="note">${parts.filter(Boolean).join(", ")}</p>${gaps.map((text) => html`<p class="notice">${mark("warning", "partial")}<span>${prose(text)}</span></p>`)}`;
}

/** Renders the note for a profile without stacks. @param {Summary} summary */
const emptyNote = ({ kind }) =>
  html`<p class="empty">The profile is empty: nothing that it covers ${kind === "waits" ? "was waiting" : "was running"} while it was recorded.</p>`;

/**
 * Renders the flame graph with its filters and its legend.
 * @param {Summary} summary
 * @param {import("../view.js").Cell<import("./tree.js").Tree>} tree
 * @param {() => readonly Summary[]} summaries
 */
function graphView(summary, tree, summaries) {
  const searchText = computed(() => query().find?.toLowerCase());
  const matches = computed(() => {
    const text = searchText.value;
    if (!text) return undefined;
    return (/** @type {Box} */ { frame, title }) =>
      Boolean(frame) && `${title} ${frame?.file ?? ""}`.toLowerCase().includes(text);
  });
  /** Returns the line that describes a box: its amount, its share and its file. @param {Box} box */
  const describe = ({ title, value, baseline, frame }) => {
    const { total, totalBefore } = tree.value;
    const baselineText = totalBefore === undefined ? "" : `, against ${shareOf(baseline, totalBefore)}`;
    const file = frame?.file ? `, in ${frame.file}` : "";
    return `${title}: ${amount(value, summary.kind)}, ${shareOf(value, total)}${baselineText}${file}`;
  };
  const legend = () => legendOf(summary.kind, Boolean(query().callers), tree.value.totalBefore !== undefined);
  return html`
    <div class="filters">
      <input type="search" data-filter aria-label="Find" placeholder="Find a name or a file" .value=${() => query().find ?? ""} @input=${(/** @type {any} */ event) => choose({ find: event.target.value || undefined })}>
      ${summary.nodes.length > 1 ? nodeChoice(summary) : null}
      ${baselineChoice(summary, summaries)}
      <label><input type="checkbox" .checked=${() => Boolean(query().own)} @change=${(/** @type {any} */ event) => choose({ own: event.target.checked ? "1" : undefined })}> only your code</label>
      ${() => (query().callers ? html`<button class="plain" @click=${() => choose({ callers: undefined })}>callers of <bdi>${query().callers}</bdi> ×</button>` : null)}
      <span class="pages" role="status">${() => (matches.value ? `${shareOf(sumOf(tree.value.root, matches.value), tree.value.total)} match` : "")}</span>
    </div>
    ${flame({ tree: () => tree.value, matches: () => matches.value, describe, showCallers: ({ frame }) => choose({ callers: frame?.name }) })}
    <p class="note">${legend}</p>`;
}

/**
 * Renders a choice whose options each set several parameters of the address.
 * @param {string} label
 * @param {() => Option[]} options
 */
function addressSelect(label, options) {
  const currentOptions = steady(options);
  const isChosen = (/** @type {Record<string, string | undefined>} */ parameters) =>
    Object.keys(parameters).every((name) => (query()[name] ?? "") === parameters[name]);
  /** @param {any} event */
  const change = ({ target }) => {
    const option = currentOptions.peek()[target.selectedIndex];
    // An empty value removes its parameter from the address.
    const entries = Object.entries(option?.parameters ?? {}).map(([name, value]) => [name, value || undefined]);
    choose(Object.fromEntries(entries));
  };
  return html`<select aria-label=${label} hidden=${() => currentOptions.value.length < 2} @change=${change}>${() => currentOptions.value.map(({ text, parameters }) => html`<option .selected=${() => isChosen(parameters)}>${text}</option>`)}</select>`;
}

/** @typedef {{ text: string, parameters: Record<string, string> }} Option a choice, and the parameters that it sets in the address */

/**
 * Returns the distinct names of the nodes. Nodes of different clusters may have the same name.
 * @param {Summary["nodes"]} nodes
 */
const nodeNamesOf = (nodes) => [...new Set(nodes.map(({ node }) => node))];

/** Renders the choice between merged nodes, one level for the nodes, and a single node. @param {Summary} summary */
const nodeChoice = ({ nodes }) =>
  addressSelect("Nodes in the graph", () => [
    { text: "Nodes merged", parameters: { split: "", on: "" } },
    { text: "Split by node", parameters: { split: "1", on: "" } },
    ...nodeNamesOf(nodes).map((node) => ({ text: `Only ${node}`, parameters: { split: "", on: node } })),
  ]);

/**
 * Renders the choice of a baseline: another profile of the same kind, or one node of this profile.
 * @param {Summary} summary
 * @param {() => readonly Summary[]} summaries
 */
const baselineChoice = ({ id, kind, nodes }, summaries) =>
  addressSelect("Baseline", () => {
    const otherProfiles = summaries().filter((candidate) => candidate.kind === kind && candidate.id !== id);
    const nodeNames = nodeNamesOf(nodes);
    const comparableNodes = nodeNames.length > 1 ? nodeNames : [];
    return [
      { text: "Compare with …", parameters: { baseline: "", against: "" } },
      ...otherProfiles.map((candidate) => ({
        text: `Against ${nameOfProfile(candidate)}, ${clock(candidate.started_at)}`,
        parameters: { baseline: candidate.id, against: "" },
      })),
      ...comparableNodes.map((node) => ({ text: `Against node ${node}`, parameters: { baseline: "", against: node } })),
    ];
  });

/** Renders the name of a function as a link to the graph of its callers. @param {string} name */
const callersLink = (name) =>
  html`<a data-row title="Show its callers" href=${() => link(place.value.page, { ...query(), callers: name })}><bdi>${rustPath(name)}</bdi></a>`;

/**
 * Renders the table of the top functions, or of the actors if the profile has no functions.
 * @param {import("../types.d.ts").ProfileReport} report
 */
function functionTable({ functions, owners, kind }) {
  const percentCell = (/** @type {number} */ percent) =>
    html`<td class="number" data-bar --share=${percent / 100}>${percent.toFixed(1)} %</td>`;
  if (functions.length === 0)
    return owners.length === 0
      ? null
      : html`<table><thead><tr><th class="number">Share</th><th>Actor</th></tr></thead>
        <tbody>${owners.map(({ name, share_percent }) => html`<tr>${percentCell(share_percent)}<td><bdi>${name}</bdi></td></tr>`)}</tbody></table>`;
  return html`
    <h2>${kind === "waits" ? "Longest waits" : "Top functions"}</h2>
    <table class="functions"><thead><tr><th class="number" title="Without the functions that it calls">Self</th><th class="number" title="With the functions that it calls">Total</th><th>Function</th>${kind === "waits" ? html`<th>Waits for</th>` : null}<th>Line</th></tr></thead>
      <tbody>${functions.map((row) => html`<tr data-own=${row.is_own}>${percentCell(row.self_percent)}${percentCell(row.total_percent)}<td>${callersLink(row.function)}</td>${kind === "waits" ? html`<td>${row.waits_for}</td>` : null}<td><code>${row.place}</code></td></tr>`)}</tbody></table>`;
}

/**
 * Renders the table of the differences from the baseline.
 * @param {import("../types.d.ts").ProfileComparison} comparison
 */
const changeTable = ({ changes }) => html`
  <h2>Differences</h2>
  <table><thead><tr><th class="number">Baseline</th><th class="number">Share</th><th>Name</th><th>Change</th></tr></thead>
    <tbody>${changes.map((row) => html`<tr data-own=${row.is_significant}><td class="number">${row.baseline_percent.toFixed(1)} %</td><td class="number">${row.share_percent.toFixed(1)} %</td><td><bdi>${row.name}</bdi></td><td>${row.is_significant ? `${Math.abs(row.change_points).toFixed(1)} points ${row.change_points > 0 ? "more" : "less"}` : "not significant"}</td></tr>`)}</tbody></table>`;

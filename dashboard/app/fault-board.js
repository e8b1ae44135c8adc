/**
 * The fault board of the Lab: the current state of the cluster, the predicted effect of a fault,
 * and the active faults.
 */
import { mode } from "./api.js";
import {
  actorsOf,
  after,
  chosen,
  DURATIONS,
  direction,
  duration,
  inForce,
  REAL_KINDS,
  refresh,
  silentNodes,
  simulatedKinds,
  stateOf,
  turn,
  world,
} from "./faults.js";
import { clock, list, many, span } from "./format.js";
import { effectsOf, isDeciding, outcomeOf } from "./impact.js";
import { qualityForm, qualityInWords } from "./link-quality.js";
import { now } from "./live.js";
import { actions, mark, nodesInWords, prose } from "./parts.js";
import { choose, link, place } from "./place.js";
import { computed, each, html, steady, untracked } from "./view.js";

/** @typedef {import("./faults.js").Kind} Kind */
/** @typedef {import("./impact.js").Outcome} Outcome */
/** @typedef {Outcome & { states: Record<string, { state: string, word: string }> }} Picture */

const TOKENS_MAX = 60; // nodes shown for one side; others are selected by name

export function faultBoard() {
  const isSimulated = mode() === "simulated";
  const quality = isSimulated ? qualityForm() : undefined;
  const kinds = quality ? simulatedKinds(quality.value) : REAL_KINDS;
  const kind = computed(
    () => kinds.find(({ name }) => name === place.value.query.fault) ?? /** @type {Kind} */ (kinds[0]),
  );
  const refused = computed(() => {
    const names = chosen.value;
    if (names.length === 0 && kind.value.effect !== "slow") return "";
    return kind.value.refuses(names);
  });
  const before = steady(() => pictureOf(outcomeOf(world.value)));
  const then = steady(() =>
    refused.value === undefined ? pictureOf(outcomeOf(after(kind.value, chosen.value))) : undefined,
  );
  const label = computed(() => (refused.value === undefined ? kind.value.label(chosen.value) : ""));
  const single = () => (isSimulated && chosen.value.length === 1 ? chosen.value[0] : undefined);
  const injectButton = () =>
    actions([
      {
        label: "Inject fault",
        request: () => kind.value.requests(chosen.value),
        access: isSimulated ? "operate" : "admin",
        done: refresh,
      },
    ]);

  return html`
    <div class="board" data-section="faults">
      <header>
        <h2>Faults</h2>
        <span class="choice" role="group" aria-label="Fault">${kinds.map(({ name, title }) => html`<button aria-pressed=${() => String(kind.value.name === name)} @click=${() => choose({ fault: name })}>${title}</button>`)}</span>
        ${() =>
          isSimulated && kind.value.effect === "cut"
            ? segments("Blocked direction", direction, [
                ["both", "both directions"],
                ["out", "outgoing"],
                ["in", "incoming"],
              ])
            : null}
        ${isSimulated ? null : segments("Duration", duration, DURATIONS)}
        <p class="note">${() => kind.value.about}</p>
      </header>
      <section aria-label="Current state">
        <h2>Current state <span>${() => (chosen.value.length > 0 ? `${many(chosen.value.length, "node")} selected` : "select nodes")}</span></h2>
        ${() => (world.value.nodes.length > TOKENS_MAX ? untracked(byNameInput) : null)}
        ${() => sides(before.value, turn)}
        ${() => {
          const name = single();
          return name && !world.value.still.has(name)
            ? html`<p class="note"><a href=${() => link("now", { simulated: name })}>See the cluster as ${name} sees it</a></p>`
            : null;
        }}
        ${faultList()}
      </section>
      <section aria-label="Predicted effect" data-empty=${() => !then.value}>
        <h2>Predicted effect <span>${label}</span></h2>
        ${quality ? html`<div hidden=${() => kind.value.effect !== "slow"}>${quality.view}</div>` : null}
        ${() => {
          const next = then.value;
          const { effect } = kind.value;
          if (!next)
            return html`<p class="empty">${refused.value || "Select one or more nodes to see the effect of the fault before you inject it."}</p>`;
          if (effect === "slow")
            return html`<p>${chosen.value.length === 2 ? `New quality of the link between ${list(chosen.value)}:` : "New quality of all links:"} ${() => qualityInWords(quality?.value() ?? {})}.</p><p class="note">A node that does not answer for 2 s counts as gone, so very slow links make the cluster split and join again and again.</p>`;
          const effects = effectsOf(before.value, next, actorsOf, effect);
          return [
            sides(next),
            html`<ul class="effects">${effects.map(({ level, text }) => html`<li>${level === "plain" ? html`<i class="mark" data-state="plain" aria-hidden="true"></i>` : mark(level)}<span>${text}</span></li>`)}</ul>`,
          ];
        }}
        ${() => (label.value ? untracked(injectButton) : null)}
      </section>
    </div>`;
}

/** An input that selects a node by its name, for large clusters. */
const byNameInput = () => html`
  <input type="search" data-filter list="lab-nodes" placeholder="Select a node by name" aria-label="Select a node by name" @change=${(
    /** @type {any} */ event,
  ) => {
    if (world.peek().nodes.includes(event.target.value) && !chosen.peek().includes(event.target.value))
      turn(event.target.value);
    event.target.value = "";
  }}><datalist id="lab-nodes">${world
    .peek()
    .nodes.slice(0, 1000)
    .map((name) => html`<option value=${name}></option>`)}</datalist>`;

/**
 * Buttons that select one of a few values.
 * @template T @param {string} title @param {import("./view.js").Cell<T>} value @param {readonly (readonly [T, string])[]} options
 */
const segments = (title, value, options) =>
  html`<span class="choice" role="group" aria-label=${title}>${options.map(([each, text]) => html`<button aria-pressed=${() => String(value.value === each)} @click=${() => (value.value = each)}>${text}</button>`)}</span>`;

/** @param {Outcome} outcome @returns {Picture} */
const pictureOf = (outcome) => ({
  ...outcome,
  states: Object.fromEntries(world.value.nodes.map((name) => [name, stateOf(name)])),
});

/** The nodes to show. If there is no room for all, the selected ones come first. @param {readonly string[]} names */
const shown = (names) =>
  names.length <= TOKENS_MAX
    ? names
    : names
        .toSorted((one, other) => Number(chosen.value.includes(other)) - Number(chosen.value.includes(one)))
        .slice(0, TOKENS_MAX);

/**
 * The sides of a cluster as boxes with their nodes. With `press`, the nodes can be selected.
 * @param {Picture} picture @param {((name: string) => void)=} press
 */
function sides({ sides, still, voters, states }, press) {
  const known = (/** @type {string} */ name) => states[name] ?? { state: "up", word: "" };
  const token = (/** @type {string} */ name, /** @type {string} */ word, /** @type {string} */ state) => {
    const inner = html`${mark(state, word || undefined)}<bdi>${name}</bdi>${word ? html`<span>${word}</span>` : null}`;
    return press
      ? html`<button class="token" title=${name} aria-pressed=${() => String(chosen.value.includes(name))} @click=${() => press(name)}>${inner}</button>`
      : html`<span class="token" title=${name} data-chosen=${chosen.value.includes(name)}>${inner}</span>`;
  };
  const tokens = (/** @type {readonly string[]} */ names, /** @type {(name: string) => DocumentFragment} */ view) => [
    shown(names).map(view),
    names.length > TOKENS_MAX ? html`<span class="note">and ${names.length - TOKENS_MAX} more</span>` : null,
  ];
  return html`
    <div class="camps">
      ${sides.map((side) => {
        const isWinner = isDeciding(side);
        return html`
        <div class="side" data-decides=${isWinner}>
          <p>${mark(isWinner ? "ok" : "warning", isWinner ? "has quorum" : "refuses changes")}${isWinner ? "Has quorum" : "Refuses changes"}<span>${side.votes} of ${many(voters, "vote")}</span></p>
          <div>${tokens(side.members, (name) => (isWinner && side.refusing.includes(name) ? token(name, "refuses", "warning") : token(name, "", press ? known(name).state : "up")))}</div>
        </div>`;
      })}
      ${
        still.length > 0
          ? html`
        <div class="side" data-still>
          <p>${mark("critical", "not running")}Not running</p>
          <div>${tokens(still, (name) => {
            const { state, word } = known(name);
            return state === "up" ? token(name, "", "down") : token(name, word, state);
          })}</div>
        </div>`
          : null
      }
    </div>`;
}

/** The active faults, each with a button that ends it. */
const faultList = () => html`
  ${() => (silentNodes.value.length > 0 ? html`<p class="note">${mark("warning", "partial")}${nodesInWords(silentNodes.value)} did not answer, so this list of faults may be incomplete.</p>` : null)}
  <ul class="in-force" aria-label="Active faults">${each(
    () => inForce.value,
    ({ id }) => id,
    (fault) => html`
    <li>${mark(() => fault.value.state, "fault")}<span>${() => fault.value.text}${() => (fault.value.until ? html`<small>ends by itself in ${span(Math.max(0, Date.parse(fault.value.until) - now.value))}, at ${clock(fault.value.until)}</small>` : null)}</span>
      ${fault.peek().requests ? actions([{ label: fault.peek().label ?? "End", request: () => fault.value.requests ?? [], done: refresh }]) : null}</li>`,
  )}</ul>`;

/** Instructions for allowing faults, shown if no real node allows any. */
export const howToAllow = () => html`
  <h2>No node of the real cluster allows faults</h2>
  <p>${prose("Start each node with `--allow-faults`; `arsenal dev` does so by default. A fault cuts the link between two nodes. It ends by itself after ten minutes at most, and is logged with the name of the caller.")}</p>`;

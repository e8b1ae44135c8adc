/**
 * The page Lab: sandboxes, faults, the clock and the seed of the simulated cluster, and
 * sample problems.
 */
import { madeUp, mode } from "../api.js";
import { clockPanel } from "../clock.js";
import { description, loadOperations } from "../description.js";
import { faultBoard, howToAllow } from "../fault-board.js";
import { has, realFaults, refresh, silentNodes, troubles } from "../faults.js";
import { many } from "../format.js";
import { simulation } from "../live.js";
import { actions, mark, prose, state, trouble } from "../parts.js";
import { choose, link } from "../place.js";
import { sandboxPanel } from "../sandbox/panel.js";
import { stopButton } from "../stop.js";
import { cell, computed, html, steady, untracked } from "../view.js";

export function labPage() {
  const problem = cell(/** @type {import("../api.js").Problem | undefined} */ (undefined));
  loadOperations().catch((error) => (problem.value = error));
  const isSimulated = mode() === "simulated";
  const known = computed(() => simulation.data.value?.simulation);
  const isThere = computed(() => Boolean(known.value));
  const isWithout = computed(() => simulation.data.value?.has_simulation === false);
  if (madeUp()) return html`<p class="empty">These nodes are made up, so they cannot have faults.</p>`;
  return html`
    <section class="laboratory">
      <header>
        <div>
          <h1>Lab</h1>
          <p class="note">${() => {
            const report = known.value;
            if (!isSimulated) return "This is the real cluster: everything that you do here takes effect.";
            return report
              ? html`${many(report.nodes.length, "simulated node")}, seed <code>${report.seed}</code>. The same seed reproduces the behaviour of the links.`
              : null;
          }}</p>
        </div>
        ${() => (!isSimulated || isThere.value ? untracked(stopButton) : null)}
      </header>
      ${() => (problem.value ? trouble(problem.value) : null)}
      ${() => (description.value && (!isSimulated || isThere.value) ? untracked(sandboxPanel) : null)}
      <div class="left">${() => {
        if (!description.value)
          return problem.value ? null : html`<p class="empty waiting">Loading the operations …</p>`;
        if (!isSimulated) return untracked(realPart);
        if (isThere.value) return untracked(() => [faultBoard(), troublePanel()]);
        return isWithout.value
          ? untracked(() => simulationForm("There is no simulated cluster yet"))
          : state(simulation);
      }}</div>
      <div class="right">${() =>
        description.value && (!isSimulated || isThere.value)
          ? untracked(() => (isSimulated ? simulatedSide() : simulationForm("Try faults on simulated nodes")))
          : null}</div>
    </section>`;
}

/** The clock of the simulated cluster, and its end. */
const simulatedSide = () => html`
  <section data-section="simulation">${clockPanel()}</section>
  <section><h2>Start over</h2><p>To try another size or seed, end this simulated cluster and create a new one.</p>${endSimulation()}</section>`;

/** Faults of real nodes, if they are allowed. */
function realPart() {
  const isAllowed = computed(() => (realFaults.data.value?.data.allowed_on.length ?? 0) > 0);
  const isRefused = computed(() => {
    return realFaults.data.value?.data.allowed_on.length === 0 && silentNodes.value.length === 0;
  });
  return html`
    ${() => (isAllowed.value ? untracked(faultBoard) : null)}
    ${() => (isRefused.value ? untracked(() => html`<div class="panel" data-section="faults">${howToAllow()}</div>`) : null)}
    ${troublePanel()}`;
}

/** Creates a simulated cluster, and switches to it. @param {string} title */
function simulationForm(title) {
  const count = cell("5");
  const seed = cell("");
  const other = steady(() => {
    const report = simulation.data.value?.simulation;
    return report && { size: report.nodes.length, seed: report.seed };
  });
  const body = () => ({ node_count: Number(count.value), ...(seed.value.trim() && { seed: Number(seed.value) }) });
  const look = () => {
    choose({ simulated: "", node: undefined });
    simulation.again();
  };
  return html`
    <div class="panel" data-section="simulation">
      <h2>${title}</h2>
      <p>A simulated cluster runs inside this node, separate from the real one. Fail, freeze and disconnect its nodes, slow its links down or pause its clock, and see the effect before it happens in the real cluster.</p>
      <p class="inline-form" hidden=${() => Boolean(other.value)}>
        <label>Nodes <input type="number" min="1" max="20" .value=${() => count.value} @input=${(/** @type {any} */ event) => (count.value = event.target.value)}></label>
        <label>Seed <input type="text" inputmode="numeric" placeholder="any" .value=${() => seed.value} @input=${(/** @type {any} */ event) => (seed.value = event.target.value)}></label>
      </p>
      ${() => {
        const existing = other.value;
        if (existing)
          return html`<p>A simulated cluster already exists, with ${many(existing.size, "node")} and the seed <code>${existing.seed}</code>. <a href=${link("lab", { simulated: "" })}>Open it</a>, or end it to create another.</p>${untracked(endSimulation)}`;
        return untracked(() =>
          actions([
            {
              label: "Create",
              request: () => ({ method: "POST", path: "/api/v1/simulation", body: body() }),
              done: look,
              failed: simulation.again,
            },
          ]),
        );
      }}
    </div>`;
}

/** Ends the simulated cluster, so that another one can be created. */
const endSimulation = () =>
  actions([
    {
      label: "End this simulated cluster",
      request: () => ({ method: "DELETE", path: "/api/v1/simulation" }),
      sure: "The simulated cluster ends, with everything that runs in it. The real cluster is not affected.",
      done: simulation.again,
    },
  ]);

/** Sample problems, for users who see the dashboard for the first time. */
function troublePanel() {
  if (!has("POST", "/api/v1/trouble")) return null;
  const injected = cell(/** @type {import("../types.d.ts").Trouble | undefined} */ (undefined));
  const isActive = computed(() => troubles().length > 0);
  /** @type {import("../parts.js").Action} */
  const inject = {
    label: "Inject trouble",
    request: () => ({ method: "POST", path: "/api/v1/trouble" }),
    done: (trouble) => {
      injected.value = trouble;
      refresh();
    },
  };
  /** @type {import("../parts.js").Action} */
  const end = { label: "End trouble", request: () => ({ method: "DELETE", path: "/api/v1/trouble" }), done: refresh };
  return html`
    <section data-section="trouble">
      <h2>Trouble</h2>
      <p>Sample problems to practise with: a growing mailbox, a stuck handler, an actor that fails repeatedly, and a cut link.</p>
      ${() => {
        const action = isActive.value ? end : inject;
        return untracked(() => actions([action]));
      }}
      <div role="status">${() => isActive.value && injected.value && injectedNote(injected.value)}</div>
    </section>`;
}

/** Says what to do after the sample problems have started. @param {import("../types.d.ts").Trouble} trouble */
const injectedNote = ({ cut_between, not_cut }) => html`
  <p class="note">${mark("ok", "started")}The problems have started${cut_between ? `, and the link ${cut_between.join(" – ")} is cut` : ""}. Wait half a minute, then <a href=${link("now")}>look for them</a>.</p>
  ${not_cut ? html`<p class="note">No link was cut: ${prose(not_cut)}.</p>` : null}`;

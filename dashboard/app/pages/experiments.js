/** The page Experiments: the running experiment, and the reports and replays of earlier experiments. */
import { madeUp, poll } from "../api.js";
import { catalogue, hasBuiltIn } from "../catalogue.js";
import { toneOf } from "../experiment/replay.js";
import { EXPERIMENTS, report } from "../experiment/report.js";
import { runningInWords, stoppedInWords } from "../experiment/running.js";
import { refresh, runningExperiments, STOP_EXPERIMENT } from "../faults.js";
import { clock, span } from "../format.js";
import { importField } from "../importing.js";
import { actions, mark, state } from "../parts.js";
import { link, place } from "../place.js";
import { loadSheet } from "../sheets.js";
import { hasCluster } from "../size.js";
import { stopButton } from "../stop.js";
import { cell, computed, each, html, untracked } from "../view.js";

await loadSheet("replay");

/** @typedef {import("../experiment/report.js").Summary} Summary */

const IMPORTS_PATH = "/api/v1/cluster/experiment-imports";

/** Renders the page, or the reason why there are no experiments. */
export function experimentsPage() {
  if (madeUp()) return html`<p class="empty">These nodes are made up, so they have no experiments.</p>`;
  // The navigation lists the page if the operations were not known before the sign-in.
  const isMissing = computed(() => hasBuiltIn("experiment.list") === false);
  return html`${() => (isMissing.value ? html`<h1>Experiments</h1><p class="empty">This program was built without experiments.</p>` : untracked(page))}`;
}

/** Renders the list of experiments beside the experiment that the address names. */
function page() {
  const id = computed(() => place.value.query.experiment);
  /** @type {ReturnType<typeof poll<{ data: Summary[] }>>} */
  const experiments = poll(() => EXPERIMENTS);
  const summaries = () => experiments.data.value?.data ?? [];
  return html`
    <section class="traces experiments" data-chosen=${() => Boolean(id.value)}>
      <header>
        <div>
          <h1>Experiments</h1>
          ${each(
            () => runningExperiments.value,
            ({ id }) => id,
            (experiment) =>
              html`<p>${mark("warning", "running")}<a href=${() => link("experiments", { experiment: experiment.value.id })}>${() => runningInWords(experiment.value)}</a></p>`,
          )}
          ${stopControl()}
        </div>
        ${stopButton()}
      </header>
      <aside aria-label="Experiments">
        ${state(experiments, () => (summaries().length > 0 ? undefined : "No experiment has run yet."))}
        <ol class="sessions">${each(summaries, ({ id }) => id, experimentRow)}</ol>
        ${importControl(experiments.again)}
      </aside>
      ${() => {
        const experimentId = id.value;
        return untracked(() => (experimentId ? report(experimentId, summaries, experiments.again) : explanation()));
      }}
    </section>`;
}

/** Renders the button that stops the running experiment, and names the nodes that have not confirmed the stop. */
function stopControl() {
  const isRunning = computed(() => runningExperiments.value.length > 0);
  const unconfirmed = cell(/** @type {string | undefined} */ (undefined));
  /** @param {Parameters<typeof stoppedInWords>[0]} answer */
  const done = (answer) => {
    unconfirmed.value = stoppedInWords(answer).left;
    refresh();
  };
  const button = () => actions([{ label: "Stop experiment", request: () => STOP_EXPERIMENT, done }]);
  return html`${() => isRunning.value && untracked(button)}${() => unconfirmed.value && html`<p role="status">${mark("warning", "not confirmed")}${unconfirmed.value}</p>`}`;
}

/** Renders the introduction that is shown while no experiment is selected. */
function explanation() {
  const command = () => catalogue.index.value?.command ?? "arsenal";
  return html`
    <div class="trace-page">
      <p class="empty">An experiment injects faults under load, and checks that your program stays correct. Start it from the command line; its report and replay appear here.</p>
      <dl class="how-to">
        <dt>Write an experiment file</dt><dd><code>arsenal new experiment NAME</code></dd>
        ${hasCluster ? html`<dt>Search for a failure in the simulator</dt><dd><code>${command} experiment search FILE</code></dd>` : null}
        <dt>Run it here</dt><dd><code>${command} experiment run FILE</code></dd>
      </dl>
    </div>`;
}

/** Renders one entry of the list of experiments. @param {import("../view.js").Cell<Summary>} summary */
function experimentRow(summary) {
  const { id, name, stage, started_at } = summary.peek();
  const verdict = () => summary.value.verdict;
  return html`
    <li><a data-row href=${() => link("experiments", { experiment: id })} title=${() => summary.value.problem} aria-current=${() => (place.value.query.experiment === id ? "true" : null)}>
      ${mark(() => toneOf(verdict()), verdict)}<bdi>${name}</bdi><span>${() => span(summary.value.duration_ms)}</span>
      <small>${verdict}, ${stage}, ${() => clock(started_at)}</small>
    </a></li>`;
}

/** Renders the field that imports a replay from a file, and then opens the replay. @param {() => void} reloadList */
function importControl(reloadList) {
  const label = html`Import a replay that <code>experiment search</code> has saved`;
  const expected = "the JSON replay of an experiment";
  return importField({ label, path: IMPORTS_PATH, expected, body: (json) => json?.report && json }, (id) => {
    reloadList();
    location.hash = link("experiments", { experiment: id });
  });
}

/** Experiments: the running one, and the reports and replays of earlier ones. */
import { madeUp, poll } from "../api.js";
import { catalogue, hasBuiltIn } from "../catalogue.js";
import { toneOf } from "../experiment/replay.js";
import { EXPERIMENTS, report } from "../experiment/report.js";
import { runningInWords } from "../experiment/running.js";
import { runningExperiments } from "../faults.js";
import { span, when } from "../format.js";
import { importField } from "../importing.js";
import { now } from "../live.js";
import { mark, state } from "../parts.js";
import { link, place } from "../place.js";
import { loadSheet } from "../sheets.js";
import { hasCluster } from "../size.js";
import { stopButton } from "../stop.js";
import { computed, each, html, untracked } from "../view.js";

await loadSheet("replay");

/** @typedef {import("../experiment/report.js").Summary} Summary */

const IMPORTS = "/api/v1/cluster/experiment-imports";

export function experimentsPage() {
  if (madeUp()) return html`<p class="empty">These nodes are made up, so they have no experiments.</p>`;
  // The navigation lists the page if the operations were not known before the sign-in.
  const isMissing = computed(() => hasBuiltIn("experiment.list") === false);
  return html`${() => (isMissing.value ? html`<h1>Experiments</h1><p class="empty">This program was built without experiments.</p>` : untracked(page))}`;
}

function page() {
  const id = computed(() => place.value.query.experiment);
  /** @type {ReturnType<typeof poll<{ data: Summary[] }>>} */
  const experiments = poll(() => EXPERIMENTS);
  const all = () => experiments.data.value?.data ?? [];
  return html`
    <section class="traces experiments" data-chosen=${() => Boolean(id.value)}>
      <header>
        <div>
          <h1>Experiments</h1>
          ${each(
            () => runningExperiments.value,
            ({ id }) => id,
            (it) =>
              html`<p>${mark("warning", "running")}<a href=${() => link("experiments", { experiment: it.value.id })}>${() => runningInWords(it.value)}</a></p>`,
          )}
        </div>
        ${stopButton()}
      </header>
      <aside aria-label="Experiments">
        ${state(experiments, () => (all().length > 0 ? undefined : "None yet."))}
        <ol class="sessions">${each(all, ({ id }) => id, row)}</ol>
        ${importing(experiments.again)}
      </aside>
      ${() => {
        const chosen = id.value;
        return untracked(() => (chosen ? report(chosen, all, experiments.again) : explain()));
      }}
    </section>`;
}

function explain() {
  const command = () => catalogue.index.value?.command ?? "arsenal";
  return html`
    <div class="trace-page">
      <p class="empty">An experiment injects faults under load, and checks that your program stays correct. Start it from the command line; its report and replay appear here.</p>
      <dl class="commands">
        <dt>Write an experiment file</dt><dd><code>arsenal new experiment NAME</code></dd>
        ${hasCluster ? html`<dt>Search for a failure in the simulator</dt><dd><code>${command} experiment search FILE</code></dd>` : null}
        <dt>Run it here</dt><dd><code>${command} experiment run FILE</code></dd>
      </dl>
    </div>`;
}

/** @param {import("../view.js").Cell<Summary>} it */
function row(it) {
  const { id, name, stage, started_at } = it.peek();
  const verdict = () => it.value.verdict;
  return html`
    <li><a data-row href=${() => link("experiments", { experiment: id })} title=${() => it.value.problem} aria-current=${() => (place.value.query.experiment === id ? "true" : null)}>
      ${mark(() => toneOf(verdict()), verdict)}<bdi>${name}</bdi><span>${() => span(it.value.duration_ms)}</span>
      <small>${verdict}, ${stage}, ${() => when(Date.parse(started_at), now.value)}</small>
    </a></li>`;
}

/** @param {() => void} again reads the list again */
function importing(again) {
  const label = html`Import a JSON file of <code>experiment search</code>`;
  const expected = "the JSON replay of an experiment";
  return importField({ label, path: IMPORTS, expected, body: (json) => json?.report && json }, (id) => {
    again();
    location.hash = link("experiments", { experiment: id });
  });
}

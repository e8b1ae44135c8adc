/** The view Remedies: the rules, their reasons for acting or not, and their history. */
import { watchAlerts } from "../alerts.js";
import { askAgain, poll, withQuery } from "../api.js";
import { callerInWords } from "../callers.js";
import { clusterNow } from "../cluster-time.js";
import { kindOf } from "../findings.js";
import { asSentence, clock, count, list, many, span } from "../format.js";
import { actions, mark, prose, state } from "../parts.js";
import { choose, link, place } from "../place.js";
import { hasCluster } from "../size.js";
import { cell, computed, each, html, steady, untracked } from "../view.js";
import { ATTEMPTS, attemptLines, callText, savedEvidence, withheld } from "./attempt.js";

/** @typedef {import("../types.d.ts").RemedyRow} Row */

const RULES_PATH = "/api/v1/health/remedies";
const PAUSE_PATH = "/api/v1/health/remedy-pause";
const MODES = ["off", "observe", "ask", "act"];
const HISTORY_ENTRIES_INITIAL = 20;
const HISTORY_ENTRIES_MAX = 1000;

/** Renders the reason why remedies cannot act, if there is one. @param {string | null | undefined} reason */
const blockedNotice = (reason) =>
  reason
    ? html`<p class="notice">${mark("warning", "blocked")}<span><b>Blocked:</b> ${prose(reason)}</span></p>`
    : null;

/** Renders the rules beside the firing alerts and the history. */
export function remediesView() {
  /** @type {ReturnType<typeof poll<import("../types.d.ts").RemedyOverview>>} */
  const overview = poll(() => RULES_PATH);
  const current = () => overview.data.value;
  const isLoaded = computed(() => Boolean(current()));
  const paused = steady(() => current()?.paused);
  // A program without a cluster that cannot store attempts cannot store a mode or a pause either.
  const whyUnchangeable = computed(() => (hasCluster ? undefined : current()?.blocked));
  const pauseControls = () => {
    const activePause = paused.value;
    if (whyUnchangeable.value) return null;
    return [
      activePause
        ? html`<p class="notice">${mark("warning", "paused")}<span><b>Paused</b> by ${callerInWords(activePause.by)} since ${clock(activePause.paused_at_ms)}${activePause.reason ? `: ${activePause.reason}` : ""}</span></p>`
        : null,
      actions([
        activePause
          ? {
              label: "Resume",
              access: "admin",
              request: () => ({ method: "DELETE", path: PAUSE_PATH }),
              done: askAgain,
            }
          : { label: "Pause all", request: () => ({ method: "PUT", path: PAUSE_PATH, body: {} }), done: askAgain },
      ]),
    ];
  };
  const content = () => html`
    <div>
      <h2>Rules <span>${() => `${count(current()?.attempts_left)} of ${count(current()?.attempts_per_hour)} attempts left this hour`}</span></h2>
      <p class="notice note"><span>The mode decides what a rule does about an alert: <b>observe</b> only records the call that it would make, <b>ask</b> proposes the call to you, and <b>act</b> makes it.</span></p>
      ${() => blockedNotice(current()?.blocked)}${pauseControls}${withheld}
      <ol>${each(
        () => current()?.rules ?? [],
        ({ name }) => name,
        (row) => ruleRow(row, whyUnchangeable),
      )}</ol>
    </div>
    <div>${firingAlertsView()}${historyView()}</div>`;
  return html`${state(overview)}<div class="remedies">${() => (isLoaded.value ? untracked(content) : null)}</div>`;
}

/** Writes a number of seconds as a duration. @param {number} seconds */
const duration = (seconds) => span(seconds * 1000);

/** Describes the findings that a rule answers. @param {Row["rule"]["when"]} condition */
function conditionInWords({ code, detector, type, labels }) {
  const pairs = Object.entries(labels ?? {}).map(([name, value]) => `${name}=${value}`);
  return [
    detector ? `a finding of the detector “${detector}”` : `the finding “${kindOf(code)}”`,
    type ? ` for the actor type ${type}` : "",
    pairs.length > 0 ? ` with the ${pairs.length === 1 ? "label" : "labels"} ${list(pairs, pairs.length)}` : "",
  ].join("");
}

/** Describes the limits of a rule, a sentence for each. @param {Row["rule"]} rule */
const limitsInWords = ({ budget, proof_s, unguarded = [], experiments = [] }) =>
  [
    `An attempt has helped if the finding stays away for ${duration(proof_s)}.`,
    `The rule makes at most ${many(budget.attempts, "attempt")} for each target.`,
    budget.attempts > 1 &&
      `It waits ${duration(budget.pause_s)} after the first, and twice as long after each further one.`,
    `The count begins again after ${duration(budget.period_s)} without the finding.`,
    unguarded.length > 0 && `These guards are switched off: ${list(unguarded.map(kindOf))}.`,
    experiments.length > 0 && `The rule also acts during these experiments: ${list(experiments)}.`,
  ].filter(Boolean);

/** Describes a rule in words: its condition, its steps and its limits. @param {Row["rule"]} rule */
function definitionView(rule) {
  const { when, after_s, steps, undo } = rule;
  const trigger = after_s > 0 ? `lasts for ${duration(after_s)}` : "appears";
  const calls = steps.map((step, index) => [
    index > 0 ? " If that does not help, call " : "",
    callText(step.call, step.arguments),
    ".",
  ]);
  const undoing = undo && [" When the finding has gone, call ", callText(undo.call, undo.arguments), "."];
  return html`
    <p>If ${conditionInWords(when)} ${trigger}, call ${calls}${undoing}</p>
    <details><summary>Limits</summary><p class="note">${limitsInWords(rule).join(" ")}</p></details>`;
}

/** Summarises the activity of a rule in the last seven days. @param {Row} row */
function weekSummary({ would_have, proposals, attempts, helped }) {
  const parts = [
    would_have > 0 && `would have acted ${many(would_have, "time")}`,
    proposals > 0 && many(proposals, "proposal"),
    attempts > 0 && `${many(attempts, "attempt")}, ${count(helped)} helped`,
  ];
  return `Last 7 days: ${parts.filter(Boolean).join(", ") || "no activity"}`;
}

/**
 * Renders a rule, with the choice of its mode and the targets on which the rule has given up.
 * @param {import("../view.js").Cell<Row>} row
 * @param {import("../view.js").Cell<string | null | undefined>} whyUnchangeable
 */
function ruleRow(row, whyUnchangeable) {
  const { name } = row.peek();
  const path = `${RULES_PATH}/${encodeURIComponent(name)}`;
  const rule = steady(() => row.value.rule);
  const unsavedMode = cell(""); // a mode that is selected, but not saved
  /** Renders the button that saves a newly selected mode. The mode `act` asks for a confirmation. */
  const saveButton = () => {
    const mode = unsavedMode.value;
    if (!mode || mode === rule.value.mode) return null;
    const calls = list(rule.value.steps.map(({ call }) => call));
    return actions([
      {
        label: `Change from ${rule.value.mode} to ${mode}`,
        access: "admin",
        sure: mode === "act" ? `The rule will call ${calls} with your rights, without asking anybody.` : undefined,
        request: () => ({ method: "PATCH", path, body: { mode } }),
        done: (saved) => {
          row.value = saved;
          unsavedMode.value = "";
          askAgain();
        },
      },
    ]);
  };
  const showHistory = () => {
    choose({ rule: name });
    document.getElementById("remedy-history")?.focus();
  };
  return html`
    <li data-rule=${name}>
      <header>
        <select aria-label=${`Mode of ${name}`} disabled=${() => Boolean(whyUnchangeable.value)} title=${whyUnchangeable} @change=${(/** @type {any} */ { target }) => (unsavedMode.value = target.value === rule.peek().mode ? "" : target.value)}>${MODES.map((mode) => html`<option .selected=${() => mode === (unsavedMode.value || rule.value.mode)}>${mode}</option>`)}</select>
        <b>${name}</b><span class="note">${() => (row.value.author ? `set by ${callerInWords(row.value.author)}` : "built in")}</span>
        <button class="plain" title="Show its history" @click=${showHistory}>${() => weekSummary(row.value)}</button>
      </header>
      ${() => definitionView(rule.value)}${saveButton}${() => blockedNotice(row.value.blocked)}
      ${each(
        () => [...new Set(row.value.exhausted)],
        (target) => target,
        (target) => html`
        <div>
          <p class="notice">${mark("critical", "exhausted")}<span>The rule has given up on <bdi>${target}</bdi>.</span></p>
          ${actions([{ label: "Reset", access: "admin", request: () => ({ method: "POST", path: `${path}/reset`, body: { target: target.peek() } }), done: askAgain }])}
        </div>`,
      )}
    </li>`;
}

/** Renders the firing alerts. An explanation queries all nodes, so it is requested only on a click. */
function firingAlertsView() {
  const alerts = watchAlerts();
  const firing = () => alerts.data.value?.firing ?? [];
  /** @param {import("../types.d.ts").RemedyExplanation[]} explanations */
  const explanationsView = (explanations) => [
    explanations.map(
      ({ reason, target, rule, mode, call }) => html`
      <p>${prose(asSentence(reason))} ${call ? callText(call.operation, call.arguments) : null}</p>
      <p class="note">${[`Checked at ${clock(clusterNow.peek())}`, target && `target ${target}`, rule && `rule ${rule}`, mode && `mode ${mode}`].filter(Boolean).join(", ")}</p>`,
    ),
  ];
  return html`
    <h2>Firing alerts <span>and what the rules do about them</span></h2>
    ${state(alerts, () => (firing().length === 0 ? "No alert is firing." : undefined))}
    <ol class="whys">${each(
      firing,
      ({ id }) => id,
      (alert) => html`
      <li>
        <p>${mark(() => alert.value.finding.level)}${() => prose(alert.value.finding.summary)}</p>
        ${actions([{ label: "Explain", request: () => ({ method: "GET", path: `/api/v1/health/alerts/${encodeURIComponent(alert.peek().id)}/remedies` }), show: explanationsView }])}
      </li>`,
    )}</ol>`;
}

/** Renders the attempts of all rules, or of the rule that the address names. */
function historyView() {
  const rule = computed(() => place.value.query.rule);
  const limit = cell(HISTORY_ENTRIES_INITIAL);
  /** @type {ReturnType<typeof poll<import("./attempt.js").Attempt[]>>} */
  const history = poll(() => withQuery(ATTEMPTS, { rule: rule.value, limit: limit.value }));
  const attempts = () => history.data.value ?? [];
  return html`
    <h2 id="remedy-history" tabindex="-1">History ${() => (rule.value ? html`<span>of ${rule.value}</span><button class="plain" @click=${() => choose({ rule: undefined })}>Show all rules</button>` : null)}</h2>
    ${state(history, () => (attempts().length === 0 ? "No rule has acted, proposed or observed anything yet." : undefined))}
    <ol aria-label="History">${each(
      attempts,
      ({ id }) => id,
      (entry) => html`
      <li>
        ${() => attemptLines(entry.value)}${savedEvidence(() => entry.value)}
        ${() => (entry.value.outcome === "proposed" ? html`<p><a href=${link("now", { proposal: String(entry.value.id) })}>Approve or reject</a></p>` : null)}
      </li>`,
    )}</ol>
    <p hidden=${() => attempts().length < limit.value || limit.value === HISTORY_ENTRIES_MAX}><button @click=${() => (limit.value = Math.min(limit.peek() * 4, HISTORY_ENTRIES_MAX))}>Show more</button></p>`;
}

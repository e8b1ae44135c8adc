/** Renders an attempt of a remedy: the call that a rule made, proposed or would have made. */
import { madeUp } from "../api.js";
import { callerInWords } from "../callers.js";
import { hasBuiltIn } from "../catalogue.js";
import { clusterNow } from "../cluster-time.js";
import { asSentence, clock, span } from "../format.js";
import { mark, prose } from "../parts.js";
import { isMonitor, WITHHELD } from "../session.js";
import { waitStack } from "../stack.js";
import { html, steady } from "../view.js";

/** @typedef {import("../types.d.ts").RemedyAttempt} Attempt */

export const ATTEMPTS = "/api/v1/health/remedy-attempts";

/**
 * Returns true if the page can offer remedies. A made-up cluster has none, because it would show and change the rules
 * of the real cluster.
 */
export const hasRemedies = () => Boolean(hasBuiltIn("remedy.list")) && !madeUp();

/**
 * The status mark and the text for each outcome of an attempt.
 * @type {Record<Attempt["outcome"], { state: string, text: string }>}
 */
const OUTCOMES = {
  would_have: { state: "plain", text: "Would have acted" },
  proposed: { state: "warning", text: "Proposed" },
  approved: { state: "plain", text: "Approved" },
  rejected: { state: "plain", text: "Rejected" },
  withdrawn: { state: "plain", text: "Withdrawn" },
  running: { state: "plain", text: "Running" },
  proving: { state: "plain", text: "Done, checking whether it helped" },
  helped: { state: "ok", text: "Helped" },
  not_helped: { state: "critical", text: "Did not help" },
  unproven: { state: "warning", text: "Effect unknown" },
  failed: { state: "critical", text: "Failed" },
  not_run: { state: "warning", text: "Not run" },
  undone: { state: "ok", text: "Undone" },
};

/**
 * Renders a call as the name of the operation, followed by `name=value` for each argument.
 * @param {string} operation
 * @param {Record<string, unknown> | null | undefined} values
 */
export function callText(operation, values) {
  const argumentTexts = Object.entries(values ?? {}).map(([name, value]) => ` ${name}=${JSON.stringify(value)}`);
  return html`<code>${operation}${argumentTexts.join("")}</code>`;
}

/** Renders the note that tells the role `monitor` why calls are shown without arguments. */
export const withheld = () => (isMonitor.value ? html`<p class="note">Arguments are ${WITHHELD}.</p>` : null);

/** Renders the outcome of an attempt, its call, its details and its origin. @param {Attempt} attempt */
export function attemptLines(attempt) {
  const { id, rule, target, call, outcome, detail, error, exhausted, approved_by } = attempt;
  const { state, text } = OUTCOMES[outcome] ?? { state: "plain", text: outcome };
  const kind = ["proposed", "approved", "rejected", "withdrawn"].includes(outcome) ? "Proposal" : "Attempt";
  const expiry = () => {
    const remainingMs = attempt.ends_at_ms - clusterNow.value;
    return remainingMs < 1000 ? ", expired" : `, expires in ${span(remainingMs)}`;
  };
  return html`
    <p data-outcome=${outcome}>${mark(state, text)}<b>${text}:</b> ${callText(call.operation, call.arguments)} for <bdi>${target}</bdi></p>
    ${detail ? html`<p>${prose(asSentence(detail))}</p>` : null}
    ${error ? html`<div class="trouble"><p><b>The call failed:</b> ${prose(error)}</p></div>` : null}
    ${exhausted ? html`<p><b>The rule has given up:</b> ${prose(exhausted)}</p>` : null}
    <p class="note">${kind} ${id} of the rule ${rule}, ${() => clock(attempt.created_at_ms)}${approved_by ? `, approved by ${callerInWords(approved_by)}` : ""}${outcome === "proposed" ? expiry : ""}</p>`;
}

/** Renders the finding that was saved with an attempt. @param {() => Attempt | undefined} attempt */
export function savedEvidence(attempt) {
  const finding = steady(() => attempt()?.finding);
  return html`${() => {
    const saved = finding.value;
    if (!saved) return null;
    return html`<details><summary>Evidence: ${prose(saved.summary)}</summary><p>${prose(saved.evidence)}</p>${waitStack(saved.stack)}</details>`;
  }}`;
}

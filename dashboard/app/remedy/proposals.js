/** The proposals of remedies on the page Now, which a person approves or rejects. */
import { askAgain, poll, withQuery } from "../api.js";
import { actions, mark, refusedNote, state, trouble } from "../parts.js";
import { choose, link, place } from "../place.js";
import { past } from "../rewind.js";
import { caller, canSignIn, isMonitor, readRefusal } from "../session.js";
import { cell, computed, each, html, steady } from "../view.js";
import { ATTEMPTS, attemptLines, hasRemedies, savedEvidence, withheld } from "./attempt.js";

/**
 * @typedef {import("./attempt.js").Attempt} Attempt
 * @typedef {import("../findings.js").Finding} Finding
 * @typedef {{ id: string, answer?: Attempt, problem?: import("../api.js").Problem }} Decision
 *   the id of a proposal, with the result of approving or rejecting the proposal
 */

const PROPOSALS_PATH = "/api/v1/health/remedy-proposals";
/** The number of decisions that stay at the top of the page. Each decision needs up to two watches. */
const DECISIONS_MAX = 5;

/**
 * Returns true once the rights of the caller are known. Requests wait for that, because each refusal adds an entry to
 * the audit log.
 */
const isIdentified = () => Boolean(caller.value) || !canSignIn.value;

/**
 * Returns true if a suggested step is shown as a proposal, and therefore needs no other button.
 * @param {import("../findings.js").Step} step
 */
export const isProposal = ({ operation }) =>
  operation === "remedy.approve" && hasRemedies() && !readRefusal("read", "remedy.proposals");

/** Returns the ids of the proposals that a finding offers, from paths that end in `/ID/approve`. @param {Finding} finding */
const proposalIdsOf = ({ next = [] }) => next.filter(isProposal).map(({ path }) => path.split("/").at(-2));

/**
 * Returns the two views of the proposals. `beside` shows the open proposals of a finding. `top` shows the decided
 * proposals and the proposal in the address, because the answer must outlast the finding.
 * @param {() => readonly Finding[]} findings
 * @param {(operation: string) => string | undefined} costOf returns the side effects of a call
 */
export function watchProposals(findings, costOf) {
  const isShown = computed(() => hasRemedies() && past.value === undefined && isIdentified());
  const hasProposals = computed(() => isShown.value && findings().some((finding) => proposalIdsOf(finding).length > 0));
  /** @type {ReturnType<typeof poll<Attempt[]>>} */
  const openProposals = poll(() => (hasProposals.value ? PROPOSALS_PATH : undefined));
  const decisions = cell(/** @type {Decision[]} */ ([]));
  const decisionsExcept = (/** @type {string} */ id) => decisions.peek().filter((decision) => decision.id !== id);
  const pinned = computed(() => {
    const id = place.value.query.proposal;
    const decidedProposals = decisions.value;
    if (!isShown.value) return [];
    const isOnlyInAddress = id && !decidedProposals.some((decision) => decision.id === id);
    return isOnlyInAddress ? [{ id }, ...decidedProposals] : decidedProposals;
  });
  /** Pins a decided proposal to the top of the page, and moves the focus there. @param {Decision} decision */
  const recordDecision = (decision) => {
    decisions.value = [decision, ...decisionsExcept(decision.id)].slice(0, DECISIONS_MAX);
    askAgain();
    setTimeout(() => document.getElementById(`proposal-${decision.id}`)?.focus());
  };
  /** @param {string} id */
  const close = (id) => {
    decisions.value = decisionsExcept(id);
    if (place.peek().query.proposal === id) choose({ proposal: undefined });
  };
  /**
   * Renders the side effects of the proposed operation, and the buttons Approve and Reject.
   * @param {string} id
   * @param {string} operation
   */
  const buttons = (id, operation) => [
    costOf(operation) ? html`<p class="note">${costOf(operation)}</p>` : null,
    actions(
      ["Approve", "Reject"].map((label) => ({
        label,
        request: () => ({ method: "POST", path: `${PROPOSALS_PATH}/${id}/${label.toLowerCase()}` }),
        done: (answer) => recordDecision({ id, answer }),
        failed: (problem) => recordDecision({ id, problem }),
      })),
    ),
  ];
  return {
    top: () =>
      each(
        () => pinned.value,
        ({ id }) => id,
        (decision) => pinnedProposal(decision, buttons, close),
      ),
    /** @param {() => Finding} finding */
    beside(finding) {
      const ids = steady(() =>
        proposalIdsOf(finding()).filter((id) => !pinned.value.some((decision) => decision.id === id)),
      );
      return html`${() => (ids.value.length > 0 && openProposals.problem.value ? html`<div class="proposal">${state(openProposals)}</div>` : null)}${each(
        () => (openProposals.data.value ?? []).filter(({ id }) => ids.value.includes(String(id))),
        ({ id }) => id,
        (proposal) =>
          html`<div class="proposal">${() => attemptLines(proposal.value)}${withheld}${buttons(String(proposal.peek().id), proposal.peek().call.operation)}</div>`,
      )}`;
    },
  };
}

/**
 * Renders one proposal in any state. After an approval, the view follows the attempt that the proposal has become.
 * @param {import("../view.js").Cell<Decision>} decision
 * @param {(id: string, operation: string) => unknown} buttons
 * @param {(id: string) => void} close
 */
function pinnedProposal(decision, buttons, close) {
  const { id } = decision.peek();
  const isValidId = /^[1-9]\d{0,8}$/.test(id);
  // The role `monitor` may read the history, but no single attempt.
  const refused = computed(() => readRefusal("read", isMonitor.value ? "remedy.history" : "remedy.attempt"));
  /** @type {ReturnType<typeof poll<Attempt | Attempt[]>>} */
  const source = poll(() => {
    if (!isValidId || refused.value) return undefined;
    return isMonitor.value ? `${ATTEMPTS}?limit=1000` : `${ATTEMPTS}/${id}`;
  });
  const proposal = steady(() => [source.data.value ?? []].flat().find((entry) => String(entry.id) === id));
  /** @type {ReturnType<typeof poll<Attempt[]>>} */
  const history = poll(() =>
    proposal.value?.outcome === "approved" && !readRefusal("read", "remedy.history")
      ? withQuery(ATTEMPTS, { rule: proposal.value.rule })
      : undefined,
  );
  const approvedAttempt = () => history.data.value?.find((entry) => String(entry.proposal) === id);
  const latest = steady(() => approvedAttempt() ?? decision.value.answer ?? proposal.value);
  const proposedOperation = computed(() =>
    latest.value?.outcome === "proposed" ? latest.value.call.operation : undefined,
  );
  const problem = computed(() => decision.value.problem);
  const isUnknown = () =>
    !isValidId || source.problem.value?.document.status === 404 || (source.data.value && !proposal.value);
  return html`
    <section class="proposal" id=${`proposal-${id}`} tabindex="-1" aria-label=${`Proposal ${id}`}>
      <h2>Proposal ${id}<a href=${() => link("health", { view: "remedies", rule: latest.value?.rule })}>Remedies</a><button class="plain" @click=${() => close(id)}>Close</button></h2>
      ${() => {
        if (refused.value) return html`<p>${refusedNote(refused.value)}</p>`;
        if (!isUnknown()) return state(source);
        return html`<p>${mark("warning", "unknown")}There is no such proposal. It may be too old, or the link is for another server.</p>`;
      }}
      ${() => (latest.value?.proposal && proposal.value?.outcome === "approved" ? html`<p class="note">The proposal was approved. This is the state of its call:</p>` : null)}
      ${() => (latest.value ? [attemptLines(latest.value), withheld()] : null)}
      ${savedEvidence(() => latest.value)}
      ${() => (problem.value ? trouble(problem.value) : null)}
      ${() => {
        // a problem rebuilds the buttons, so that they do not show the problem a second time
        problem.value;
        return proposedOperation.value ? buttons(id, proposedOperation.value) : null;
      }}
    </section>`;
}

/** A list of findings with all of their controls. Every page and panel that shows findings uses it. */
import { watchProposals } from "../remedy/proposals.js";
import { each, html } from "../view.js";
import { watchCare } from "./care.js";
import { findingRow } from "./row.js";
import { COSTS } from "./steps.js";

/** @typedef {import("../findings.js").Finding} Finding */

/**
 * Returns the rows, and the proposals that were decided in them: those outlast their findings. Both belong into an
 * element with the class `findings`.
 * @param {() => readonly Finding[]} findings
 * @param {boolean} isBrief folds the advice, for a panel that has more to show
 */
export function findingList(findings, isBrief = false) {
  const proposals = watchProposals(findings, (operation) => COSTS[operation]);
  const care = watchCare(() => findings().length > 0);
  const rows = each(
    findings,
    ({ id }) => id,
    (finding) => findingRow(finding, { care, proposals: proposals.beside, isBrief }),
  );
  return { decided: proposals.top(), rows: html`<ol>${rows}</ol>` };
}

/** Renders some findings inside of a panel. It takes no room while there are none. @param {() => readonly Finding[]} findings */
export function findingPanel(findings) {
  const { decided, rows } = findingList(findings, true);
  return html`<div class="findings in-panel">${decided}${rows}</div>`;
}

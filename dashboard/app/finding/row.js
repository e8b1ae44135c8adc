/** One finding: what is wrong, where and since when, the advice, and all that can be done about it. */
import { linkInto } from "../clusters/chosen.js";
import { ago, clock, count, dateAndTime, many } from "../format.js";
import { foldedLog } from "../log/folded.js";
import { actions, experimentMark, mark, prose } from "../parts.js";
import { link, place } from "../place.js";
import { isProposal } from "../remedy/proposals.js";
import { past, shownNow } from "../rewind.js";
import { hasCluster } from "../size.js";
import { waitStack } from "../stack.js";
import { html, steady } from "../view.js";
import { careControls, careNotes } from "./care.js";
import { actionOf, pageFor, waysOf } from "./steps.js";
import { trailOf } from "./trail.js";

/**
 * @typedef {import("../findings.js").Finding} Finding
 * @typedef {object} Surroundings
 * @property {import("./care.js").Care=} care the alerts and silences of the finding's cluster
 * @property {((finding: () => Finding) => unknown)=} proposals renders the proposals for a finding
 * @property {(() => boolean)=} hasNodes false if the finding is of a program without a cluster
 * @property {boolean=} isBrief folds the advice
 */

/** Number of links that are shown. A link to a profile is shown in addition. */
const LINKS_MAX = 3;

const currentAddress = () => link(place.value.page, place.value.query);

/** Renders links to the first nodes of a finding. @param {readonly string[]} nodes @param {string=} cluster */
function nodeLinks(nodes, cluster) {
  const hasLongNames = (nodes[0]?.length ?? 0) > 5;
  const shown = nodes.slice(0, hasLongNames ? 3 : 8);
  return [
    shown.map(
      (node) => html`<a href=${linkInto(cluster, link("cluster", { node }))} title=${`Node ${node}`}>${node}</a>`,
    ),
    nodes.length > shown.length && html`<span>+${count(nodes.length - shown.length)}</span>`,
  ];
}

/** Renders the folded evidence: earlier changes, log lines and the stack. @param {import("../view.js").Cell<Finding>} finding */
function foldedEvidence(finding) {
  const { cluster } = finding.peek();
  const changes = steady(() => finding.value.changes ?? []);
  const logPath = steady(
    () => !cluster && finding.value.next?.find(({ operation }) => operation === "log.search")?.path,
  );
  const stack = steady(() => finding.value.stack);
  return html`
    <details class="folded" hidden=${() => changes.value.length === 0}><summary>${() => many(changes.value.length, "change")} before it</summary><ul>${() => changes.value.map(({ at, summary }) => html`<li><time datetime=${at}>${clock(at)}</time> ${prose(summary)}</li>`)}</ul></details>
    ${() => logPath.value && foldedLog("Log", Object.fromEntries(new URL(logPath.value, location.origin).searchParams))}
    <details class="folded" hidden=${() => !stack.value}><summary>Stack</summary>${() => waitStack(stack.value, cluster)}</details>`;
}

/** @param {import("../view.js").Cell<Finding>} finding @param {Surroundings} surroundings */
export function findingRow(finding, { care, proposals, hasNodes = () => hasCluster, isBrief }) {
  const { cluster, id } = finding.peek();
  const current = () => finding.value;
  const steps = steady(() =>
    past.value === undefined
      ? (current().next ?? []).filter((step) => !pageFor(step, hasNodes()) && !isProposal(step))
      : [],
  );
  const ways = steady(() =>
    waysOf(current(), hasNodes())
      .filter(({ href }, index) => index < LINKS_MAX || href.includes("#/profiles"))
      .map(({ label, href }) => ({ label, href: linkInto(cluster, href) })),
  );
  const nodes = steady(() => (hasNodes() ? current().nodes : []));
  const since = () => current().since;
  const advice = html`<p class="advice">${() => [current().meaning ? [prose(current().meaning), " "] : null, html`<b>${prose(current().advice)}</b>`]}</p>`;
  const controls = care && careControls(finding, care);
  return html`
    <li data-level=${() => current().level}>
      ${mark(() => current().level)}
      <a class="what" data-row href=${() => ways.value[0]?.href}>${cluster ? html`<bdi class="of-cluster">${cluster}</bdi>` : null} ${() => prose(current().summary)}${() => experimentMark(current())}</a>
      <span class="where">${() => nodeLinks(nodes.value, cluster)}</span>
      <span class="since" title=${() => since() && `Since ${dateAndTime(since() ?? 0)}`}>${() => since() && `for ${ago(since(), shownNow.value)}`}</span>
      <p class="evidence">${() => prose(current().evidence)}</p>
      <span class="trail" hidden=${() => past.value !== undefined}>${cluster ? null : trailOf(finding.peek())}</span>
      ${isBrief ? null : advice}
      <div class="steps">
        ${care && careNotes(id, care)}
        ${proposals?.(current)}
        <div class="more">${() => ways.value.map(({ label, href }) => html`<a href=${href} aria-current=${() => (href === currentAddress() ? "true" : null)}>${label}</a>`)}${isBrief && html`<details class="folded"><summary>Advice</summary>${advice}</details>`}${foldedEvidence(finding)}</div>
        <div class="controls-of-finding">${controls?.buttons}${() => actions(steps.value.map((step) => actionOf(step, cluster)))}</div>
        ${controls?.form}
      </div>
    </li>`;
}

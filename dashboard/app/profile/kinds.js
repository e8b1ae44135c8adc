/** The choice of the kind of a profile, which offers only the kinds that the program can record. */
import { call, lookedAt, madeUp } from "../api.js";
import { clusterOf, sentTo } from "../clusters/chosen.js";
import { asSentence } from "../format.js";
import { Problem, problemOf } from "../http.js";
import { mark, prose } from "../notes.js";
import { caller, readRefusal, relayRefusal } from "../session.js";
import { cell, effect, html, onEnd } from "../view.js";
import { KINDS } from "./words.js";

export const PROFILES_PATH = "/api/v1/cluster/profiles";
/** The kinds that need more than the program itself: an allocator, or an operating system that takes samples. */
const UNCERTAIN_KINDS = ["cpu", "allocations"];

/**
 * Returns the refusal in a dry run that has succeeded only because a node could not be asked.
 * @param {{ nodes?: { node: string, reachable: boolean }[], preview?: { failures?: import("../http.js").Failure[] } }} dryRun
 */
function refusalIn({ nodes = [], preview }) {
  const refusals = (preview?.failures ?? []).filter(({ code }) => code === "conflict");
  const wouldRecord = nodes.some(({ node, reachable }) => reachable && !refusals.some((each) => each.node === node));
  return wouldRecord || !refusals[0] ? undefined : new Problem({ detail: refusals[0].detail });
}

/**
 * Returns a cell with the problem for which no node can record a profile, or with `undefined`. A dry run finds that
 * out. It is made only for a caller who may record, because a refusal would be a line in the audit log.
 * @param {() => object | undefined} body that of the request which records the profile
 * @param {string=} cluster by default, the cluster that is shown
 */
export function watchObstacle(body, cluster) {
  const obstacle = cell(/** @type {Problem | undefined} */ (undefined));
  effect(() => {
    lookedAt(); // a switch to another cluster reruns this effect
    obstacle.value = undefined;
    const request = sentTo(cluster, { method: "POST", path: PROFILES_PATH, body: body() });
    const mayRecord = caller.value && !readRefusal("operate", "profile.create") && !relayRefusal(clusterOf(request));
    if (!request.body || !mayRecord || madeUp()) return;
    const controller = new AbortController();
    onEnd(() => controller.abort());
    call(request, { dryRun: true, signal: controller.signal }).then(
      ({ data }) => (obstacle.value = refusalIn(data)),
      (error) => {
        // Other errors, such as a lost connection, say nothing about the kind.
        if (problemOf(error).document.code === "conflict") obstacle.value = problemOf(error);
      },
    );
  });
  return obstacle;
}

/** Returns a function that tells why a kind cannot be recorded, if it cannot. @param {string=} cluster */
export function watchKinds(cluster) {
  const obstacles = new Map(UNCERTAIN_KINDS.map((kind) => [kind, watchObstacle(() => ({ kind }), cluster)]));
  return (/** @type {string} */ kind) => obstacles.get(kind)?.value;
}

/** Renders the reason why the chosen profile cannot be recorded, and the way to change that. @param {Problem} obstacle */
export const obstacleNote = ({ document: { detail, suggestion } }) => html`
  <div class="obstacle" role="status">
    <p>${mark("plain", "not available")}<b>Not available.</b> ${prose(asSentence(detail ?? ""))}</p>
    ${suggestion ? html`<p class="note">${prose(asSentence(suggestion))}</p>` : null}
  </div>`;

/**
 * Renders a button for each kind, and the question that the chosen kind answers. A kind that cannot be recorded can
 * still be chosen, so that the reader learns why.
 * @param {() => string} chosen
 * @param {(kind: string) => void} choose
 * @param {(kind: string) => unknown} isUnavailable
 */
export const kindChoice = (chosen, choose, isUnavailable) => html`
  <span class="choice" role="group" aria-label="What to measure">${Object.entries(KINDS).map(
    ([kind, { name }]) =>
      html`<button type="button" data-unavailable=${() => Boolean(isUnavailable(kind))} aria-pressed=${() => String(chosen() === kind)} @click=${() => choose(kind)}>${name}</button>`,
  )}</span>
  <p class="note">${() => KINDS[chosen()]?.answers}</p>`;

/** The details of the open sandbox: its actors on each node, its controls, experiments and events. */
import { bytes, count, many, UNKNOWN } from "../format.js";
import { mark, prose, state } from "../parts.js";
import { choose, link } from "../place.js";
import { cell, computed, each, html, untracked } from "../view.js";
import { controls } from "./controls.js";
import { eventList } from "./events.js";
import { experiment } from "./experiment.js";
import { scaleList } from "./scale.js";
import { partInWords, partOf, placementInWords } from "./words.js";

/** @typedef {import("../types.d.ts").Sandbox} Sandbox */
/** @typedef {import("../types.d.ts").Share} Share */

const STEP = 20; // nodes that are added at a time

/** @param {string} id @param {() => Sandbox} sandbox @param {import("./row.js").Panel} panel */
export function detail(id, sandbox, panel) {
  const { inspected } = panel;
  const isThere = computed(() => inspected.data.value?.id === id);
  const isGone = computed(() => !inspected.isOther.value && inspected.problem.value?.document.status === 404);
  return html`
    <div class="details" role="group" aria-label=${() => `Details of ${sandbox().name}`}>${() => {
      if (isGone.value) return untracked(goneNote);
      if (!isThere.value) return state(inspected);
      return untracked(() => [
        state(inspected),
        controls(id, sandbox, panel),
        reason(sandbox),
        nodeTable(id, sandbox),
        html`<div class="halves"><section><h3>Actors</h3>${scaleList(id, sandbox, panel.again)}</section><section><h3>Last events</h3>${eventList(id)}</section></div>`,
        experiment(id, sandbox, panel.again),
      ]);
    }}</div>`;
}

/** Shown if the sandbox vanishes while it is open. The focus follows if its element has gone, too. */
const goneNote = () => html`
  <p class="notice">${mark("warning", "gone")}<span>This sandbox does not exist. It may have been deleted, or its time to live may have ended.</span></p>
  <p><button ref=${(/** @type {HTMLElement} */ button) => setTimeout(() => document.activeElement === document.body && button.focus({ preventScroll: true }))} @click=${() => choose({ sandbox: undefined })}>Close</button></p>`;

/** The reason for the state, and what can be done. @param {() => Sandbox} sandbox */
const reason = (sandbox) =>
  html`${() => {
    const { state, reason, shares } = sandbox();
    const notPaused = shares.reduce((sum, { report }) => sum + (report?.not_paused ?? 0), 0);
    return [
      reason
        ? html`<p class="notice">${mark(state === "failed" ? "critical" : "warning", state)}<span>${prose(reason)}</span></p>`
        : null,
      state === "paused" && notPaused > 0
        ? html`<p class="notice">${mark("warning", "not paused")}<span>${many(notPaused, "actor")} cannot be paused, because ${notPaused === 1 ? "it is" : "they are"} not instrumented.</span></p>`
        : null,
    ];
  }}`;

/** @param {string} id @param {() => Sandbox} sandbox */
function nodeTable(id, sandbox) {
  const shown = cell(STEP);
  /** Nodes know the memory and the CPU time only of sandboxes with a process of their own. */
  const isMeasured = computed(() => sandbox().isolation === "process");
  return html`
    <div class="table" tabindex="0" role="group" aria-label="Actors on each node">
      <table class="placement">
        <thead><tr><th>Node</th><th>Running</th><th class="wide">Blueprints</th><th class="number">Restarts</th><th class="number">Waiting messages</th><th class="number" hidden=${() => !isMeasured.value}>Memory</th><th class="number" hidden=${() => !isMeasured.value}>CPU</th><th>Last error</th></tr></thead>
        <tbody>${each(
          () => sandbox().shares.slice(0, shown.value),
          ({ node }) => node,
          (share) => nodeRow(id, sandbox, share, isMeasured),
        )}</tbody>
      </table>
    </div>
    ${() => (sandbox().shares.length > shown.value ? html`<p><button class="plain" @click=${() => (shown.value += STEP)}>Show more of ${many(sandbox().shares.length, "node")}</button></p>` : null)}`;
}

/** @param {string} id @param {() => Sandbox} sandbox @param {import("../view.js").Cell<Share>} share @param {import("../view.js").Cell<boolean>} isMeasured */
function nodeRow(id, sandbox, share, isMeasured) {
  const part = computed(() => partOf(share.value, sandbox().state === "failed"));
  const report = () => share.value.report;
  const wrong = () => report()?.gave_up ?? report()?.last_error ?? "";
  const cpu = () => report()?.cpu_percent;
  return html`
    <tr>
      <th scope="row">${mark(
        () => part.value.level,
        () => part.value.word,
      )}<a href=${() => link("actors", { name: id, node: report()?.runs_on ?? (isMeasured.value ? undefined : share.value.node) })}><bdi>${() => share.value.node}</bdi></a></th>
      <td>${() => partInWords(part.value)}${() => (["running", "incomplete"].includes(part.value.word) ? "" : `, ${part.value.word}`)}</td>
      <td class="wide">${() => placementInWords(sandbox().children, share.value.plan)}</td>
      <td class="number">${() => count(report()?.restarts)}</td>
      <td class="number">${() => count(report()?.waiting_messages)}</td>
      <td class="number" hidden=${() => !isMeasured.value}>${() => bytes(report()?.memory_bytes)}</td>
      <td class="number" hidden=${() => !isMeasured.value}>${() => (cpu() == null ? UNKNOWN : `${Math.round(cpu() ?? 0)} %`)}</td>
      <td class="error" title=${wrong}>${wrong}</td>
    </tr>`;
}

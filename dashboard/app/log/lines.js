/** Log lines, for the page Logs and beside an actor, a finding or a trace. */
import { poll, withQuery } from "../api.js";
import { hasBuiltIn } from "../catalogue.js";
import { clock, count, dateAndTime, many } from "../format.js";
import { mark, prose, state } from "../parts.js";
import { link } from "../place.js";
import { isMonitor, WITHHELD } from "../session.js";
import { loadSheet } from "../sheets.js";
import { hasCluster } from "../size.js";
import { actorLink } from "../stack.js";
import { computed, each, html, untracked } from "../view.js";

await loadSheet("logs");

/**
 * @typedef {import("../types.d.ts").LogLine} LogLine
 * @typedef {import("../types.d.ts").LogLines} LogLines
 * @typedef {Record<string, string | undefined>} Filter the parameters of `log.search`
 * @typedef {ReturnType<typeof poll<{ data: LogLines }>>} Search
 */

/** Number of lines beside something else. */
const EXCERPT_LINES = 8;

/** Repeats a search. @param {() => Filter} filter @param {number} limit @param {number} every in ms @returns {Search} */
export const searchLog = (filter, limit, every) =>
  poll(() => withQuery("/api/v1/cluster/logs", { ...filter(), limit }), every);

/** Returns true if the program has its own logger, so that there are no lines. That is no error. @param {Search} search */
export const hasOwnLogger = (search) => search.problem.value?.document.status === 409;

/** Renders a view of the log, unless the caller may not read it. @param {() => unknown} view */
export const unlessMonitor = (view) =>
  html`${() => (isMonitor.value ? html`<p class="empty">The log is ${WITHHELD}.</p>` : untracked(view))}`;

/** The last lines that match a filter, with a link to all of them. @param {Filter} filter */
export function logExcerpt(filter) {
  if (!hasBuiltIn("log.search")) return null;
  return unlessMonitor(() => {
    const search = searchLog(() => filter, EXCERPT_LINES, 3000);
    const { actor, ...conditions } = filter;
    return html`${logLines(search, () => "No log lines.")}<p class="note" hidden=${() => !search.data.value}><a href=${link("logs", { ...conditions, of: actor })}>Open in Logs</a></p>`;
  });
}

/** The lines of a search, the newest first. @param {Search} search @param {() => string} emptyText */
export function logLines(search, emptyText) {
  const found = () => search.data.value?.data;
  const isOff = computed(() => hasOwnLogger(search));
  const status = () =>
    isOff.value
      ? html`<p class="empty">${prose("To see the program's log here, wrap its subscriber: `arsenal::with_logs(subscriber).init()`.")}</p>`
      : state(search, () => (found()?.lines.length === 0 ? emptyText() : undefined));
  return html`
    <div class="log">
      ${status}
      ${() => found()?.gaps?.map(gapNote)}
      <ol>${each(
        () => found()?.lines.toReversed() ?? [],
        ({ node, at, place }) => `${node} ${at} ${place}`,
        lineRow,
      )}</ol>
    </div>`;
}

/** @param {import("../types.d.ts").LogCoverage} gap */
const gapNote = ({ node, forgotten, complete_since }) =>
  html`<p class="note gap">${mark("plain", "gap")}${hasCluster ? `Node ${node}` : "The program"} no longer has ${many(forgotten, "line")} from before ${clock(complete_since)}.</p>`;

/** @param {import("../view.js").Cell<LogLine>} line */
function lineRow(line) {
  const { at, node, level, text, place, actor, pid, type, message, operation, request, trace } = line.peek();
  const only = (/** @type {Filter} */ filter, /** @type {string} */ label, /** @type {string} */ title) =>
    html`<a href=${link("logs", filter)} title=${title}><bdi>${label}</bdi></a>`;
  const times = () => line.value.times ?? 1;
  return html`
    <li data-level=${level}>
      <time datetime=${at} title=${dateAndTime(at, "ms")}>${clock(at, "ms")}</time>
      <b>${level}</b>
      <bdi class="text">${text}</bdi>
      <p class="origin">
        ${() => (times() > 1 ? html`<strong>${count(times())} times</strong>` : null)}
        ${hasCluster ? html`<span>on ${node}</span>` : null}
        ${pid ? html`<a href=${() => actorLink(pid)} title="Show the actor"><bdi>${actor ?? pid}</bdi></a>` : null}
        ${type ? only({ type, message: message ?? undefined }, message ? `${type}.${message}` : type, "All lines of this handler") : null}
        ${request ? only({ request }, `request ${operation ?? ""}`, `All lines of the request ${request}`) : null}
        ${trace ? only({ trace }, "trace", `All lines of the trace ${trace}`) : null}
        <span>${place}</span>
      </p>
    </li>`;
}

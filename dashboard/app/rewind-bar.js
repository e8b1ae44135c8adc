/** The bar above the page that says which past moment it shows, and selects another. */
import { watchAlwaysProfile } from "./always-profile.js";
import { lookedAt, poll } from "./api.js";
import { ago, clock } from "./format.js";
import { happeningsOf, marksOf } from "./happenings.js";
import { events, findings } from "./live.js";
import { mark } from "./parts.js";
import { link } from "./place.js";
import { atPast, back, firstRemembered, go, past, present, REMEMBERED_MS, SECOND } from "./rewind.js";
import { cell, computed, each, effect, html, onEnd, untracked } from "./view.js";

/** So many marks fit side by side on a phone. */
const MARKS_MAX = 20;
/** A mark leads to a little after its happening, because a problem is noticed with the next measurement. */
const NOTICED_AFTER_MS = 2 * SECOND;
/** The address follows the slider at this interval: browsers limit its changes. */
const SLIDE_MS = 200;

/** Returns a cell with the first moment that can be shown, in ms. It is `undefined` until the server has answered. */
function watchFirstMoment() {
  const reported = cell(/** @type {number | undefined} */ (undefined));
  effect(() => {
    lookedAt();
    let isCurrent = true;
    onEnd(() => (isCurrent = false));
    void untracked(firstRemembered).then((first) => isCurrent && (reported.value = first));
  });
  return computed(() => reported.value && Math.max(reported.value, present.value - REMEMBERED_MS + SECOND));
}

/** Renders the slider over the remembered time. @param {() => number} first */
function slider(first) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  onEnd(() => clearTimeout(timer));
  let wanted = 0;
  /** @param {{ target: HTMLInputElement }} event */
  const slide = ({ target }) => {
    wanted = present.peek() + Number(target.value) * SECOND;
    timer ??= setTimeout(() => {
      timer = undefined;
      go(wanted);
    }, SLIDE_MS);
  };
  const secondsUntil = (/** @type {number} */ at) => Math.min(0, Math.ceil((at - present.value) / SECOND));
  /** The button *Rewind* has just vanished, and with it the focus. @param {HTMLElement} element */
  const takeFocus = (element) => setTimeout(() => document.activeElement === document.body && element.focus());
  return html`<input type="range" ref=${takeFocus} min=${() => secondsUntil(first())} max="0" step="1" aria-label="Moment" aria-valuetext=${() => clock(past.value ?? 0)} .value=${() => String(secondsUntil(past.value ?? present.value))} @input=${slide}>`;
}

export function rewindBar() {
  const firstMoment = watchFirstMoment();
  const first = () => firstMoment.value ?? present.value - REMEMBERED_MS;
  const isForgotten = computed(() => (past.value ?? Infinity) < (firstMoment.value ?? 0) - SECOND);
  const hasProfiles = watchAlwaysProfile(() => true);
  /** @type {ReturnType<typeof poll<import("./types.d.ts").Alerts>>} */
  const alerts = poll(() => "/api/v1/health/alerts", 5000);
  const marks = computed(() => {
    const happenings = happeningsOf(findings.data.value?.findings ?? [], alerts.data.value?.ended ?? [], events.value);
    return marksOf(happenings, first(), present.value, MARKS_MAX);
  });
  const lastMark = computed(() => marks.value.findLast(({ firstAt }) => firstAt <= (past.value ?? 0)));

  /** @param {number} seconds @param {string} text @param {string} title */
  const stepButton = (seconds, text, title) =>
    html`<button title=${title} @click=${() => go(Math.max(first(), (past.peek() ?? present.peek()) + seconds * SECOND))}>${text}</button>`;
  /** @param {import("./view.js").Cell<ReturnType<typeof marksOf>[number]>} shown */
  const markButton = (shown) => {
    const label = () => `${clock(shown.value.firstAt)} · ${shown.value.text}`;
    const share = () => (shown.value.firstAt - first()) / (present.value - first());
    const visit = () => go(Math.min(shown.peek().at + NOTICED_AFTER_MS, present.peek() - 2 * SECOND));
    return html`<button class="plain" title=${label} aria-label=${label} --share=${share} @click=${visit}><i class="mark" data-state=${() => shown.value.level}></i></button>`;
  };
  const caption = () => {
    if (isForgotten.value) return `The remembered time begins at ${clock(first())}.`;
    const last = lastMark.value;
    if (last) return [mark(last.level), `${clock(last.firstAt)} · ${last.text}`];
    if (marks.value.length > 0) return "Press a mark to go to the moment at which something happened.";
    return `No problem has begun or ended since ${clock(first())}.`;
  };
  return html`
    <div class="banner past" role="group" aria-label="Past moment">
      <b>Past</b><span role="status" class="when">${() => clock(past.value ?? 0)}</span><span class="ago">${() => (isForgotten.value ? "not remembered" : `${ago(past.value, present.value)} ago`)}</span>
      <div class="time-steps">
        ${stepButton(-60, "−1 min", "One minute earlier")}${stepButton(-10, "−10 s", "Ten seconds earlier")}
        ${stepButton(10, "+10 s", "Ten seconds later")}${stepButton(60, "+1 min", "One minute later")}
      </div>
      <button hidden=${() => !isForgotten.value} @click=${() => go(first())}>Go to the first moment</button>
      <a hidden=${() => !hasProfiles.value || isForgotten.value} href=${() => link("profiles", { moment: atPast.value })} title="The CPU profile of this moment">What ran</a>
      <button class="now-again" @click=${back}>Back to now</button>
      <div class="track">
        <div class="happenings" role="group" aria-label="What happened">${each(
          () => marks.value,
          ({ firstAt }) => firstAt,
          markButton,
        )}</div>
        ${slider(first)}
        <p class="note">${caption}</p>
      </div>
    </div>`;
}

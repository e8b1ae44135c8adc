/** The reference of a program: its operations and types. It is `/docs`, and the page Operations of the dashboard. */
import { problemOf } from "../http.js";
import { mark, trouble } from "../notes.js";
import { cell, computed, effect, html, onEnd, steady, untracked } from "../view.js";
import { callerDialog } from "./caller-views.js";
import { listView } from "./list.js";
import { operationView, rowOf } from "./operation.js";
import { overview } from "./overview.js";
import { typeView } from "./type.js";

/** @typedef {import("../http.js").Request} Request */
/** @typedef {import("./form.js").Ending} Ending */
/** @typedef {{ operation?: string | undefined, type?: string | undefined, overview?: string | undefined, with?: string | undefined, run?: string | undefined }} Place `with` is the input of the form, as JSON */
/** @typedef {{ operation: string, values: Record<string, unknown>, isDry: boolean }} Sent */
/**
 * @typedef {object} History the requests that forms have sent
 * @property {(sent: Sent) => (ending: Ending) => void} begin returns the function that records the end
 * @property {import("../view.js").Cell<(Sent & Ending & { at: number }) | undefined>} chosen its answer is shown again
 * @property {(search: import("../view.js").Cell<string>) => unknown} view
 */
/**
 * @typedef {object} Host the page around the reference
 * @property {import("./catalogue.js").Catalogue} catalogue
 * @property {import("./callers.js").Callers} callers
 * @property {string} address of the server, with a slash at its end
 * @property {import("../view.js").Cell<Place>} place
 * @property {(place: Place) => string} link
 * @property {(place: Place) => void} choose changes the address, without a step for the back button
 * @property {(request: Request, options: import("../http.js").Options) => Promise<import("../http.js").Answer>} send
 * @property {(request: Request, options: import("../http.js").Options) => Promise<Response>} open returns the response unread
 * @property {((path: string, onEvent: (event: unknown) => void, onOver: (problem?: import("../http.js").Problem) => void, onFailure: (failure: import("../http.js").Failure) => void) => void)=} follow
 *   replaces `open` for a stream that has only a path, until the calling effect ends
 * @property {() => boolean} isSignedIn true for an operator who has signed in
 * @property {((place: Place) => void)=} onOpen
 * @property {((access: any, path: string, method: string) => { why: string, view: () => unknown } | undefined)=} refusal why the form may not be sent now
 * @property {((path: string) => string | undefined)=} modeFor
 * @property {string=} cluster the other cluster to which the server relays the requests
 * @property {History=} history
 */

/** The interval at which the list of a cluster's operations is read again. */
const REFRESH_MS = 750;

/** Renders the list beside the operation or the type that the address names. @param {Host} host */
export const referencePage = (host) =>
  whenLoaded(host.catalogue.load, (index) => {
    if (index.has_cluster) keepCurrent(host);
    const defaultOperation =
      index.operations.find(({ is_own, name }) => is_own || name === "cluster.status") ?? index.operations[0];
    const chosen = steady(() => {
      const { operation, type } = host.place.value;
      if (type !== undefined) return /** @type {Place} */ ({ type });
      if (operation === undefined && index.info) return { overview: "yes" };
      return { operation: operation ?? defaultOperation?.name };
    });
    /** @type {HTMLElement | undefined} */
    let article;
    let wasLinkClicked = false;
    /**
     * Scrolls a new view to its top, and returns the view. After a click, the heading takes the focus, because the
     * clicked link may be gone or out of sight.
     * @param {unknown} view
     */
    const arrive = (view) => {
      queueMicrotask(() => {
        article?.scrollTo(0, 0);
        if (wasLinkClicked) article?.querySelector("h1")?.focus();
        wasLinkClicked = false;
      });
      return view;
    };
    /** @param {string} kind @param {string} name */
    const unknownNote = (kind, name) =>
      html`<p class="empty">${mark("warning", "unknown")}This program has no ${kind} <code>${name}</code>.</p>`;
    const content = () => {
      const { operation, type } = chosen.value;
      host.onOpen?.(chosen.value);
      if (type !== undefined)
        return whenLoaded(
          () => host.catalogue.type(type),
          (root) => arrive(root ? typeView(type, root, host) : unknownNote("type", type)),
        );
      if (chosen.value.overview) return html`${() => arrive(overview(host.catalogue.index.value ?? index, host))}`;
      if (operation === undefined) return html`<p class="empty">This program has no operations.</p>`;
      // An operation that goes away keeps its form: its node may only be restarting.
      let wasListed = false;
      const isKnown = computed(() => {
        wasListed ||= Boolean(rowOf(host, operation));
        return wasListed;
      });
      const view = () =>
        whenLoaded(
          () => host.catalogue.operation(operation),
          (details) => arrive(details ? operationView(details, host) : unknownNote("operation", operation)),
        );
      return html`${() => (isKnown.value ? view() : unknownNote("operation", operation))}`;
    };
    return html`
      <section class="reference" data-chosen=${() => (host.place.value.operation ?? host.place.value.type ?? host.place.value.overview) !== undefined} @click=${(/** @type {any} */ event) => (wasLinkClicked = Boolean(event.target.closest("a")))}>
        ${listView(host, chosen)}
        <article tabindex="-1" ref=${(/** @type {HTMLElement} */ element) => (article = element)}>
          <a class="to-list" href=${() => host.link({})}>‹ All operations</a>
          <div class="sheet">${content}</div>
        </article>
        ${callerDialog(host)}
      </section>`;
  });

/**
 * Refreshes the list of operations, which changes as nodes join and leave, until the calling effect ends.
 * @param {Host} host
 */
function keepCurrent({ catalogue, isSignedIn }) {
  effect(() => {
    isSignedIn(); // each refusal is a line in the audit, so only a sign-in leads to another attempt
    let isWaiting = false;
    const timer = setInterval(async () => {
      if (document.hidden || isWaiting) return;
      isWaiting = true;
      await catalogue.refresh().catch((error) => {
        if ([401, 403].includes(problemOf(error).document.status ?? 0)) clearInterval(timer);
      });
      isWaiting = false;
    }, REFRESH_MS);
    onEnd(() => clearInterval(timer));
  });
}

/**
 * Renders a view once its value has loaded, or a problem with a button that tries again.
 * @template T
 * @param {() => Promise<T>} load
 * @param {(value: T) => unknown} view
 */
function whenLoaded(load, view) {
  const currentView = cell(/** @type {() => unknown} */ (() => html`<p class="empty waiting">Loading …</p>`));
  const retryCount = cell(0);
  effect(() => {
    retryCount.value; // the button "Try again" reruns this effect
    let isActive = true;
    onEnd(() => (isActive = false));
    const retryButton = () => html`<p><button @click=${() => retryCount.value++}>Try again</button></p>`;
    load().then(
      (value) => {
        if (isActive) currentView.value = () => view(value);
      },
      (error) => {
        if (isActive)
          currentView.value = () => html`<div class="unloaded">${trouble(problemOf(error))}${retryButton()}</div>`;
      },
    );
  });
  return html`${() => untracked(currentView.value)}`;
}

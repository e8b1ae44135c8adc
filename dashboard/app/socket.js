/**
 * The WebSocket of this tab, `/-/live`, shared by all watches. It reconnects by itself, and closes
 * while the tab is hidden. If it cannot connect (some proxies refuse WebSockets), the page polls;
 * see `api.js`.
 */
import { isProgramMember, mayHaveLongNumber, parseAnswer, roundOwnNumbers } from "./shapes.js";
import { cell } from "./view.js";

/** @typedef {import("./patch.js").Change} Change */
/** @typedef {import("./types.d.ts").Problem} ProblemDocument */
/**
 * @typedef {object} Frame a message of the server about one watch
 * @property {number} watch
 * @property {unknown=} whole @property {Change[]=} changes @property {true=} same
 * @property {string=} node @property {boolean=} stale
 * @property {unknown=} event @property {string=} id @property {true=} over
 * @property {ProblemDocument=} problem @property {import("./http.js").Failure=} failure
 */
/** @typedef {{ path: string, mode: string, cluster?: string | undefined, every_ms?: number, last?: string }} Wish */
/** @typedef {{ change: (wish: Wish) => void, end: () => void }} Watch */

const PATIENCE = 700; // ms after which the page polls if the first connection is not open yet
const SILENCE = 15_000; // ms without an expected frame after which a connection counts as lost
const HIDDEN = 5000; // ms for which a hidden tab stays connected: users switch back and forth
const LONGEST = 8000; // maximum ms between two attempts
const SELDOM = 60_000; // the same if no attempt has ever succeeded: a proxy may refuse WebSockets

/** @param {URL} address */
export function connect(address) {
  /** True if the socket is connected; `undefined` until that is known. */
  const isOpen = cell(/** @type {boolean | undefined} */ (undefined));
  /** @type {Map<number, { wish: Wish, onFrame: (frame: Frame) => void }>} */
  const watches = new Map();
  let made = 0;
  let failed = 0; // attempts in a row
  let hasWorked = false;
  let isSuspended = false;
  let heard = 0; // time of the last frame
  /** @type {WebSocket | undefined} */
  let socket;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let next;

  /** @param {object} message */
  const send = (message) => {
    if (socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify(message));
  };
  /** @param {number} number */
  const begin = (number) => {
    const subscription = watches.get(number);
    if (subscription) send({ watch: number, ...subscription.wish });
  };

  const close = () => {
    clearTimeout(next);
    const old = socket;
    socket = undefined;
    old?.close();
  };
  const open = () => {
    clearTimeout(next);
    if (socket || isSuspended || document.hidden) return;
    const mine = (socket = new WebSocket(address));
    const start = Date.now();
    mine.onopen = () => {
      if (socket !== mine) return;
      heard = Date.now();
      isOpen.value = hasWorked = true;
      for (const number of watches.keys()) begin(number);
    };
    mine.onmessage = ({ data }) => {
      if (socket !== mine) return;
      heard = Date.now();
      const frame = parseFrame(data);
      watches.get(frame.watch)?.onFrame(frame);
    };
    mine.onclose = () => {
      if (socket !== mine) return;
      socket = undefined;
      // A connection that lasted for a while is replaced at once. After failed attempts, the delay
      // grows.
      failed = isOpen.peek() && Date.now() - start > 5000 ? 0 : failed + 1;
      isOpen.value = false;
      const pause = failed === 0 ? 0 : Math.min(hasWorked ? LONGEST : SELDOM, 250 * 2 ** failed);
      next = setTimeout(open, pause * (0.8 + 0.4 * Math.random()));
    };
  };
  /** Reconnects now, because an attempt is likely to succeed. */
  const nudge = () => {
    if (socket) return;
    failed = 0;
    open();
  };

  setTimeout(() => (isOpen.value ??= false), PATIENCE);
  setInterval(() => {
    const pauses = [...watches.values()].flatMap(({ wish }) => wish.every_ms ?? []);
    const isQuiet = pauses.length > 0 && Date.now() - heard > SILENCE + Math.min(...pauses);
    if (socket?.readyState === WebSocket.OPEN && isQuiet) {
      isOpen.value = false;
      reconnect();
    }
  }, 2000);
  addEventListener("online", nudge);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let leaving;
  document.addEventListener("visibilitychange", () => {
    clearTimeout(leaving);
    if (document.hidden) leaving = setTimeout(close, HIDDEN);
    else nudge();
  });
  open();

  /**
   * Subscribes to frames until the watch is ended, and again after a lost connection.
   * @param {Wish} wish @param {(frame: Frame) => void} onFrame @returns {Watch}
   */
  const watch = (wish, onFrame) => {
    const number = ++made;
    const subscription = { wish, onFrame };
    watches.set(number, subscription);
    begin(number);
    return {
      change(wish) {
        subscription.wish = wish;
        begin(number);
      },
      end() {
        if (watches.delete(number)) send({ end: number });
      },
    };
  };
  const reconnect = () => {
    isSuspended = false;
    close();
    open();
  };
  /** Makes no more attempts until `reconnect`. */
  const suspend = () => {
    isSuspended = true;
    close();
    isOpen.value = false;
  };
  return { isOpen, watch, nudge, reconnect, suspend };
}

/** Parses a message of the server, and keeps the long numbers in the JSON of the program. @param {string} text @returns {Frame} */
function parseFrame(text) {
  if (!mayHaveLongNumber(text)) return JSON.parse(text);
  /** @type {Frame} */
  const frame = parseAnswer(text);
  // Every change has its content in `value`, so only its path says whose JSON that is.
  for (const change of frame.changes ?? []) {
    if ("value" in change && !change.path.split("/").some(isProgramMember))
      change.value = roundOwnNumbers(change.value);
  }
  return frame;
}

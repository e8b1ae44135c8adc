/** The caller, the role of the caller, and the lock of the controls. */
import { addressOf, call, disconnect, isAlwaysReal, isChallenged, isLive, mode, reconnect } from "./api.js";
import { callerInWords } from "./callers.js";
import { hasBuiltIn } from "./catalogue.js";
import { clusters, OTHER } from "./clusters/chosen.js";
import { now } from "./live.js";
import { returnFromSignOn } from "./notes.js";
import { PAGES } from "./pages.js";
import { choose, locate, place } from "./place.js";
import { back, past } from "./rewind.js";
import { cell, computed, effect } from "./view.js";

/** @typedef {"nobody" | "read" | "operate" | "admin"} Role */
/** @typedef {import("./types.d.ts").Caller} Caller */
/** @typedef {{ why: string, way?: { label: string, go: () => void } }} Refusal the reason for a refusal, and a way to resolve it */

const ROLES = /** @type {const} */ (["nobody", "read", "operate", "admin"]);
const MINUTES = 15;

/** The caller, as the server reports it; `undefined` until it has answered, or if it cannot tell. */
export const caller = cell(/** @type {Caller | undefined} */ (undefined));
/** True if this server supports sign-in. */
export const canSignIn = cell(true);
/** The options of the open sign-in dialog; `undefined` while it is closed. */
export const asking = cell(/** @type {{ reason?: string, after?: () => void } | undefined} */ (undefined));

// answers to requests from before a sign-in are outdated
let asked = 0;
let isSigningOut = false;

/** The role of a caller as people know it: the server reports `monitor` as a limited `read`. @param {Caller=} who */
export const roleOf = (who) => who?.limited_to?.role ?? who?.role;
/** The caller in words. The server calls a browser that has signed in with a token file `session`. */
export const callerName = computed(() => {
  const { name, role } = caller.value ?? {};
  if (name !== "session") return callerInWords(name);
  return callerInWords(role === "admin" ? "token" : "read-token");
});
/** True if the server sends `{}` in place of arguments and values. */
export const isMonitor = computed(() => roleOf(caller.value) === "monitor");
/** Stands in their place. */
export const WITHHELD = "withheld from the role “monitor”";

/** True if the page can change tokens. They are real also while a simulated cluster is shown. */
export const isAtTokens = computed(() => {
  const { page, query } = place.value;
  if (page === "operations") return Boolean(query.operation?.startsWith("token.") && hasBuiltIn(query.operation));
  return page === "tokens" && !PAGES.find(({ name }) => name === page)?.module;
});

/** Takes over what the server says about the caller, and asks for a sign-in if the session has ended. @param {Caller} next */
function become(next) {
  const before = caller.peek();
  if (JSON.stringify(before) === JSON.stringify(next)) return;
  caller.value = next;
  if (next.role === "nobody") disconnect();
  else if (before) reconnect();
  if (!before?.is_authenticated || next.is_authenticated || isSigningOut) return;
  lock();
  asking.value = { reason: "Your session has ended. It has expired, you have signed out, or your token was revoked." };
}

/** Asks the server for the identity of the caller. */
export async function identify() {
  const mine = ++asked;
  try {
    const { data } = await call({ method: "GET", path: "/api/v1/caller" }, { isReal: true, isHome: true });
    if (mine !== asked) return;
    become(data);
    canSignIn.value = true;
  } catch (error) {
    if (mine !== asked) return;
    const status = /** @type {any} */ (error).document?.status;
    if (status === 404) canSignIn.value = false;
    // A remote caller that is not signed in, or whose session has ended.
    if (status === 401) become({ name: "", role: "nobody", is_authenticated: false, signed_in_until: null });
  }
}

/**
 * Signs this browser in, with the token or with a single-use code.
 * @param {{ token: string } | { code: string }} secret
 */
export async function signIn(secret) {
  const { data } = await call({ method: "POST", path: "/-/session", body: secret }, { isReal: true });
  asked++;
  caller.value = data.caller;
  canSignIn.value = true;
  reconnect();
}

/** Returns false if not all nodes know yet that the session has ended. */
export async function signOut() {
  lock();
  isSigningOut = true;
  try {
    return (await call({ method: "DELETE", path: "/-/session" }, { isReal: true })).status !== 202;
  } finally {
    // the cookie is gone also after an error
    await identify();
    isSigningOut = false;
  }
}

/** The key in the session storage: the lock belongs to this tab and cluster, and survives a reload. */
const KEY = `arsenal-unlocked-until${OTHER ? ` ${OTHER}` : ""}`;
const unlockedUntil = cell(Number(sessionStorage.getItem(KEY) ?? 0));
effect(() => sessionStorage.setItem(KEY, String(unlockedUntil.value)));
/** Time in ms for which the controls stay unlocked; 0 if they are locked. */
export const unlockedFor = computed(() => Math.max(0, unlockedUntil.value - now.value));
const isUnlocked = computed(() => unlockedFor.value > 0);

export const lock = () => void (unlockedUntil.value = 0);

/** Unlocks the controls. A caller without the required role signs in first. */
export function unlock() {
  const refused = roleRefusal("operate");
  if (refused && canSignIn.peek()) asking.value = { reason: refused.why, after: openControls };
  else unlockedUntil.value = Date.now() + MINUTES * 60_000;
}
/** Unlocks the controls after a sign-in, if the new role allows it. */
const openControls = () => void (roleRefusal("operate") || unlock());

/** @param {Role} access @returns {Refusal | undefined} */
function roleRefusal(access) {
  const who = caller.value;
  if (!who || ROLES.indexOf(who.role) >= ROLES.indexOf(access)) return undefined;
  const go = () => void (asking.value = access === "read" ? {} : { after: openControls });
  return who.is_authenticated
    ? {
        why: `This needs the role “${access}”. You are signed in as ${callerName.value}, with the role “${roleOf(who)}”.`,
        way: { label: "Use another token", go },
      }
    : { why: access === "read" ? "Sign in to see this." : "Sign in to make changes.", way: { label: "Sign in", go } };
}

/**
 * The reason why the role or the scopes of the caller do not allow an operation that reads.
 * @param {Role} access @param {string} operation @returns {Refusal | undefined}
 */
export function readRefusal(access, operation) {
  const who = caller.value;
  const way = { label: who?.is_authenticated ? "Use another token" : "Sign in", go: () => void (asking.value = {}) };
  const refused = roleRefusal(access);
  if (refused)
    return { why: who?.is_authenticated ? refused.why : `Sign in with the role “${access}” to see this.`, way };
  const scopes = who?.limited_to?.scopes ?? [];
  const fitting = ["*", operation, operation.split(".")[0]];
  if (scopes.length === 0 || scopes.some((scope) => fitting.includes(scope))) return undefined;
  return { why: `This needs the scope “${operation}”, which ${callerName.value} does not have.`, way };
}

/** The reason why the server relays no changes to another cluster. @param {string | undefined} cluster @returns {Refusal | undefined} */
export function relayRefusal(cluster) {
  if (!cluster) return undefined;
  return clusters.value.find(({ name }) => name === cluster)?.allows_changes === false
    ? { why: `${cluster} is read-only here: its settings lack “changes = true”.` }
    : roleRefusal("admin");
}

/**
 * The reason why the caller cannot do this now; `undefined` if it is allowed. Mutating requests to
 * the simulated cluster need a role, but no unlocking: nothing there is real.
 * @param {Role} access what the operation needs (`x-arsenal-access`) @param {string} path
 * @param {string=} cluster the other cluster that it changes, if any
 * @returns {Refusal | undefined}
 */
export function refusal(access = "operate", path = "", cluster = undefined) {
  const isRead = access === "read" || access === "nobody";
  if (past.value !== undefined && !isRead)
    return { why: "This page shows the past.", way: { label: "Back to now", go: back } };
  const refused = (isRead ? undefined : relayRefusal(cluster)) ?? roleRefusal(access);
  if (refused || isRead) return refused;
  const isSimulated = mode() === "simulated" ? !isAlwaysReal(path) : path.startsWith("/api/v1/simulation");
  if (isSimulated || isUnlocked.value) return undefined;
  return {
    why: "Controls are locked.",
    way: { label: `Unlock for ${MINUTES} minutes`, go: unlock },
  };
}

if (returnFromSignOn(addressOf("/"))) locate();
void identify();
// The server closes the connection when a session ends. A page that polls is refused instead.
effect(() => {
  const isDoubtful = isChallenged.value || isLive.value === false;
  if (isDoubtful && caller.peek()?.role !== "nobody" && !isSigningOut) void identify();
});
document.addEventListener("visibilitychange", () => document.hidden || void identify());
/** True if the session is over by the local clock. The server then has the last word. */
const isOver = computed(() => Date.parse(caller.value?.signed_in_until ?? "") < now.value);
effect(() => void (isOver.value && identify()));
// A URL with a code signs in once. The code is removed from the URL first, because URLs are shared.
effect(() => {
  const code = place.value.query["sign-in"];
  if (!code) return;
  choose({ "sign-in": undefined });
  signIn({ code }).catch(({ message }) => (asking.value = { reason: `The sign-in link did not work: ${message}` }));
});

/**
 * Fault injection: the available faults, the requests that inject them, and the active faults. In
 * the simulated cluster, every fault is possible and lasts until it is ended. In the real cluster,
 * links can only be cut, for a duration that is set in advance.
 */
import { mode, poll } from "./api.js";
import { callerInWords } from "./callers.js";
import { catalogue, hasBuiltIn } from "./catalogue.js";
import { operations } from "./description.js";
import { merged, runningInWords } from "./experiment/running.js";
import { silentIn } from "./findings.js";
import { list, many } from "./format.js";
import { outcomeOf, pairsOf, withCuts } from "./impact.js";
import { changedLinks } from "./link-quality.js";
import { sandboxes, simulation, status, topology } from "./live.js";
import { choose, place } from "./place.js";
import { isOrdinary } from "./sandbox/nodes.js";
import { cell, computed } from "./view.js";

/** @typedef {import("./api.js").Request} Request */
/** @typedef {import("./impact.js").World} World */
/** @typedef {import("./link-quality.js").Quality} Quality */
/** @typedef {import("./types.d.ts").LinkStatus} LinkStatus */
/** @typedef {import("./types.d.ts").Faults} Faults */
/** @typedef {{ id: string, state: string, text: string, until?: string | undefined, label?: string, requests?: Request[] }} InForce */
/**
 * @typedef {object} Kind
 * @property {string} name @property {string} title @property {string} about
 * @property {"fail" | "freeze" | "cut" | "slow"} effect
 * @property {(chosen: readonly string[]) => string | undefined} refuses why it cannot be applied to these nodes
 * @property {(chosen: readonly string[]) => string} label
 * @property {(chosen: readonly string[]) => Request[]} requests
 */

const FAULTS = "/api/v1/cluster/faults";
const EXPERIMENT = "/api/v1/cluster/running-experiment";
/** @type {Request} */
export const STOP_EXPERIMENT = { method: "DELETE", path: EXPERIMENT };
const TROUBLE = "/api/v1/trouble";
const MADE = "leaky,stuck,crashing"; // the actors in the sandbox of the sample problems
export const DURATIONS = /** @type {const} */ ([
  [10_000, "10s"],
  [60_000, "1m"],
  [300_000, "5m"],
]);

/** True if this program has the operation. @param {string} method @param {string} path */
export const has = (method, path) =>
  (catalogue.index.value?.operations ?? []).some((each) => each.method === method && each.path === path);

/** True on the pages that have the button “End all faults”. */
const hasStop = computed(() => ["lab", "experiments"].includes(place.value.page));

/** @param {string} path @param {unknown=} body @returns {Request} */
const post = (path, body) => ({
  method: "POST",
  path: `/api/v1/simulation/${path}`,
  ...(body !== undefined && { body }),
});

/**
 * The active faults of the real cluster, if this program can create any.
 * @type {ReturnType<typeof poll<{ data: Faults, failures: import("./types.d.ts").Failure[] }>>}
 */
export const realFaults = poll(
  () => (hasStop.value && mode() === "cluster" && has("GET", FAULTS) ? FAULTS : undefined),
  1000,
);
/**
 * The reachability between real nodes. The state of simulated links is part of the simulation.
 * @type {ReturnType<typeof poll<import("./types.d.ts").Partitions>>}
 */
const partitions = poll(() => {
  if (place.value.page !== "lab" || mode() !== "cluster") return undefined;
  const canLeaveOut = operations.value
    .find(({ id }) => id === "cluster.partitions")
    ?.about.parameters?.some((/** @type {any} */ each) => each.name === "pairs");
  return canLeaveOut ? "/api/v1/cluster/partitions?pairs=broken" : "/api/v1/cluster/partitions";
}, 2000);

const simulated = () => (mode() === "simulated" ? simulation.data.value?.simulation : undefined);

const isWatched = computed(() => hasStop.value && (mode() === "cluster" || Boolean(simulated())));
/** @type {ReturnType<typeof poll<{ data: import("./experiment/running.js").Part[] }>>} */
const experimentStatus = poll(
  () => (isWatched.value && hasBuiltIn("experiment.status") ? EXPERIMENT : undefined),
  1000,
);
/** The running experiments, with their active faults. */
export const runningExperiments = computed(() => merged(experimentStatus.data.value?.data ?? []));

/**
 * The current state of the cluster: exact for simulated nodes; for real ones, the view of the node
 * that answers.
 */
export const world = computed(() => {
  const truth = simulated();
  const voters = status.data.value?.quorum.expected ?? [];
  /** @type {World} */
  const shownWorld = truth
    ? {
        nodes: truth.nodes.map(({ name }) => name),
        voters: voters.length > 0 ? voters : truth.nodes.map(({ name }) => name),
        still: new Set(truth.nodes.filter(({ state }) => state !== "running").map(({ name }) => name)),
        cut: withCuts(
          new Map(),
          truth.links.filter(({ cut }) => cut).map(({ from, to }) => /** @type {const} */ ([from, to])),
        ),
      }
    : {
        nodes: (topology.data.value?.nodes ?? []).filter(({ status }) => status !== "left").map(({ name }) => name),
        voters,
        still: new Set(
          (topology.data.value?.nodes ?? [])
            .filter(({ status }) => ["down", "awaited"].includes(status))
            .map(({ name }) => name),
        ),
        cut: withCuts(
          new Map(),
          (partitions.data.value?.pairs ?? [])
            .filter(({ one_sees_other, other_sees_one }) =>
              [one_sees_other, other_sees_one].some(({ sight }) => sight === "cut" || sight === "silent"),
            )
            .map(({ one, other }) => /** @type {const} */ ([one, other])),
        ),
      };
  return shownWorld;
});

/**
 * The state of a node: `state` selects its mark, `word` is the text.
 * @param {string} name @returns {{ state: string, word: string }}
 */
export function stateOf(name) {
  const truth = simulated()?.nodes.find((node) => node.name === name)?.state;
  if (truth) return { state: { running: "up", frozen: "suspect", failed: "down" }[truth], word: truth };
  const status = topology.data.value?.nodes.find((node) => node.name === name)?.status ?? "up";
  return { state: status, word: status };
}

/** Number of actors on some nodes, without Arsenal's internal ones. @param {readonly string[]} names */
export function actorsOf(names) {
  const wanted = new Set(names);
  return (topology.data.value?.nodes ?? []).reduce(
    (sum, { name, processes }) => sum + (wanted.has(name) && processes ? processes.total - processes.internal : 0),
    0,
  );
}

/** The selected nodes. They are part of the URL, as on the page Nodes. */
export const chosen = computed(() => {
  const known = new Set(world.value.nodes);
  return (place.value.query.node?.split(",") ?? []).filter((name) => known.has(name));
});
/** @param {string} name */
export const turn = (name) => {
  const all = chosen.peek();
  const next = all.includes(name) ? all.filter((each) => each !== name) : [...all, name];
  choose({ node: next.join(",") || undefined });
};

const others = (/** @type {readonly string[]} */ names) => world.value.nodes.filter((name) => !names.includes(name));
const still = (/** @type {readonly string[]} */ names) => names.filter((name) => world.value.still.has(name));
const notRunning = (/** @type {readonly string[]} */ names) => {
  const all = still(names);
  return all.length > 0
    ? `${list(all)} ${all.length === 1 ? "is" : "are"} not running. End that fault first.`
    : undefined;
};
const notTwo = (/** @type {readonly string[]} */ names) =>
  names.length === 2 ? undefined : "Select the two nodes of the link.";
const notSome = (/** @type {readonly string[]} */ names) =>
  names.length === world.value.nodes.length ? "At least one node must remain on the other side." : undefined;

/** The directions that a cut blocks: both, or one. */
export const direction = cell(/** @type {"both" | "out" | "in"} */ ("both"));
/** Duration of a fault in the real cluster, in ms. */
export const duration = cell(/** @type {number} */ (DURATIONS[1][0]));

/** Ends the cut of one link of the real cluster. @param {readonly string[]} between @returns {Request} */
export const heal = (between) => ({
  method: "DELETE",
  path: `${FAULTS}?${new URLSearchParams(between.map((name) => ["between", name]))}`,
});

/** @param {readonly string[]} from @param {readonly string[]} to @returns {Request[]} */
const cuts = (from, to) => [
  // One request for each direction: `groups` would end earlier cuts.
  ...(direction.value === "in" ? [] : [post("partitions", { from, to })]),
  ...(direction.value === "out" ? [] : [post("partitions", { from: to, to: from })]),
];
/** @param {readonly (readonly [string, string])[]} pairs @returns {Request[]} */
const realCuts = (pairs) =>
  pairs.map((between) => ({
    method: "POST",
    path: FAULTS,
    body: { kind: "cut", between, duration_ms: duration.value },
  }));

/** @param {() => Quality} quality the requested quality of the links @returns {Kind[]} */
export const simulatedKinds = (quality) => [
  {
    name: "cut-off",
    title: "Cut off",
    about: "No messages pass between these nodes and the others. As in a real network, no node is told about the cut.",
    effect: "cut",
    refuses: notSome,
    label: (names) => `Cut ${list(names)} off`,
    requests: (names) => cuts(names, others(names)),
  },
  {
    name: "cut-link",
    title: "Cut a link",
    about: "Only the link between two nodes is cut.",
    effect: "cut",
    refuses: notTwo,
    label: ([one, other]) => `Cut the link ${one} – ${other}`,
    requests: ([one = "", other = ""]) => cuts([one], [other]),
  },
  {
    name: "fail",
    title: "Fail",
    about: "The nodes stop immediately, as after kill -9.",
    effect: "fail",
    refuses: notRunning,
    label: (names) => `Fail ${list(names)}`,
    requests: (names) => names.map((name) => post(`nodes/${name}/fail`)),
  },
  {
    name: "freeze",
    title: "Freeze",
    about: "The nodes freeze, as after kill -STOP. Their connections stay open.",
    effect: "freeze",
    refuses: notRunning,
    label: (names) => `Freeze ${list(names)}`,
    requests: (names) => names.map((name) => post(`nodes/${name}/freeze`)),
  },
  {
    name: "slow",
    title: "Slow links",
    about: "Messages are delayed or lost.",
    effect: "slow",
    refuses: (names) => (names.length === 0 ? undefined : notTwo(names)),
    label: ([one, other]) => (one ? `Change the link ${one} – ${other}` : "Change all links"),
    requests: (names) => [post("links", { ...quality(), ...(names.length === 2 && { between: names }) })],
  },
];
/**
 * The reason why these real nodes do not accept a fault. Both ends of a link must allow the cut.
 * @param {readonly string[]} names
 */
function notAllowed(names) {
  const allowed = new Set(realFaults.data.value?.data.allowed_on);
  const silent = names.filter((name) => silentNodes.value.includes(name));
  if (silent.length > 0) return `${list(silent)} did not answer. A link can be cut only if both of its nodes answer.`;
  const all = names.filter((name) => !allowed.has(name));
  return all.length > 0
    ? `${list(all)} ${all.length === 1 ? "does" : "do"} not allow faults. Start ${all.length === 1 ? "it" : "them"} with --allow-faults.`
    : undefined;
}

/** @type {Kind[]} */
export const REAL_KINDS = [
  {
    name: "cut-link",
    title: "Cut a link",
    about: "The two nodes cannot reach each other until the fault ends.",
    effect: "cut",
    refuses: (names) => notTwo(names) ?? notAllowed(names),
    label: ([one, other]) =>
      `Cut the link ${one} – ${other} for ${DURATIONS.find(([ms]) => ms === duration.value)?.[1]}`,
    requests: ([one = "", other = ""]) => realCuts([[one, other]]),
  },
  {
    name: "cut-off",
    title: "Cut off",
    about: "These nodes cannot reach the others until the fault ends.",
    effect: "cut",
    refuses: (names) => notSome(names) ?? notAllowed(world.value.nodes),
    label: (names) => `Cut ${list(names)} off for ${DURATIONS.find(([ms]) => ms === duration.value)?.[1]}`,
    requests: (names) => realCuts(pairsOf(names, others(names))),
  },
];

/** The state of the cluster after a fault. @param {Kind} kind @param {readonly string[]} names @returns {World} */
export function after({ name, effect }, names) {
  const currentWorld = world.value;
  if (effect === "slow") return currentWorld;
  if (effect !== "cut") return { ...currentWorld, still: new Set([...currentWorld.still, ...names]) };
  const [one = "", other = ""] = names;
  return {
    ...currentWorld,
    cut: withCuts(currentWorld.cut, name === "cut-link" ? [[one, other]] : pairsOf(names, others(names))),
  };
}

/** Real nodes that did not report their faults: the list of active faults may be incomplete. */
export const silentNodes = computed(() =>
  simulated() ? [] : silentIn(realFaults.data.value?.failures).flatMap(({ node }) => (isOrdinary(node) ? node : [])),
);

/**
 * The sandbox of the sample problems, as `trouble.create` recognises it before it starts a
 * second one.
 * @returns {InForce[]}
 */
export const troubles = () =>
  (has("DELETE", TROUBLE) ? (sandboxes.data.value?.data.items ?? []) : [])
    .filter(({ name, children }) => name === "trouble" && children.map(({ blueprint }) => blueprint).join() === MADE)
    .map(({ id, shares }) => ({
      id,
      state: "warning",
      text: `The sample problems are running: ${many(
        shares.reduce((sum, { processes }) => sum + processes, 0),
        "actor",
      )} in the sandbox “trouble”`,
      requests: [{ method: "DELETE", path: TROUBLE }],
    }));

/** @returns {InForce[]} */
const experiments = () =>
  runningExperiments.value.map((experiment) => ({
    id: `experiment ${experiment.id}`,
    state: "warning",
    text: runningInWords(experiment),
    label: "Stop experiment",
    requests: [STOP_EXPERIMENT],
  }));

/** The active faults, each with the requests that end it. */
export const inForce = computed(
  /** @returns {InForce[]} */ () => {
    const truth = simulated();
    // An experiment counts once, with all its cuts.
    const byHand = (realFaults.data.value?.data.faults ?? []).filter(({ by }) => !by.startsWith("experiment "));
    if (!truth)
      return [
        ...byHand.map(({ kind, between, by, ends_at }) => ({
          id: `${kind} ${between.join(" ")}`,
          state: "critical",
          text: `The link ${between.join(" – ")} ${kind === "cut" ? "was cut" : `was given the fault “${kind}”`} by ${callerInWords(by)}`,
          until: ends_at,
          requests: [heal(between)],
        })),
        ...experiments(),
        ...troubles(),
      ];
    const cut = truth.links.filter((each) => each.cut);
    const slow = changedLinks(truth.links, truth.nodes.length);
    return [
      ...truth.nodes
        .filter(({ state }) => state === "failed")
        .map(({ name }) => ({
          id: `failed ${name}`,
          state: "down",
          text: `Node ${name} has failed`,
          requests: [post(`nodes/${name}/recover`)],
        })),
      ...truth.nodes
        .filter(({ state }) => state === "frozen")
        .map(({ name }) => ({
          id: `frozen ${name}`,
          state: "suspect",
          text: `Node ${name} is frozen`,
          requests: [post(`nodes/${name}/thaw`)],
        })),
      ...(cut.length > 0
        ? [
            {
              id: "cuts",
              state: "critical",
              text: cutsInWords(cut),
              requests: [/** @type {Request} */ ({ method: "DELETE", path: "/api/v1/simulation/partitions" })],
            },
          ]
        : []),
      ...(slow ? [{ id: "slow", state: "warning", text: slow, requests: [post("links", {})] }] : []),
      ...(truth.clock.paused
        ? [
            {
              id: "clock",
              state: "plain",
              text: "The clock is paused",
              label: "Resume",
              requests: [post("clock/resume")],
            },
          ]
        : []),
      ...experiments(),
      ...troubles(),
    ];
  },
);

/** @param {readonly LinkStatus[]} links */
function cutsInWords(links) {
  const { sides } = outcomeOf({ ...world.value, still: new Set() });
  if (sides.length > 1)
    return `The cluster is split into ${sides.map(({ members }) => list(members, 5)).join("  |  ")}`;
  const all = new Set(links.map(({ from, to }) => `${from} ${to}`));
  const names = links
    .filter(({ from, to }) => from < to || !all.has(`${to} ${from}`))
    .map(({ from, to }) => `${from} ${all.has(`${to} ${from}`) ? "–" : "→"} ${to}`);
  return names.length === 1 ? `The link ${names[0]} is cut` : `The links ${list(names, 6)} are cut`;
}

/** Refreshes everything that a fault may have changed. */
export const refresh = () =>
  [simulation, topology, status, realFaults, experimentStatus, sandboxes].forEach((source) => source.again());

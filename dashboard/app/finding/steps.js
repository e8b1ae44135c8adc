/** The steps that a finding suggests: links to pages that show more, and buttons that change something. */
import { call } from "../api.js";
import { catalogue, hasBuiltIn } from "../catalogue.js";
import { sentTo } from "../clusters/chosen.js";
import { list } from "../format.js";
import { link } from "../place.js";
import { hasCluster } from "../size.js";
import { actorLink } from "../stack.js";

/** @typedef {import("../findings.js").Finding} Finding */

/** The side effects of suggested operations. @type {Record<string, string>} */
export const COSTS = {
  "process.restart": "The actor loses its state and its waiting messages.",
  "process.stop": "The actor loses its state and its waiting messages.",
  "sandbox.delete": "All actors of the sandbox end.",
};

/** @param {string} operation */
const entryOf = (operation) => catalogue.index.value?.operations.find(({ name }) => name === operation);

/** The button for an offer. @param {import("../findings.js").Step} step @param {string=} cluster @returns {import("../parts.js").Action} */
export function actionOf({ label, operation, method, path, body }, cluster) {
  const request = () => sentTo(cluster, { method, path, body });
  const replacement = async () => {
    /** @type {import("../types.d.ts").VoterReplacement} */
    const { added, removed, voters } = (await call(request(), { dryRun: true })).data.preview;
    return `Node ${added} gets the vote of ${removed}. The voters are then ${list(voters, 9)}.`;
  };
  return {
    label,
    request,
    access: ["voter.replace", "remedy.reset"].includes(operation) && hasBuiltIn(operation) ? "admin" : undefined,
    sure:
      operation === "voter.replace" && hasBuiltIn(operation)
        ? replacement
        : (COSTS[operation] ?? (cluster && `This runs ${operation}.`)),
  };
}

/** The arguments that are part of a path. @param {string} operation @param {string} path */
function capturesOf(operation, path) {
  const given = path.split("/");
  const parts = entryOf(operation)?.path.split("/") ?? [];
  return Object.fromEntries(
    parts.flatMap((part, at) => (part[0] === "{" ? [[part.slice(1, -1), decodeURIComponent(given[at] ?? "")]] : [])),
  );
}

/**
 * The page that shows the answer of an operation; `undefined` for operations that are run on this
 * page.
 * @param {import("../findings.js").Step} step @param {boolean} hasNodes
 * @param {string=} cluster that of the finding, on a page of several @returns {string | undefined}
 */
export function pageFor({ operation, method, path, body }, hasNodes, cluster) {
  const url = new URL(path, location.origin);
  const last = decodeURIComponent(url.pathname.split("/").at(-1) ?? "");
  const query = Object.fromEntries(url.searchParams);
  switch (operation) {
    case "process.inspect":
      return actorLink(last, cluster);
    case "process.history":
      return actorLink(decodeURIComponent(url.pathname.split("/").at(-2) ?? ""), cluster);
    case "process.messages":
      return link("messages", query);
    case "log.search":
      return link("logs", { ...query, limit: undefined });
    case "cluster.activity":
      return link("events", { kind: query.kind });
    case "process.trace":
      return link("traces", { of: decodeURIComponent(url.pathname.split("/").at(-2) ?? "") });
    case "trace.create":
      return link("traces", { type: String(/** @type {any} */ (body)?.type) });
    case "profile.create": {
      const { nodes, at, ...rest } = /** @type {any} */ (body ?? {});
      return link("profiles", { ...rest, nodes: hasNodes ? nodes?.join(",") : undefined, moment: at });
    }
    case "process.list":
      return link("actors", query);
    case "process.failures":
    case "supervisor.trees":
      return link("supervision", query);
    case "node.inspect":
      return link("cluster", { node: last });
    case "health.history":
      return link("health", { series: url.searchParams.getAll("series").join(","), node: query.node });
    case "cluster.partitions":
      return link("cluster", { section: "reachability" });
  }
  if (operation === "remedy.history" && hasBuiltIn(operation))
    return link("health", { view: "remedies", rule: query.rule });
  const isPlan = operation === "cluster.resolve_partition";
  if (method !== "GET" && !isPlan) return undefined;
  const values = {
    ...query,
    .../** @type {object} */ (body ?? {}),
    ...capturesOf(operation, url.pathname),
  };
  return link("operations", { operation, with: JSON.stringify(values), run: method === "GET" ? "" : undefined });
}

/**
 * Links to pages with details, the best first. If the server suggests none, they depend on the code
 * of the finding.
 * @param {Finding} finding @param {boolean} hasNodes false if it is of a program without a cluster
 * @returns {{ label: string, href: string }[]}
 */
export function waysOf({ cluster, code, nodes, processes, type, next = [] }, hasNodes = hasCluster) {
  const told = next.flatMap((step) => {
    const href = pageFor(step, hasNodes, cluster);
    return href ? [{ label: step.label, href }] : [];
  });
  // Several suggestions of the server may lead to the same page.
  const isFirst = (/** @type {{ href: string }} */ way, /** @type {number} */ at) =>
    told.findIndex(({ href }) => href === way.href) === at;
  if (told.length > 0) return told.filter(isFirst);
  const [first] = processes ?? [];
  if (first && processes?.length === 1) return [{ label: "Show the actor", href: actorLink(first, cluster) }];
  if (code === "failures" || code === "crash_loop")
    return [{ label: "Show the failures", href: link("supervision", type ? { type } : {}) }];
  if (first) {
    const sort = code === "stuck_handler" ? "handling_time" : "mailbox_depth";
    return [{ label: "Show the actors", href: link("actors", { ...(type ? { type } : {}), sort }) }];
  }
  if (!hasNodes) return [{ label: "Show the measurements", href: link("health") }];
  const some = nodes.length <= 20 && code !== "partition" ? nodes.join(",") : "";
  return [
    {
      label: nodes.length === 1 ? "Show the node" : "Show the nodes",
      href: link("cluster", some ? { node: some } : {}),
    },
  ];
}

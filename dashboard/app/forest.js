/** Merges partial supervision trees and turns them into rows. No browser needed. */
/**
 * @typedef {import("./types.d.ts").SupervisedProcess} Supervised
 * @typedef {import("./types.d.ts").SupervisionTrees} Trees
 * @typedef {"closed" | "failing" | "all"} Openness which children of a row are shown
 * @typedef {object} Row
 * @property {string} id @property {number} depth @property {string} title
 * @property {"node" | "process" | "more"} kind `more` stands for hidden siblings
 * @property {string} node @property {Supervised | undefined} process the parent, if this row is `more`
 * @property {boolean} canOpen @property {Openness} openness
 * @property {number} hidden number of hidden children; of a node, its actors
 * @property {string | undefined} parent the row above it in the tree
 * @property {number} place among its siblings, from 1 @property {number} siblings with itself
 * @property {boolean=} isAsked true if hidden siblings are being loaded
 */

/** The id of the node list in the map of opened rows. */
export const ALL_NODES = "*";
const NODES_MAX = 12; // with more nodes, only those with failures are listed

/** True if a process has the entities of a blueprint below it, and folds them away. @param {Supervised} process */
export const hasEntities = ({ kind, type, children_total }) =>
  kind === "internal" && type === "Entities" && children_total > 0;

/** All known processes, merged from partial trees. */
export class Forest {
  constructor() {
    /** @type {Map<string, Supervised>} */
    this.processes = new Map();
    /** @type {Map<string, Supervised[]>} */
    this.children = new Map();
    /** @type {Map<string, { roots: Supervised[], processes: number, isWhole: boolean }>} */
    this.nodes = new Map();
  }

  /** @param {Record<string, Trees>} trees @param {boolean} isWhole true if healthy processes are included */
  add(trees, isWhole) {
    for (const [node, { roots, processes }] of Object.entries(trees)) {
      const known = this.nodes.get(node);
      if (!known || (isWhole && !known.isWhole)) this.nodes.set(node, { roots, processes, isWhole });
      for (const root of roots) this.take(root);
    }
  }

  /** @param {Supervised} process */
  take(process) {
    this.processes.set(process.pid, process);
    const children = process.children ?? [];
    if (children.length >= (this.children.get(process.pid)?.length ?? 0)) this.children.set(process.pid, children);
    for (const child of children) this.take(child);
  }

  /** The children of a process, without internal processes. @param {Supervised} process @returns {Supervised[]} */
  below(process) {
    return (this.children.get(process.pid) ?? []).flatMap((child) => this.visible(child));
  }

  /** @param {Supervised} process @returns {Supervised[]} */
  visible(process) {
    const isShown = process.kind !== "internal" || this.isSandbox(process) || hasEntities(process);
    return isShown ? [process] : this.below(process);
  }

  /** True if a process is the supervisor of a sandbox. @param {Supervised} process */
  isSandbox(process) {
    return process.kind === "internal" && process.type === "Supervisor";
  }

  /** The root processes of a node, without internal processes. @param {string} node */
  rootsOf(node) {
    return (this.nodes.get(node)?.roots ?? []).flatMap((root) => this.visible(root));
  }
}

/**
 * @param {object} shown
 * @param {Forest} shown.forest
 * @param {readonly { name: string, actors: number, isUnwell: boolean }[]} shown.nodes in order; empty if `root` is set
 * @param {Supervised=} shown.root the one tree that is shown
 * @param {ReadonlyMap<string, Openness>} shown.turned rows that the user opened or closed
 * @param {(process: Supervised, children: readonly Supervised[]) => string} shown.titleOf
 * @param {boolean} shown.isSearch true if the forest contains only matching paths
 * @param {boolean} shown.isSmall true if the cluster is small and healthy; its nodes are then open by default
 * @returns {Row[]}
 */
export function rowsOf({ forest, nodes, root, turned, titleOf, isSearch, isSmall }) {
  /** @type {Row[]} */
  const rows = [];

  /** @param {readonly Supervised[]} children @param {number} total @param {Row} parent */
  const addBelow = (children, total, parent) => {
    const isPath = parent.openness === "failing";
    const shown = isPath ? children.filter(({ failing }) => failing) : children;
    const hidden = Math.max(0, total - shown.length);
    if (isPath && parent.kind === "process") parent.hidden = hidden;
    const hasMore = !isPath && hidden > 0 && !isSearch;
    const siblings = shown.length + Number(hasMore);
    shown.forEach((child, i) => add(child, parent, i + 1, siblings));
    if (hasMore) addMore(hidden, parent, shown.length === 0, siblings);
  };

  /** @param {number} hidden @param {Row | undefined} parent @param {boolean} isAsked true if they are being loaded @param {number} siblings */
  const addMore = (hidden, parent, isAsked, siblings) =>
    rows.push({
      id: `${parent?.id ?? ALL_NODES} more`,
      kind: "more",
      depth: parent ? parent.depth + 1 : 0,
      title: "",
      node: parent?.node ?? "",
      process: parent?.process,
      canOpen: false,
      openness: "closed",
      hidden,
      parent: parent?.id ?? ALL_NODES,
      place: siblings,
      siblings,
      isAsked,
    });

  /** @param {Supervised} process @param {Row | undefined} parent @param {number} place @param {number} siblings */
  const add = (process, parent, place, siblings) => {
    const children = forest.below(process);
    const isPath = process.failing && children.some(({ failing }) => failing);
    const usual = isSearch || !parent ? "all" : isPath ? "failing" : "closed";
    /** @type {Row} */
    const row = {
      id: process.pid,
      kind: "process",
      depth: (parent?.depth ?? -1) + 1,
      title: titleOf(process, children),
      node: process.pid.split(".")[0] ?? "",
      process,
      canOpen: process.children_total > 0,
      openness: process.children_total > 0 ? (turned.get(process.pid) ?? usual) : "closed",
      hidden: process.children_total,
      parent: parent?.id,
      place,
      siblings,
    };
    rows.push(row);
    if (row.openness !== "closed") addBelow(children, process.children_total, row);
  };

  if (root) add(root, undefined, 1, 1);
  const isOpen = turned.get(ALL_NODES) === "all" || isSearch || nodes.length <= NODES_MAX;
  const troubled = nodes.filter((node) => node.isUnwell || forest.rootsOf(node.name).some(({ failing }) => failing));
  const listed = isOpen ? nodes : troubled;
  const siblings = listed.length + Number(!isOpen);
  listed.forEach(({ name, actors, isUnwell }, i) => {
    const children = forest.rootsOf(name);
    if (isSearch && children.length === 0) return;
    const usual =
      isSearch || (isSmall && !isUnwell) ? "all" : children.some(({ failing }) => failing) ? "failing" : "closed";
    /** @type {Row} */
    const row = {
      id: name,
      kind: "node",
      depth: 0,
      title: name,
      node: name,
      process: undefined,
      canOpen: actors > 0 || children.length > 0,
      openness: turned.get(name) ?? usual,
      hidden: actors,
      parent: undefined,
      place: i + 1,
      siblings,
    };
    rows.push(row);
    if (row.openness !== "closed") addBelow(children, children.length, row);
  });
  if (!isOpen) addMore(nodes.length - listed.length, undefined, false, siblings);
  return rows;
}

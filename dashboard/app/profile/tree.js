/** The stacks of a profile as the tree that a flame graph draws. Pure. */

/**
 * @typedef {import("../types.d.ts").Profile} Profile
 * @typedef {import("../types.d.ts").ProfileFrame} Frame
 * @typedef {object} Box
 * @property {string} title @property {Frame | undefined} frame @property {Box | undefined} parent
 * @property {number} value @property {number} baseline @property {number} depth
 * @property {Map<string, Box> | undefined} below
 * @property {Box[]=} sorted
 * @typedef {object} Reading
 * @property {string=} node only the stacks of this node
 * @property {boolean=} isSplit a level for the nodes; otherwise they are merged
 * @property {boolean=} isOwnOnly without the functions of libraries
 * @property {string=} callersOf the function at the root, with its callers below it
 */

/** The name of a frame in the graph. Waits are told apart by their lines. @param {Frame} frame @param {string} kind */
export function titleOf({ kind: of, name, file, line, is_own }, kind) {
  if (of === "wait") return `[${name}]`;
  return kind === "waits" && is_own && file && line ? `${name} (${file.split("/").at(-1)}:${line})` : name;
}

/** @param {string} title @param {Frame | undefined} frame @param {Box | undefined} parent @returns {Box} */
const boxOf = (title, frame, parent) => ({
  title,
  frame,
  parent,
  value: 0,
  baseline: 0,
  depth: parent ? parent.depth + 1 : 0,
  below: undefined,
});

/**
 * Adds the stacks of a profile to one of the two sums of the boxes. Returns the total of its stacks.
 * @param {Box} root @param {Profile} profile @param {Reading} reading @param {"value" | "baseline"} sum
 */
function add(root, { frames, stacks, summary }, { node, isSplit, isOwnOnly, callersOf }, sum) {
  const titles = frames.map((frame) => titleOf(frame, summary.kind));
  const isShown = frames.map(
    ({ kind, name, is_own }) =>
      (kind !== "node" || isSplit) && (kind !== "function" || !isOwnOnly || is_own || name === callersOf),
  );
  let total = 0;
  for (const { frames: all, value } of stacks) {
    if (node && !all.some((index) => frames[index]?.kind === "node" && frames[index].name === node)) continue;
    total += value;
    let path = all;
    if (callersOf) path = all.slice(0, all.findLastIndex((index) => frames[index]?.name === callersOf) + 1).reverse();
    if (path.length === 0) continue;
    let box = root;
    box[sum] += value;
    for (const index of path) {
      const title = titles[index];
      if (!isShown[index] || title === undefined) continue;
      box.below ??= new Map();
      let next = box.below.get(title);
      if (!next) {
        next = boxOf(title, frames[index], box);
        box.below.set(title, next);
      }
      box = next;
      box[sum] += value;
    }
  }
  return total;
}

/**
 * @param {Profile} profile @param {Reading} reading
 * @param {{ profile: Profile, node: string | undefined }=} baseline
 * @returns {{ root: Box, total: number, totalBefore: number | undefined }}
 */
export function treeOf(profile, reading, baseline) {
  const root = boxOf(reading.callersOf ? "callers" : "all", undefined, undefined);
  // Two nodes have no stacks in common if they are levels.
  const own = { ...reading, isSplit: Boolean(reading.isSplit && !baseline?.node) };
  const total = add(root, profile, own, "value");
  const totalBefore = baseline && add(root, baseline.profile, { ...own, node: baseline.node ?? "" }, "baseline");
  return { root, total, totalBefore };
}

/** @typedef {ReturnType<typeof treeOf>} Tree */

/** The boxes below one, the widest first, without those that only the baseline has. @param {Box} box */
export function below(box) {
  box.sorted ??= [...(box.below?.values() ?? [])].filter(({ value }) => value > 0).sort((a, b) => b.value - a.value);
  return box.sorted;
}

/** The sum of the boxes that match, where one inside of another counts once. @param {Box} root @param {(box: Box) => boolean} matches */
export function sumOf(root, matches) {
  let sum = 0;
  const next = [root];
  for (let box = next.pop(); box; box = next.pop()) {
    if (matches(box)) sum += box.value;
    else for (const each of box.below?.values() ?? []) next.push(each);
  }
  return sum;
}

/** The change of a share that gets the full colour. Ratios would give it to each box with a single sample. */
const CHANGE_FULL = 0.25;

/** The change of a box's share, from -1 to 1. @param {Box} box @param {Tree} tree */
export function changeOf({ value, baseline }, { total, totalBefore }) {
  const [now, before] = [value / (total || 1), baseline / (totalBefore || 1)];
  return Math.max(-1, Math.min(1, (now - before) / CHANGE_FULL));
}

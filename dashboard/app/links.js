/** The links between the nodes in a picture of the cluster. Pure. */
import { RING_MAX } from "./layout.js";

/**
 * @typedef {import("./types.d.ts").Partitions} Partitions
 * @typedef {import("./types.d.ts").Topology} Topology
 * @typedef {import("./topology.js").Link} Link
 * @typedef {import("./sight.js").Trips} Trips
 */

/**
 * The links of the picture: working links, and broken ones between live nodes. For simulated nodes,
 * this is their actual state, whatever the nodes report themselves.
 * @param {Topology | undefined} topology @param {Pick<Partitions, "pairs"> | undefined} partitions
 * @param {import("./types.d.ts").SimulationReport | undefined} truth @param {Trips} trips @returns {Link[]}
 */
export function linksOf(topology, partitions, truth, trips = {}) {
  const pairs = partitions?.pairs ?? [];
  const isSeen =
    (/** @type {string[]} */ ...sights) =>
    (/** @type {Partitions["pairs"][number]} */ pair) =>
      sights.includes(pair.one_sees_other.sight) || sights.includes(pair.other_sees_one.sight);
  const known = truth?.simulation?.links
    .filter(({ cut, from, to }) => cut && from < to)
    .map(({ from, to }) => ({ from, to, isCut: true }));
  const cut =
    known ?? pairs.filter(isSeen("cut", "silent")).map(({ one, other }) => ({ from: one, to: other, isCut: true }));
  // Nodes on the other side of a partition reach each other, too.
  const isLive = (/** @type {{ status: string }} */ { status }) => status === "up" || status === "partitioned";
  const up = (topology?.nodes ?? []).filter(isLive).map(({ name }) => name);
  if (up.length > RING_MAX) return cut;
  const key = (/** @type {string} */ one, /** @type {string} */ other) =>
    one < other ? `${one} ${other}` : `${other} ${one}`;
  const without = new Set([
    ...cut.map(({ from, to }) => key(from, to)),
    ...pairs
      .filter(isSeen("unknown"))
      .filter((pair) => !isSeen("sees")(pair))
      .map(({ one, other }) => key(one, other)),
  ]);
  const measured = new Map(topology?.connections.map(({ from, to, round_trip_ms }) => [key(from, to), round_trip_ms]));
  const whole = up.flatMap((from, i) =>
    up
      .slice(i + 1)
      .filter((to) => !without.has(key(from, to)))
      .map((to) => ({
        from,
        to,
        isCut: false,
        ms: trips[from]?.[to] ?? trips[to]?.[from] ?? measured.get(key(from, to)),
      })),
  );
  return [...whole, ...cut];
}

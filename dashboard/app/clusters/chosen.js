/**
 * The cluster of this document: `/?cluster=eu#/actors`. It stands before the fragment, so that all links keep it,
 * and another cluster is another document: no cache, dialog or request can survive into it.
 */
import { cell, computed } from "../view.js";

/** @typedef {import("../http.js").Request} Request */
/** @typedef {import("../types.d.ts").ClusterRow} Row */

const HEADER = "Arsenal-Cluster";
const HERE = "here";
const named = new URLSearchParams(location.search).get("cluster") || HERE;
/** The cluster that is shown, unless it is that of the server. */
export const OTHER = named === HERE ? undefined : named;

/** The clusters that the server knows, its own first. Their states are not measured. */
export const clusters = cell(/** @type {readonly Pick<Row, "name" | "is_here" | "allows_changes">[]} */ ([]));
export const hasOthers = computed(() => Boolean(OTHER) || clusters.value.length > 1);
/** The name of the server's own cluster. */
export const home = computed(() => clusters.value[0]?.name ?? HERE);

/** True for paths that the server never relays. Another cluster may suggest one with `..` in it. @param {string} path */
export const isOfHome = (path) =>
  /^\/-\/|^\/api\/v1\/clusters(?!\/drift$)(\/|$)/.test(new URL(`.${path}`, "http://root").pathname);

/** The other cluster to which a request goes, if any. @param {Pick<Request, "path" | "headers">} request */
export const clusterOf = ({ path, headers }) => headers?.[HEADER] ?? (isOfHome(path) ? undefined : OTHER);

/** @param {string | undefined} cluster @returns {Record<string, string>} */
export const headerFor = (cluster) => (cluster ? { [HEADER]: cluster } : {});

/** A request of the page Clusters for one of them. @param {string | undefined} cluster @param {Request} request @returns {Request} */
export const sentTo = (cluster, request) =>
  cluster === home.value ? request : { ...request, headers: headerFor(cluster) };

/** A link into a cluster; without one, into that of this document. @param {string | undefined} cluster @param {string} fragment */
export function linkInto(cluster, fragment) {
  if (!cluster) return fragment;
  const url = new URL(fragment, location.href);
  url.search = cluster === home.value ? "" : `cluster=${encodeURIComponent(cluster)}`;
  return url.href;
}

/** The link to the page Clusters, which belongs to the server's own cluster. */
export const overviewLink = () => linkInto(home.value, "#/clusters");

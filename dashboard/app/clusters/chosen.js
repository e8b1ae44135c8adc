/**
 * The cluster that this document shows, as in `/?cluster=eu#/actors`. The name stands before the fragment, so all
 * links keep it. Choosing another cluster loads a new document, so no cache, dialog or request carries over.
 */
import { cell, computed } from "../view.js";

/** @typedef {import("../http.js").Request} Request */
/** @typedef {import("../types.d.ts").ClusterRow} Row */

const CLUSTER_HEADER = "Arsenal-Cluster";
/** The name that stands for the server's own cluster. */
const HERE = "here";
const requestedName = new URLSearchParams(location.search).get("cluster") || HERE;
/** The name of the displayed cluster, or `undefined` if the server's own cluster is displayed. */
export const OTHER = requestedName === HERE ? undefined : requestedName;

/** The clusters that the server knows, with its own cluster first. The entries carry no measured state. */
export const clusters = cell(/** @type {readonly Pick<Row, "name" | "is_here" | "allows_changes">[]} */ ([]));
/** True if there is a cluster besides the server's own. */
export const hasOthers = computed(() => Boolean(OTHER) || clusters.value.length > 1);
/** The name of the server's own cluster. */
export const home = computed(() => clusters.value[0]?.name ?? HERE);

/**
 * Returns true if the server always answers this path itself, and never relays it to another cluster.
 * @param {string} path
 */
export function isOfHome(path) {
  // A path that another cluster suggests may contain `..`, so the path is normalised first.
  const { pathname } = new URL(`.${path}`, "http://root");
  return /^\/-\/|^\/api\/v1\/clusters(?!\/drift$)(\/|$)/.test(pathname);
}

/**
 * Returns the name of the cluster to which the server relays a request, or `undefined` if it is not relayed.
 * @param {Pick<Request, "path" | "headers">} request
 */
export const clusterOf = ({ path, headers }) => headers?.[CLUSTER_HEADER] ?? (isOfHome(path) ? undefined : OTHER);

/**
 * Returns the headers that make the server relay a request to a cluster.
 * @param {string | undefined} cluster
 * @returns {Record<string, string>}
 */
export const headerFor = (cluster) => (cluster ? { [CLUSTER_HEADER]: cluster } : {});

/**
 * Addresses a request of the page Fleet to one cluster.
 * @param {string | undefined} cluster
 * @param {Request} request
 * @returns {Request}
 */
export const sentTo = (cluster, request) =>
  cluster === home.value ? request : { ...request, headers: headerFor(cluster) };

/**
 * Returns a link to a page of a cluster. Without a cluster, the link stays in the current document.
 * @param {string | undefined} cluster
 * @param {string} fragment
 */
export function linkInto(cluster, fragment) {
  if (!cluster) return fragment;
  const url = new URL(fragment, location.href);
  url.search = cluster === home.value ? "" : `cluster=${encodeURIComponent(cluster)}`;
  return url.href;
}

/** Returns the link to the page Fleet, which belongs to the server's own cluster. */
export const overviewLink = () => linkInto(home.value, "#/clusters");

/** The views inside of pages, by the names under which the search dialog finds them. */
import { hasBuiltIn } from "./catalogue.js";
import { hasBuiltInPage } from "./navigation.js";
import { link } from "./place.js";
import { hasRemedies } from "./remedy/attempt.js";
import { hasCluster } from "./size.js";

/**
 * @typedef {object} View
 * @property {string} name
 * @property {string} about a short description, which is searched too
 * @property {string} page
 * @property {Record<string, string>=} query `section` names the element with that `data-section`
 * @property {(() => boolean | undefined)=} isOffered false if the program has the page, but not this view
 */

const inCluster = () => hasCluster;

/** @type {readonly View[]} */
const VIEWS = [
  { name: "Findings", about: "Problems that need attention", page: "now" },
  { name: "Proposals", about: "Remedies that wait for approval", page: "now", isOffered: hasRemedies },
  { name: "Measurements", about: "Charts of metrics: CPU, memory, mailboxes", page: "health" },
  {
    name: "Silences",
    about: "Alerts that notify nobody for a while",
    page: "health",
    query: { view: "alerts", section: "silences" },
  },
  {
    name: "Ended alerts",
    about: "The history of alerts",
    page: "health",
    query: { view: "alerts", section: "ended" },
  },
  {
    name: "Thresholds",
    about: "The values at which something counts as a problem",
    page: "health",
    query: { view: "thresholds" },
  },
  { name: "Timeline", about: "Events of nodes, actors and callers", page: "events", isOffered: inCluster },
  {
    name: "Entities",
    about: "Actors that start with their first message",
    page: "actors",
    query: { section: "entities" },
    isOffered: () => hasBuiltIn("supervisor.list_entities"),
  },
  { name: "Mailboxes", about: "Actors by waiting messages", page: "actors", query: { sort: "mailbox_depth" } },
  { name: "Failures", about: "Recent crashes and panics of actors", page: "supervision" },
  { name: "Supervision trees", about: "Supervisors and their actors", page: "supervision" },
  {
    name: "Children",
    about: "Actors that the cluster keeps running",
    page: "supervision",
    query: { view: "children" },
    isOffered: inCluster,
  },
  { name: "Flame graphs", about: "Where the time goes", page: "profiles" },
  { name: "Cluster", about: "The nodes, their topology and the quorum", page: "cluster" },
  {
    name: "Reachability",
    about: "Connections and partitions between nodes",
    page: "cluster",
    query: { section: "reachability" },
  },
  { name: "Load", about: "The CPU usage of each node", page: "cluster", query: { lens: "load" } },
  { name: "Traffic", about: "Messages per second on each node", page: "cluster", query: { lens: "traffic" } },
  { name: "3D", about: "The nodes as columns", page: "cluster", query: { lens: "space" } },
  { name: "Names", about: "The registered names of actors", page: "registry" },
  { name: "Process groups", about: "The groups of ractor", page: "registry", query: { view: "groups" } },
  { name: "Conflicts", about: "Names that several actors have", page: "registry", query: { view: "conflicts" } },
  {
    name: "Replication",
    about: "How current each node's names are",
    page: "registry",
    query: { view: "members" },
  },
  { name: "Clusters", about: "All clusters of the fleet", page: "clusters" },
  { name: "Compare clusters", about: "Differences and drift", page: "clusters", query: { view: "compare" } },
  { name: "Trace the fleet", about: "One trace of several clusters", page: "clusters", query: { view: "trace" } },
  {
    name: "Profile the fleet",
    about: "One profile of several clusters",
    page: "clusters",
    query: { view: "profile" },
    isOffered: () => hasBuiltIn("profile.list"),
  },
  { name: "Sandboxes", about: "Groups of actors for tests", page: "lab", query: { section: "sandboxes" } },
  { name: "Faults", about: "Inject and end faults, cut links", page: "lab", query: { section: "faults" } },
  { name: "Simulation", about: "A simulated cluster and its clock", page: "lab", query: { section: "simulation" } },
  {
    name: "Trouble",
    about: "Sample problems to practise with",
    page: "lab",
    query: { section: "trouble" },
    isOffered: () => hasBuiltIn("trouble.create"),
  },
  { name: "Replays", about: "Reports of experiments", page: "experiments" },
  { name: "API", about: "The documentation, with a form for each operation", page: "operations" },
];

/** Returns the views that this program has, each with its address. */
export const offeredViews = () =>
  VIEWS.filter(({ page, isOffered }) => hasBuiltInPage(page) && (!isOffered || isOffered())).map(
    ({ name, about, page, query }) => ({ name, about, href: link(page, query) }),
  );

//! The operations `cluster.*` and their types.

use super::*;

impl Client {
    /// Streams the activity of users, components and actors on all nodes.
    ///
    /// Activity events are: mutating requests, with their caller and outcome; failures and restarts
    /// of instrumented actors; starts of nodes; starts, moves and takeovers of children; alerts and
    /// proposals; sandboxes; links that operators cut. They never contain bodies or credentials.
    /// Repeated events are combined into one, and `times` counts them. Each node keeps its last
    /// 1,000 events. With `include_activity`, `cluster.events` combines this stream with the
    /// cluster events that one node sees.
    ///
    /// The data of each event is `FromNode<ClusterEvent>`: see [`Event::read`](crate::Event::read).
    ///
    /// `GET /api/v1/cluster/activity`
    #[inline]
    pub fn cluster_activity(&self, query: &ClusterActivityQuery) -> Call<Events> {
        Call::events(self, Request::get("/api/v1/cluster/activity").query_of(query))
    }

    /// Shows the connections of this node, and why others are missing.
    ///
    /// Lists the node's connections with their round-trip times and the data in flight. Then lists
    /// every address that the node tries to reach without success: since when, why, and the time of
    /// the next attempt. Last come the discovery sources and their results. To see the connections
    /// of another node, send the request to that node.
    ///
    /// `GET /api/v1/cluster/connections`
    #[inline]
    pub fn cluster_connections(&self) -> Call<Connections> {
        Call::json(self, Request::get("/api/v1/cluster/connections"))
    }

    /// Shows how many actors of each type run on each node.
    ///
    /// Answered from local data, without calls to other nodes. Data about other nodes may be up to
    /// a second old; `facts_age_ms` is its age. Nodes that do not respond are listed without
    /// counts.
    ///
    /// `GET /api/v1/cluster/distribution`
    #[inline]
    pub fn cluster_distribution(
        &self,
        query: &ClusterDistributionQuery,
    ) -> Call<Distribution> {
        Call::json(self, Request::get("/api/v1/cluster/distribution").query_of(query))
    }

    /// Streams cluster events as this node sees them.
    ///
    /// Every node has its own view of the cluster, and the views differ during a network partition:
    /// read the stream of each node to compare them. An event id consists of node, generation and
    /// event number. A client that reconnects with the last id receives all later events that the
    /// node still keeps (1,000). If events are missing in between, also after a restart, the first
    /// event is `events_missed` and says why. An unknown `node` is refused with `not_found`,
    /// because it would never have events.
    ///
    /// The data of each event is `ClusterEvent`: see [`Event::read`](crate::Event::read).
    ///
    /// `GET /api/v1/cluster/events`
    #[inline]
    pub fn cluster_events(&self, query: &ClusterEventsQuery) -> Call<Events> {
        Call::events(self, Request::get("/api/v1/cluster/events").query_of(query))
    }

    /// Lists the current problems, the worst first, with next steps.
    ///
    /// Each finding has a code, the time for which it has lasted, and its measurements. It suggests
    /// operations, with their arguments filled in, that show details or solve the problem. Actors
    /// of one type with the same problem are one finding, regardless of their nodes. An empty list
    /// means that no problem was found on the nodes in `looked_at`. For a `missing` node, only the
    /// observations of other nodes are known.
    ///
    /// `GET /api/v1/cluster/findings`
    #[inline]
    pub fn cluster_findings(&self, query: &ClusterFindingsQuery) -> Call<Findings> {
        Call::json(self, Request::get("/api/v1/cluster/findings").query_of(query))
    }

    /// Shows the overall health, and the health of each node.
    ///
    /// The health is derived from the findings. It is `critical` if the system as a whole does not
    /// work, `degraded` if a part does not work, `warning` if something needs attention, and
    /// `unknown` if a node does not answer.
    ///
    /// `GET /api/v1/cluster/health`
    #[inline]
    pub fn cluster_health(&self) -> Call<ClusterHealth> {
        Call::json(self, Request::get("/api/v1/cluster/health"))
    }

    /// Shows which nodes reach each other, and their quorum verdicts.
    ///
    /// Answered from local data, without calls to other nodes: the current state of this node's own
    /// connections, and the last reports of the other nodes about theirs. If an action is
    /// necessary, the response suggests it.
    ///
    /// `GET /api/v1/cluster/partitions`
    #[inline]
    pub fn cluster_partitions(
        &self,
        query: &ClusterPartitionsQuery,
    ) -> Call<Partitions> {
        Call::json(self, Request::get("/api/v1/cluster/partitions").query_of(query))
    }

    /// Replaces the voter list of the cluster.
    ///
    /// Use this operation to add or remove voters, after a split brain, or if voters are lost for
    /// good. Without `confirm`, nothing changes, and the response shows what the change would do.
    /// With `confirm`, the response comes once the new voters have the log, and lists the nodes
    /// that have adopted the list. Run it on one side of a network partition only: this node cannot
    /// know if nodes that it does not see still decide by the old list.
    ///
    /// `POST /api/v1/cluster/partitions/resolve`
    #[inline]
    pub fn cluster_resolve_partition(
        &self,
        body: &ClusterResolvePartitionBody,
    ) -> Call<Resolution> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/partitions/resolve")
                .json_of(body),
        )
    }

    /// Shows the round-trip times between nodes.
    ///
    /// Each node reports its own connections, with the round-trip time in ms of the last ping that
    /// was answered. Nodes ping each other about twice a second. Connections without a reply yet
    /// are omitted. The two ends of a connection measure independently. Filter the list on a large
    /// cluster: 1,000 nodes report a million rows.
    ///
    /// `GET /api/v1/cluster/round-trips`
    #[inline]
    pub fn cluster_round_trips(
        &self,
        query: &ClusterRoundTripsQuery,
    ) -> Call<Gathered<BTreeMap<String, BTreeMap<String, f64>>>> {
        Call::json(self, Request::get("/api/v1/cluster/round-trips").query_of(query))
    }

    /// Sends this node's requests to the real or the simulated cluster.
    ///
    /// Both clusters keep running, and switching loses nothing. In the mode `simulated`, which
    /// requires a simulated cluster, a simulated node answers the operations. Some requests always
    /// go to the real node: this operation, all paths under `/api/v1/simulation`, the pages,
    /// `/metrics` and `/readyz`. The mode applies to this node only. To select the cluster for one
    /// request, use the header `Arsenal-Mode`.
    ///
    /// `POST /api/v1/cluster/mode`
    #[inline]
    pub fn cluster_set_mode(&self, body: &ClusterSetModeBody) -> Call<ClusterMode> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/mode").json_of(body),
        )
    }

    /// Shows whether the real or the simulated cluster answers requests.
    ///
    /// `GET /api/v1/cluster/mode`
    #[inline]
    pub fn cluster_show_mode(&self) -> Call<ClusterMode> {
        Call::json(self, Request::get("/api/v1/cluster/mode"))
    }

    /// Shows the quorum verdict of this node, and the voters.
    ///
    /// `GET /api/v1/cluster/status`
    #[inline]
    pub fn cluster_status(&self) -> Call<ClusterStatus> {
        Call::json(self, Request::get("/api/v1/cluster/status"))
    }

    /// Lists the nodes of the cluster, and the connections between them.
    ///
    /// Answered from local data, without calls to other nodes. Data about other nodes may be up to
    /// a second old; `facts_age_ms` is its age. For a large cluster, use `links=broken`: 1,000
    /// nodes have half a million links.
    ///
    /// [`Call::query`] sets `include_settings`.
    ///
    /// `GET /api/v1/cluster/topology`
    #[inline]
    pub fn cluster_topology(&self, query: &ClusterTopologyQuery) -> Call<Topology> {
        Call::json(self, Request::get("/api/v1/cluster/topology").query_of(query))
    }
}

/// The query of [`Client::cluster_activity`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClusterActivityQuery {
    /// Only events of this kind. May be repeated.
    #[serde(default, skip_serializing_if = "is_default")]
    pub kind: Vec<EventKind>,
    /// Only the activity of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Starts with the events since this time, such as `2026-11-24 09:00` (UTC) or `10m`. Ignored
    /// if the request has a `Last-Event-ID`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// Starts with this many of the last events of each node, if neither `since` nor
    /// `Last-Event-ID` is set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replay: Option<u32>,
}

/// The query of [`Client::cluster_distribution`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClusterDistributionQuery {
    /// Includes Arsenal's internal actors in the totals, the shares and the skew.
    #[serde(default, skip_serializing_if = "is_default")]
    pub include_internal: bool,
}

/// The query of [`Client::cluster_events`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClusterEventsQuery {
    /// Only events of this kind. May be repeated.
    #[serde(default, skip_serializing_if = "is_default")]
    pub kind: Vec<EventKind>,
    /// Only events about this node. Events about verdicts, voters, pauses and activity belong to
    /// the node that reports them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Number of past events to send first. Ignored if the request has a `Last-Event-ID`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replay: Option<u32>,
    /// Includes the activity of users, components and actors on all nodes, as `cluster.activity`
    /// streams it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub include_activity: bool,
}

/// The query of [`Client::cluster_findings`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClusterFindingsQuery {
    /// Shows the problems as they were at this time, at most 15 minutes ago, such as `5m` or
    /// `2027-01-05 09:30`. By default, the current problems.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
}

/// The query of [`Client::cluster_partitions`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClusterPartitionsQuery {
    /// The pairs of nodes to list. `broken` lists only pairs of which one node does not see the
    /// other.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pairs: Option<LinkSelection>,
}

/// The body of [`Client::cluster_resolve_partition`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClusterResolvePartitionBody {
    /// Applies the change. Without this, the response only shows what the change would do.
    #[serde(default, skip_serializing_if = "is_default")]
    pub confirm: bool,
    /// Applies the change only if the new list gets this version: the `after.version` of an earlier
    /// response without `confirm`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<u64>,
    /// The new voters. Decisions require a majority of them. Three or five voters are usual.
    pub voters: Vec<String>,
}

/// The query of [`Client::cluster_round_trips`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClusterRoundTripsQuery {
    /// Only the connections of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Only connections with at least this round-trip time, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub min_ms: Option<u32>,
}

/// The body of [`Client::cluster_set_mode`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ClusterSetModeBody {
    /// The cluster to address.
    pub mode: Mode,
    /// The simulated node that receives the requests; the first running node if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

/// The query of [`Client::cluster_topology`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClusterTopologyQuery {
    /// Counts the actors of each node by type.
    #[serde(default, skip_serializing_if = "is_default")]
    pub include_processes: bool,
    /// The connections to list. `broken` lists only connections without replies, and omits
    /// `registry` from all nodes. Links without a connection are not listed: `cluster.partitions`
    /// shows them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub links: Option<LinkSelection>,
    /// Shows the cluster as it was at this time, at most 15 minutes ago, such as `5m` or
    /// `2027-01-05 09:30`. By default, the current state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
}

/// The health of the cluster.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClusterHealth {
    /// Time of the check (RFC 3339).
    pub at: String,
    /// The health of each node.
    pub nodes: BTreeMap<String, HealthVerdict>,
    /// The problems, the worst first. `cluster.findings` has their details.
    pub reasons: Vec<HealthReason>,
    /// The health of the whole cluster.
    pub status: HealthVerdict,
}

/// The cluster that answers the requests to a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClusterMode {
    /// The simulated node that receives the requests, if one was chosen. Otherwise the first
    /// running node receives them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entry: Option<String>,
    /// True if a simulated cluster exists.
    pub has_simulation: bool,
    /// The real cluster or the simulated one.
    pub mode: Mode,
}

/// The quorum verdict of a node, with the facts behind it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClusterStatus {
    /// The suggested action, if one is necessary.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub advice: Option<String>,
    /// The name of the cluster; absent if no node was started with one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster_name: Option<String>,
    /// The cluster of the node: real or simulated.
    pub mode: Mode,
    /// The node that answered.
    pub node: String,
    /// The quorum verdict and the voters that it is based on.
    pub quorum: Quorum,
    /// The Arsenal version of each node, as far as known.
    pub versions: BTreeMap<String, String>,
    /// The version of the node's voter list.
    pub voters_version: u64,
}

/// A path between two members.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Connection {
    /// One end. If the node that answered is an end of the path, it is this one.
    pub from: String,
    /// Number of pings since the last answered one. Known only for paths of the node that answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missed: Option<u32>,
    /// Round-trip time of the last answered ping in ms. Known only for paths of the node that
    /// answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub round_trip_ms: Option<f64>,
    /// The other end.
    pub to: String,
}

/// The connections of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Connections {
    /// The address at which the node serves other nodes.
    pub address: String,
    /// The sources in which the node looks for other nodes, and their results.
    pub discoveries: Vec<Discovery>,
    /// The addresses that the node tries to reach without success, with the reasons.
    pub failures: Vec<DialFailure>,
    /// Number of requests from other nodes that were refused because their deadline had passed
    /// before they ran.
    pub late_refused: u64,
    /// Number of frames from other nodes that could not be decoded.
    pub malformed: u64,
    /// The node that answered.
    pub node: String,
    /// The node's paths (two-way connections) to other nodes, sorted by name.
    pub paths: Vec<PathInfo>,
    /// Number of rejected connections and datagrams since the node started, by reason.
    pub refused: Refusals,
    /// The members that the node has no path to, with the reasons.
    pub unreached: Vec<Unreached>,
    /// The time of this snapshot (RFC 3339).
    pub updated_at: String,
}

/// A contradiction among the quorum verdicts or voter lists of nodes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Contradiction {
    /// Two nodes on different sides can both decide.
    BothDecide {
        /// The first node.
        one: String,
        /// The second node.
        other: String,
    },
    /// A node uses another voter list than the node that answered.
    OtherVoters {
        /// The node.
        node: String,
        /// The version of that list.
        version: u64,
        /// The voters in that list.
        voters: Vec<String>,
    },
    /// Some nodes of one side can decide, and others cannot.
    OneSideDisagrees {
        /// The nodes that can decide.
        may_decide: Vec<String>,
        /// The nodes that cannot decide.
        may_not: Vec<String>,
    },
    /// A kind that this version of the client does not know.
    #[serde(untagged)]
    Other(Value),
}

/// An address that cannot be reached.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct DialFailure {
    /// The address.
    pub address: String,
    /// The error code: `connect`, `connect_timed_out`, `handshake_timed_out`, `handshake_closed`,
    /// `other_secret`, `other_cluster`, `no_agent`, `own_name`, `outdated`, …
    pub code: String,
    /// Number of failed dials in a row.
    pub count: u32,
    /// The time of the first of these failures (RFC 3339).
    pub failed_since: String,
    /// Time until the next dial in ms; zero while a dial is in progress.
    pub next_try_in_ms: u64,
    /// The last known node at this address.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The reason of the last failure, as text.
    pub reason: String,
}

/// The state of one source of addresses.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Discovery {
    /// The known addresses of other nodes from this source.
    pub addresses: Vec<String>,
    /// The time of the last answer (RFC 3339); absent before the first answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answered_at: Option<String>,
    /// Number of lookups that failed in a row; zero if the last one succeeded.
    pub failures: u32,
    /// The kind of the source.
    pub kind: DiscoveryKind,
    /// The last error, kept after the source has recovered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_error: Option<DiscoveryError>,
    /// Number of addresses in the last answer that were ignored because there are too many.
    pub left_out: u64,
    /// The time of the next lookup (RFC 3339), or the start of the one that is running. Absent if
    /// the addresses are fixed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_try_at: Option<String>,
    /// The path, name or group that the source reads.
    pub watches: String,
}

/// An error of a lookup.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct DiscoveryError {
    /// The time of the error (RFC 3339).
    pub at: String,
    /// The error message.
    pub message: String,
}

/// The kind of a source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiscoveryKind {
    /// Addresses that were given at start.
    Static,
    /// A file that lists addresses.
    File,
    /// The other nodes of this machine and user.
    Local,
    /// Announcements in the local network.
    Multicast,
    /// The addresses of a name in DNS.
    Dns,
    /// The service records of a name in DNS.
    Srv,
    /// A headless service of Kubernetes.
    Kubernetes,
    /// A strategy that the program provides.
    Custom,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    DiscoveryKind { Static = "static", File = "file", Local = "local", Multicast =
    "multicast", Dns = "dns", Srv = "srv", Kubernetes = "kubernetes", Custom = "custom",
    }
}

/// The distribution of a cluster's actors over its nodes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Distribution {
    /// The load of the busiest node, divided by the mean of the nodes that report their load: 1 if
    /// all nodes are equally busy. Absent if no node is busy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub busy_skew: Option<f64>,
    /// All members, including those that run no actors or are gone.
    pub nodes: Vec<NodeLoad>,
    /// The largest number of actors on one node, divided by the mean of the nodes that answer: 1 if
    /// all nodes run the same number. Absent if there are no actors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub skew: Option<f64>,
    /// Number of actors on all nodes that answer. Arsenal's internal actors count here, in shares,
    /// in skew and among the types only if they are requested.
    pub total: u64,
    /// All reported types, the most frequent first.
    pub types: Vec<TypeSpread>,
    /// The time of this snapshot (RFC 3339).
    pub updated_at: String,
}

/// Numbers of dropped gossip packets, by reason.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct DroppedDatagrams {
    /// No node of this cluster sealed the packet: the sender has another secret, or none.
    pub foreign: u64,
    /// The packet was replayed, or the clocks of the sender and of this node differ too much.
    pub skewed: u64,
}

/// The kind of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// `node_status`
    NodeStatus,
    /// `node_forgotten`
    NodeForgotten,
    /// `verdict`
    Verdict,
    /// `voters`
    Voters,
    /// `split_brain`
    SplitBrain,
    /// `split_brain_resolved`
    SplitBrainResolved,
    /// `name_refused`
    NameRefused,
    /// `name_held`
    NameHeld,
    /// `paused`
    Paused,
    /// `gossip_restarted`
    GossipRestarted,
    /// `beat_restarted`
    BeatRestarted,
    /// `events_missed`
    EventsMissed,
    /// `changed`
    Changed,
    /// `process_failed`
    ProcessFailed,
    /// `process_restarted`
    ProcessRestarted,
    /// `sandbox_created`
    SandboxCreated,
    /// `sandbox_deleted`
    SandboxDeleted,
    /// `link_cut`
    LinkCut,
    /// `link_healed`
    LinkHealed,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    EventKind { NodeStatus = "node_status", NodeForgotten = "node_forgotten", Verdict =
    "verdict", Voters = "voters", SplitBrain = "split_brain", SplitBrainResolved =
    "split_brain_resolved", NameRefused = "name_refused", NameHeld = "name_held", Paused
    = "paused", GossipRestarted = "gossip_restarted", BeatRestarted = "beat_restarted",
    EventsMissed = "events_missed", Changed = "changed", ProcessFailed =
    "process_failed", ProcessRestarted = "process_restarted", SandboxCreated =
    "sandbox_created", SandboxDeleted = "sandbox_deleted", LinkCut = "link_cut",
    LinkHealed = "link_healed", }
}

/// The current problems, and the scope of the check.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Findings {
    /// Time of the check (RFC 3339).
    pub at: String,
    /// Problems, the worst first; empty if there are none.
    pub findings: Vec<Finding>,
    /// Scope of the check.
    pub looked_at: LookedAt,
}

/// A member that belongs to no side.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct GoneMember {
    /// The name of the member.
    pub node: String,
    /// The reason for the status, as text.
    pub reason: String,
    /// The time since which the status holds (RFC 3339).
    pub since: String,
    /// The status of the member, as the node that answered sees it.
    pub status: NodeStatus,
}

/// A reason why a node or the cluster is not healthy.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct HealthReason {
    /// The id of the finding.
    pub finding: String,
    /// The severity of the finding.
    pub level: FindingLevel,
    /// A short description of the finding.
    pub summary: String,
}

/// A selection of the links between live nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkSelection {
    /// All links. A cluster of 1,000 nodes has half a million.
    All,
    /// Only links on which a node does not reach the other one, or gets no answer.
    Broken,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    LinkSelection { All = "all", Broken = "broken", }
}

/// The reachability of one node from another.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Look {
    /// The reachability.
    pub sight: Sight,
    /// The time of the last change of the reachability (RFC 3339). For the node that answered, it
    /// is measured; for other nodes, it is the time at which that node received their report.
    /// Absent if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
}

/// The scope of a check for problems.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LookedAt {
    /// Nodes that did not answer. The problems of their actors are not known.
    pub missing: Vec<String>,
    /// Number of nodes that answered.
    pub nodes: u64,
    /// The things that could not be checked, and how to change that.
    #[serde(default, skip_serializing_if = "is_default")]
    pub not_judged: Vec<NotJudged>,
    /// Number of actors on these nodes.
    pub processes: u64,
    /// Number of sandboxes that these nodes own.
    pub sandboxes: u64,
    /// Number of further findings, which are not listed because there are too many.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unlisted: Option<u64>,
}

/// The actors of one node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NodeLoad {
    /// Age of the counts in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub facts_age_ms: Option<u64>,
    /// The node.
    pub node: String,
    /// The number of the node's actors, their types, and the thread time that they use. Arsenal's
    /// internal actors count only if they are requested. Absent if the node does not answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub processes: Option<ProcessCounts>,
    /// The role of the node in quorum decisions. An observer runs actors like any other node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<Role>,
    /// The node's share of all actors, from 0 to 1; absent if the node does not answer or there are
    /// no actors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub share: Option<f64>,
    /// The status of the node, as the node that answered sees it. Only nodes that answer (`up`,
    /// `suspect`) count in totals, shares and skew.
    pub status: NodeStatus,
}

/// The quorum verdict that a node reports about itself.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NodeVerdict {
    /// Age of the report in ms; zero for the node that answered.
    pub age_ms: u64,
    /// True if the node is alive, so that this is its current verdict. Otherwise it is the last
    /// known one.
    pub is_current: bool,
    /// The node.
    pub node: String,
    /// The time since which the verdict holds, by the clock of that node (RFC 3339).
    pub since: String,
    /// The verdict.
    pub verdict: Verdict,
    /// The voters that the node uses.
    pub voters: Vec<String>,
    /// The version of its voter list.
    pub voters_version: u64,
}

/// Something that cannot be checked for problems, because it is not measured.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NotJudged {
    /// The step that would let Arsenal check it.
    pub advice: String,
    /// Number of such things; 0 if none was seen at all.
    pub count: u64,
    /// A short description of what is not checked.
    pub summary: String,
    /// The kind of thing: `actors`, `mailboxes`, `runtime` or `detectors`.
    pub what: String,
}

/// Two live nodes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Pair {
    /// The first node.
    pub one: String,
    /// The second node, as the first one sees it.
    pub one_sees_other: Look,
    /// The second node.
    pub other: String,
    /// The first node, as the second one sees it.
    pub other_sees_one: Look,
}

/// A group of members that reach each other but no other member.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PartitionSide {
    /// The members of the group.
    pub members: Vec<String>,
}

/// Reachability between nodes, their quorum verdicts, and contradictions among them, as one
/// node knows it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Partitions {
    /// The members that belong to no side: they are down, have left, or have not joined yet.
    pub absent: Vec<GoneMember>,
    /// The next step for the operator; absent if nothing needs to be done.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub advice: Option<String>,
    /// The contradictions among the verdicts. A contradiction that lasts only a few seconds means
    /// that a node has not received the latest changes yet.
    pub contradictions: Vec<Contradiction>,
    /// The evidence of a split brain; empty unless the verdict is `split_brain` or about to become
    /// it.
    pub evidence: Vec<Evidence>,
    /// The node that answered.
    pub node: String,
    /// Each pair of live nodes, once, with their view of each other.
    pub pairs: Vec<Pair>,
    /// The quorum verdict of that node, with its voters and the time since which it holds.
    pub quorum: Quorum,
    /// The reason for the verdict, as text.
    pub reason: String,
    /// The groups of nodes that reach each other, through other nodes if necessary. There is one
    /// group while no link is cut.
    pub sides: Vec<PartitionSide>,
    /// The time of this snapshot (RFC 3339).
    pub updated_at: String,
    /// The quorum verdict of each node, including this one.
    pub verdicts: Vec<NodeVerdict>,
    /// The version of the voter list that the node uses.
    pub voters_version: u64,
}

/// A working path: the connection to another node, in both directions.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PathInfo {
    /// The address at which that node serves other nodes.
    pub address: String,
    /// Number of calls from this node that wait for an answer of the other node.
    pub calls_in_flight: u64,
    /// The time at which the last answered ping was sent (RFC 3339).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub confirmed_at: Option<String>,
    /// The generation of that node, which identifies one run of it.
    pub generation: u64,
    /// Number of pings since the last answered one. One is normal: it is in flight.
    pub missed: u32,
    /// The node at the other end.
    pub node: String,
    /// Round-trip time of the last answered ping in ms; absent before the first answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub round_trip_ms: Option<f64>,
    /// `up`, or `suspect` while pings are not answered.
    pub status: NodeStatus,
    /// Number of streams from the other node that this node reads.
    pub streams_opened: u64,
    /// Number of streams from this node that the other node reads.
    pub streams_served: u64,
    /// The time at which the path came up (RFC 3339).
    pub up_since: String,
}

/// Numbers of rejected connections and datagrams.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Refusals {
    /// Incoming connections that were refused.
    pub connections: RefusedConnections,
    /// Gossip packets that were dropped.
    pub datagrams: DroppedDatagrams,
}

/// Numbers of refused connections, by reason.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RefusedConnections {
    /// The handshake timed out: the other end froze after it had sent its name, or was silent
    /// during the TLS handshake.
    #[serde(default)]
    pub handshake_timed_out: u64,
    /// The other end knows the secret, but its certificate names another node.
    pub misnamed: u64,
    /// Another incarnation of the node is alive and holds its name, or the name is that of this
    /// node.
    #[serde(default)]
    pub name_held: u64,
    /// The other end knows the secret, but is not an Arsenal node.
    #[serde(default)]
    pub no_agent: u64,
    /// The other end did not speak TLS, or presented no certificate of this cluster's authority.
    pub no_tls: u64,
    /// The other end did not identify itself as a node, or sent nothing at all.
    pub not_a_node: u64,
    /// This node could not accept the connection, for instance because it had no file descriptor
    /// left.
    pub not_accepted: u64,
    /// The other end knows the secret, but belongs to a cluster with another name.
    #[serde(default)]
    pub other_cluster: u64,
    /// The other end disconnected without proving that it knows the secret of this cluster, and no
    /// node with its name has proved it since.
    pub other_secret: u64,
    /// A newer incarnation of the node is connected. This is usual when a node restarts.
    #[serde(default)]
    pub outdated: u64,
    /// All slots for unauthenticated connections were taken.
    pub too_many: u64,
    /// The other end sent its name, and the connection ended before the other end proved that it
    /// knows the secret. Nodes of this cluster cause this, too: if two nodes dial each other, one
    /// of the connections is ended.
    #[serde(default)]
    pub unproved: u64,
}

/// The plan or the result of choosing voters.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Resolution {
    /// The nodes that have adopted the new list; absent in a plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub adopted: Option<Vec<String>>,
    /// The voters after the change.
    pub after: VoterList,
    /// The live nodes that are to adopt the new list, including this one.
    pub asked: Vec<String>,
    /// The voters before the change.
    pub before: VoterList,
    /// True if this node is on that side.
    pub decides_here: bool,
    /// The side that will be able to decide; absent if no side that is visible from here has more
    /// than half of the new voters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub deciding_side: Option<PartitionSide>,
    /// The effects of the change, as text.
    pub effects: Vec<String>,
    /// True if the new voters have taken over. If false, this is a plan: to apply it, send the same
    /// request with `confirm`.
    pub is_done: bool,
    /// True if this node keeps the list across restarts; absent in a plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_kept: Option<bool>,
    /// The node that answered, and that sends the list to the other nodes.
    pub node: String,
    /// The nodes that have not confirmed yet that they adopted the list; absent in a plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pending: Option<Vec<String>>,
    /// The members that are unreachable from here. They adopt the new list as soon as they receive
    /// it.
    pub unreached: Vec<String>,
    /// The quorum verdict of this node before the change.
    pub verdict_before: Verdict,
    /// The risks to check before confirming, as text.
    pub warnings: Vec<String>,
}

/// The reachability of one node from another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sight {
    /// The node has a working path to the other one.
    Sees,
    /// There is a path, but the last pings were not answered.
    Silent,
    /// There is no path, although the other node is alive.
    Cut,
    /// The node has not reported anything yet.
    Unknown,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Sight { Sees = "sees", Silent = "silent", Cut = "cut", Unknown = "unknown", }
}

/// The topology of the cluster, as one node sees it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Topology {
    /// The paths between members, each once.
    pub connections: Vec<Connection>,
    /// All members.
    pub nodes: Vec<NodeInfo>,
    /// The groups of members that cannot reach each other; empty if there is only one group.
    /// Members that are down belong to no group.
    pub partitions: Vec<PartitionSide>,
    /// The time of this snapshot (RFC 3339).
    pub updated_at: String,
}

/// The distribution of the actors of one type.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TypeSpread {
    /// The thread time that the actors used recently, divided by wall time, for each node that
    /// reports it: 1 means that they keep one thread fully busy.
    pub busy: BTreeMap<String, f64>,
    /// The largest of these values, divided by their mean; absent if all are zero.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub busy_skew: Option<f64>,
    /// Number of actors on each node that answers; zero if a node reports none.
    pub nodes: BTreeMap<String, u64>,
    /// The largest number on one node, divided by the mean of the nodes that answer.
    pub skew: f64,
    /// Number of actors of the type. A node reports at most 50 types, so rare ones may be missing.
    pub total: u64,
    /// The type.
    #[serde(rename = "type")]
    pub type_: String,
}

/// A member that this node has no path to.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Unreached {
    /// True if this node dials the member.
    pub is_dialled: bool,
    /// The member.
    pub node: String,
    /// The reason for the status, as text.
    pub reason: String,
    /// The time since which the status holds (RFC 3339).
    pub since: String,
    /// The status of the member, as this node sees it.
    pub status: NodeStatus,
}

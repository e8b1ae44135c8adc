//! The operations `clusters.*` and their types.

use super::*;

impl Client {
    /// Checks a cluster against a saved description.
    ///
    /// The body is an answer of `clusters.describe`; the command line reads it with `-f FILE`. The
    /// response lists the differences. Nothing is changed.
    ///
    /// `POST /api/v1/clusters/differences`
    #[inline]
    pub fn clusters_check(
        &self,
        query: &ClustersCheckQuery,
        body: &ClustersCheckBody,
    ) -> Call<ClusterComparison> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/clusters/differences")
                .query_of(query)
                .json_of(body),
        )
    }

    /// Lists the differences between two clusters.
    ///
    /// The comparison covers versions, operations, blueprints, thresholds, rules, children, groups,
    /// the number of voters, and settings.
    ///
    /// `GET /api/v1/clusters/{from}/differences/{to}`
    #[inline]
    pub fn clusters_compare(
        &self,
        from: impl Display,
        to: impl Display,
        query: &ClustersCompareQuery,
    ) -> Call<ClusterComparison> {
        Call::json(
            self,
            Request::get("/api/v1/clusters/{from}/differences/{to}")
                .path("from", from)
                .path("to", to)
                .query_of(query),
        )
    }

    /// Exports a description of a cluster, for `clusters.check`.
    ///
    /// `GET /api/v1/clusters/description`
    #[inline]
    pub fn clusters_describe(
        &self,
        query: &ClustersDescribeQuery,
    ) -> Call<ClusterDescription> {
        Call::json(self, Request::get("/api/v1/clusters/description").query_of(query))
    }

    /// Lists the differences between the nodes of this cluster.
    ///
    /// The version, the operations, the blueprints and the settings of each node are compared with
    /// those that most nodes have.
    ///
    /// `GET /api/v1/clusters/drift`
    #[inline]
    pub fn clusters_drift(&self, query: &ClustersDriftQuery) -> Call<ClusterComparison> {
        Call::json(self, Request::get("/api/v1/clusters/drift").query_of(query))
    }

    /// Exports the traces of several clusters for Perfetto and Chrome.
    ///
    /// The tracing sessions are joined in one file.
    ///
    /// `GET /api/v1/clusters/trace/export`
    #[inline]
    pub fn clusters_export_trace(
        &self,
        query: &ClustersExportTraceQuery,
    ) -> Call<JoinedTraceFile> {
        Call::json(self, Request::get("/api/v1/clusters/trace/export").query_of(query))
    }

    /// Lists the problems of all clusters in the fleet, the worst first.
    ///
    /// To run a step from the `next` of a finding, choose the finding's `cluster` with `--cluster`
    /// or the header `Arsenal-Cluster`. A cluster that does not answer in time is shown with its
    /// result of the last 10 s.
    ///
    /// `GET /api/v1/clusters/findings`
    #[inline]
    pub fn clusters_findings(
        &self,
        query: &ClustersFindingsQuery,
    ) -> Call<FindingsOfClusters> {
        Call::json(self, Request::get("/api/v1/clusters/findings").query_of(query))
    }

    /// Lists the fleet: this cluster and the others that this node knows.
    ///
    /// All clusters are asked at the same time, and each has 2 s to answer. A cluster that does not
    /// answer in time is shown with its result of the last 10 s. Reading other clusters needs
    /// credentials, even from the machine of this node.
    ///
    /// `GET /api/v1/clusters`
    #[inline]
    pub fn clusters_list(&self, query: &ClustersListQuery) -> Call<ClusterList> {
        Call::json(self, Request::get("/api/v1/clusters").query_of(query))
    }

    /// Merges the profiles of several clusters into one profile.
    ///
    /// This node keeps the merged profile. Each stack begins with its cluster. The other clusters
    /// are only read.
    ///
    /// `POST /api/v1/clusters/profiles`
    #[inline]
    pub fn clusters_merge_profiles(
        &self,
        body: &ClustersMergeProfilesBody,
    ) -> Call<ProfileSummary> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/clusters/profiles").json_of(body),
        )
    }

    /// Shows the settings of this node that are used in comparisons.
    ///
    /// `GET /api/v1/clusters/settings`
    #[inline]
    pub fn clusters_settings(&self) -> Call<ComparedSettings> {
        Call::json(self, Request::get("/api/v1/clusters/settings"))
    }

    /// Shows the tracing sessions of several clusters as one trace.
    ///
    /// If a handler has called another cluster with its `traceparent`, the message there appears as
    /// sent by that handler.
    ///
    /// `GET /api/v1/clusters/trace`
    #[inline]
    pub fn clusters_trace(&self, query: &ClustersTraceQuery) -> Call<JoinedTrace> {
        Call::json(self, Request::get("/api/v1/clusters/trace").query_of(query))
    }
}

/// The query of [`Client::clusters_check`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClustersCheckQuery {
    /// The name of the cluster; by default, this cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster: Option<String>,
    /// The differences that count as a failure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fail_on: Option<FailOn>,
}

/// The body of [`Client::clusters_check`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClustersCheckBody {
    /// The version of the description's format.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<u32>,
    /// The parts of the description.
    pub parts: BTreeMap<String, BTreeMap<String, Value>>,
    /// The parts that could not be read when the description was made.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unread: Option<Vec<String>>,
}

/// The query of [`Client::clusters_compare`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClustersCompareQuery {
    /// Also compares Arsenal's built-in operations. Without this, only the version of Arsenal is
    /// compared.
    #[serde(default, skip_serializing_if = "is_default")]
    pub built_in: bool,
    /// The differences that count as a failure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fail_on: Option<FailOn>,
}

/// The query of [`Client::clusters_describe`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClustersDescribeQuery {
    /// The name of the cluster; by default, this cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster: Option<String>,
    /// Includes Arsenal's built-in operations. Without this, only the version of Arsenal is
    /// included.
    #[serde(default, skip_serializing_if = "is_default")]
    pub built_in: bool,
}

/// The query of [`Client::clusters_drift`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClustersDriftQuery {
    /// Also compares Arsenal's built-in operations. Without this, only the version of Arsenal is
    /// compared.
    #[serde(default, skip_serializing_if = "is_default")]
    pub built_in: bool,
    /// The differences that count as a failure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fail_on: Option<FailOn>,
}

/// The query of [`Client::clusters_export_trace`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClustersExportTraceQuery {
    /// A session as `cluster/id`, or `cluster` for the newest session there; may be repeated. By
    /// default, the newest session of each cluster.
    #[serde(default, skip_serializing_if = "is_default")]
    pub session: Vec<String>,
    /// Only the events of this W3C trace.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace_id: Option<String>,
    /// Maximum number of events that are read from each cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
}

/// The query of [`Client::clusters_findings`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClustersFindingsQuery {
    /// Maximum time to wait for each cluster (zero asks no cluster, and uses recent results), in
    /// ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wait_ms: Option<u32>,
}

/// The query of [`Client::clusters_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClustersListQuery {
    /// Maximum time to wait for each cluster (zero asks no cluster, and uses recent results), in
    /// ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wait_ms: Option<u32>,
}

/// The body of [`Client::clusters_merge_profiles`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClustersMergeProfilesBody {
    /// The profiles as `cluster/id`, or `cluster` for its newest recording. By default, the newest
    /// recording of each cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub profiles: Option<Vec<String>>,
    /// A title that identifies the merged profile in lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
}

/// The query of [`Client::clusters_trace`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ClustersTraceQuery {
    /// A session as `cluster/id`, or `cluster` for the newest session there; may be repeated. By
    /// default, the newest session of each cluster.
    #[serde(default, skip_serializing_if = "is_default")]
    pub session: Vec<String>,
    /// Only the events of this W3C trace.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace_id: Option<String>,
    /// Maximum number of events that are read from each cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
}

/// Says whether a cluster has answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClusterAnswer {
    /// The cluster has answered.
    Answered,
    /// The cluster has neither answered nor failed within `wait_ms`.
    Pending,
    /// The cluster could not be read. The reason is listed under `failures`.
    Failed,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ClusterAnswer { Answered = "answered", Pending = "pending", Failed = "failed", }
}

/// The differences between two clusters, or between nodes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterComparison {
    /// The differences, at most 1,000. Differences that break clients come first.
    pub differences: Vec<ClusterDifference>,
    /// Present if there are differences of the kind that `fail_on` names. The command then exits
    /// with 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failure: Option<String>,
    /// True if everything was compared, and nothing differs.
    pub is_equal: bool,
    /// The parts and nodes that could not be compared, each with the reason.
    pub not_compared: Vec<String>,
}

/// The description of a cluster. It has no secrets, addresses, ids or times, so equal clusters
/// have equal descriptions.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterDescription {
    /// The version of this format: 1.
    pub format: u32,
    /// The parts of the cluster, such as `operations`, each with its items by name. A part that the
    /// program lacks is absent.
    pub parts: BTreeMap<String, BTreeMap<String, Value>>,
    /// The parts that could not be read, each as `part: reason`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unread: Vec<String>,
}

/// One difference between the two sides of a comparison.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterDifference {
    /// True if a client that was written for the first side can fail with the second side.
    pub breaks_clients: bool,
    /// The place within the item, such as `input.address.city`. A changed type is listed at its
    /// first place only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub field: Option<String>,
    /// The value on the first side; absent if that side has no value at this place.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The name of the item; `*` if one side lacks the whole part.
    pub name: String,
    /// In a comparison of nodes: the nodes that form the second side. The first side is what most
    /// nodes have.
    #[serde(default, skip_serializing_if = "is_default")]
    pub nodes: Vec<String>,
    /// The part of the description, such as `operations`.
    pub part: String,
    /// The value on the second side; absent if that side has no value at this place.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

/// A cluster that did not answer, or not completely.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterFailure {
    /// The name of the cluster.
    pub cluster: String,
    /// The code of the problem, for programs.
    pub code: String,
    /// The description of the problem, for people.
    pub detail: String,
}

/// The fleet: this cluster and the other clusters that the node knows.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterList {
    /// A row for this cluster, and then a row for each other cluster, sorted by name.
    pub clusters: Vec<ClusterRow>,
    /// The error of each cluster that could not be read.
    pub failures: Vec<ClusterFailure>,
}

/// The state of one cluster. A value that the cluster does not report is absent.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClusterRow {
    /// Number of alerts that are firing in the cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub alerts: Option<u64>,
    /// False if this node relays only reads to the cluster.
    pub allows_changes: bool,
    /// The time that the cluster took to answer, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer_ms: Option<u64>,
    /// Number of findings in the cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub findings: Option<u64>,
    /// The health of the cluster.
    pub health: HealthVerdict,
    /// True for the cluster of the node that answers.
    pub is_here: bool,
    /// The name of the cluster; `here` if this cluster has no name.
    pub name: String,
    /// Number of nodes in the cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<u64>,
    /// The reason why some values are absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// Says whether the cluster has answered.
    pub state: ClusterAnswer,
    /// The quorum verdict of the cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verdict: Option<String>,
    /// The releases of Arsenal that the nodes run.
    pub versions: Vec<String>,
}

/// The settings of a node that are used in comparisons.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ComparedSettings {
    /// The clock of the node (RFC 3339).
    pub at: String,
    /// The values in force, by flag. For a file or an address, the value only says whether it is
    /// set.
    pub settings: BTreeMap<String, String>,
}

/// The differences that count as a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FailOn {
    /// Every difference is a failure.
    Any,
    /// Only a difference that breaks clients is a failure.
    Breaking,
    /// No difference is a failure.
    Never,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    FailOn { Any = "any", Breaking = "breaking", Never = "never", }
}

/// The findings of all clusters of the fleet.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct FindingsOfClusters {
    /// The clusters that could not be read.
    pub failures: Vec<ClusterFailure>,
    /// The findings, the worst first. Each has the fields that its cluster has sent, and the
    /// further field `cluster`. The requests under `next` must be sent to that cluster.
    pub findings: Vec<BTreeMap<String, Value>>,
    /// The subjects that could not be judged, each as `cluster: subject`.
    pub not_judged: Vec<String>,
    /// The clusters that have not answered within `wait_ms`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub pending: Vec<String>,
    /// Number of further findings, which are not listed.
    pub unlisted: u64,
}

/// An event with its cluster.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct JoinedEvent {
    /// Time by the clock of the node (RFC 3339).
    pub at: String,
    /// The same time in µs since 1970, for calculations. The clocks of nodes differ, so the order
    /// of events is that of the list, not of these times.
    pub at_us: u64,
    /// The name of the cluster.
    pub cluster: String,
    /// Duration of the handler in µs, for `handled` and `failed`. For `replied`, the time in µs
    /// since the handler began.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_us: Option<u64>,
    /// The error, for `failed` and for `stopped` after a failure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The kind of event.
    pub kind: TraceKind,
    /// Name of the message; known if the message type derives `ArsenalMessage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The node on which the event happened.
    pub node: String,
    /// The position of the event among the events of the trace on this node, from 1.
    pub number: u64,
    /// Id of the message whose handler caused this event; known if the handler ran on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub parent_span_id: Option<String>,
    /// The content of the message, shortened. Present if the trace requests payloads, and the
    /// message type allows them with `#[message(show)]`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payload: Option<String>,
    /// The actor. For `sent`, this is the sender, if known; otherwise the actor to which the event
    /// happened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pid: Option<String>,
    /// Id of the message, the same in all its events on every node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub span_id: Option<String>,
    /// The receiver, for `sent`. Absent if the receiver is on another node, whose `received` event
    /// has the same `span_id`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// The W3C trace that the message belongs to. All messages that one request causes have the
    /// same id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace_id: Option<String>,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// Time in µs that the message waited in the mailbox, for `received`; known if the message was
    /// sent on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waited_us: Option<u64>,
}

/// The session of one cluster.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct JoinedSession {
    /// The time by which the clock of that cluster is ahead, in microseconds; 0 if the difference
    /// is too small to measure.
    pub clock_ahead_us: i64,
    /// The name of the cluster.
    pub cluster: String,
    /// The id of the session.
    pub id: String,
    /// True if the session is still recording.
    pub is_running: bool,
}

/// The sessions from which joined events come.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct JoinedSessions {
    /// The clusters and nodes whose events are missing.
    pub failures: Vec<ClusterFailure>,
    /// Number of events in these sessions that were not read.
    pub omitted: u64,
    /// The sessions that were read.
    pub sessions: Vec<JoinedSession>,
}

/// The events of several clusters.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct JoinedTrace {
    /// The events in the order of their times, which are converted to the clock of this cluster.
    pub events: Vec<JoinedEvent>,
    /// The clusters and nodes whose events are missing.
    pub failures: Vec<ClusterFailure>,
    /// Number of events in these sessions that were not read.
    pub omitted: u64,
    /// The sessions that were read.
    pub sessions: Vec<JoinedSession>,
}

/// The events of several clusters in the Trace Event Format.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct JoinedTraceFile {
    /// The unit for the display of times.
    #[serde(rename = "displayTimeUnit")]
    pub display_time_unit: String,
    /// The sessions from which the events come.
    pub metadata: JoinedSessions,
    /// The events.
    #[serde(rename = "traceEvents")]
    pub trace_events: Vec<ChromeEvent>,
}

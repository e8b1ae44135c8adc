//! The parts of the server's answers that are shown. Every field has a default, so that older and
//! newer servers work.

use std::collections::BTreeMap;

use serde::Deserialize;

/// `cluster.status`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Status {
    pub cluster_name: Option<String>,
    pub quorum: Quorum,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Quorum {
    pub verdict: String,
    pub missing: Vec<String>,
}

/// `cluster.topology`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Topology {
    pub nodes: Vec<Node>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Node {
    pub name: String,
    pub status: String,
    pub since: String,
    pub reason: String,
    pub role: Option<String>,
    pub zone: Option<String>,
    pub http_address: Option<String>,
    pub version: Option<String>,
    pub started_at: Option<String>,
    pub processes: Option<NodeProcesses>,
    pub resources: Option<Resources>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct NodeProcesses {
    pub total: u64,
    pub internal: u64,
    pub busy_share: Option<f64>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Resources {
    pub cpu_percent: Option<f64>,
    pub memory_bytes: Option<f64>,
}

/// `cluster.findings`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Findings {
    #[serde(rename = "findings")]
    pub all: Vec<Finding>,
    pub looked_at: LookedAt,
    /// The clock of the node that answered. Ages are computed from it, never from the clock here.
    pub at: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct LookedAt {
    pub missing: Vec<String>,
    pub not_judged: Vec<NotJudged>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct NotJudged {
    pub summary: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Finding {
    /// Only in the findings of all clusters.
    pub cluster: String,
    pub id: String,
    pub code: String,
    pub level: String,
    pub summary: String,
    pub nodes: Vec<String>,
    pub since: Option<String>,
    pub evidence: String,
    pub meaning: String,
    pub advice: String,
    pub processes: Option<Vec<String>>,
    #[serde(rename = "type")]
    pub kind: Option<String>,
    pub next: Vec<Step>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Clusters {
    /// All clusters, beginning with the cluster of the server that answers.
    pub clusters: Vec<Cluster>,
    pub failures: Vec<ClusterFailure>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Cluster {
    pub name: String,
    pub health: String,
    pub findings: usize,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct ClusterFailure {
    pub cluster: String,
    pub detail: String,
}

/// An operation that helps with a finding.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(default)]
pub(super) struct Step {
    pub label: String,
    pub method: String,
    pub path: String,
    pub body: Option<serde_json::Value>,
    pub operation: String,
    /// The summary of the finding that offers the step.
    #[serde(skip)]
    pub reason: String,
}

impl Step {
    /// Returns true if the step does something, and does not only read.
    pub(super) fn is_change(&self) -> bool {
        self.method != "GET"
    }
}

/// An answer that was put together from several nodes.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Gathered<T> {
    pub data: T,
    pub failures: Vec<Failure>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Failure {
    pub node: String,
    pub code: String,
}

/// `process.list`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Processes {
    pub items: Vec<Process>,
    pub total: Option<u64>,
}

/// A process of `process.list` or `process.inspect`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Process {
    pub pid: String,
    pub node: String,
    pub name: Option<String>,
    pub ractor_name: Option<String>,
    #[serde(rename = "type")]
    pub kind: Option<String>,
    pub status: String,
    pub children: u64,
    pub protected: bool,
    pub counts: Option<Counts>,
    pub health: Option<Health>,
    pub ancestors: Vec<Ancestor>,
    pub stack: Stack,
}

/// The place at which a handler waits.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Stack {
    pub summary: String,
    pub note: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Ancestor {
    pub pid: String,
    pub name: Option<String>,
    #[serde(rename = "type")]
    pub kind: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Counts {
    pub age_ms: u64,
    pub mailbox_depth: Option<u64>,
    pub oldest_message_age_ms: Option<u64>,
    pub sent: Option<u64>,
    pub handled: u64,
    pub busy_ms: f64,
    pub rates: Option<Rates>,
    pub handling: Option<Handling>,
    pub handler_times: Option<HandlerTimes>,
    pub paused_for_ms: Option<u64>,
    pub restarts: u64,
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Rates {
    pub sent_per_s: Option<f64>,
    pub handled_per_s: f64,
    pub busy_share: f64,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Handling {
    pub message: Option<String>,
    pub for_ms: u64,
    pub waits: bool,
}

/// In microseconds.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct HandlerTimes {
    #[serde(rename = "p50_us")]
    pub p50: f64,
    #[serde(rename = "p99_us")]
    pub p99: f64,
    #[serde(rename = "max_us")]
    pub max: f64,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Health {
    pub status: String,
    pub reasons: Vec<String>,
}

/// `supervisor.trees`: the trees of each node.
pub(super) type Trees = BTreeMap<String, NodeTrees>;

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct NodeTrees {
    pub roots: Vec<Branch>,
}

/// A process in a supervision tree, with those below it.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Branch {
    pub pid: String,
    pub name: Option<String>,
    #[serde(rename = "type")]
    pub kind_of_actor: Option<String>,
    pub kind: String,
    pub sandbox: Option<Sandbox>,
    pub status: String,
    pub failing: bool,
    pub health: Option<Health>,
    pub children_total: u64,
    pub children: Vec<Self>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Sandbox {
    pub id: String,
    pub name: String,
}

/// `alert.list`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Alerts {
    pub firing: Vec<Alert>,
    pub ended: Vec<Alert>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Alert {
    pub id: String,
    pub is_firing: bool,
    pub since: String,
    pub ended_at_ms: Option<i64>,
    pub finding: Finding,
    pub acknowledged: Option<Acknowledged>,
    pub silenced_by: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Acknowledged {
    pub by: String,
    pub note: Option<String>,
}

/// An event of `cluster.events`. The change is read by [`words`](super::words).
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Seen {
    pub at: String,
    #[serde(rename = "seen_by")]
    pub node: String,
    pub change: serde_json::Value,
}

/// `log.search`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct LogLines {
    pub lines: Vec<LogLine>,
    pub gaps: Vec<LogGap>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct LogLine {
    pub at: String,
    pub node: String,
    pub level: String,
    pub text: String,
    pub actor: Option<String>,
    #[serde(rename = "type")]
    pub kind: Option<String>,
    pub message: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct LogGap {
    pub forgotten: u64,
}

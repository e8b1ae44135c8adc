//! The public form of the overview.

use arsenal_core::answer::{Shortfall, columns};
use arsenal_node::findings::HealthVerdict;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::reader::ClusterFailure;

/// The fleet: this cluster and the other clusters that the node knows.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ClusterList {
    /// A row for this cluster, and then a row for each other cluster, sorted by name.
    pub clusters: Vec<ClusterRow>,
    /// The error of each cluster that could not be read.
    #[schemars(transform = Shortfall::Unanswered)]
    pub failures: Vec<ClusterFailure>,
}

/// The state of one cluster. A value that the cluster does not report is absent.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["name", "state", "health", "verdict", "nodes", "findings", "alerts", "versions", "Changes=allows_changes", "answer_ms", "note"]))]
pub struct ClusterRow {
    /// The name of the cluster; `here` if this cluster has no name.
    pub name: String,
    /// True for the cluster of the node that answers.
    pub is_here: bool,
    /// Says whether the cluster has answered.
    pub state: ClusterAnswer,
    /// False if this node relays only reads to the cluster.
    pub allows_changes: bool,
    /// The health of the cluster.
    pub health: HealthVerdict,
    /// The quorum verdict of the cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verdict: Option<String>,
    /// Number of nodes in the cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<usize>,
    /// The releases of Arsenal that the nodes run.
    pub versions: Vec<String>,
    /// Number of findings in the cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub findings: Option<usize>,
    /// Number of alerts that are firing in the cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub alerts: Option<usize>,
    /// The time that the cluster took to answer, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer_ms: Option<u64>,
    /// The reason why some values are absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// Says whether a cluster has answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ClusterAnswer {
    /// The cluster has answered.
    Answered,
    /// The cluster has neither answered nor failed within `wait_ms`.
    Pending,
    /// The cluster could not be read. The reason is listed under `failures`.
    Failed,
}

/// The findings of all clusters of the fleet.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "FindingsOfClusters")]
pub struct AllFindings {
    /// The findings, the worst first. Each has the fields that its cluster has sent, and the further field `cluster`.
    /// The requests under `next` must be sent to that cluster.
    pub findings: Vec<Map<String, Value>>,
    /// Number of further findings, which are not listed.
    pub unlisted: usize,
    /// The subjects that could not be judged, each as `cluster: subject`.
    pub not_judged: Vec<String>,
    /// The clusters that have not answered within `wait_ms`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(transform = Shortfall::Unanswered)]
    pub pending: Vec<String>,
    /// The clusters that could not be read.
    #[schemars(transform = Shortfall::Unanswered)]
    pub failures: Vec<ClusterFailure>,
}

//! Requests and results of experiments.

use std::collections::BTreeMap;

use arsenal_actors::process::AnyJson;
use arsenal_core::{
    Parameters,
    answer::{Shortfall, Unit},
    name::NodeName,
    process::SandboxId,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::sandbox::definition::is_default;

/// Maximum number of messages per second to one process.
const RATE_MAX: u32 = 100_000;

/// Maximum duration of a run, in seconds.
const DURATION_MAX: u32 = 3_600;

/// Messages to actors of a sandbox.
#[derive(Clone, Debug, Serialize, Parameters)]
pub struct LoadRequest {
    /// The message as JSON, as in `process.message`. In it, the text `$number` stands for the
    /// number of the message, and `$process` for the name of the receiving actor.
    pub message: AnyJson,
    /// Only the actors of this blueprint, or the actor with this name; all actors if absent.
    #[param(length(min = 1, max = 256))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Number of messages per second to each actor.
    #[param(range(min = 1, max = RATE_MAX), default = 10)]
    pub rate: u32,
    /// The time for which messages are sent, in seconds.
    #[param(range(min = 1, max = DURATION_MAX), default = 10)]
    pub duration_s: u32,
    /// The time after which a message without a reply counts as failed, in ms.
    #[param(range(min = 1, max = 60_000), default = 5_000)]
    pub timeout_ms: u32,
    /// The name of the run, for `sandbox.report`; by default its start time.
    #[param(pattern = "^[a-zA-Z0-9_.-]{1,64}$", example = "before")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run: Option<String>,
}

/// The state of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RunState {
    /// Messages are being sent.
    Running,
    /// The run is over.
    #[default]
    Done,
}

/// A run, as one node saw it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct NodeRun {
    /// The name of the run.
    pub run: String,
    /// The state of the run.
    pub state: RunState,
    /// The time at which the run began (RFC 3339).
    pub started_at: String,
    /// Time for which messages were sent, in ms.
    pub ran_ms: u64,
    /// Number of actors that got messages.
    pub processes: u32,
    /// Number of messages that were sent.
    pub sent: u64,
    /// Number of replies.
    pub replied: u64,
    /// True if the message has no reply, so that there are no latencies.
    #[serde(default, skip_serializing_if = "is_default")]
    pub has_no_reply: bool,
    /// Number of messages that were not sent, because too many waited for their replies.
    #[serde(default, skip_serializing_if = "is_default")]
    pub skipped: u64,
    /// Number of messages without the expected result, by error.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub errors: BTreeMap<String, u64>,
    /// Number of actors that failed during the run.
    #[serde(default, skip_serializing_if = "is_default")]
    pub failures: u64,
    /// The faults that were injected during the run.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub faults: Vec<AppliedFault>,
    /// The names of all runs that the node remembers, the latest last.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub runs: Vec<String>,
    /// The latencies of replies: pairs of a time in microseconds and the number of replies with it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub latencies: Vec<(u64, u64)>,
}

/// A run over all nodes of a sandbox.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct RunReport {
    /// The name of the run.
    pub run: String,
    /// The sandbox.
    pub sandbox: String,
    /// The state of the run.
    pub state: RunState,
    /// The time at which the run began (RFC 3339).
    pub started_at: String,
    /// Time for which messages were sent, in ms.
    pub ran_ms: u64,
    /// Number of actors that got messages.
    pub processes: u32,
    /// Number of messages that were sent.
    pub sent: u64,
    /// Number of replies.
    pub replied: u64,
    /// Number of replies per second.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replies_per_second: Option<f64>,
    /// True if the message has no reply, so that there are no latencies.
    #[serde(default, skip_serializing_if = "is_default")]
    pub has_no_reply: bool,
    /// Number of messages that were not sent, because too many waited for their replies.
    #[serde(default, skip_serializing_if = "is_default")]
    pub skipped: u64,
    /// Number of messages that failed: they were not delivered, or got no reply.
    pub failed: u64,
    /// Number of failed messages for each error.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub errors: BTreeMap<String, u64>,
    /// Median time to the reply, in ms, from the moment at which the message was due.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p50_ms: Option<f64>,
    /// The 90th percentile of the time to the reply, in ms.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p90_ms: Option<f64>,
    /// The 99th percentile of the time to the reply, in ms.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p99_ms: Option<f64>,
    /// The longest time to a reply, in ms.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub longest_ms: Option<f64>,
    /// Number of actors that failed during the run.
    pub process_failures: u64,
    /// The faults that were injected during the run.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub faults: Vec<AppliedFault>,
    /// The names of all runs that are remembered, the latest last.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub runs: Vec<String>,
    /// The nodes whose part is missing, because they do not answer or have restarted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(transform = Shortfall::Unanswered)]
    pub missing: Vec<NodeName>,
    /// The comparison with another run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub baseline: Option<Baseline>,
}

/// A comparison of two runs. Each ratio is this run divided by the other one; it is absent if the other one has no such
/// number.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct Baseline {
    /// The sandbox of the other run.
    pub sandbox: String,
    /// The name of the other run.
    pub run: String,
    /// The other run's median time to a reply, in ms.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p50_ms: Option<f64>,
    /// The other run's 99th percentile of the time to a reply, in ms.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p99_ms: Option<f64>,
    /// Number of failed messages in the other run.
    pub failed: u64,
    /// Ratio of the median times.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p50_ratio: Option<f64>,
    /// Ratio of the 99th percentiles.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p99_ratio: Option<f64>,
    /// Ratio of the replies per second.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replies_per_second_ratio: Option<f64>,
}

/// A kind of fault that affects only one sandbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum SandboxFaultKind {
    /// Kills actors.
    Kill,
    /// Delays each message before it is handled.
    Delay,
    /// Drops messages before they are handled.
    Drop,
    /// Cuts the link between two nodes, in a simulated cluster.
    Cut,
}

/// A fault in a sandbox.
#[derive(Clone, Debug, Serialize, Parameters)]
pub struct SandboxFault {
    /// The kind of the fault.
    pub kind: SandboxFaultKind,
    /// Only the actors of this blueprint, or the actor with this name; all actors if absent.
    #[param(length(min = 1, max = 256))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Maximum number of actors that get the fault on each node. If absent, all actors get it,
    /// except that `kill` kills only one.
    #[param(range(min = 1))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// For `delay`: the time for which each message waits, in ms.
    #[param(range(min = 1, max = 60_000), default = 100)]
    pub delay_ms: u32,
    /// For `drop`: the percentage of the messages that is dropped.
    #[param(range(min = 1, max = 100), default = 10)]
    pub percent: u32,
    /// For all kinds but `kill`: the time after which the fault ends by itself, in ms.
    #[param(range(min = 100, max = 600_000), default = 10_000)]
    pub duration_ms: u32,
    /// For `cut`: the two nodes.
    #[param(length(min = 2, max = 2))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub between: Option<Vec<NodeName>>,
}

/// A fault that was injected on a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct AppliedFault {
    /// The kind of the fault.
    pub kind: SandboxFaultKind,
    /// The node.
    pub node: NodeName,
    /// The time at which the fault was injected (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub at: String,
    /// Number of actors that the fault affects.
    pub actors: u32,
}

/// The result of injecting a fault.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct SandboxFaultResult {
    /// The sandbox.
    pub sandbox: SandboxId,
    /// The fault on each node.
    pub faults: Vec<AppliedFault>,
}

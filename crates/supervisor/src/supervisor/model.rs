//! The children of the cluster's supervisor, as operations show them and as the voters store them.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::{answer::Unit, name::NodeName, process::ProcessId};
use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// The cases in which a child is restarted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RestartPolicy {
    /// The child is always restarted.
    #[default]
    Permanent,
    /// The child is restarted after a failure, or if its node is gone. If it ends without an error,
    /// it is done.
    Transient,
    /// The child is never restarted.
    Temporary,
}

/// The class of a child, which says whether it may run on both sides of a network partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ChildClass {
    /// The child may run once on each side. After the partition, the older actor continues, and the
    /// other one ends.
    #[default]
    Eventual,
    /// The child never runs twice. It runs only on the side with the majority of the voters.
    Strict,
}

/// The nodes that a child may run on, and the rule to choose one of them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Placement {
    /// The rule: `uniform` spreads the children by their names, and `least_loaded` chooses the node
    /// with the fewest children. A program may add its own rules.
    #[schemars(transform = without_default)]
    pub strategy: Strategy,
    /// The nodes that the child may run on; empty for all nodes.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub nodes: BTreeSet<NodeName>,
    /// The labels that the child's node must have.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub labels: BTreeMap<String, String>,
}

/// For a field that every answer has. openapi-generator would write the default of a named type of
/// text without quotes, so that its Java client does not compile.
fn without_default(schema: &mut Schema) {
    schema.remove("default");
}

/// The name of a placement rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct Strategy(pub String);

impl Default for Strategy {
    fn default() -> Self {
        Self(String::from("uniform"))
    }
}

/// The definition of a child. The voters keep it, so it outlives any single node.
// Stored by the voters as JSON: fields are only ever added, each with a default.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct DesiredChild {
    /// The blueprint of the child.
    pub blueprint: String,
    /// The arguments of the blueprint.
    #[serde(default)]
    pub arguments: Map<String, Value>,
    /// The class, which says whether the child may run on both sides of a network partition.
    #[serde(default)]
    pub class: ChildClass,
    /// The cases in which the child is restarted.
    #[serde(default)]
    pub restart: RestartPolicy,
    /// The nodes that the child may run on.
    #[serde(default)]
    pub placement: Placement,
    /// The node that an operator moved the child to. It is preferred while it can run the child.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub preferred_node: Option<NodeName>,
    /// Maximum number of restarts within the restart window. After that, the child stays stopped.
    #[serde(default = "max_restarts")]
    pub max_restarts: u32,
    /// The restart window: the period in which restarts are counted, in seconds.
    #[serde(default = "max_seconds")]
    pub max_seconds: u32,
    /// The time that the child's actor gets to stop before it is killed, in ms.
    #[serde(default = "shutdown_ms")]
    pub shutdown_ms: u32,
    /// Number of requests to restart the child.
    #[serde(default)]
    pub restart_requests: u32,
    /// The time at which the child was requested (RFC 3339).
    #[serde(default)]
    pub created_at: String,
}

const fn max_restarts() -> u32 {
    MAX_RESTARTS_DEFAULT
}

const fn max_seconds() -> u32 {
    MAX_SECONDS_DEFAULT
}

const fn shutdown_ms() -> u32 {
    SHUTDOWN_MS_DEFAULT
}

/// The defaults of a child.
pub const MAX_RESTARTS_DEFAULT: u32 = 3;
/// See [`MAX_RESTARTS_DEFAULT`].
pub const MAX_SECONDS_DEFAULT: u32 = 5;
/// See [`MAX_RESTARTS_DEFAULT`].
pub const SHUTDOWN_MS_DEFAULT: u32 = 5_000;

/// The state of a child on the node that is responsible for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ChildState {
    /// The child's actor is starting.
    Starting,
    /// The child's actor is running.
    Running,
    /// The child's actor has ended, and is restarted after a delay.
    Waiting,
    /// The child was restarted too often, and stays stopped. `supervisor.restart_child` starts it
    /// again.
    GaveUp,
    /// The child is moving to another node.
    Moving,
    /// The child has ended and is not restarted. It is removed in a moment.
    Done,
}

impl ChildState {
    /// Returns the state as it appears in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Starting => "starting",
            Self::Running => "running",
            Self::Waiting => "waiting",
            Self::GaveUp => "gave_up",
            Self::Moving => "moving",
            Self::Done => "done",
        }
    }
}

/// The state of a child, as its responsible node reports it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChildReport {
    /// The state.
    pub state: ChildState,
    /// The id of the child's actor, while it runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pid: Option<ProcessId>,
    /// Number of restarts on this node.
    #[serde(default)]
    pub restarts: u32,
    /// Number of restarts that are left in the current period.
    #[serde(default)]
    pub restarts_left: u32,
    /// The last error of the child's actor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_error: Option<String>,
    /// The time since which the state holds (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub since: String,
}

/// The settings for moving children between nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Redistribution {
    /// True if children only move when their node is lost or drained.
    pub is_paused: bool,
    /// True if children move to a node that joins when their placement prefers that node.
    pub on_join: bool,
    /// The drained nodes, which run no children.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub drained: BTreeSet<NodeName>,
    /// Number of requests to rebalance. Each moves every child to the node that its placement
    /// prefers.
    pub rebalances: u64,
}

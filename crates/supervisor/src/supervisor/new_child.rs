//! The request for a child. Its rules also apply to the children of a backup.

use std::collections::BTreeMap;

use arsenal_core::{Parameters, name::NodeName, process::ProcessName};
use serde::Serialize;
use serde_json::{Map, Value};

use super::{
    ChildClass, MAX_RESTARTS_DEFAULT, MAX_SECONDS_DEFAULT, RestartPolicy, SHUTDOWN_MS_DEFAULT,
};

/// A child to start.
#[derive(Clone, Debug, Serialize, Parameters)]
pub struct NewChild {
    /// The name of the child and of its actor; generated if absent.
    pub name: Option<ProcessName>,
    /// The name of the blueprint.
    #[param(values = "blueprint.list")]
    pub blueprint: String,
    /// The arguments of the blueprint. `blueprint.inspect` shows their schema.
    #[param(default = Map::new())]
    pub arguments: Map<String, Value>,
    /// The behaviour during a network partition: an `eventual` child may run once on each side, and
    /// a `strict` child never runs twice.
    #[param(default = ChildClass::Eventual)]
    pub class: ChildClass,
    /// The cases in which the child is restarted.
    #[param(default = RestartPolicy::Permanent)]
    pub restart: RestartPolicy,
    /// The rule that chooses the child's node: `uniform`, `least_loaded`, or a rule of the program.
    #[param(default = "uniform")]
    pub placement: String,
    /// The nodes that the child may run on; all nodes if absent.
    #[param(length(min = 1, max = 1000))]
    pub nodes: Option<Vec<NodeName>>,
    /// The labels that the child's node must have. The label `zone` is the zone of a node.
    #[param(default = BTreeMap::new())]
    pub labels: BTreeMap<String, String>,
    /// Maximum number of restarts within the restart window. After that, the child stays stopped.
    #[param(range(min = 0, max = 1_000_000), default = MAX_RESTARTS_DEFAULT)]
    pub max_restarts: u32,
    /// The restart window: the period in which restarts are counted, in seconds.
    #[param(range(min = 1, max = 86_400), default = MAX_SECONDS_DEFAULT)]
    pub max_seconds: u32,
    /// The time that the child's actor gets to stop before it is killed, in ms.
    #[param(range(min = 0, max = 60_000), default = SHUTDOWN_MS_DEFAULT)]
    pub shutdown_ms: u32,
}

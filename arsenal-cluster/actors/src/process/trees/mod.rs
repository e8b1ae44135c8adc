//! The supervision trees of a node, with the paths to unhealthy processes.

mod forest;
mod growing;
mod picture;
#[cfg(test)]
mod tests;

use arsenal_core::answer::columns;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    Health, Pattern, ProcessAddress, ProcessId, ProcessKind, ProcessSandbox, ProcessStatus,
    result_cache::ResultCache,
};
use crate::process::AnyActor;

/// Cached trees of many processes: once they are linked, showing a part of them is cheap.
pub(super) type Forests = ResultCache<forest::Forest<AnyActor>>;

/// The filters and limits of the supervision trees.
#[derive(Clone, Debug)]
pub struct TreesQuery {
    /// Maximum number of levels, counted from the roots.
    pub depth: u32,
    /// Maximum number of processes of one node.
    pub limit: u32,
    /// Only the paths to processes with a matching name.
    pub name: Option<Pattern>,
    /// Only the paths to actors of matching types.
    pub actor_type: Option<Pattern>,
    /// Only the paths to unhealthy processes.
    pub failing: bool,
    /// Only the tree below this process.
    pub root: Option<ProcessAddress>,
}

/// The supervision trees of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct SupervisionTrees {
    /// The actors without a supervisor, in the order of their starts; or only the requested actor.
    pub roots: Vec<SupervisedProcess>,
    /// Number of actors that match the filters, shown or not, including the supervisors above them.
    pub processes: usize,
    /// Number of actors that are shown.
    pub shown: usize,
    /// The trees that are not shown at all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub omitted: Option<Omission>,
}

/// An actor with all actors that it supervises. Unknown values are absent.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "pid", "name", "ractor_name", "type", "kind", "health.status", "restarts", "status",
]))]
pub struct SupervisedProcess {
    /// The id of the actor in the cluster.
    pub pid: ProcessId,
    /// The name of the actor in Arsenal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The name of the actor in ractor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ractor_name: Option<String>,
    /// The Rust type of the actor, without its modules; known if the actor is instrumented.
    #[serde(rename = "type", default, skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<String>,
    /// The kind of the actor.
    pub kind: ProcessKind,
    /// The sandbox that the actor belongs to; absent if it belongs to none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<ProcessSandbox>,
    /// The lifecycle status of the actor.
    pub status: ProcessStatus,
    /// True if the messages and handlers of the actor are counted.
    pub instrumented: bool,
    /// The problems of the actor; absent if none is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub health: Option<Health>,
    /// True if the actor or any actor below it is unhealthy, whether that actor is shown or not.
    pub failing: bool,
    /// Number of restarts of this type under the same supervisor, up to and including this actor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restarts: Option<u32>,
    /// Number of its children that have failed; only instrumented children are counted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub children_failed: Option<u32>,
    /// Number of its children, shown or not.
    pub children_total: usize,
    /// The children that are shown, in the order of their starts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub children: Vec<Self>,
    /// The actors below it that match the query but are not shown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub omitted: Option<Omission>,
}

/// Actors that are not shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Omission {
    /// Number of actors, on all levels below.
    pub processes: usize,
    /// The reason why the topmost of these actors are not shown; those below them may also be too deep.
    pub by: OmittedBy,
}

/// The reasons why actors are not shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum OmittedBy {
    /// The actors are deeper than the requested number of levels.
    Depth,
    /// The actors exceed the requested number, or do not fit into one response. Upper levels are shown first.
    Limit,
}

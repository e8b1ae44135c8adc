//! The short form of a request for a sandbox.

use arsenal_core::name::NodeName;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::Count;

/// A request to create a sandbox. [`SandboxDefinition`](crate::sandbox::SandboxDefinition) can say more.
#[derive(Clone, Debug)]
pub struct SandboxRequest {
    /// A name for people.
    pub name: String,
    /// The processes to start.
    pub children: Vec<ChildRequest>,
    /// The nodes to use; `None` for all nodes that are up.
    pub nodes: Option<Vec<NodeName>>,
    /// The strategy for distributing the processes over the nodes.
    pub placement_strategy: PlacementStrategy,
}

/// A number of actors of one blueprint.
#[derive(Clone, Debug)]
pub struct ChildRequest {
    /// The name of the blueprint.
    pub blueprint: String,
    /// Number of actors to start.
    pub count: Count,
    /// The arguments of the blueprint, the same for all actors.
    pub arguments: Map<String, Value>,
}

/// The strategy for distributing the actors of a sandbox over the nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum PlacementStrategy {
    /// Spreads the actors over the nodes as evenly as possible.
    #[default]
    Spread,
    /// Puts all actors on one node.
    Pack,
    /// Chooses the node by the name of the actor, so that few actors move if nodes join or leave.
    Uniform,
    /// Puts the actors on the nodes that have the fewest actors.
    LeastLoaded,
    /// Puts the actors on the nodes that each child names.
    Explicit,
}

//! The requests and answers with which one node starts, changes and ends the share of another.

use arsenal_actors::process::AnyJson;
use arsenal_core::{Parameters, name::NodeName};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::Count;
use crate::sandbox::{
    CHILDREN_MAX, Isolation, RestartRules, SandboxChild, SandboxId, SandboxLimits, SandboxProgram,
    definition::is_default,
};

/// The request of the owner to a node to start a share.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ShareRequest {
    /// The node that is to start the share.
    pub node: NodeName,
    /// The sandbox.
    pub sandbox: SandboxId,
    /// The name of the sandbox, for people.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The generation of the owner, if the voters do not know the sandbox yet. The share ends with that generation.
    pub owner_generation: u64,
    /// The processes to start.
    pub children: Vec<ShareChild>,
    /// Processes that other nodes are about to take from this one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub leaving: Vec<ShareChild>,
    /// The rules for the share.
    #[serde(default, skip_serializing_if = "is_default")]
    pub rules: ShareRules,
}

impl ShareRequest {
    /// Returns a request for a share without processes.
    pub fn empty(node: NodeName, sandbox: SandboxId) -> Self {
        Self {
            node,
            sandbox,
            name: None,
            owner_generation: 0,
            children: Vec::new(),
            leaving: Vec::new(),
            rules: ShareRules::default(),
        }
    }
}

/// The rules for a share.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Parameters)]
pub struct ShareRules {
    /// The revision of the record that they come from; zero if the voters do not know it yet.
    #[param(default = 0)]
    pub revision: u64,
    /// All nodes of the sandbox.
    #[param(default = Vec::new())]
    pub nodes: Vec<NodeName>,
    /// The reaction to an actor that fails.
    #[param(default = RestartRules::default())]
    pub restart: RestartRules,
    /// The limits on the node.
    #[param(default = SandboxLimits::default())]
    pub limits: SandboxLimits,
    /// The separation from the node.
    #[param(default = Isolation::InNode)]
    pub isolation: Isolation,
    /// The program that runs the actors.
    pub program: Option<SandboxProgram>,
    /// True if the actors handle no messages.
    #[param(default = false)]
    pub is_paused: bool,
}

/// Some actors of one blueprint on one node.
#[derive(Clone, Debug, PartialEq, Serialize, Parameters)]
pub struct ShareChild {
    /// The name of the blueprint.
    #[param(values = "blueprint.list")]
    pub blueprint: String,
    /// The arguments of the blueprint.
    #[param(default = Map::new())]
    pub arguments: Map<String, Value>,
    /// The number in the name of the first actor.
    pub first: u32,
    /// Number of actors.
    pub count: Count,
    /// Actors that start below each of them.
    #[param(length(max = CHILDREN_MAX), default = Vec::new())]
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub children: Vec<SandboxChild>,
    /// The node that the actors move from, with their state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<NodeName>,
}

/// A share that was started.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ShareStarted {
    /// The node.
    pub node: NodeName,
    /// The generation of the node.
    pub generation: u64,
    /// Number of actors in the share.
    pub processes: u32,
}

/// An actor that moves to another node.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct HandedOver {
    /// Its state; absent if it has none to show.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state: Option<AnyJson>,
}

/// A share that was ended.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ShareStopped {
    /// The node.
    pub node: NodeName,
    /// Number of actors that were ended.
    pub stopped: usize,
}

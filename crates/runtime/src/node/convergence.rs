//! How far this node knows the names of the others.

use arsenal_core::{
    answer::columns, lean::SharedSort as _, membership::NodeStatus, name::NodeName,
};
use arsenal_directory::{Scope, Told};
use arsenal_network::PeerId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::ClusterNode;

/// A node whose names this node knows.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["node", "status", "names", "Behind=changes_behind", "detail"]))]
pub struct RegistryMember {
    /// The node.
    pub node: NodeName,
    /// The status of the node.
    pub status: NodeStatus,
    /// Number of the node's names that are known here; absent if they have not all arrived yet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub names: Option<u64>,
    /// Number of the node's changes that have not arrived yet, according to gossip; absent if the
    /// node runs a release without a directory.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub changes_behind: Option<u64>,
    /// The reason why the node's names may be out of date; absent if they are current.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
}

impl ClusterNode {
    /// Returns all members, with what this node knows of their names.
    pub fn registry_members(&self) -> Vec<RegistryMember> {
        let names = self.directory().names();
        let counts = names.count_by_node(&Scope::default());
        let count = |node: &NodeName| counts.get(node).map_or(0, |count| *count as u64);
        let me = RegistryMember {
            node: self.me.id.name.clone(),
            status: NodeStatus::Up,
            names: Some(count(&self.me.id.name)),
            changes_behind: Some(0),
            detail: None,
        };
        let members = self.members();
        let others = members.others().iter().map(|(node, state)| {
            let id = PeerId { name: node.clone(), generation: state.generation };
            let known = names.digest_of(&id);
            let told = state.facts.as_ref().and_then(|(facts, _)| facts.directory.as_deref());
            let told = told.and_then(Told::read).map(|told| told.names);
            let here = known.map_or(0, |known| known.sequence);
            let changes_behind = told.map(|told| told.sequence.saturating_sub(here));
            let detail = match (state.path.is_some(), known, told) {
                (false, ..) => {
                    Some(String::from("the node does not answer, so its names are hidden"))
                }
                (true, _, None) => Some(String::from("the node has not reported its names")),
                (true, None, _) => Some(String::from("the node's names are still arriving")),
                (true, Some(_), Some(_)) if changes_behind > Some(0) => {
                    Some(String::from("the node's latest changes have not arrived yet"))
                }
                (true, Some(_), Some(_)) => None,
            };
            RegistryMember {
                node: node.clone(),
                status: state.status,
                names: known.map(|_| count(node)),
                changes_behind,
                detail,
            }
        });
        let mut all: Vec<RegistryMember> = others.chain([me]).collect();
        all.shared_sort_by(|a, b| a.node.cmp(&b.node));
        all
    }
}

//! The nodes as the supervisor sees them.

use std::collections::BTreeSet;

use arsenal_core::{lean::inserted, membership::NodeStatus, name::NodeName, process::ProcessName};
use arsenal_directory::Told;
use arsenal_membership::{MemberState, NodeCard};
use arsenal_network::PeerId;

use super::{
    Candidate, DesiredChild, Redistribution, Supervisor,
    placement::{ChildNode, ChildNodes, fits},
    scope,
};

impl Supervisor {
    /// Returns the nodes that are alive, and those of them that may run children.
    pub(super) fn child_nodes(
        &self,
        settings: &Redistribution,
        is_leaving: bool,
    ) -> (BTreeSet<NodeName>, ChildNodes) {
        let loads = self.node.directory().names().count_by_node(&scope());
        let candidate = |node: &NodeName, card: &NodeCard| {
            let labels = card.placement_labels();
            let children = loads.get(node).copied().unwrap_or_default();
            ChildNode {
                candidate: Candidate { labels, children },
                blueprints: card.blueprints.clone(),
            }
        };
        let me = &self.node.me().id.name;
        let mut alive: BTreeSet<_> = inserted([me.clone()]);
        let mut nodes = ChildNodes::new();
        if !is_leaving {
            nodes.insert(me.clone(), candidate(me, self.node.card()));
        }
        for (node, state) in self.node.members().others() {
            if let Some(card) = supervising(state) {
                alive.insert(node.clone());
                if !is_about_to_leave(state) {
                    nodes.insert(node.clone(), candidate(node, card));
                }
            }
        }
        nodes.retain(|node, _| !settings.drained.contains(node));
        (alive, nodes)
    }

    /// Returns a node that may run a child unseen: other nodes reach it, but this one does not.
    pub(super) fn unseen_holder(
        &self,
        (name, child): (&ProcessName, &DesiredChild),
        unreached: &BTreeSet<NodeName>,
        nodes: &ChildNodes,
    ) -> Option<NodeName> {
        let last = self.node.directory().names().hidden_holder(&scope(), name);
        let can_run = |node: &&NodeName| {
            nodes.get(*node).is_some_and(|candidate| fits(child, node, candidate))
        };
        last.filter(|node| unreached.contains(node))
            .or_else(|| unreached.iter().find(can_run).cloned())
    }

    /// Returns the nodes that answer, and have a directory or may have one.
    pub(super) fn directory_peers(&self) -> Vec<PeerId> {
        let members = self.node.members();
        let answering = members.others().iter().filter(|(_, state)| state.path.is_some());
        // A path can be up before gossip has brought the facts of its node.
        let is_new =
            |state: &MemberState| state.facts.is_none() && state.status != NodeStatus::Left;
        let with_directory =
            answering.filter(|(_, state)| is_new(state) || supervising(state).is_some());
        let id = |(name, state): (&NodeName, &MemberState)| PeerId {
            name: name.clone(),
            generation: state.generation,
        };
        with_directory.map(id).collect()
    }
}

/// True for a node that still runs, but takes no more children.
pub(super) fn is_about_to_leave(state: &MemberState) -> bool {
    let told = state.facts.as_ref().and_then(|(facts, _)| facts.directory.as_deref());
    told.and_then(Told::read).is_some_and(|told| told.is_leaving)
}

/// Returns the card of a node that is alive and takes part in the supervisor. Observers and nodes of releases
/// without a directory do not.
fn supervising(state: &MemberState) -> Option<&NodeCard> {
    if matches!(state.status, NodeStatus::Down | NodeStatus::Left) {
        return None;
    }
    let (facts, _) = state.facts.as_ref()?;
    (facts.directory.is_some() && !facts.node.is_observer).then_some(&facts.node)
}

//! The injected faults on the links of a node.

use std::{sync::Arc, time::Duration};

use arsenal_core::{
    duration::milliseconds, error::OperationError, lean::SharedSort as _, name::NodeName,
};
use arsenal_network::{CutLink, FaultyNetwork, Peer, PeerId};
use tokio::time::Instant;

use crate::{
    faults::{Fault, FaultKind, NodeFaults},
    node::ClusterNode,
};

/// The delay before a node cuts a link, so that its response can still be sent over the link.
const CUT_AFTER: Duration = Duration::from_millis(300);

/// Returns the faults on the links of this node. Also reports if the node allows faults.
pub fn faults_of(node: &ClusterNode) -> NodeFaults {
    let links = node.faulty.as_ref().map_or_default(|network| network.links());
    let faults = links.iter().map(|link| fault(node, link)).collect();
    NodeFaults { is_allowed: node.faulty.is_some(), faults }
}

/// Cuts this node's end of the link to another node, after a short delay.
///
/// # Errors
///
/// `forbidden` if this node does not allow faults; `conflict` if it has no link to the other
/// node.
pub fn cut_link(
    node: &ClusterNode,
    peer: &NodeName,
    by: &str,
    duration: Duration,
) -> Result<Fault, OperationError> {
    let network = faulty(node)?;
    let begins_at = Instant::now() + CUT_AFTER;
    let link = CutLink {
        peer: reached(node, peer)?,
        by: by.to_owned(),
        begins_at,
        ends_at: begins_at + duration,
    };
    let fault = fault(node, &link);
    network.cut(link);
    Ok(fault)
}

/// Heals this node's end of the links to the selected nodes. Returns the faults that this
/// ended.
pub fn heal_links(node: &ClusterNode, is_selected: impl Fn(&NodeName) -> bool) -> Vec<Fault> {
    let Some(network) = &node.faulty else { return Vec::new() };
    let mut links = network.links();
    links.retain(|link| is_selected(&link.peer.id.name));
    let now = Instant::now();
    for link in &links {
        network.heal(&link.peer.id.name, now);
    }
    links.iter().map(|link| fault(node, link)).collect()
}

/// Returns the network in which this node injects faults.
///
/// # Errors
///
/// `forbidden` if the node does not allow faults.
pub fn faulty(node: &ClusterNode) -> Result<&Arc<FaultyNetwork>, OperationError> {
    node.faulty.as_ref().ok_or_else(|| {
        let detail = format!("node `{}` does not allow faults", node.me.id.name);
        OperationError::forbidden(detail).suggest(
            "start the node with --allow-faults (or ARSENAL_ALLOW_FAULTS=true), or try the fault \
             in a simulated cluster, which `simulation.create` starts",
        )
    })
}

/// Returns the current incarnation of another node, with or without a path to it.
pub fn known_peer(node: &ClusterNode, other: &NodeName) -> Option<Peer> {
    let members = node.members();
    let state = members.others().get(other)?;
    let id = PeerId { name: other.clone(), generation: state.generation };
    Some(Peer { id, address: state.address? })
}

/// Returns a peer that this node has a path to. A link without a path cannot be cut.
fn reached(node: &ClusterNode, other: &NodeName) -> Result<Peer, OperationError> {
    let has_path = node.members().others().get(other).is_some_and(|state| state.path.is_some());
    let peer = known_peer(node, other).filter(|_| has_path);
    peer.ok_or_else(|| {
        let detail = format!("node `{}` has no link to node `{other}`", node.me.id.name);
        OperationError::conflict(detail)
    })
}

/// Describes a cut link of this node as a fault.
fn fault(node: &ClusterNode, link: &CutLink) -> Fault {
    let mut between = vec![node.me.id.name.clone(), link.peer.id.name.clone()];
    between.shared_sort();
    let time_left = link.ends_at.saturating_duration_since(Instant::now());
    Fault {
        kind: FaultKind::Cut,
        between,
        by: link.by.clone(),
        begins_at: node.clock.at(link.begins_at),
        ends_at: node.clock.at(link.ends_at),
        ends_in_ms: milliseconds(time_left),
        said_by: vec![node.me.id.name.clone()],
    }
}

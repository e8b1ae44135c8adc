//! The reports of a node about its cluster.

use std::collections::BTreeMap;

use arsenal_core::{
    lean::CollectInserting as _,
    membership::{Cluster as _, Quorum},
    name::NodeName,
    process::SandboxId,
};
use arsenal_membership::{
    MemberState, NodeFacts,
    connections::{Connections, Wires, connections},
    distribution::{Distribution, distribution},
    partitions::{Known, LinkSelection, Partitions, advice, partitions},
    topology::{NodeInfo, Topology, known_node, node_info, topology_with},
};
use tokio::time::Instant;

use super::ClusterNode;

impl ClusterNode {
    /// Returns the cluster as this node sees it.
    pub fn topology(&self) -> Topology {
        self.topology_with(LinkSelection::All)
    }

    /// Returns the cluster with a selection of its connections. With the broken ones only,
    /// registries are left out.
    pub fn topology_with(&self, links: LinkSelection) -> Topology {
        let own = self.facts_now();
        let mut others = self.others();
        // The members are updated just after the pings are sent, when none is answered yet.
        for peer in self.endpoint().iter().flat_map(|endpoint| endpoint.peers()) {
            let path = others.get_mut(&peer.peer.id.name).and_then(|state| state.path.as_mut());
            if let Some(path) = path {
                path.missed = peer.missed;
            }
        }
        let clock = self.clock;
        topology_with(links, &own, &others, Instant::now(), |instant| clock.at(instant))
    }

    /// Returns the description of this node.
    pub fn node_info(&self) -> NodeInfo {
        node_info(&self.facts_now())
    }

    /// Returns another node as this node knows it, and the last facts that it published. Returns
    /// `None` if the node was never seen and is not expected.
    pub fn known_node(&self, name: &NodeName) -> Option<(NodeInfo, Option<NodeFacts>)> {
        let own = self.facts_now();
        let mut others = self.others();
        let clock = self.clock;
        let info = known_node(name, &own, &others, Instant::now(), |instant| clock.at(instant))?;
        Some((info, others.remove(name)?.facts.map(|(facts, _)| facts)))
    }

    /// Returns the version of Arsenal that each node runs, if the node published it.
    pub fn versions(&self) -> BTreeMap<NodeName, String> {
        let members = self.members();
        let told = members.others().iter().filter_map(|(name, state)| {
            let (facts, _) = state.facts.as_ref()?;
            Some((name.clone(), facts.node.version.clone()))
        });
        told.chain([(self.me.id.name.clone(), self.card.version.clone())]).collect_inserting()
    }

    /// Returns the distribution of the processes over the nodes.
    pub fn distribution(&self, include_internal: bool) -> Distribution {
        distribution(self.topology_with(LinkSelection::Broken), include_internal)
    }

    /// Returns the connections of this node with other nodes, and the reasons why connections
    /// failed.
    pub fn connections(&self) -> Connections {
        let endpoint = self.endpoint();
        let peers = endpoint.as_ref().map_or_default(|endpoint| endpoint.peers());
        let attempts = self.network.attempts();
        let others = self.others();
        let clock = self.clock;
        let wires = Wires {
            me: &self.me,
            peers: &peers,
            attempts: &attempts,
            others: &others,
            late_refused: endpoint.as_ref().map_or(0, |endpoint| endpoint.late_refused()),
            malformed: endpoint.as_ref().map_or(0, |endpoint| endpoint.malformed()),
            refused: self.network.refusals(),
        };
        connections(wires, self.discoveries(), Instant::now(), |instant| clock.at(instant))
    }

    /// Returns the reachability between the nodes, and the quorum verdicts.
    pub fn partitions(&self) -> Partitions {
        self.partitions_with(LinkSelection::All)
    }

    /// Returns the reachability for a selection of the pairs of nodes, and the quorum verdicts.
    pub fn partitions_with(&self, pairs: LinkSelection) -> Partitions {
        let clock = self.clock;
        self.with_known(|known| partitions(known, pairs, |instant| clock.at(instant)))
    }

    /// Returns the round-trip time of each path in ms, as measured by the last answered ping.
    pub fn round_trips(&self) -> BTreeMap<NodeName, f64> {
        let peers = self.endpoint().map_or_default(|endpoint| endpoint.peers());
        let measured = peers.into_iter().filter_map(|peer| Some((peer.peer.id.name, peer.rtt?)));
        measured.map(|(node, time)| (node, time.as_secs_f64() * 1_000.0)).collect_inserting()
    }

    /// Returns the next step for the operator of this node; `None` if nothing needs to be done.
    pub fn advice(&self, quorum: &Quorum) -> Option<String> {
        let now = Instant::now();
        let (count, evidence, is_held) = {
            let members = self.members();
            (members.others().len() + 1, members.evidence(now), members.is_name_held(now))
        };
        let held = is_held.then_some(&self.me.id.name);
        advice(quorum, &evidence, count, held)
    }

    /// Returns the sandbox for which another node has started this one, if any.
    pub fn sandbox_of_node(&self, node: &NodeName) -> Option<SandboxId> {
        if *node == self.me().id.name {
            return self.card.sandbox.clone();
        }
        let members = self.members();
        let (facts, _) = members.others().get(node)?.facts.as_ref()?;
        facts.node.sandbox.clone()
    }

    /// True if a member runs a release whose nodes do not follow the records of sandboxes.
    pub fn has_earlier_release(&self) -> bool {
        let members = self.members();
        let mut facts = members.others().values().filter_map(|state| state.facts.as_ref());
        facts.any(|(facts, _)| !facts.node.follows_sandboxes && facts.node.sandbox.is_none())
    }

    /// Builds a report from the known state. Each part of the state locks the members by itself,
    /// and they are not locked while the report is built: with many members, this takes long.
    pub(super) fn with_known<T>(&self, show: impl FnOnce(Known<'_>) -> T) -> T {
        let own = self.facts_now();
        let view = self.view();
        let now = Instant::now();
        let (others, evidence, is_held) = {
            let members = self.members();
            (members.others().clone(), members.evidence(now), members.is_name_held(now))
        };
        let held = is_held.then_some(&self.me.id.name);
        let quorum = &view.quorum;
        let evidence = evidence.as_slice();
        show(Known { own: &own, others: &others, quorum, evidence, held, now })
    }

    /// Returns a copy of all other members, so that they are not locked while a report is built.
    fn others(&self) -> BTreeMap<NodeName, MemberState> {
        self.members().others().clone()
    }
}

//! The metrics of a node, and of the cluster as the node sees it.

use arsenal_core::{
    membership::{Cluster as _, NodeStatus, Verdict},
    name::NodeName,
    partition,
    telemetry::{Exposition, Kind, MetricsSource},
};
use arsenal_network::endpoint::PeerState;

use super::ClusterNode;

const VERDICTS: [Verdict; 7] = [
    Verdict::Solo,
    Verdict::Forming,
    Verdict::Whole,
    Verdict::Majority,
    Verdict::Minority,
    Verdict::Unstable,
    Verdict::SplitBrain,
];

impl MetricsSource for ClusterNode {
    fn write(&self, text: &mut Exposition) {
        self.write_cluster(text);
        self.processes.write_metrics(&self.last_counts(), text);
    }
}

impl ClusterNode {
    fn write_cluster(&self, text: &mut Exposition) {
        let view = self.view();
        let quorum = &view.quorum;
        let help = "Quorum verdict of this node: 1 for the current verdict, otherwise 0.";
        let mut family = text.family("arsenal_cluster_verdict", Kind::Gauge, help);
        for verdict in VERDICTS {
            let label = verdict.to_string();
            family.sample(&[("verdict", &label)], u8::from(verdict == quorum.verdict));
        }
        let help = "1 if this node accepts changes of the whole cluster, otherwise 0.";
        let may_decide =
            partition::refusal(quorum).is_none() && self.refusal_of_leaving().is_none();
        text.family("arsenal_cluster_may_decide", Kind::Gauge, help)
            .sample(&[], u8::from(may_decide));
        let help = "Number of voters, and of those that answer this node.";
        let mut family = text.family("arsenal_cluster_voters", Kind::Gauge, help);
        family.sample(&[("state", "expected")], quorum.expected.len());
        family.sample(&[("state", "live")], quorum.live.len());
        let peers = self.endpoint().map_or_default(|endpoint| endpoint.peers());
        let help = "Nodes that this node has a connection to.";
        text.family("arsenal_cluster_connections", Kind::Gauge, help).sample(&[], peers.len());
        self.write_paths(text, &peers);
    }

    /// Writes the paths to other nodes, each with its name.
    fn write_paths(&self, text: &mut Exposition, peers: &[PeerState]) {
        let nodes: Vec<(NodeName, bool)> = {
            let members = self.members();
            let here =
                members.others().iter().filter(|(_, state)| state.status != NodeStatus::Left);
            here.map(|(name, state)| (name.clone(), state.status == NodeStatus::Up)).collect()
        };
        let help = "1 if this node reaches the other one, otherwise 0.";
        let mut family = text.family("arsenal_cluster_node_up", Kind::Gauge, help);
        for (node, is_up) in nodes {
            family.sample(&[("peer", node.as_str())], u8::from(is_up));
        }
        let help = "Round-trip time of the last answered ping.";
        let mut family = text.family("arsenal_cluster_round_trip_seconds", Kind::Gauge, help);
        for peer in peers {
            if let Some(time) = peer.rtt {
                family.sample(&[("peer", peer.peer.id.name.as_str())], time.as_secs_f64());
            }
        }
        let sent = self.endpoint().map_or(0, |endpoint| endpoint.frames_sent());
        let help = "Frames that were sent to other nodes.";
        text.family("arsenal_cluster_frames", Kind::Counter, help).sample(&[], sent);
    }
}

//! The measurements of the actors of a node, and of its paths to other nodes.

use arsenal_node::health::{Probe, Series, Thresholds, Totals, Values, as_f64};

use crate::node::ClusterNode;

impl Probe for ClusterNode {
    fn use_thresholds(&self, thresholds: &Thresholds) {
        self.processes.use_thresholds(thresholds);
    }

    fn are_entities_growing(&self) -> bool {
        self.processes.are_entities_growing()
    }

    fn read(&self, values: &mut Values) -> Totals {
        values.write(Series::Actors, Some(as_f64(self.last_counts().total as u64)));
        let peers = self.endpoint().map_or_default(|endpoint| endpoint.peers());
        let round_trip = peers.iter().filter_map(|peer| peer.rtt).max();
        values.write(Series::RoundTripMs, round_trip.map(|time| time.as_secs_f64() * 1e3));
        let gossiping_nodes =
            self.members().others().values().filter(|state| state.is_heard()).count();
        values.write(Series::GossipNodes, Some(as_f64(gossiping_nodes as u64)));
        let frames = self.endpoint().map_or(0, |endpoint| endpoint.frames_sent());
        Totals { frames, ..self.processes.read(values) }
    }
}

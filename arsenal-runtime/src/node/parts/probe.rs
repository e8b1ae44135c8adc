//! The measurements of the actors of a node, and of its paths to other nodes.

use arsenal_actors::{instrument::handler_durations, process::ProcessThresholds};
use arsenal_node::health::{Probe, Series, ThresholdName, Thresholds, Totals, Values, as_f64};

use crate::node::ClusterNode;

impl Probe for ClusterNode {
    fn set_thresholds(&self, thresholds: &Thresholds) {
        self.processes.set_thresholds(of_processes(thresholds));
    }

    fn read(&self, values: &mut Values) -> Totals {
        values.set(Series::Actors, Some(as_f64(self.last_counts().total as u64)));
        let waiting: u64 = self.processes.waiting_by_type().values().sum();
        values.set(Series::MailboxMessages, Some(as_f64(waiting)));
        let peers = self.endpoint().map(|endpoint| endpoint.peers()).unwrap_or_default();
        let round_trip = peers.iter().filter_map(|peer| peer.rtt).max();
        values.set(Series::RoundTripMs, round_trip.map(|time| time.as_secs_f64() * 1e3));
        let heard = self.members().others().values().filter(|state| state.is_heard()).count();
        values.set(Series::GossipNodes, Some(as_f64(heard as u64)));

        let mut totals = Totals {
            failures: self.processes.failed_by_type().values().sum(),
            restarts: self.processes.restarts(),
            frames: self.endpoint().map_or(0, |endpoint| endpoint.frames_sent()),
            ..Totals::default()
        };
        // The durations are those of the whole operating system process.
        if !self.processes.is_shared() {
            for (nanos, count) in handler_durations() {
                totals.handlers.add(nanos, count);
                totals.messages += count;
            }
        }
        totals
    }
}

fn of_processes(thresholds: &Thresholds) -> ProcessThresholds {
    ProcessThresholds {
        mailbox_depth: thresholds.get(ThresholdName::MailboxDepth),
        oldest_message_ms: thresholds.get(ThresholdName::OldestMessageMs),
        handling_ms: thresholds.get(ThresholdName::HandlingMs),
        failures_in_a_row: thresholds.get(ThresholdName::FailuresInARow),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn processes_have_the_defaults_of_the_thresholds() {
        assert_eq!(of_processes(&Thresholds::default()), ProcessThresholds::default());
    }
}

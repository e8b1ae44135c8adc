//! The measurements of the processes of a node.

use arsenal_node::health::{Probe, Series, ThresholdName, Thresholds, Totals, Values, as_f64};

use crate::{
    process::{ProcessTable, ProcessThresholds},
    recording::handler_durations,
};

impl Probe for ProcessTable {
    fn use_thresholds(&self, thresholds: &Thresholds) {
        self.set_thresholds(of_processes(thresholds));
    }

    fn read(&self, values: &mut Values) -> Totals {
        let waiting: u64 = self.waiting_by_type().values().sum();
        values.write(Series::MailboxMessages, Some(as_f64(waiting)));
        let failures = self.failed_by_type().values().sum();
        let mut totals = Totals { failures, restarts: self.restarts(), ..Totals::default() };
        // The durations are those of the whole operating system process.
        if !self.is_shared() {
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

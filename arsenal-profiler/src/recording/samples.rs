//! Collects the samples of CPU time or of allocations.

use std::time::Duration;

use arsenal_stacks::{Recording, Samples};
use tokio::time::{Instant, sleep_until};

use super::Tally;

/// Short, because the sandbox of an actor is known only while it runs.
const TAKE_EVERY: Duration = Duration::from_millis(250);

pub(super) async fn record(recording: Recording, duration: Duration, tally: &mut Tally) {
    let end = Instant::now() + duration;
    while Instant::now() < end {
        sleep_until(end.min(Instant::now() + TAKE_EVERY)).await;
        tally.add_samples(&recording.take());
    }
}

impl Tally {
    pub(super) fn add_samples(&mut self, samples: &Samples) {
        self.lost += samples.lost;
        self.cpu_nanos += samples.cpu_nanos;
        for sample in &samples.all {
            self.add(self.entry(sample.stack.clone()), sample.weight);
        }
    }
}

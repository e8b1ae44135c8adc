//! The janitor, which finishes the work that requests had to leave undone: it removes the records
//! of sandboxes that did not start, and ends processes that did not end in time.

use std::{sync::Arc, time::Duration};

use arsenal_directory::agreement::Expected;
use tokio::time::timeout_at;

use super::{Sandboxes, share::end_again};

/// The interval between two rounds of the janitor, if nothing wakes it earlier.
const ROUND_EVERY: Duration = Duration::from_secs(1);

/// Maximum time for the voters to decide in one round.
const DECIDED_WITHIN: Duration = Duration::from_secs(2);

/// Does a round of work at intervals, until the node shuts down.
#[expect(clippy::infinite_loop, reason = "ended with the tasks of the node")]
pub(super) async fn janitor(sandboxes: &Arc<Sandboxes>) {
    loop {
        sandboxes.forget_withdrawn().await;
        for (sandbox, cells) in sandboxes.shares().take_lingering() {
            // The error was logged at the first attempt to end these processes. The next round
            // tries again.
            let _still_there = end_again(sandboxes, &sandbox, cells).await;
        }
        // Woken or not, the next round checks everything.
        let next_round = sandboxes.node.ticks().next(ROUND_EVERY);
        let _woken = timeout_at(next_round, sandboxes.records().added.notified()).await;
    }
}

impl Sandboxes {
    /// Asks the voters to remove the records of the sandboxes that did not start. Stops at the
    /// first removal that they do not decide.
    pub(super) async fn forget_withdrawn(self: &Arc<Self>) {
        for id in self.records().withdrawn() {
            if self.forget_sandbox(&id, Expected::Anything, DECIDED_WITHIN).await.is_err() {
                // The remaining removals would only wait just as long.
                return;
            }
            self.records().forgotten(&id);
        }
    }
}

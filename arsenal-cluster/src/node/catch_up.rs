//! Keeps a node that has just started from acting on old decisions.
//!
//! Its copy of the agreed state is that of its last run, or begins empty and passes through all earlier states. It would
//! start children that were deleted since, and sandboxes at sizes that they no longer have.

use std::time::Duration;

use arsenal_core::membership::{Cluster as _, Verdict};
use arsenal_directory::agreement::Revision;
use tokio::time::Instant;

use super::NodeRuntime;

/// The time for which a node waits for the voters. If they cannot decide, its own copy is the best that it has.
const CAUGHT_UP_WITHIN: Duration = Duration::from_secs(5);

/// The wait of one reader of the agreed state.
#[derive(Debug, Default)]
pub(crate) struct CatchUp {
    formed_at: Option<Instant>,
    is_over: bool,
}

impl CatchUp {
    /// Returns true if the cluster has formed, and a reader that has reached this revision may act.
    pub(crate) fn allows(&mut self, runtime: &NodeRuntime, read: Revision) -> bool {
        if runtime.view().quorum.verdict == Verdict::Forming {
            return false;
        }
        // A session is a decision that was made after the start of the node.
        self.is_over = self.is_over
            || runtime.directory().agreement().session().is_some_and(|session| session <= read)
            || self.formed_at.get_or_insert_with(Instant::now).elapsed() >= CAUGHT_UP_WITHIN;
        self.is_over
    }
}

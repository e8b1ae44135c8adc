//! The records of stores that a node no longer uses: it led a cluster of its own before it joined this one.

use std::sync::atomic::Ordering;

use super::{
    Agreement,
    log_facts::LogFacts,
    membership::{DECIDED_WITHIN, add_records},
    raft,
};
use crate::Host;

impl Agreement {
    /// Adds the records of unused stores to those of the cluster, and puts the stores aside. Returns false if that has
    /// to wait for the voters.
    pub(super) async fn take_along(&self, host: &dyn Host) -> Result<bool, String> {
        fn text(error: impl std::fmt::Display) -> String {
            error.to_string()
        }
        if self.has_taken_along.load(Ordering::Relaxed) {
            return Ok(true);
        }
        let in_use = self.voter().map(|voter| voter.era());
        let mut unused = self.storage.eras().map_err(text)?;
        unused.retain(|era| Some(*era) != in_use);
        let knows_log = self.is_current() && self.log().is_some();
        if !unused.is_empty() && !knows_log {
            // Without a leader, it may be needed to get one.
            return Ok(self.is_stuck());
        }
        for era in unused {
            let opened = self.open_store(era).await.map_err(text)?;
            let old = raft::state_of(era, &opened.content).map_err(text)?;
            drop(opened);
            let log = LogFacts::read(&old).map(|facts| facts.begun_by);
            if log.is_some() && log == self.log() {
                // This node can vote with it again.
                continue;
            }
            if log.is_some_and(|log| !self.look(|agreed| LogFacts::has(agreed, log))) {
                tracing::info!(
                    era,
                    "children and sandboxes from before this node joined the cluster go on"
                );
                let decide = |put| async move {
                    self.decide(host, put, DECIDED_WITHIN).await.map(drop).map_err(text)
                };
                add_records(&old, decide).await?;
            }
            self.storage.retire(era).map_err(text)?;
        }
        self.has_taken_along.store(true, Ordering::Relaxed);
        Ok(true)
    }
}

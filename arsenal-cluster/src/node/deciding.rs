//! Decisions of the voters that this node acts on.
//!
//! The leader answers before the other nodes have applied a decision. A node that acted on the answer
//! alone would find the opposite in its own copy a moment later.

use std::{sync::Arc, time::Duration};

use arsenal_core::{
    defect::Defect,
    error::{Code, OperationError},
    membership::Ran,
};
use arsenal_directory::agreement::{Answer, Command, Undecided};
use tokio::time::{Instant, timeout_at};

use super::NodeRuntime;

impl NodeRuntime {
    /// Lets the voters decide on a command, and waits until the copy of this node has the change.
    ///
    /// # Errors
    ///
    /// They did not answer in time, or the change has not arrived here.
    pub(crate) async fn decide_and_apply(
        self: &Arc<Self>,
        command: Command,
        time: Duration,
    ) -> Result<Answer, Undecided> {
        let until = Instant::now() + time;
        let waits = !(Defect::ArrivalEnded.is_present() && matches!(command, Command::Move { .. }));
        let answer = self.decide(command, time).await?;
        if waits && let Answer::Done(revision) = answer {
            let mut applied = self.directory().agreement().subscribe();
            if timeout_at(until, applied.wait_for(|known| *known >= revision)).await.is_err() {
                let why = String::from("their decision has not reached this node");
                return Err(Undecided { ran: Ran::Unknown, why });
            }
        }
        Ok(answer)
    }
}

/// Returns the error of an operation that got no decision. Its code says whether the change may still take effect.
pub(crate) fn undecided_error(undecided: &Undecided) -> OperationError {
    if undecided.ran == Ran::No {
        let error = OperationError::new(Code::ClusterUnstable, undecided.to_string());
        return error.suggest("try again in a few seconds; `cluster/partitions` shows the voters");
    }
    let error = OperationError::new(Code::DistributedTimeout, undecided.to_string());
    error.suggest("the change may still take effect: check that before you repeat it")
}

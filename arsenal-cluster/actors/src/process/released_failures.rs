//! The frozen copy of a failure: see `arsenal_core::frozen`.

use std::sync::Arc;

use arsenal_core::{OperationError, frozen, name::NodeName};

use super::{FailureQuery, NodeRanking, ProcessId, ProcessTable, Ranked, Standing};

frozen! {
    /// An actor that failed.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct ProcessFailure for super::failures::ProcessFailure {
        /// Time of the failure (RFC 3339).
        pub at: String,
        /// The node that the actor ran on.
        pub node: NodeName,
        /// The id of the actor, which is never reused.
        pub pid: ProcessId,
        /// The name of the actor in Arsenal or ractor.
        pub name: Option<String>,
        /// The Rust type of the actor, without its modules.
        pub actor_type: String,
        /// The supervisor of the actor.
        pub supervisor: Option<ProcessId>,
        /// The error message.
        pub error: String,
        /// The source location of the panic; absent if the actor failed with an error.
        pub location: Option<String>,
        /// Number of restarts of this type under the same supervisor, up to and including this actor.
        pub restarts: u32,
        /// Number of messages that the actor had handled.
        pub handled: u64,
        /// Time for which the actor had run, in ms.
        pub ran_ms: u64,
    } later { message, lost_messages, times }
}

impl Ranked for ProcessFailure {
    fn pid(&self) -> &ProcessId {
        &self.pid
    }
}

impl ProcessTable {
    /// Returns the failures that this node remembers: at most the last thousand.
    ///
    /// # Errors
    ///
    /// `internal` if the node is shutting down.
    pub async fn failures(
        self: &Arc<Self>,
        query: FailureQuery,
    ) -> Result<NodeRanking<ProcessFailure>, OperationError> {
        let is_grouped = false;
        let NodeRanking { items, up_to, limit, sorting, totals } =
            self.list_failures(query, is_grouped).await?;
        let items = items
            .into_iter()
            .map(|Standing { value, row }| Standing { value, row: row.into() })
            .collect();
        Ok(NodeRanking { items, up_to, limit, sorting, totals })
    }
}

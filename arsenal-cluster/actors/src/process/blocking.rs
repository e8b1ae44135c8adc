//! Runs slow work on separate threads: work that takes long if there are many processes.

use std::sync::Arc;

use arsenal_core::{blocking::Blocking, error::OperationError};

use super::ProcessTable;

impl ProcessTable {
    /// Runs work on a separate thread, so that nothing else waits for it. Meant for work that takes
    /// long if there are many processes. In a simulated node the work runs directly, because
    /// simulated time stands still meanwhile. If too many jobs are running, it waits for its turn.
    ///
    /// # Errors
    ///
    /// `internal` if the work panicked, or the node is shutting down.
    pub async fn run_blocking<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self) -> T + Send + 'static,
    ) -> Result<T, OperationError> {
        let table = Arc::clone(self);
        self.blocking.run(move || work(&table)).await
    }

    /// Returns the threads for slow work, which the node shares with this table.
    #[doc(hidden)]
    pub const fn blocking(&self) -> &Blocking {
        &self.blocking
    }
}

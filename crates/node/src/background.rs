//! Background work, which continues if its caller stops waiting.

use std::sync::MutexGuard;

use arsenal_core::{
    error::{Code, OperationError},
    locks::IgnorePoison as _,
};
use futures_util::FutureExt as _;
use tokio::{sync::oneshot, task::JoinSet};

use crate::Node;

/// The maximum number of background tasks at the same time.
pub const BACKGROUND_MAX: usize = 256;

impl Node {
    /// Runs work in the background, because it must not be left half done. Only the end of the node
    /// aborts it.
    ///
    /// # Errors
    ///
    /// `overloaded` if too many background tasks are running; `internal` if the work panicked or
    /// the node ends.
    pub async fn run_in_background<T: Send + 'static>(
        &self,
        work: impl Future<Output = T> + Send + 'static,
    ) -> Result<T, OperationError> {
        if self.background().len() >= BACKGROUND_MAX {
            let detail = "too many actors are being stopped or restarted on this node";
            return Err(OperationError::new(Code::Overloaded, detail));
        }
        self.run_in_background_always(work).await
    }

    /// Like [`Self::run_in_background`], but without the limit: for the shutdown of the node itself.
    ///
    /// # Errors
    ///
    /// `internal` if the work panicked or the node ends.
    pub async fn run_in_background_always<T: Send + 'static>(
        &self,
        work: impl Future<Output = T> + Send + 'static,
    ) -> Result<T, OperationError> {
        let (done, waits) = oneshot::channel();
        self.background().spawn(
            async move {
                // The caller may have stopped waiting.
                let _gone = done.send(work.await);
            }
            .boxed(),
        );
        waits.await.map_err(|_lost| OperationError::internal().because("panicked or was aborted"))
    }

    /// Returns the running tasks, without those that have finished.
    fn background(&self) -> MutexGuard<'_, JoinSet<()>> {
        let mut background = self.background.lock().ignore_poison();
        while background.try_join_next().is_some() {}
        background
    }

    /// Aborts all of it, because the node ends.
    pub fn end_background(&self) {
        self.background.lock().ignore_poison().abort_all();
    }
}

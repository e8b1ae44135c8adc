//! Runs slow work on separate threads, a few jobs at a time.

use std::sync::Arc;

use tokio::sync::Semaphore;

use crate::error::OperationError;

/// Maximum number of such jobs that a node runs at the same time. A job cannot be cancelled: the
/// caller may give up before it ends, and ask again. More jobs at once would only take CPU time
/// from the actors.
const BLOCKING_MAX: usize = 4;

/// The threads of a node for slow work. Clones share the limit.
#[derive(Clone, Debug)]
pub struct Blocking {
    /// `None` in a simulated node.
    permits: Option<Arc<Semaphore>>,
}

impl Blocking {
    /// Creates the limit of a node.
    pub fn new(is_simulated: bool) -> Self {
        Self { permits: (!is_simulated).then(|| Arc::new(Semaphore::new(BLOCKING_MAX))) }
    }

    /// Runs work on a separate thread, after waiting for its turn. In a simulated node the work runs directly, because
    /// simulated time stands still meanwhile.
    ///
    /// # Errors
    ///
    /// `internal` if the work panicked, or the node is shutting down.
    pub async fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, OperationError> {
        let Some(permits) = &self.permits else { return Ok(work()) };
        let permit = Arc::clone(permits).acquire_owned().await;
        let permit = permit.map_err(|closed| OperationError::internal().because(closed))?;
        let work = move || {
            // Held until the work is done, even if the caller no longer waits for it.
            let _permit = permit;
            work()
        };
        let done = tokio::task::spawn_blocking(work).await;
        done.map_err(|error| OperationError::internal().because(error))
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::{Receiver, channel};

    use futures_util::FutureExt as _;

    use super::*;

    #[tokio::test]
    async fn whoever_leaves_makes_no_room_before_the_work_is_done() {
        let blocking = Blocking::new(false);
        let mut ends = Vec::new();
        for _ in 0..BLOCKING_MAX {
            let (end, ended) = channel::<()>();
            // The work begins, and the caller gives up.
            assert!(blocking.run(move || wait_for(&ended)).now_or_never().is_none());
            ends.push(end);
        }
        let mut next = Box::pin(blocking.run(|| 7));
        assert!(next.as_mut().now_or_never().is_none());
        assert_eq!(blocking.permits.as_ref().unwrap().available_permits(), 0);
        drop(ends.pop());
        assert_eq!(next.await.unwrap(), 7);
        assert_eq!(ends.len(), BLOCKING_MAX - 1, "the others are still at work");
    }

    /// Blocks until the other end is dropped.
    fn wait_for(ended: &Receiver<()>) {
        assert!(ended.recv().is_err());
    }
}

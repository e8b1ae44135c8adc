//! Runs slow work on the blocking threads of tokio, a few jobs at a time.

use std::sync::Arc;

use tokio::sync::Semaphore;

use crate::{error::OperationError, lean::spawn_blocking};

/// Maximum number of slow jobs that a node runs at the same time. A job cannot be cancelled, so a caller may
/// give up and ask again while the first job still runs. More jobs at once would only take CPU time from the
/// actors.
const BLOCKING_MAX: usize = 4;

/// The threads of a node for slow work. Clones share the limit.
#[derive(Clone, Debug)]
pub struct Blocking {
    /// One permit for each job that may run; `None` in a simulated node, which uses no threads.
    permits: Option<Arc<Semaphore>>,
}

impl Blocking {
    /// Creates the threads' limit for a real node, or for a simulated node.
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
        let outcome = spawn_blocking(work).await;
        outcome.map_err(|error| OperationError::internal().because(error))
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
        // Each job runs until its sender here is dropped.
        let mut releases = Vec::new();
        for _ in 0..BLOCKING_MAX {
            let (release, released) = channel::<()>();
            // The work begins, and the caller gives up.
            assert!(blocking.run(move || wait_for(&released)).now_or_never().is_none());
            releases.push(release);
        }
        let mut next = Box::pin(blocking.run(|| 7));
        assert!(next.as_mut().now_or_never().is_none());
        assert_eq!(blocking.permits.as_ref().unwrap().available_permits(), 0);
        drop(releases.pop());
        assert_eq!(next.await.unwrap(), 7);
        assert_eq!(releases.len(), BLOCKING_MAX - 1, "the others are still at work");
    }

    /// Blocks until the sender of the channel is dropped.
    fn wait_for(released: &Receiver<()>) {
        assert!(released.recv().is_err());
    }
}

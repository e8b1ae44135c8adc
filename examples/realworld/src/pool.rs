//! Work that blocks, beside the runtime and with a bound.

use std::{
    panic::{AssertUnwindSafe, catch_unwind, resume_unwind},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use tokio::{sync::Semaphore, task::spawn_blocking};

/// A fixed number of resources, such as connections, each of which serves one thread at a time.
pub(crate) struct Pool<T> {
    /// One permit for each idle resource.
    permits: Arc<Semaphore>,
    idle: Mutex<Vec<T>>,
}

impl<T: Send + 'static> Pool<T> {
    pub(crate) fn new(resources: Vec<T>) -> Arc<Self> {
        let permits = Arc::new(Semaphore::new(resources.len()));
        Arc::new(Self { permits, idle: Mutex::new(resources) })
    }

    /// Waits for a resource, and runs the work with it on a thread that may block. The timeout of the operation limits the wait.
    pub(crate) async fn run<Output: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&mut T) -> Output + Send + 'static,
    ) -> Output {
        let permit = Arc::clone(&self.permits).acquire_owned().await.expect("it is never closed");
        let pool = Arc::clone(self);
        // The thread owns the permit, so the bound also holds for work whose client has left.
        let thread = spawn_blocking(move || {
            let mut resource = pool.idle().pop().expect("there is one for each permit");
            let outcome = catch_unwind(AssertUnwindSafe(|| work(&mut resource)));
            pool.idle().push(resource);
            drop(permit);
            outcome
        });
        let outcome = thread.await.expect("the thread catches panics, and is never aborted");
        outcome.unwrap_or_else(|panic| resume_unwind(panic))
    }

    fn idle(&self) -> MutexGuard<'_, Vec<T>> {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

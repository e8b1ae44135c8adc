//! The invocations of an operation that wait for something.

use std::sync::{Arc, Mutex, Weak};

use tokio::time::Instant;

use crate::{
    locks::IgnorePoison as _,
    profiling::{Label, Waiter},
    spec::OperationSpec,
};

/// An invocation that has had to wait, and has not ended.
#[derive(Debug)]
pub struct PendingOperation {
    /// The operation.
    pub spec: &'static OperationSpec,
    /// Its label.
    pub label: Label,
    /// The time at which it first had to wait.
    pub since: Instant,
    /// Its task.
    pub waiter: Waiter,
}

/// Those of one operation. An invocation that ends takes no lock: its entry goes when the room is needed.
#[derive(Debug, Default)]
pub(crate) struct PendingOperations(Mutex<Vec<Weak<PendingOperation>>>);

impl PendingOperations {
    pub(crate) fn add(&self, spec: &'static OperationSpec, label: Label) -> Arc<PendingOperation> {
        let (since, waiter) = (Instant::now(), Waiter::default());
        let pending = Arc::new(PendingOperation { spec, label, since, waiter });
        let mut all = self.0.lock().ignore_poison();
        if all.len() == all.capacity() {
            all.retain(|one| one.strong_count() > 0);
            // As many additions as there are entries pay for the next search.
            let kept = all.len();
            all.reserve(kept);
        }
        all.push(Arc::downgrade(&pending));
        pending
    }

    /// Returns them, the oldest first.
    pub(crate) fn all(&self) -> Vec<Arc<PendingOperation>> {
        self.0.lock().ignore_poison().iter().filter_map(Weak::upgrade).collect()
    }
}

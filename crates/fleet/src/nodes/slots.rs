//! Bounds the requests that use the tunnel at once. Callers without a role get only a part of the slots.

use std::sync::Arc;

use arsenal_core::principal::{Principal, Role};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// A number of slots.
pub(super) struct Slots {
    all: Arc<Semaphore>,
    /// A caller without a role needs one of these permits, too.
    for_outsiders: Arc<Semaphore>,
}

/// A slot that is taken until this value is dropped.
pub(super) struct Slot {
    _of_all: OwnedSemaphorePermit,
    _of_outsiders: Option<OwnedSemaphorePermit>,
}

impl Slots {
    pub(super) fn new(count: usize, count_for_outsiders: usize) -> Self {
        Self {
            all: Arc::new(Semaphore::new(count)),
            for_outsiders: Arc::new(Semaphore::new(count_for_outsiders)),
        }
    }

    /// Waits until a slot is free for a caller.
    pub(super) async fn take(&self, caller: &Principal) -> Slot {
        let acquire = async |permits: &Arc<Semaphore>| {
            Arc::clone(permits).acquire_owned().await.expect("the semaphore is never closed")
        };
        let is_outsider = caller.role() == Role::Nobody;
        let of_outsiders =
            if is_outsider { Some(acquire(&self.for_outsiders).await) } else { None };
        Slot { _of_all: acquire(&self.all).await, _of_outsiders: of_outsiders }
    }

    /// Takes a slot for a caller; `None` if none is free.
    pub(super) fn try_take(&self, caller: &Principal) -> Option<Slot> {
        let acquire = |permits: &Arc<Semaphore>| Arc::clone(permits).try_acquire_owned().ok();
        let is_outsider = caller.role() == Role::Nobody;
        let of_outsiders = if is_outsider { Some(acquire(&self.for_outsiders)?) } else { None };
        Some(Slot { _of_all: acquire(&self.all)?, _of_outsiders: of_outsiders })
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;

    use super::*;

    #[test]
    fn outsiders_leave_slots_for_operators() {
        let slots = Slots::new(2, 1);
        let [outsider, operator] = [Principal::nobody(), Principal::node()];
        let first = slots.take(&outsider).now_or_never().unwrap();
        assert!(
            slots.try_take(&outsider).is_none() && slots.take(&outsider).now_or_never().is_none()
        );
        let _second = slots.try_take(&operator).unwrap();
        assert!(slots.try_take(&operator).is_none());
        drop(first);
        assert!(slots.try_take(&outsider).is_some());
    }
}

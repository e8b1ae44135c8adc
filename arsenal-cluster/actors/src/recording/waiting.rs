//! For whose reply a handler waits, so that actors that wait for each other can be found.
//!
//! ractor does not tell what a handler waits for. But a handler that has just sent a call and then has to
//! wait, waits for the reply, as long as nothing wakes it up. The thread notes the last call since the
//! current handler was polled, and the record of the actor takes the note when the handler has to wait.

use std::{
    cell::Cell,
    pin::Pin,
    sync::{
        Arc, LazyLock,
        atomic::{AtomicU64, Ordering},
    },
    task::{Context, Poll},
};

use arsenal_core::process::{ProcessId, ProcessName};
use dashmap::DashMap;
use pin_project_lite::pin_project;

/// The receiver of a call, as a number: zero for none, an even number for an actor of this process, and an odd
/// number for a place in [`ELSEWHERE`].
type Callee = u64;

pub(super) const NOBODY: Callee = 0;

/// The recipients of running calls that name no actor of this process.
static ELSEWHERE: LazyLock<DashMap<u64, WaitsFor>> = LazyLock::new(DashMap::new);

static NEXT: AtomicU64 = AtomicU64::new(0);

thread_local! {
    static CALLED: Cell<Callee> = const { Cell::new(NOBODY) };
}

/// The receiver of a call that a handler waits for.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WaitsFor {
    /// An actor of this process, by its local number.
    Actor(u64),
    /// A process of any node.
    Process(ProcessId),
    /// Whoever has a name in a scope of the cluster.
    Name(Arc<str>, ProcessName),
}

/// Notes that a handler begins to run on this thread.
#[inline]
pub(crate) fn begin() {
    // The thread may be ending.
    let _noted = CALLED.try_with(|called| called.set(NOBODY));
}

/// Notes that the running handler sends a call to an actor of this process.
#[inline]
pub(crate) fn called(local: u64) {
    let _noted = CALLED.try_with(|called| called.set(callee_of(local)));
}

const fn callee_of(local: u64) -> Callee {
    (local + 1) << 1
}

/// Returns the receiver of the last call since the handler began to run.
#[inline]
pub(crate) fn last() -> Callee {
    CALLED.try_with(Cell::get).unwrap_or(NOBODY)
}

/// Returns who a noted number stands for.
pub(crate) fn who(callee: Callee) -> Option<WaitsFor> {
    if callee == NOBODY {
        return None;
    }
    if callee.is_multiple_of(2) {
        return Some(WaitsFor::Actor((callee >> 1) - 1));
    }
    ELSEWHERE.get(&callee).map(|recipient| recipient.clone())
}

pin_project! {
    /// A call whose recipient is noted whenever it has to wait.
    #[doc(hidden)]
    pub struct Calling<F> {
        #[pin]
        call: F,
        noted: Noted,
    }
}

/// A receiver. If it is a place in [`ELSEWHERE`], the place lasts until this is dropped.
struct Noted(Callee);

impl<F> Calling<F> {
    /// Notes the recipient for as long as the call runs.
    #[inline]
    pub fn new(recipient: WaitsFor, call: F) -> Self {
        let callee = match recipient {
            WaitsFor::Actor(local) => callee_of(local),
            WaitsFor::Process(_) | WaitsFor::Name(..) => note_elsewhere(recipient),
        };
        Self { call, noted: Noted(callee) }
    }
}

fn note_elsewhere(recipient: WaitsFor) -> Callee {
    let callee = NEXT.fetch_add(1, Ordering::Relaxed) << 1 | 1;
    ELSEWHERE.insert(callee, recipient);
    callee
}

impl<F: Future> Future for Calling<F> {
    type Output = F::Output;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<F::Output> {
        let this = self.project();
        let polled = this.call.poll(context);
        if polled.is_pending() {
            let _noted = CALLED.try_with(|called| called.set(this.noted.0));
        }
        polled
    }
}

impl Drop for Noted {
    #[inline]
    fn drop(&mut self) {
        if !self.0.is_multiple_of(2) {
            ELSEWHERE.remove(&self.0);
        }
    }
}

impl<F> std::fmt::Debug for Calling<F> {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Calling").finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use futures_util::{FutureExt as _, future::pending};

    use super::*;

    #[test]
    fn the_last_call_since_the_handler_began_is_known() {
        begin();
        assert_eq!(who(last()), None);
        called(0);
        assert_eq!(who(last()), Some(WaitsFor::Actor(0)));
        let bank = WaitsFor::Name("default".into(), "bank".parse().unwrap());
        let mut call = Box::pin(Calling::new(bank.clone(), pending::<()>()));
        assert!((&mut call).now_or_never().is_none());
        let callee = last();
        assert_eq!(who(callee), Some(bank));
        begin();
        assert!((&mut call).now_or_never().is_none());
        assert_eq!(last(), callee, "however often it is polled");
        drop(call);
        assert_eq!(who(callee), None);
    }
}

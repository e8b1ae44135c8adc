//! Polls a connection again at once if it has woken itself.
//!
//! hyper hands the body of a request over through a channel whose two ends are in the same task, so each request with a body
//! wakes its own task. tokio takes that for a task that yields: it queues the task, and wakes another thread to steal it. That
//! is a quarter of the cost of a small `POST`.

use std::{
    pin::Pin,
    sync::{
        Arc,
        atomic::{AtomicU8, Ordering},
    },
    task::{Context, Poll, Wake, Waker},
};

/// The states of a [`Relay`].
const FORWARDING: u8 = 0;
const POLLING: u8 = 1;
const WOKEN_WHILE_POLLING: u8 = 2;

/// A future that does not leave its first wake-up within a poll to the runtime. A second one goes there, so other tasks still
/// get their turn.
pub(super) struct PolledAgain<F> {
    future: F,
    /// The relay to the current task, and the same as a waker.
    relay: Option<(Arc<Relay>, Waker)>,
}

/// A waker that wakes a task, unless the task is polling and can be told instead.
struct Relay {
    state: AtomicU8,
    task: Waker,
}

impl<F> PolledAgain<F> {
    pub(super) const fn new(future: F) -> Self {
        Self { future, relay: None }
    }
}

impl<F: Future + Unpin> Future for PolledAgain<F> {
    type Output = F::Output;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<F::Output> {
        let Self { future, relay } = &mut *self;
        relay.take_if(|(relay, _)| !relay.task.will_wake(context.waker()));
        let (relay, waker) = relay.get_or_insert_with(|| {
            let relay =
                Arc::new(Relay { state: AtomicU8::new(FORWARDING), task: context.waker().clone() });
            (Arc::clone(&relay), relay.into())
        });
        let mut context = Context::from_waker(waker);
        relay.state.store(POLLING, Ordering::Release);
        let polled = Pin::new(&mut *future).poll(&mut context);
        let was_woken = relay.state.swap(FORWARDING, Ordering::AcqRel) == WOKEN_WHILE_POLLING;
        if was_woken && polled.is_pending() { Pin::new(future).poll(&mut context) } else { polled }
    }
}

impl Wake for Relay {
    fn wake(self: Arc<Self>) {
        self.wake_by_ref();
    }

    fn wake_by_ref(self: &Arc<Self>) {
        let note = |state| (state != FORWARDING).then_some(WOKEN_WHILE_POLLING);
        if self.state.try_update(Ordering::AcqRel, Ordering::Acquire, note).is_err() {
            self.task.wake_by_ref();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::future::poll_fn;

    use super::*;

    /// Counts how often a task is woken.
    #[derive(Default)]
    struct Task(AtomicU8);

    impl Wake for Task {
        fn wake(self: Arc<Self>) {
            self.0.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// Polls a future once that wakes itself in so many polls, and is woken from outside afterwards. Returns the number of
    /// its polls, and how often its task was woken before and after the wake-up from outside.
    fn counts_with_self_wakes(self_wakes: u8) -> [u8; 3] {
        let mut polls = 0;
        let mut kept_waker = None;
        let future = poll_fn(|context| {
            polls += 1;
            if polls <= self_wakes {
                context.waker().wake_by_ref();
            }
            kept_waker = Some(context.waker().clone());
            Poll::<()>::Pending
        });
        let task = Arc::new(Task::default());
        let waker = Waker::from(Arc::clone(&task));
        let polled = Pin::new(&mut PolledAgain::new(future)).poll(&mut Context::from_waker(&waker));
        assert!(polled.is_pending());
        let woken_before = task.0.load(Ordering::Relaxed);
        kept_waker.unwrap().wake();
        [polls, woken_before, task.0.load(Ordering::Relaxed)]
    }

    #[test]
    fn only_the_first_wake_up_within_a_poll_is_kept_from_the_runtime() {
        assert_eq!(counts_with_self_wakes(0), [1, 0, 1]);
        assert_eq!(counts_with_self_wakes(1), [2, 0, 1]);
        assert_eq!(counts_with_self_wakes(9), [2, 1, 2]);
    }
}

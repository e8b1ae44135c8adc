//! Starts the task of a future only when the future is woken.
//!
//! A message that arrives wakes its actor. If the task that waits for the reply became ready at the same time, tokio would wake a
//! second thread to share the two. Started by the reply instead, that task follows the actor on its thread.

use std::{
    sync::{Arc, Mutex},
    task::{Context, Wake, Waker},
};

use arsenal_core::locks::IgnorePoison as _;
use futures_util::future::BoxFuture;
use tokio::runtime::Handle;

/// The waker of a future that has no task yet. Whatever the future waits for keeps it alive.
struct Starter {
    stage: Mutex<Stage>,
    runtime: Handle,
}

enum Stage {
    /// The first poll has not returned.
    Polling,
    Waiting(BoxFuture<'static, ()>),
    Woken,
}

/// Polls a future once. If it has to wait, it goes on in a task of the current runtime once it is woken, which must happen
/// at some time, as by a timeout.
pub(super) fn poll_or_defer(mut future: BoxFuture<'static, ()>) {
    let starter =
        Arc::new(Starter { stage: Mutex::new(Stage::Polling), runtime: Handle::current() });
    let waker = Waker::from(Arc::clone(&starter));
    if future.as_mut().poll(&mut Context::from_waker(&waker)).is_ready() {
        return;
    }
    let mut stage = starter.stage.lock().ignore_poison();
    if matches!(*stage, Stage::Polling) {
        *stage = Stage::Waiting(future);
    } else {
        drop(stage);
        starter.runtime.spawn(future);
    }
}

impl Wake for Starter {
    fn wake(self: Arc<Self>) {
        self.wake_by_ref();
    }

    fn wake_by_ref(self: &Arc<Self>) {
        let stage = std::mem::replace(&mut *self.stage.lock().ignore_poison(), Stage::Woken);
        if let Stage::Waiting(future) = stage {
            self.runtime.spawn(future);
        }
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;
    use tokio::sync::oneshot;

    use super::*;

    #[tokio::test]
    async fn a_future_has_a_task_only_once_it_is_woken() {
        let tasks = || Handle::current().metrics().num_alive_tasks();
        let (wake, woken) = oneshot::channel();
        let (finish, finished) = oneshot::channel();
        poll_or_defer(async { finish.send(woken.await).unwrap() }.boxed());
        assert_eq!(tasks(), 0);
        wake.send(7).unwrap();
        assert_eq!(tasks(), 1);
        assert_eq!(finished.await, Ok(Ok(7)));
    }

    #[tokio::test]
    async fn a_wake_up_during_the_first_poll_is_not_lost() {
        let (finish, finished) = oneshot::channel();
        let mut finish = Some(finish);
        let mut is_first_poll = true;
        let future = std::future::poll_fn(move |context| {
            if std::mem::take(&mut is_first_poll) {
                context.waker().wake_by_ref();
                return std::task::Poll::Pending;
            }
            finish.take().unwrap().send(()).unwrap();
            std::task::Poll::Ready(())
        });
        poll_or_defer(future.boxed());
        assert_eq!(finished.await, Ok(()));
    }
}

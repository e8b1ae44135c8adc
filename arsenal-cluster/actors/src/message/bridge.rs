//! Converts the reply of a call between its type and its bytes.
//!
//! A reply port is one end of a channel, so somebody has to wait at the other end and convert what arrives. ractor starts a task
//! for that. Where Arsenal sends or receives the message, it waits for the reply anyway, and polls the [`Bridge`] itself.

use std::{
    cell::Cell,
    fmt,
    pin::Pin,
    sync::Arc,
    task::{Context, Poll},
    time::Duration,
};

use futures_util::{FutureExt as _, future::BoxFuture};
use ractor::{RpcReplyPort, concurrency::oneshot};
use tokio::{
    runtime::Handle,
    time::{Instant, timeout_at},
};

use crate::trace::ReplyWatch;

thread_local! {
    /// The place for a bridge, within [`Bridge::taken_from`].
    static WANTED: Cell<Option<Bridge>> = const { Cell::new(None) };
}

/// A future that passes on the reply of one call, if there is one. If it is dropped before, a task takes over, so that the port
/// stays open for its whole time: many handlers fail if they cannot reply.
#[doc(hidden)]
#[derive(Default)]
pub struct Bridge {
    conversion: Option<BoxFuture<'static, ()>>,
    /// The end of the time of the port.
    deadline: Option<Instant>,
}

impl Bridge {
    /// Runs `work`, which encodes or decodes a message, and returns its result and the bridge of its reply.
    pub fn taken_from<T>(work: impl FnOnce() -> T) -> (T, Self) {
        /// Puts back the place of an enclosing call, also if a conversion panics.
        struct RestoreOnDrop(Option<Bridge>);
        impl Drop for RestoreOnDrop {
            fn drop(&mut self) {
                drop(WANTED.replace(self.0.take()));
            }
        }
        let _restore = RestoreOnDrop(WANTED.replace(Some(Self::default())));
        let result = work();
        (result, WANTED.take().unwrap_or_default())
    }
}

impl Future for Bridge {
    type Output = ();

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<()> {
        // Out of its place meanwhile, so that a conversion that has panicked is not polled again.
        let Some(mut conversion) = self.conversion.take() else { return Poll::Ready(()) };
        let polled = conversion.as_mut().poll(context);
        if polled.is_pending() {
            self.conversion = Some(conversion);
        }
        polled
    }
}

impl Drop for Bridge {
    fn drop(&mut self) {
        let Some(conversion) = self.conversion.take() else { return };
        // Without a runtime, no actor is left to reply.
        let Ok(runtime) = Handle::try_current() else { return };
        match self.deadline {
            Some(deadline) => {
                drop(runtime.spawn(async move { drop(timeout_at(deadline, conversion).await) }));
            }
            None => drop(runtime.spawn(conversion)),
        }
    }
}

impl fmt::Debug for Bridge {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Bridge").field("deadline", &self.deadline).finish_non_exhaustive()
    }
}

/// Returns a port that converts its reply and forwards it to `port`. The bridge between the two ends when the reply is sent,
/// when the port is dropped without a reply, or when the timeout of the port expires.
pub(super) fn bridge<T, R>(
    port: RpcReplyPort<T>,
    convert: fn(R) -> Option<T>,
    watch: Option<Arc<ReplyWatch>>,
) -> RpcReplyPort<R>
where
    T: Send + 'static,
    R: Send + 'static,
{
    let (near, reply) = oneshot::<R>();
    let limit = port.get_timeout();
    let conversion = async move {
        if let Some(converted) = reply.await.ok().and_then(convert) {
            if let Some(watch) = watch {
                watch.replied();
            }
            // The caller may have given up.
            drop(port.send(converted));
        }
    };
    hand_over(conversion.boxed(), limit);
    match limit {
        Some(limit) => (near, limit).into(),
        None => near.into(),
    }
}

/// Leaves a conversion to whoever has asked for it, or else to a task.
fn hand_over(conversion: BoxFuture<'static, ()>, limit: Option<Duration>) {
    let deadline = limit.and_then(|limit| Instant::now().checked_add(limit));
    let bridge = Bridge { conversion: Some(conversion), deadline };
    if WANTED.take().is_some() {
        WANTED.set(Some(bridge));
    }
}

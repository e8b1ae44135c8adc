//! Keeps `ractor_cluster` from announcing an actor to the other nodes.
//!
//! For each actor whose messages are serializable, `ractor_cluster` starts a proxy actor on every other node. Only process
//! groups need these proxies, and with them each node would pay for the entities of all nodes. ractor asks the message
//! type once, when it creates an actor, so a derived type answers no at that moment.

use std::{cell::Cell, future::poll_fn, pin::pin};

thread_local! {
    static IS_ANNOUNCED: Cell<bool> = const { Cell::new(true) };
}

/// Implements the derived `Message::serializable`.
#[doc(hidden)]
#[inline]
pub fn is_serializable() -> bool {
    IS_ANNOUNCED.get()
}

/// Runs the spawn of an instrumented actor, which ractor creates in the first poll.
pub(crate) async fn announced_if<F: Future>(is_announced: bool, spawn: F) -> F::Output {
    let mut spawn = pin!(spawn);
    IS_ANNOUNCED.set(is_announced);
    poll_fn(|context| {
        let polled = spawn.as_mut().poll(context);
        // The spawn may have failed before the start of the actor.
        actor_created();
        polled
    })
    .await
}

/// Restores the true answer, before any code of the new actor runs.
#[inline]
pub(crate) fn actor_created() {
    IS_ANNOUNCED.set(true);
}

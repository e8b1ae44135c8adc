//! The time at which a message was sent, on its way from the subscriber of `tracing` to the handler.

use std::{cell::Cell, sync::OnceLock};

/// Set once the program has asked for waiting times. The error says why there are none.
pub(crate) static ASKED: OnceLock<Result<(), &'static str>> = OnceLock::new();

thread_local! {
    /// The tick in which the message was sent whose span this thread is in.
    static SENT_AT: Cell<Option<u32>> = const { Cell::new(None) };
}

/// Notes that this thread enters the span of a message that was sent in this tick, or that it leaves one.
#[inline]
pub(crate) fn set(tick: Option<u32>) {
    SENT_AT.set(tick);
}

/// Returns the tick in which the message was sent whose handler is polled for the first time.
pub(super) fn take() -> Option<u32> {
    SENT_AT.take()
}

/// Returns what keeps the messages of a program that has asked for waiting times from having them.
pub(crate) fn obstacle() -> Option<&'static str> {
    ASKED.get().map(|asked| {
        asked.err().unwrap_or(
            "Their messages carry no span: waiting times need ractor's feature `message_span_propogation`.",
        )
    })
}

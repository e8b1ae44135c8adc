//! The server's hold on a connection that a handler has taken over, for example as a WebSocket.
//!
//! The handler owns the stream then. The server still counts the connection until the handler drops it, and can cut it.

use std::{
    io,
    sync::{
        Mutex,
        atomic::{AtomicBool, Ordering},
    },
    task::Context,
    time::Duration,
};

use arsenal_core::{http::Closing, locks::IgnorePoison as _};
use futures_util::task::AtomicWaker;
use tokio::{sync::Notify, time::sleep};

/// Time for a handler to send its last messages, after it was asked to close its connection.
const GOODBYE_MAX: Duration = Duration::from_secs(2);

/// The state that the server and the stream of a connection share, in case the connection is upgraded.
#[derive(Debug, Default)]
pub(super) struct Upgrade {
    has_happened: AtomicBool,
    /// The signal after which the connection is cut, if its route has one.
    closing: Mutex<Option<Closing>>,
    is_cut: AtomicBool,
    /// Wakes a handler that waits for the peer, when the connection is cut.
    reader: AtomicWaker,
    /// The same for a handler that waits for room to write, which may be another task.
    writer: AtomicWaker,
    stream_dropped: Notify,
}

/// Guard: the connection is cut when this value is dropped, also if the server ends first.
struct Hold<'a>(&'a Upgrade);

impl Upgrade {
    /// Records that a response switches the protocol.
    pub(super) fn begin(&self, closing: Option<Closing>) {
        *self.closing.lock().ignore_poison() = closing;
        self.has_happened.store(true, Ordering::SeqCst);
    }

    /// Waits until the handler has dropped the connection, or its time is up. Returns at once if there was no upgrade.
    pub(super) async fn ended(&self) {
        if !self.has_happened.load(Ordering::SeqCst) {
            return;
        }
        let _hold = Hold(self);
        let Some(closing) = self.closing.lock().ignore_poison().take() else {
            return self.stream_dropped.notified().await;
        };
        let time_is_up = async {
            closing.requested().await;
            sleep(GOODBYE_MAX).await;
        };
        tokio::select! {
            () = self.stream_dropped.notified() => {}
            () = time_is_up => {}
        }
    }

    /// Fails if the connection was cut. Otherwise the task is woken when that happens.
    #[inline]
    pub(super) fn check_read(&self, context: &Context<'_>) -> io::Result<()> {
        if !self.has_happened.load(Ordering::Relaxed) {
            return Ok(());
        }
        self.reader.register(context.waker());
        self.check_write()
    }

    /// As [`Self::check_read`], for a write that has to wait.
    pub(super) fn check_waiting_write(&self, context: &Context<'_>) -> io::Result<()> {
        self.writer.register(context.waker());
        self.check_write()
    }

    /// Fails if the connection was cut.
    #[inline]
    pub(super) fn check_write(&self) -> io::Result<()> {
        if self.is_cut.load(Ordering::SeqCst) {
            return Err(io::ErrorKind::ConnectionAborted.into());
        }
        Ok(())
    }

    /// Records that the stream was dropped.
    pub(super) fn end(&self) {
        self.stream_dropped.notify_one();
    }
}

impl Drop for Hold<'_> {
    fn drop(&mut self) {
        self.0.is_cut.store(true, Ordering::SeqCst);
        self.0.reader.wake();
        self.0.writer.wake();
    }
}

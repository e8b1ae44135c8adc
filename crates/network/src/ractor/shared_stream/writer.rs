//! Writes the frames and the messages of a session to one connection, several at a time if there
//! are many.
//!
//! Whoever has something to send writes it itself, if nobody else is writing: a caller that waits
//! for each reply would otherwise wait for a task, too. While there are many senders, a task writes
//! for all of them, because each write is a system call. While the connection is lent, that task is a
//! *helper* on the runtime of the senders, so that they wake no other thread.

use std::{
    future::poll_fn,
    io, mem,
    pin::Pin,
    sync::{
        Arc, Mutex, MutexGuard,
        atomic::{AtomicBool, Ordering},
    },
    task::{Context, Poll, Waker, ready},
};

use arsenal_core::locks::IgnorePoison as _;
use futures_util::FutureExt as _;
use ractor_cluster::BoxWrite;
use tokio::{
    io::AsyncWrite,
    runtime::Handle,
    task::{AbortHandle, yield_now},
    time::Instant,
};

use super::{super::outbox::BUSY_BELOW, FRAME, MESSAGE_HEAD_BYTES};
use crate::SendError;

/// The number of waiting bytes above which the session waits. Frames are limited by the endpoint,
/// which knows what the peer has read.
const SESSION_BYTES_MAX: usize = 1 << 20;

/// The size up to which an empty buffer is kept.
const KEPT_BYTES_MAX: usize = 256 << 10;

/// The writing half of a connection.
pub(in super::super) struct Writer(Mutex<State>);

#[derive(Default)]
struct State {
    /// The socket; `None` while a task writes to it, and after the end.
    socket: Option<Socket>,
    /// The bytes that no task has begun to write.
    waiting: Vec<u8>,
    last_frame: Option<Instant>,
    /// The task that writes, while it has nothing to do.
    idle_task: Option<Waker>,
    task: Option<AbortHandle>,
    helper: Helper,
    /// True if the last read brought a single frame, and nothing was sent since. Calls then take turns with their replies,
    /// however quickly, and no frame would find another one to wait for.
    has_read_single: Arc<AtomicBool>,
    /// The session, while too many bytes wait.
    session: Option<Waker>,
    is_closed: bool,
}

/// The task that writes for the senders of a lent connection.
#[derive(Default)]
enum Helper {
    #[default]
    Absent,
    Idle(Waker),
    /// It is about to write.
    Called,
}

/// The socket, and the bytes that are being written.
struct Socket {
    half: BoxWrite,
    bytes: Vec<u8>,
    written: usize,
    is_flushed: bool,
}

impl Socket {
    /// Writes everything. An encrypted connection has a buffer of its own, which is emptied, too.
    fn poll_write_out(&mut self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        while let Some(rest) = self.bytes.get(self.written..).filter(|rest| !rest.is_empty()) {
            let written = ready!(Pin::new(&mut self.half).poll_write(cx, rest))?;
            if written == 0 {
                return Poll::Ready(Err(io::ErrorKind::WriteZero.into()));
            }
            self.written += written;
        }
        ready!(Pin::new(&mut self.half).poll_flush(cx))?;
        self.is_flushed = true;
        Poll::Ready(Ok(()))
    }

    /// Takes the bytes to be written next. The buffers are exchanged, so that both are used again.
    fn take(&mut self, waiting: &mut Vec<u8>) {
        self.bytes.clear();
        if self.bytes.capacity() > KEPT_BYTES_MAX {
            self.bytes = Vec::new();
        }
        mem::swap(&mut self.bytes, waiting);
        (self.written, self.is_flushed) = (0, false);
    }
}

impl State {
    /// Takes the socket if there is something to write, and no task is writing.
    fn take_work(&mut self) -> Option<Socket> {
        let mut socket = if self.has_work() { self.socket.take()? } else { return None };
        if socket.is_flushed {
            socket.take(&mut self.waiting);
            if let Some(session) = self.session.take() {
                session.wake();
            }
        }
        Some(socket)
    }

    /// Returns true if there is something to write, and no task is writing. A task that writes
    /// checks for more before it stops.
    fn has_work(&self) -> bool {
        self.socket.as_ref().is_some_and(|socket| !socket.is_flushed || !self.waiting.is_empty())
    }

    /// Records that a frame is sent now. Returns true if others are likely to follow at once.
    fn note_frame(&mut self) -> bool {
        let now = Instant::now();
        let is_busy = self.last_frame.replace(now).is_some_and(|last| now - last < BUSY_BELOW);
        let is_in_turn = self.has_read_single.swap(false, Ordering::Relaxed);
        is_busy && !is_in_turn
    }

    /// Ends the connection. Nothing more is written.
    fn close(&mut self) {
        self.is_closed = true;
        (self.socket, self.waiting) = (None, Vec::new());
        if let Some(task) = self.task.take() {
            task.abort();
        }
        if let Some(session) = self.session.take() {
            session.wake();
        }
    }
}

impl Writer {
    pub(super) fn start(
        half: BoxWrite,
        has_read_single: Arc<AtomicBool>,
        runtime: &Handle,
    ) -> Arc<Self> {
        let socket = Socket { half, bytes: Vec::new(), written: 0, is_flushed: true };
        let writer = Arc::new(Self(Mutex::new(State {
            socket: Some(socket),
            has_read_single,
            ..State::default()
        })));
        let task = runtime.spawn(Arc::clone(&writer).keep_writing().boxed());
        writer.state().task = Some(task.abort_handle());
        writer
    }

    /// Sends a frame. While there are many, it waits for others, unless `is_urgent`.
    pub(in super::super) fn send(&self, frame: &[u8], is_urgent: bool) -> Result<(), SendError> {
        let Ok(length) = u32::try_from(frame.len()) else { return Err(SendError::TooLarge) };
        let mut state = self.state();
        if state.is_closed {
            return Err(SendError::NoPath);
        }
        let writes_now = !state.note_frame() || is_urgent;
        state.waiting.push(FRAME);
        state.waiting.extend_from_slice(&length.to_le_bytes());
        state.waiting.extend_from_slice(frame);
        if writes_now || matches!(state.helper, Helper::Absent) {
            self.write(state, writes_now);
        } else if let Helper::Idle(helper) = mem::replace(&mut state.helper, Helper::Called) {
            drop(state);
            helper.wake();
        }
        Ok(())
    }

    /// Writes what waits, as far as the socket takes it, and leaves the rest to the task.
    pub(super) fn flush(&self) {
        self.write(self.state(), true);
    }

    /// Works as the helper, until the future is dropped or the helper is dismissed.
    pub(super) async fn help(&self) {
        struct DismissOnDrop<'a>(&'a Writer);
        impl Drop for DismissOnDrop<'_> {
            fn drop(&mut self) {
                self.0.dismiss_helper();
            }
        }
        let _dismiss = DismissOnDrop(self);
        self.state().helper = Helper::Called;
        loop {
            // Whoever can run now adds its frames first.
            yield_now().await;
            let mut has_written = false;
            let is_wanted = poll_fn(|cx| {
                let mut state = self.state();
                match &state.helper {
                    Helper::Absent => return Poll::Ready(false),
                    Helper::Called if has_written => return Poll::Ready(true),
                    Helper::Idle(_) => return Poll::Pending,
                    Helper::Called => state.helper = Helper::Idle(cx.waker().clone()),
                }
                has_written = true;
                self.write(state, true);
                Poll::Pending
            });
            if !is_wanted.await {
                return;
            }
        }
    }

    /// Leaves all writing to the own task again.
    pub(super) fn dismiss_helper(&self) {
        let mut state = self.state();
        state.helper = Helper::Absent;
        self.write(state, true);
    }

    /// Returns true if the connection has ended.
    pub(in super::super) fn is_closed(&self) -> bool {
        self.state().is_closed
    }

    /// Ends the connection. What waits is written first, as far as the socket takes it at once: it
    /// may be the last replies of a node that stops.
    pub(in super::super) fn close(&self) {
        self.write(self.state(), true);
        self.state().close();
    }

    /// Sends complete messages of the session.
    fn send_messages(&self, messages: &[u8]) {
        let mut state = self.state();
        state.waiting.extend_from_slice(messages);
        self.write(state, true);
    }

    /// Writes what waits, as far as the socket takes it, and leaves the rest to the task, or all.
    fn write<'a>(&'a self, mut state: MutexGuard<'a, State>, writes_now: bool) {
        if writes_now && let Some(mut socket) = state.take_work() {
            drop(state);
            // If the socket is full, the task asks it again, and is told when it has room.
            let written = socket.poll_write_out(&mut Context::from_waker(Waker::noop()));
            state = self.give_back(socket, &written);
        }
        let task = if state.has_work() { state.idle_task.take() } else { None };
        drop(state);
        if let Some(task) = task {
            task.wake();
        }
    }

    fn give_back(&self, socket: Socket, written: &Poll<io::Result<()>>) -> MutexGuard<'_, State> {
        let mut state = self.state();
        if matches!(written, Poll::Ready(Err(_))) {
            // The reading half gets the error of the connection, too, and ends the session.
            state.close();
        } else if !state.is_closed {
            state.socket = Some(socket);
        }
        state
    }

    async fn keep_writing(self: Arc<Self>) {
        while poll_fn(|cx| self.poll_work(cx)).await {
            // Whoever can run now adds its frames first.
            yield_now().await;
            while let Some(mut socket) = { self.state().take_work() } {
                let written = poll_fn(|cx| socket.poll_write_out(cx)).await;
                drop(self.give_back(socket, &Poll::Ready(written)));
            }
        }
    }

    /// Waits until there is something to write, and no task is writing. Returns false after the
    /// end.
    fn poll_work(&self, cx: &Context<'_>) -> Poll<bool> {
        let mut state = self.state();
        if state.has_work() || state.is_closed {
            return Poll::Ready(!state.is_closed);
        }
        state.idle_task = Some(cx.waker().clone());
        Poll::Pending
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().ignore_poison()
    }
}

/// The writing half as the session sees it. The connection ends with it.
pub(super) struct SessionWriter {
    writer: Arc<Writer>,
    /// The beginning of a message whose end was not written yet.
    unfinished: Vec<u8>,
}

impl SessionWriter {
    pub(super) const fn new(writer: Arc<Writer>) -> Self {
        Self { writer, unfinished: Vec::new() }
    }
}

/// Returns the length of the complete messages at the start of these bytes.
fn complete(bytes: &[u8]) -> usize {
    let mut end = 0;
    while let Some((head, rest)) =
        bytes.get(end..).and_then(<[u8]>::split_first_chunk::<MESSAGE_HEAD_BYTES>)
        && let Ok(length) = usize::try_from(u64::from_be_bytes(*head))
        && length <= rest.len()
    {
        end += MESSAGE_HEAD_BYTES + length;
    }
    end
}

impl AsyncWrite for SessionWriter {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        {
            let mut state = self.writer.state();
            if state.is_closed {
                return Poll::Ready(Err(io::ErrorKind::BrokenPipe.into()));
            }
            if state.waiting.len() > SESSION_BYTES_MAX {
                state.session = Some(cx.waker().clone());
                return Poll::Pending;
            }
        }
        if self.unfinished.is_empty() {
            let (messages, rest) = bytes.split_at(complete(bytes));
            self.writer.send_messages(messages);
            self.unfinished.extend_from_slice(rest);
        } else {
            self.unfinished.extend_from_slice(bytes);
            let end = complete(&self.unfinished);
            let rest = self.unfinished.split_off(end);
            let messages = mem::replace(&mut self.unfinished, rest);
            self.writer.send_messages(&messages);
        }
        Poll::Ready(Ok(bytes.len()))
    }

    fn poll_flush(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.writer.close();
        Poll::Ready(Ok(()))
    }
}

impl Drop for SessionWriter {
    fn drop(&mut self) {
        self.writer.close();
    }
}

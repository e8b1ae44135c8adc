//! A connection with timeouts for slow clients.
//!
//! hyper limits neither the time to receive a request head once it has begun, nor the time to send a response: a client
//! that stops reading would keep its connection open forever. It can limit the idle time, but starts a timer for each
//! request to do so. Here one timer serves all requests of a connection.

use std::{
    io,
    pin::Pin,
    sync::{
        Arc,
        atomic::{AtomicU32, Ordering},
    },
    task::{Context, Poll, ready},
    time::Duration,
};

use tokio::{
    io::{AsyncRead, AsyncWrite, ReadBuf},
    sync::watch,
    time::{Instant, Sleep, sleep},
};

use super::{large_head, upgrade::Upgrade};
use crate::stall::STALL_MAX;

/// Maximum time to receive a request head, from its first byte or from the start of the connection.
pub const HEAD_MAX: Duration = Duration::from_secs(10);

/// The size up to which the head and the body of a response are joined. To copy so few bytes costs less than the longer way
/// of a vectored write through the kernel.
const JOINED_BYTES_MAX: usize = 2 << 10;

/// A counter of the starts and ends of the requests on a connection. It is even between requests, and odd during a
/// request. Clones share the counter.
#[derive(Clone, Debug, Default)]
pub(super) struct Phase(Arc<AtomicU32>);

impl Phase {
    /// Records the start or end of a request. After an upgrade of the connection, its last request
    /// never ends.
    pub(super) fn advance(&self) {
        self.0.fetch_add(1, Ordering::Relaxed);
    }

    /// Returns true if there was no request yet.
    pub(super) fn is_first(&self) -> bool {
        self.count() == 0
    }

    /// Returns true if no request is being answered.
    pub(super) fn is_idle(&self) -> bool {
        self.count().is_multiple_of(2)
    }

    fn count(&self) -> u32 {
        self.0.load(Ordering::Relaxed)
    }
}

/// A connection that fails if the peer stops reading, stays idle for too long, or does not complete a request head in time.
#[derive(Debug)]
pub(super) struct TimedStream<T> {
    transport: T,
    phase: Phase,
    /// The count of the phase to which `head` belongs.
    head_phase: u32,
    head: HeadProgress,
    idle_max: Duration,
    /// The time of the last write, or of the start of the connection.
    written_at: Instant,
    /// Ends no later than `idle_max` after `written_at`. Only then it is set again.
    idle_timer: Pin<Box<Sleep>>,
    /// Room for a response that is written in one piece.
    joined: Vec<u8>,
    /// Timer that runs while a write is pending.
    stall_timer: Option<Pin<Box<Sleep>>>,
    /// Timer that runs while a flush is pending. With TLS, the end of a response waits there, and not in a write.
    flush_timer: Option<Pin<Box<Sleep>>>,
    pub(super) upgrade: Arc<Upgrade>,
    /// The unsent rest of the response to a head that was too large.
    refusal: Option<Vec<u8>>,
    /// Marks the connection as open, even after an upgrade to a WebSocket.
    _open: watch::Receiver<()>,
}

/// The progress in receiving the head of the next request.
#[derive(Debug)]
enum HeadProgress {
    /// No byte of the head has arrived, and only the idle timeout applies.
    NotStarted,
    /// The head has begun. No timer exists yet, because most heads arrive in one read.
    Started,
    /// The rest of the head is missing, and the timeout is running.
    Waiting(Pin<Box<Sleep>>),
}

impl<T> TimedStream<T> {
    /// Wraps a connection. The server counts the connection as open as long as the stream holds `open`.
    pub(super) fn new(
        transport: T,
        phase: Phase,
        idle_max: Duration,
        open: watch::Receiver<()>,
    ) -> Self {
        // A new connection must send its first request head in time.
        Self {
            transport,
            phase,
            head_phase: 0,
            head: HeadProgress::Started,
            idle_max,
            written_at: Instant::now(),
            idle_timer: Box::pin(sleep(idle_max)),
            joined: Vec::new(),
            stall_timer: None,
            flush_timer: None,
            upgrade: Arc::default(),
            refusal: None,
            _open: open,
        }
    }

    /// Detects a new phase. Bytes from before the last response are not part of the next head.
    fn reset_head_in_new_phase(&mut self) {
        let phase = self.phase.count();
        if phase != self.head_phase {
            self.head_phase = phase;
            self.head = HeadProgress::NotStarted;
        }
    }

    /// Fails if a started request head takes too long.
    fn poll_head_timeout(&mut self, context: &mut Context<'_>) -> Poll<io::Error> {
        if matches!(self.head, HeadProgress::Started) {
            self.head = HeadProgress::Waiting(Box::pin(sleep(HEAD_MAX)));
        }
        let HeadProgress::Waiting(timer) = &mut self.head else { return Poll::Pending };
        ready!(timer.as_mut().poll(context));
        let text = "timed out reading the request head";
        Poll::Ready(io::Error::new(io::ErrorKind::TimedOut, text))
    }

    /// Fails if no request has begun for too long after the last response.
    fn poll_idle_timeout(&mut self, context: &mut Context<'_>) -> Poll<io::Error> {
        loop {
            ready!(self.idle_timer.as_mut().poll(context));
            // A response that still waits for its reader has a timeout of its own.
            let is_writing = self.stall_timer.is_some() || self.flush_timer.is_some();
            let idle_for = if is_writing { Duration::ZERO } else { self.written_at.elapsed() };
            let time_left = self.idle_max.saturating_sub(idle_for);
            if time_left.is_zero() {
                let text = "the connection was idle for too long";
                return Poll::Ready(io::Error::new(io::ErrorKind::TimedOut, text));
            }
            self.idle_timer.set(sleep(time_left));
        }
    }

    /// Returns true if hyper writes these bytes to refuse a head for its size. No request has begun
    /// since the head did, so they are not part of a body.
    fn is_refusal(&self, bytes: &[u8]) -> bool {
        large_head::begins_refusal(bytes)
            && !matches!(self.head, HeadProgress::NotStarted)
            && self.head_phase == self.phase.count()
    }

    /// Returns the result of a write, or an error if the write has been pending for too long.
    fn fail_if_stalled(
        &mut self,
        context: &mut Context<'_>,
        written: Poll<io::Result<usize>>,
    ) -> Poll<io::Result<usize>> {
        if written.is_ready() {
            self.written_at = Instant::now();
            self.stall_timer = None;
            self.flush_timer = None;
            return written;
        }
        self.upgrade.check_waiting_write(context)?;
        poll_stall(&mut self.stall_timer, context).map(Err)
    }

    /// As [`Self::fail_if_stalled`], for a flush.
    fn fail_if_flush_stalled(
        &mut self,
        context: &mut Context<'_>,
        flushed: Poll<io::Result<()>>,
    ) -> Poll<io::Result<()>> {
        if flushed.is_ready() {
            if self.flush_timer.take().is_some() {
                self.written_at = Instant::now();
            }
            return flushed;
        }
        self.upgrade.check_waiting_write(context)?;
        poll_stall(&mut self.flush_timer, context).map(Err)
    }
}

/// Starts the timer unless it runs, and returns an error when it ends.
fn poll_stall(timer: &mut Option<Pin<Box<Sleep>>>, context: &mut Context<'_>) -> Poll<io::Error> {
    let timer = timer.get_or_insert_with(|| Box::pin(sleep(STALL_MAX)));
    ready!(timer.as_mut().poll(context));
    Poll::Ready(io::Error::new(io::ErrorKind::TimedOut, "the peer does not read"))
}

impl<T> Drop for TimedStream<T> {
    fn drop(&mut self) {
        self.upgrade.end();
    }
}

impl<T: AsyncRead + Unpin> AsyncRead for TimedStream<T> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        self.upgrade.check_read(context)?;
        let before = buffer.filled().len();
        let read = Pin::new(&mut self.transport).poll_read(context, buffer);
        if self.phase.is_idle() {
            self.reset_head_in_new_phase();
            if read.is_pending() {
                if let Poll::Ready(error) = self.poll_idle_timeout(context) {
                    return Poll::Ready(Err(error));
                }
                return self.poll_head_timeout(context).map(Err);
            }
            if buffer.filled().len() > before && matches!(self.head, HeadProgress::NotStarted) {
                self.head = HeadProgress::Started;
            }
        }
        read
    }
}

impl<T: AsyncRead + AsyncWrite + Unpin> AsyncWrite for TimedStream<T> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.upgrade.check_write()?;
        if self.is_refusal(bytes) {
            // hyper believes that its response is written. The next flush sends the replacement.
            self.refusal = Some(large_head::refusal_bytes());
            return Poll::Ready(Ok(bytes.len()));
        }
        let written = Pin::new(&mut self.transport).poll_write(context, bytes);
        self.fail_if_stalled(context, written)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        self.upgrade.check_write()?;
        if let Some(first) = slices.first().filter(|first| self.is_refusal(first)) {
            return self.poll_write(context, first);
        }
        let this = &mut *self;
        let transport = Pin::new(&mut this.transport);
        let bytes: usize = slices.iter().map(|slice| slice.len()).sum();
        let written = if bytes <= JOINED_BYTES_MAX {
            this.joined.clear();
            for slice in slices {
                this.joined.extend_from_slice(slice);
            }
            transport.poll_write(context, &this.joined)
        } else {
            transport.poll_write_vectored(context, slices)
        };
        this.fail_if_stalled(context, written)
    }

    fn is_write_vectored(&self) -> bool {
        self.transport.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let this = &mut *self;
        while let Some(unsent) = this.refusal.as_ref().filter(|unsent| !unsent.is_empty()) {
            let written = Pin::new(&mut this.transport).poll_write(context, unsent);
            let count = ready!(this.fail_if_stalled(context, written))?;
            if count == 0 {
                return Poll::Ready(Err(io::ErrorKind::WriteZero.into()));
            }
            if let Some(unsent) = &mut this.refusal {
                unsent.drain(..count);
            }
        }
        let flushed = Pin::new(&mut this.transport).poll_flush(context);
        ready!(this.fail_if_flush_stalled(context, flushed))?;
        // The timer may have ended during the request. hyper does not always read again after a response, but it flushes.
        if this.phase.is_idle()
            && let Poll::Ready(error) = this.poll_idle_timeout(context)
        {
            return Poll::Ready(Err(error));
        }
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let closed = Pin::new(&mut self.transport).poll_shutdown(context);
        ready!(self.fail_if_flush_stalled(context, closed))?;
        // A socket that is closed with unread bytes is reset, and the client may lose the refusal. So the rest of
        // the request is discarded, until the client closes or the timeout of the head ends.
        while self.refusal.is_some() && self.poll_head_timeout(context).is_pending() {
            let mut bytes = [0; 4096];
            let mut discarded = ReadBuf::new(&mut bytes);
            ready!(Pin::new(&mut self.transport).poll_read(context, &mut discarded))?;
            if discarded.filled().is_empty() {
                break;
            }
        }
        Poll::Ready(Ok(()))
    }
}

#[cfg(test)]
mod tests {
    use hyper::service::service_fn;
    use hyper_util::rt::TokioIo;
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, BufWriter, duplex, split};

    use super::*;

    const IDLE_MAX: Duration = Duration::from_secs(600);

    #[tokio::test(start_paused = true)]
    async fn the_idle_time_counts_from_the_end_of_the_last_response() {
        let (own, mut peer) = duplex(1024);
        let phase = Phase::default();
        let idle_max = STALL_MAX / 4;
        let stream = TimedStream::new(own, phase.clone(), idle_max, watch::channel(()).1);
        let (mut reader, mut writer) = split(stream);
        // The response has a known size, so its request has ended before it is written.
        phase.advance();
        phase.advance();
        let read_slowly = async {
            for _ in 0..4 {
                sleep(STALL_MAX / 2).await;
                peer.read_exact(&mut [0; 1024]).await.unwrap();
            }
        };
        let respond = async {
            writer.write_all(&[0; 4096]).await.unwrap();
            Instant::now()
        };
        let wait_for_request = async {
            let error = reader.read(&mut [0; 64]).await.unwrap_err();
            assert_eq!(error.kind(), io::ErrorKind::TimedOut);
            Instant::now()
        };
        let ((), written_at, closed_at) = tokio::join!(read_slowly, respond, wait_for_request);
        assert_eq!(closed_at - written_at, idle_max);
    }

    #[tokio::test(start_paused = true)]
    async fn a_connection_is_closed_after_a_request_that_has_outlasted_the_idle_time() {
        let (own, mut peer) = duplex(1024);
        let phase = Phase::default();
        let stream = TimedStream::new(own, phase.clone(), IDLE_MAX, watch::channel(()).1);
        let answer_slowly = service_fn(|_request| async {
            phase.advance();
            sleep(IDLE_MAX * 2).await;
            phase.advance();
            io::Result::Ok(axum::response::Response::new(String::from("late")))
        });
        let mut protocol = hyper::server::conn::http1::Builder::new();
        protocol.header_read_timeout(None);
        peer.write_all(b"GET / HTTP/1.1\r\n\r\n").await.unwrap();
        let start = Instant::now();
        let serving = protocol.serve_connection(TokioIo::new(stream), answer_slowly);
        let ended = tokio::time::timeout(IDLE_MAX * 9, serving).await;
        assert!(ended.is_ok(), "the connection is still open");
        assert_eq!(start.elapsed(), IDLE_MAX * 3);
        let mut response = String::new();
        peer.read_to_string(&mut response).await.unwrap();
        assert!(response.ends_with("late"), "{response}");
    }

    #[tokio::test(start_paused = true)]
    async fn a_write_fails_if_the_peer_stops_reading() {
        let (own, silent) = duplex(1024);
        let mut stream = TimedStream::new(own, Phase::default(), IDLE_MAX, watch::channel(()).1);
        let start = Instant::now();
        let error = stream.write_all(&[0; 8192]).await.unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::TimedOut);
        assert!(start.elapsed() >= STALL_MAX);
        drop(silent);
    }

    #[tokio::test(start_paused = true)]
    async fn a_flush_fails_if_the_peer_stops_reading() {
        let (own, silent) = duplex(1024);
        // TLS takes bytes into a buffer in the same way.
        let buffered = BufWriter::new(own);
        let mut stream =
            TimedStream::new(buffered, Phase::default(), IDLE_MAX, watch::channel(()).1);
        stream.write_all(&[0; 4096]).await.unwrap();
        let flushed = tokio::time::timeout(STALL_MAX * 2, stream.flush()).await;
        assert_eq!(flushed.unwrap().unwrap_err().kind(), io::ErrorKind::TimedOut);
        drop(silent);
    }

    #[tokio::test(start_paused = true)]
    async fn a_peer_that_keeps_reading_may_take_long() {
        let (own, mut slow) = duplex(1024);
        let mut stream = TimedStream::new(own, Phase::default(), IDLE_MAX, watch::channel(()).1);
        let reading = async {
            for _ in 0..8 {
                sleep(STALL_MAX / 2).await;
                slow.read_exact(&mut [0; 1024]).await.unwrap();
            }
        };
        let (written, ()) = tokio::join!(stream.write_all(&[0; 8192]), reading);
        written.unwrap();
    }

    #[tokio::test(start_paused = true)]
    async fn only_a_head_that_has_begun_times_out() {
        let (own, mut peer) = duplex(1024);
        let phase = Phase::default();
        let mut stream = TimedStream::new(own, phase.clone(), IDLE_MAX, watch::channel(()).1);
        let mut read = async || {
            let start = Instant::now();
            let read = tokio::time::timeout(HEAD_MAX * 9, stream.read(&mut [0; 64])).await;
            (read, start.elapsed())
        };
        peer.write_all(b"GET / HTTP/1.1\r\n\r\n").await.unwrap();
        assert_eq!(read().await.0.unwrap().unwrap(), 18);
        phase.advance();
        assert!(read().await.0.is_err(), "a response may take long");
        phase.advance();
        assert!(read().await.0.is_err(), "the next request may come late");
        peer.write_all(b"GET").await.unwrap();
        assert_eq!(read().await.0.unwrap().unwrap(), 3);
        let (late, took) = read().await;
        assert_eq!(late.unwrap().unwrap_err().kind(), io::ErrorKind::TimedOut);
        assert!((HEAD_MAX..HEAD_MAX * 2).contains(&took), "{took:?}");
    }
}

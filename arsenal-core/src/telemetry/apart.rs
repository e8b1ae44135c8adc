//! Writes the log lines of mutating requests on a separate thread: a subscriber formats each line,
//! which takes as long as a third of the request.

use std::{
    borrow::Cow,
    sync::{
        Arc, OnceLock,
        atomic::{AtomicU64, AtomicUsize, Ordering},
        mpsc::{Receiver, Sender, channel},
    },
    thread,
    time::Duration,
};

use tracing::{Dispatch, dispatcher};

use super::{TraceContext, change::TARGET, on_demand};
use crate::request_id::RequestId;

/// Maximum number of waiting lines. If the log is blocked, further lines are dropped and counted.
const WAITING_MAX: usize = 10_000;

/// Number of waiting lines. The channel itself has no limit: one with a limit would take the memory
/// for all lines from the beginning.
static WAITING: AtomicUsize = AtomicUsize::new(0);

/// Pause between two batches, so that threads that answer requests in the meantime need not wake
/// this thread.
const PAUSE: Duration = Duration::from_millis(5);

/// Number of lines that were dropped since the last report.
static DROPPED: AtomicU64 = AtomicU64::new(0);

/// The content of a line.
pub(super) struct Line {
    pub(super) message: &'static str,
    pub(super) operation: &'static str,
    pub(super) path: String,
    pub(super) by: Arc<str>,
    pub(super) outcome: Cow<'static, str>,
    pub(super) request_id: RequestId,
    pub(super) trace: TraceContext,
}

/// Work for the thread. A line is written with the subscriber of the thread that answered the
/// request; `None` for that of the program.
enum Work {
    Write(Option<Dispatch>, Line),
    Finish(Sender<()>),
}

impl Line {
    pub(super) fn write_apart(self) {
        let Some(thread) = writer() else { return self.write() };
        // While a thread has a subscriber of its own, spans cannot be created on demand.
        let is_of_program = on_demand::is_supported();
        let subscriber = (!is_of_program).then(|| dispatcher::get_default(Clone::clone));
        let is_full = WAITING.fetch_add(1, Ordering::Relaxed) >= WAITING_MAX;
        if is_full || thread.send(Work::Write(subscriber, self)).is_err() {
            WAITING.fetch_sub(1, Ordering::Relaxed);
            DROPPED.fetch_add(1, Ordering::Relaxed);
        }
    }

    fn write(self) {
        let Self { message, operation, path, by, outcome, request_id, trace } = self;
        tracing::info!(
            target: TARGET,
            parent: None,
            operation,
            path,
            by = &*by,
            outcome = &*outcome,
            request_id = request_id.as_str(),
            traceparent = %trace,
            "{message}"
        );
    }
}

/// Waits until all finished mutating requests are logged, at most `patience`. Call this at the end
/// of a program.
pub fn finish_log(patience: Duration) {
    let (done, finished) = channel();
    if let Some(thread) = writer()
        && thread.send(Work::Finish(done)).is_ok()
    {
        _ = finished.recv_timeout(patience);
    }
}

/// Returns the channel to the thread. There is one thread per process, because the log belongs to
/// the process.
fn writer() -> Option<&'static Sender<Work>> {
    static WRITER: OnceLock<Option<Sender<Work>>> = OnceLock::new();
    let start = || {
        let (lines, waiting) = channel();
        let thread = thread::Builder::new().name(String::from("log of changes"));
        thread.spawn(move || write_all(&waiting)).ok().map(|_detached| lines)
    };
    WRITER.get_or_init(start).as_ref()
}

#[expect(clippy::disallowed_methods, reason = "a thread of its own, in no runtime")]
fn write_all(waiting: &Receiver<Work>) {
    while let Ok(first) = waiting.recv() {
        for work in std::iter::once(first).chain(waiting.try_iter()) {
            match work {
                Work::Write(subscriber, line) => {
                    WAITING.fetch_sub(1, Ordering::Relaxed);
                    let write = || {
                        line.write();
                        tell_dropped();
                    };
                    match subscriber {
                        Some(subscriber) => dispatcher::with_default(&subscriber, write),
                        None => write(),
                    }
                }
                Work::Finish(done) => _ = done.send(()),
            }
        }
        thread::sleep(PAUSE);
    }
}

fn tell_dropped() {
    let lines = DROPPED.swap(0, Ordering::Relaxed);
    if lines > 0 {
        tracing::warn!(target: TARGET, parent: None, lines, "log is too slow: mutating requests were not logged");
    }
}

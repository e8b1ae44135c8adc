//! Lends a connection to the runtime of the program, for as long as that runtime keeps up with it.
//!
//! A thread of its own reads the connections, so that heartbeats are answered however busy a node is. But each call then wakes
//! two threads in each direction. So while a connection carries many calls, a task of the program's runtime reads it: the
//! *borrower*. The first thread looks at that task every [`LOOK_EVERY`], and takes the connection back if the task has not run
//! since the last look. That covers a runtime that is blocked as well as a connection that has fallen silent, and no frame waits
//! for longer than two looks.

use std::{
    future::poll_fn,
    io,
    pin::{Pin, pin},
    sync::{
        Arc, Mutex, MutexGuard, Weak,
        atomic::{AtomicBool, Ordering},
    },
    task::{Context, Poll, Waker},
    time::Duration,
};

use arsenal_core::locks::IgnorePoison as _;
use futures_util::{FutureExt as _, future::select};
use tokio::{
    io::{AsyncRead, ReadBuf},
    runtime::Handle,
    task::JoinSet,
    time::sleep,
};

use super::{Frames, reader::Reader, writer::Writer};

/// The interval at which a lent connection is looked at.
const LOOK_EVERY: Duration = Duration::from_millis(10);

/// The number of looks after which a loan ends, unless it was asked for again.
const LOOKS_PER_REQUEST: u8 = 12;

/// The reader of a connection, which the session and the borrower share.
pub(super) struct Inlet {
    /// Locked while frames are delivered, so the sink must not ask for it.
    reader: Mutex<Reader>,
    loan: Mutex<LoanState>,
    /// Set whenever the borrower runs.
    has_run: AtomicBool,
}

#[derive(Default)]
struct LoanState {
    stage: Stage,
    /// The session, while it waits.
    session: Option<Waker>,
    /// The looks until the loan ends.
    looks_left: u8,
    /// True while a task watches over a loan. There is at most one.
    is_watched: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Stage {
    /// The session reads.
    #[default]
    Home,
    /// The session reads until the borrower first runs. So a runtime that is blocked gets no connection.
    Offered,
    /// The borrower reads.
    Lent,
}

/// The reading half as the session sees it. It is the only owner of the reader, so the connection ends with it.
pub(super) struct SessionReader(pub(super) Arc<Inlet>);

impl Inlet {
    pub(super) fn new(reader: Reader) -> Arc<Self> {
        Arc::new(Self {
            reader: Mutex::new(reader),
            loan: Mutex::default(),
            has_run: AtomicBool::new(false),
        })
    }

    /// Reads as the borrower, until the loan is over.
    fn poll_borrowed(&self, cx: &mut Context<'_>) -> Poll<()> {
        // The stage is read under this lock. Otherwise the socket could move here just after the session has taken it back.
        let mut reader = self.reader.lock().ignore_poison();
        {
            let mut loan = self.loan();
            if loan.stage == Stage::Home {
                return Poll::Ready(());
            }
            loan.stage = Stage::Lent;
        }
        self.has_run.store(true, Ordering::Relaxed);
        let polled = reader.poll_frames(cx);
        drop(reader);
        if polled.is_ready() {
            self.take_back();
        }
        polled
    }

    /// Returns true if the loan may go on until the next look.
    fn look(&self) -> bool {
        let has_run = self.has_run.swap(false, Ordering::Relaxed);
        let mut loan = self.loan();
        loan.looks_left = loan.looks_left.saturating_sub(1);
        has_run && loan.looks_left > 0 && loan.stage == Stage::Lent
    }

    /// Lets the session read again.
    fn take_back(&self) {
        let mut loan = self.loan();
        loan.stage = Stage::Home;
        let session = loan.session.take();
        drop(loan);
        if let Some(session) = session {
            session.wake();
        }
    }

    fn loan(&self) -> MutexGuard<'_, LoanState> {
        self.loan.lock().ignore_poison()
    }
}

impl AsyncRead for SessionReader {
    fn poll_read(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        out: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let Self(inlet) = &*self;
        let mut reader = inlet.reader.lock().ignore_poison();
        {
            let mut loan = inlet.loan();
            loan.session = Some(cx.waker().clone());
            if loan.stage == Stage::Lent {
                return Poll::Pending;
            }
        }
        Pin::new(&mut *reader).poll_read(cx, out)
    }
}

impl Frames {
    /// Offers the connection to the runtime `borrower`, or prolongs its loan. `home` watches over the loan.
    pub(in super::super) fn lend(&self, borrower: &Handle, home: &Handle) {
        let Some(inlet) = self.inlet.upgrade() else { return };
        {
            let mut loan = inlet.loan();
            loan.looks_left = LOOKS_PER_REQUEST;
            if std::mem::replace(&mut loan.is_watched, true) {
                return;
            }
            loan.stage = Stage::Offered;
        }
        let watching =
            watch_loan(Weak::clone(&self.inlet), Arc::clone(&self.writer), borrower.clone());
        home.spawn(watching.boxed());
    }
}

/// Runs one loan from its offer to its end.
async fn watch_loan(inlet: Weak<Inlet>, writer: Arc<Writer>, borrower: Handle) {
    // The tasks of the borrower end with this set.
    let mut tasks = JoinSet::new();
    tasks.spawn_on(borrow(Weak::clone(&inlet), Arc::clone(&writer)).boxed(), &borrower);
    loop {
        sleep(LOOK_EVERY).await;
        let Some(inlet) = inlet.upgrade() else { break };
        if !inlet.look() {
            inlet.take_back();
            writer.dismiss_helper();
            inlet.loan().is_watched = false;
            break;
        }
        // The borrower may have lost its thread just before it would have written.
        writer.flush();
    }
}

/// Reads the connection, and writes the frames that the tasks of this runtime send together.
async fn borrow(inlet: Weak<Inlet>, writer: Arc<Writer>) {
    let reading =
        poll_fn(|cx| inlet.upgrade().map_or(Poll::Ready(()), |inlet| inlet.poll_borrowed(cx)));
    select(reading, pin!(writer.help())).await;
}

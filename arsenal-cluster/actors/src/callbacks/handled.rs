//! Handling of one message: counted, measured, and accounted for even if the handler panics or is
//! killed.

use std::{
    fmt::Display,
    mem::ManuallyDrop,
    pin::Pin,
    task::{Context, Poll, Waker, ready},
    thread,
    time::Duration,
};

use arsenal_core::profiling::{Label, note_thread};
use pin_project_lite::pin_project;
use tokio::time::Instant;

use super::Failure;
use crate::{
    recording::{Arrival, Flag, Held, Record, TracedMessage, waiting},
    trace::{Carried, Handling, Inside},
};

/// A message with the other arguments of its handler.
pub(crate) trait Given: Sized {
    /// Answers the requests for the state of the actor.
    fn show_state(&mut self, record: &Record);

    /// Returns the message if the actor may still handle it.
    fn screened(self, record: &Record, carried: Option<&Carried>) -> Option<Self>;
}

pin_project! {
    /// The future of a handler.
    ///
    /// Kept small, because ractor moves it several times before polling it. Data that most messages
    /// do not need is behind a pointer. The handler is polled in exactly one place, so that the
    /// compiler can inline it into ractor's loop as if there were no wrapper.
    pub(crate) struct Handled<'a, F, P> {
        // None while the message is held back.
        #[pin]
        handler: Option<F>,
        // Declared before `special`, and so dropped first: a panic must be recorded before traces
        // learn of the end.
        running: Running<'a>,
        special: Special<'a, P>,
    }
}

/// The state of a handler that has not ended. If this is dropped early, the handler was killed or
/// panicked.
struct Running<'a> {
    record: &'a Record,
    is_measured: bool,
    has_waited: bool,
    is_unfinished: bool,
}

/// Data that most messages do not need, and that is therefore behind a pointer.
struct Special<'a, P>(ManuallyDrop<Option<Box<Steps<'a, P>>>>);

/// Data of a message that is held back, traced or probed.
struct Steps<'a, P> {
    /// The work that precedes the handler.
    preparation: Option<Pin<Box<P>>>,
    traced: Option<Handling<'a>>,
    /// The waker for this poll, if a profiler has asked where the handler waits.
    probe: Option<Waker>,
}

/// A handler that is ready to run.
pub(crate) struct Prepared<'a, F> {
    handler: F,
    running: Running<'a>,
    traced: Option<Handling<'a>>,
}

/// Passes the message that ractor has just unboxed to its handler.
#[expect(clippy::inline_always, reason = "what is spared for each message counts")]
#[inline(always)]
pub(crate) fn handled<G: Given, F>(
    record: &Record,
    arrival: Arrival,
    given: G,
    handle: impl FnOnce(G) -> F,
) -> Handled<'_, F, impl Future<Output = Option<Prepared<'_, F>>>> {
    if !record.is_plain() || arrival.has_context || arrival.is_abandoned {
        // Only a pointer comes back from the cold function: a whole future would be copied for plain messages, too.
        let special = special(record, arrival, given, handle);
        return Handled { handler: None, running: Running::not_yet(record), special };
    }
    let running = Running::begin(record, arrival);
    // Created in its final place, which avoids a copy of the message.
    Handled { handler: Some(handle(given)), running, special: Special::NONE }
}

/// Returns a handler that leaves the record alone, in the type of [`handled`].
#[inline]
pub(crate) fn unrecorded<F, P>(record: &Record, handler: F) -> Handled<'_, F, P> {
    Handled { handler: Some(handler), running: Running::not_yet(record), special: Special::NONE }
}

/// Returns the steps of a message that is held back or traced.
#[cold]
#[inline(never)]
fn special<G: Given, F>(
    record: &Record,
    arrival: Arrival,
    given: G,
    handle: impl FnOnce(G) -> F,
) -> Special<'_, impl Future<Output = Option<Prepared<'_, F>>>> {
    let carried = arrival.take_context();
    let preparation = Some(Box::pin(prepared(record, arrival, carried, given, handle)));
    Special(ManuallyDrop::new(Some(Box::new(Steps { preparation, traced: None, probe: None }))))
}

/// Waits until a pause is over, and checks that the actor may still act. Then begins to trace. Returns `None` if the message is dropped.
async fn prepared<G: Given, F>(
    record: &Record,
    arrival: Arrival,
    carried: Option<Box<Carried>>,
    mut given: G,
    handle: impl FnOnce(G) -> F,
) -> Option<Prepared<'_, F>> {
    if record.is(Flag::Paused) && record.hold(|| given.show_state(record)).await == Held::Dropped {
        return None;
    }
    if record.is(Flag::Disturbed) && record.suffer().await == Held::Dropped {
        // It no longer waits, although no handler gets it.
        Running::begin(record, arrival).end(None);
        return None;
    }
    let given =
        if record.is(Flag::Screened) { given.screened(record, carried.as_deref())? } else { given };
    let payload = carried.as_ref().and_then(|carried| carried.payload.clone());
    let traced = Handling::begin(record, arrival, carried);
    let running = Running::begin(record, arrival);
    if let Some(traced) = &traced {
        record.keep_traced(TracedMessage { trace: traced.trace_id(), payload });
    }
    if arrival.is_abandoned {
        record.note_abandoned(arrival.variant);
    }
    // A handler may begin its work before it is polled.
    let inside = traced.as_ref().map(Handling::enter);
    let handler = handle(given);
    drop(inside);
    Some(Prepared { handler, running, traced })
}

impl<'a, F, P> Future for Handled<'a, F, P>
where
    F: Future<Output = Result<(), Failure>>,
    P: Future<Output = Option<Prepared<'a, F>>>,
{
    type Output = F::Output;

    #[expect(clippy::inline_always, reason = "what is spared for each message counts")]
    #[inline(always)]
    fn poll(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<F::Output> {
        let mut this = self.project();
        let running = this.running;
        let (inside, waker) = if running.has_waited || this.special.0.is_some() {
            if !ready!(this.special.prepare(this.handler.as_mut(), running, cx)) {
                return Poll::Ready(Ok(()));
            }
            this.special.enter(cx.waker())
        } else {
            (None, cx.waker())
        };
        let handler = this.handler.as_pin_mut().expect("polled after completion");
        waiting::begin();
        let began = running.is_measured.then(|| running.measures());
        // Without a guard, which would cost more. ractor polls a handler from no other labelled code.
        running.record.label_of_handler().set();
        let polled = handler.poll(&mut Context::from_waker(waker));
        Label::NONE.set();
        let took = began.map(|began| began.elapsed());
        drop(inside);
        // Created separately in each case: a copy of the whole value would wait until its parts are
        // written.
        match polled {
            Poll::Ready(Ok(())) => {
                running.end(took);
                this.special.ended(None);
                Poll::Ready(Ok(()))
            }
            Poll::Ready(Err(error)) => {
                if running.is_unfinished {
                    running.record.failed(&error);
                }
                running.end(took);
                this.special.ended(Some(&error));
                Poll::Ready(Err(error))
            }
            Poll::Pending => {
                running.waits(took, cx.waker(), this.special.end_probe());
                Poll::Pending
            }
        }
    }
}

impl<'a, P> Special<'a, P> {
    const NONE: Self = Self(ManuallyDrop::new(None));

    /// Does what precedes a poll, unless it is the first of a plain message. Returns false if the message is dropped.
    #[inline(never)]
    fn prepare<F>(
        &mut self,
        mut place: Pin<&mut Option<F>>,
        running: &mut Running<'a>,
        cx: &mut Context<'_>,
    ) -> Poll<bool>
    where
        P: Future<Output = Option<Prepared<'a, F>>>,
    {
        if running.has_waited {
            #[cfg(feature = "ractor")]
            if running.record.is(Flag::Screened) && !running.record.may_resume() {
                return Poll::Ready(false);
            }
            running.record.resumes();
            if running.record.is(Flag::Probed) {
                self.begin_probe(running.record, cx.waker());
            }
        } else if let Some(steps) = &mut *self.0
            && let Some(preparation) = &mut steps.preparation
        {
            let prepared = ready!(preparation.as_mut().poll(cx));
            steps.preparation = None;
            let Some(prepared) = prepared else { return Poll::Ready(false) };
            place.set(Some(prepared.handler));
            *running = prepared.running;
            steps.traced = prepared.traced;
        }
        Poll::Ready(true)
    }

    /// Enters the trace of the message, if it has one, and returns the waker for this poll.
    #[inline]
    fn enter<'w>(&'w self, task: &'w Waker) -> (Option<Inside>, &'w Waker) {
        let Some(steps) = &*self.0 else { return (None, task) };
        (steps.traced.as_ref().map(Handling::enter), steps.probe.as_ref().unwrap_or(task))
    }

    #[cold]
    #[inline(never)]
    fn begin_probe(&mut self, record: &Record, task: &Waker) {
        let nothing = || Box::new(Steps { preparation: None, traced: None, probe: None });
        self.0.get_or_insert_with(nothing).probe = record.take_probe(task);
    }

    /// Drops the waker of a probe, which delivers its answer. Returns true if there was one.
    #[inline]
    fn end_probe(&mut self) -> bool {
        self.0.as_mut().is_some_and(|steps| steps.probe.take().is_some())
    }

    #[inline]
    pub(crate) fn ended(&mut self, error: Option<&dyn Display>) {
        if let Some(traced) = self.0.as_mut().and_then(|steps| steps.traced.as_mut()) {
            traced.ended(error);
        }
    }
}

impl<P> Drop for Special<'_, P> {
    /// Does what the default drop would do, but keeps that code out of the way if there is nothing
    /// to drop.
    #[inline]
    fn drop(&mut self) {
        #[cold]
        #[inline(never)]
        fn done<T>(steps: &mut Option<T>) {
            *steps = None;
        }
        if self.0.is_some() {
            done(&mut self.0);
        }
    }
}

impl<'a> Running<'a> {
    /// Records that a message was taken from the mailbox.
    #[inline]
    fn begin(record: &'a Record, arrival: Arrival) -> Self {
        let is_measured = record.taken(arrival);
        Self { record, is_measured, has_waited: false, is_unfinished: true }
    }

    #[inline]
    fn not_yet(record: &'a Record) -> Self {
        Self { record, is_measured: false, has_waited: false, is_unfinished: false }
    }

    /// Returns the start of a poll that is measured.
    #[cold]
    fn measures(&self) -> Instant {
        note_thread();
        if !self.has_waited {
            self.record.note_stamp();
        }
        Instant::now()
    }

    #[inline]
    fn end(&mut self, took: Option<Duration>) {
        if self.is_unfinished {
            self.is_unfinished = false;
            if self.is_measured || self.has_waited {
                self.record.note_return();
            }
            self.record.ended(self.is_measured, self.has_waited, took);
        }
    }

    #[cold]
    fn broken_off(&mut self) {
        if thread::panicking() {
            Label::NONE.set();
        }
        self.record.ended(self.is_measured, self.has_waited, None);
        self.record.note_panic();
    }

    fn waits(&mut self, took: Option<Duration>, task: &Waker, was_probed: bool) {
        if !self.is_unfinished {
            return;
        }
        if !self.record.is(Flag::HasTask) {
            self.record.set_task(task);
        }
        let mut is_woken_by_arsenal = was_probed;
        if self.has_waited && !was_probed {
            is_woken_by_arsenal = self.record.note_wake_up();
        }
        self.record.waits_for(waiting::last(), is_woken_by_arsenal);
        if !self.has_waited || took.is_some() {
            self.record.waits(!self.has_waited, took);
            self.has_waited = true;
        }
    }
}

impl Drop for Running<'_> {
    #[inline]
    fn drop(&mut self) {
        if self.is_unfinished {
            self.broken_off();
        }
    }
}

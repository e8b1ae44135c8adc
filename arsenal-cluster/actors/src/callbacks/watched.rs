//! A callback other than `handle`: for how long it runs, and why it fails.

use std::{
    pin::Pin,
    task::{Context, Poll, Waker},
    thread,
};

use pin_project_lite::pin_project;

use super::Failure;
use crate::recording::{
    Callback, End, Flag, Record,
    panics::{self, Panicked, shortened},
    waiting,
};

pin_project! {
    /// The future of a callback.
    pub(crate) struct Watched<'a, F> {
        #[pin]
        work: F,
        running: Option<Running<'a>>,
    }
}

/// A callback that has not ended. If this is dropped early, the actor was killed or panicked.
struct Running<'a> {
    record: &'a Record,
    callback: Callback,
    has_waited: bool,
}

/// Runs a callback of the actor with this record, or of one without.
pub(crate) fn watched<F>(record: Option<&Record>, callback: Callback, work: F) -> Watched<'_, F> {
    let running = record.map(|record| {
        record.begin_callback(callback);
        Running { record, callback, has_waited: false }
    });
    Watched { work, running }
}

impl<T, F: Future<Output = Result<T, Failure>>> Future for Watched<'_, F> {
    type Output = F::Output;

    fn poll(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<F::Output> {
        let this = self.project();
        let running = this.running.as_ref();
        let _labelled = running.map(|running| running.record.label_of(running.callback).enter());
        let probe = running.and_then(|running| running.resumes(cx.waker()));
        let waker = probe.as_ref().unwrap_or_else(|| cx.waker());
        let polled = this.work.poll(&mut Context::from_waker(waker));
        match &polled {
            Poll::Pending => {
                if let Some(running) = this.running {
                    running.waits(cx.waker(), probe.is_some());
                }
            }
            Poll::Ready(outcome) => {
                if let Some(running) = this.running.take() {
                    running.ends(outcome.as_ref().err());
                }
            }
        }
        polled
    }
}

impl Running<'_> {
    /// Records a poll. Returns the waker of a probe, if there is one.
    fn resumes(&self, task: &Waker) -> Option<Waker> {
        waiting::begin();
        if !self.has_waited {
            return None;
        }
        self.record.resumes();
        self.record.is(Flag::Probed).then(|| self.record.take_probe(task))?
    }

    fn waits(&mut self, task: &Waker, was_probed: bool) {
        self.record.waits_for(waiting::last(), was_probed);
        if !self.has_waited {
            self.record.set_task(task);
            self.record.waits(true, None);
            self.has_waited = true;
        }
    }

    fn ends(self, error: Option<&Failure>) {
        match error {
            Some(error) => self.record.failed(error),
            None if self.callback == Callback::PostStop => self.record.ends(End::Stopped),
            None => {}
        }
    }
}

impl Drop for Running<'_> {
    fn drop(&mut self) {
        if self.has_waited {
            self.record.forget_task();
        }
        self.record.end_callback();
        self.record.note_panic();
    }
}

impl Record {
    pub(super) fn failed(&self, error: &Failure) {
        self.ends(End::Failed { error: shortened(&error.to_string()), location: None });
    }

    /// Records a panic, if there is one. Must be called when a future is dropped before its end,
    /// which happens by a panic or because the actor was killed.
    pub(super) fn note_panic(&self) {
        if thread::panicking() {
            let Panicked { message, location } = panics::last();
            self.ends(End::Failed { error: format!("panicked: {message}"), location });
        }
    }
}

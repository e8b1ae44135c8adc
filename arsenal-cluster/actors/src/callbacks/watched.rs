//! A callback other than `handle`: for how long it runs, and why it fails.

use std::{
    pin::Pin,
    task::{Context, Poll},
    thread,
};

use pin_project_lite::pin_project;

use super::Failure;
use crate::recording::{
    Callback, End, Record,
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
        if let Some(running) = this.running {
            running.resumes();
        }
        let polled = this.work.poll(cx);
        match &polled {
            Poll::Pending => this.running.iter_mut().for_each(Running::waits),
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
    fn resumes(&self) {
        waiting::begin();
        if self.has_waited {
            self.record.resumes();
        }
    }

    fn waits(&mut self) {
        self.record.waits_for(waiting::last());
        if !self.has_waited {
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

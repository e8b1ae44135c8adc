//! Wraps a callback other than `handle`, and records for how long the callback runs and why it fails.

use std::{
    pin::Pin,
    task::{Context, Poll, Waker},
    thread,
};

use arsenal_core::secret::text_without_known_secrets;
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
        running: Option<RunningCallback<'a>>,
    }
}

/// A callback that has not ended. If this value is dropped before the end, the actor was killed or has
/// panicked.
struct RunningCallback<'a> {
    record: &'a Record,
    callback: Callback,
    /// True once a poll of the callback has returned `Pending`.
    has_waited: bool,
}

/// Wraps the future of a callback. Without a record, the future only runs.
pub(crate) fn watched<F>(record: Option<&Record>, callback: Callback, work: F) -> Watched<'_, F> {
    let running = record.map(|record| {
        record.begin_callback(callback);
        RunningCallback { record, callback, has_waited: false }
    });
    Watched { work, running }
}

impl<T, F: Future<Output = Result<T, Failure>>> Future for Watched<'_, F> {
    type Output = F::Output;

    fn poll(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<F::Output> {
        let this = self.project();
        let running = this.running.as_ref();
        let _labelled = running.map(|running| running.record.label_of(running.callback).enter());
        // If a profiler has asked where the callback waits, this poll gets the profiler's waker, which finds that out.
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

impl RunningCallback<'_> {
    /// Records the beginning of a poll. Returns the waker of a profiler's probe, if a probe is due.
    fn resumes(&self, task: &Waker) -> Option<Waker> {
        waiting::begin();
        if !self.has_waited {
            return None;
        }
        self.record.resumes();
        if self.record.is(Flag::Probed) { self.record.take_probe(task) } else { None }
    }

    /// Records that a poll has returned `Pending`, and whose reply the callback waits for.
    fn waits(&mut self, task: &Waker, was_probed: bool) {
        let mut is_woken_by_arsenal = was_probed;
        if self.has_waited && !was_probed {
            is_woken_by_arsenal = self.record.note_wake_up();
        }
        self.record.waits_for(waiting::last(), is_woken_by_arsenal);
        if !self.has_waited {
            self.record.set_task(task);
            self.record.waits(true, None);
            self.has_waited = true;
        }
    }

    /// Records the result of the callback. An error ends the actor, and so does the end of `post_stop`.
    fn ends(self, error: Option<&Failure>) {
        self.record.note_return();
        match error {
            Some(error) => self.record.failed(error),
            None if self.callback == Callback::PostStop => self.record.ends(End::Stopped),
            None => {}
        }
    }
}

impl Drop for RunningCallback<'_> {
    fn drop(&mut self) {
        if self.has_waited {
            self.record.forget_task();
        }
        self.record.end_callback();
        self.record.note_panic();
    }
}

impl Record {
    /// Records that a callback or a handler has returned an error.
    pub(crate) fn failed(&self, error: &Failure) {
        self.ends(End::Failed {
            error: shortened(&text_without_known_secrets(&error.to_string())),
            location: None,
        });
    }

    /// Records a panic, if there is one. Must be called when a future is dropped before its end,
    /// which happens by a panic or because the actor was killed.
    pub(super) fn note_panic(&self) {
        if thread::panicking() {
            let Panicked { message, location } = panics::last();
            let message = text_without_known_secrets(&message);
            self.ends(End::Failed { error: format!("panicked: {message}"), location });
        }
    }
}

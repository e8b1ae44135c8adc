//! Records the reason of an actor's failure: a returned error or a panic.

use std::thread;

use ractor::ActorProcessingErr;

use crate::recording::{
    End, Record,
    panics::{self, Panicked, shortened},
};

/// Records why an actor fails outside its message handler: during its start, its end, or a
/// supervision event.
pub(super) async fn watched<T>(
    record: &Record,
    work: impl Future<Output = Result<T, ActorProcessingErr>>,
) -> Result<T, ActorProcessingErr> {
    struct Noted<'a>(&'a Record);
    impl Drop for Noted<'_> {
        fn drop(&mut self) {
            self.0.note_panic();
        }
    }
    let noted = Noted(record);
    let outcome = work.await;
    drop(noted);
    outcome.inspect_err(|error| record.failed(error))
}

impl Record {
    pub(super) fn failed(&self, error: &ActorProcessingErr) {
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

//! What the function of a background task gets, and what it may return.

use std::{error::Error, sync::Arc, time::Duration};

use arsenal_core::{
    context::{NodeContext, NodeParts},
    error::OperationError,
    limits::TIMEOUT_DEFAULT,
};
use tokio::{sync::watch, time::timeout};

/// The argument of a background task, with the states of the program and the signal to stop: see `Program::task`.
#[derive(Clone, Debug)]
pub struct Task {
    name: &'static str,
    /// Has the states. Its deadline has long passed, so it is not handed out.
    context: NodeContext,
    stop_requested: watch::Receiver<bool>,
}

impl Task {
    pub(super) fn new(
        name: &'static str,
        node: &Arc<NodeParts>,
        stop_requested: watch::Receiver<bool>,
    ) -> Self {
        Self { name, context: node.own_context(Duration::ZERO), stop_requested }
    }

    /// Returns the name that the task has in the log and in the metrics.
    pub const fn name(&self) -> &'static str {
        self.name
    }

    /// Returns a state or the settings of the program, as an argument `#[state]` gets them.
    ///
    /// # Errors
    ///
    /// `internal` if the program has no state of this type.
    pub fn state<T: Send + Sync + 'static>(&self) -> Result<&T, OperationError> {
        self.context.state()
    }

    /// Returns a context in which the program itself calls operations. Its deadline is that of a request which begins now, so
    /// take a new one for each piece of work.
    pub fn context(&self) -> NodeContext {
        self.context.parts().own_context(TIMEOUT_DEFAULT)
    }

    /// Resolves when the task should end.
    pub async fn stopped(&self) {
        // An error means that the program has gone.
        drop(self.stop_requested.clone().wait_for(|is_requested| *is_requested).await);
    }

    /// Returns true if the task should end.
    pub fn is_stopped(&self) -> bool {
        *self.stop_requested.borrow() || self.stop_requested.has_changed().is_err()
    }

    /// Waits for this time and returns true, or returns false as soon as the task should end. So periodic work is
    /// `while task.pause(period).await { … }`.
    pub async fn pause(&self, duration: Duration) -> bool {
        timeout(duration, self.stopped()).await.is_err()
    }
}

/// The value with which a background task ends: `()`, or a `Result<(), E>`.
#[diagnostic::on_unimplemented(
    message = "a task cannot end with `{Self}`",
    note = "return `()`, or `Result<(), E>` with an error type; an endless loop should end with `Task::stopped`"
)]
pub trait TaskOutcome {
    /// Returns the error, if the task has failed.
    #[doc(hidden)]
    fn into_result(self) -> Result<(), Box<dyn Error + Send + Sync>>;
}

impl TaskOutcome for () {
    fn into_result(self) -> Result<(), Box<dyn Error + Send + Sync>> {
        Ok(())
    }
}

impl<E: Into<Box<dyn Error + Send + Sync>>> TaskOutcome for Result<(), E> {
    fn into_result(self) -> Result<(), Box<dyn Error + Send + Sync>> {
        self.map_err(Into::into)
    }
}

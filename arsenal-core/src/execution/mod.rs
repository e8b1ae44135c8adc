//! Runs an operation on this node, within its limits: a panic fails only this invocation, the
//! deadline ends it, and a repeated request with an idempotency key does not run again.
//!
//! If a client disconnects, its operation is cancelled, on other nodes through a `Cancel` frame. If the calling node
//! dies, the operation ends at its deadline.

mod admission;
mod begin;
mod guard;
mod idempotency;
mod long;
mod pending;
mod rate;
mod states;
mod stream;
#[cfg(test)]
mod tests;

use std::{
    fmt,
    pin::Pin,
    sync::{Arc, atomic::Ordering},
    task::{Context, Poll, Waker, ready},
};

use futures_util::future::BoxFuture;
use tokio::time::{Instant, Sleep, sleep_until};

use admission::{Permit, enter};
#[cfg(feature = "routes")]
pub(crate) use admission::{check_rate, count_attempt};
use begin::{begin, behind_hooks};
pub(crate) use guard::guarded;
pub use guard::panic_text;
pub(crate) use idempotency::Memory;
use idempotency::run_once;
pub(crate) use long::{MissingRun, RunId, RunRecord, RunTable};
#[doc(hidden)]
pub use pending::PendingOperation;
pub(crate) use states::{OperationState, OperationStates, StateIndex};
pub(crate) use stream::{StreamPermit, StreamPermits};

use crate::{
    answer::Reply,
    arguments::Arguments,
    context::{NodeContext, NodeParts},
    error::{Code, Failure, OperationError},
    membership::CallError,
    spec::{Answers, OperationSpec},
    telemetry::Run,
};

/// Decodes the arguments before it returns; the future runs the operation. At the deadline, the
/// function is dropped at its next `.await`. A stream that it has returned by then continues.
pub fn execute(
    spec: &'static OperationSpec,
    mut context: NodeContext,
    arguments: Arguments<'_>,
) -> Execution {
    match context.invocation.idempotency_key.take() {
        Some(key) => run_once(spec, context, arguments, key),
        None => start(spec, context, arguments),
    }
}

/// Starts a new run.
#[inline]
fn start(
    spec: &'static OperationSpec,
    context: NodeContext,
    arguments: Arguments<'_>,
) -> Execution {
    match spec.run_timeout {
        None => start_function(spec, context, arguments),
        Some(time_limit) => long::start(spec, context, arguments, time_limit),
    }
}

/// Starts the function. The future resolves when it has returned, also if the operation is long.
pub(crate) fn start_function(
    spec: &'static OperationSpec,
    mut context: NodeContext,
    arguments: Arguments<'_>,
) -> Execution {
    let run = Run::execution(spec, &mut context, &arguments);
    let deadline = context.invocation.deadline;
    let _labelled = run.state().map(|state| state.label.enter());
    let (permit, begun) = match enter(spec, &context) {
        // Decoding runs code of the user's types, so it is guarded like the function itself.
        Ok(permit) => run.in_span(|| match spec.answers {
            Answers::Once => {
                (permit, guarded(run.node(), spec, || begin(spec, run.state(), context, arguments)))
            }
            Answers::Stream { .. } => {
                let start = || stream::start(spec, &run, context, arguments, permit);
                (None, guarded(run.node(), spec, start))
            }
        }),
        Err(refused) => (None, Err(refused)),
    };
    let running = Running::new(spec, deadline, permit, begun);
    Execution { watched: Watched::Run(run), running }
}

/// Returns the answer of another run, after running the hooks of this request.
fn replay(
    spec: &'static OperationSpec,
    mut context: NodeContext,
    arguments: Arguments<'_>,
    answer: BoxFuture<'static, Result<Reply, OperationError>>,
) -> Execution {
    let run = Run::replay(spec, &mut context, &arguments);
    let deadline = context.invocation.deadline;
    let begun = run.in_span(|| behind_hooks(spec, run.state(), context, answer));
    Execution { watched: Watched::Run(run), running: Running::new(spec, deadline, None, Ok(begun)) }
}

/// An operation that runs on this node.
pub struct Execution {
    watched: Watched,
    running: Running,
}

impl Execution {
    /// Creates the span of the run, before another task continues it: it belongs in the current one.
    fn create_span(&self) {
        if let Watched::Run(run) = &self.watched {
            run.create_span();
        }
    }
}

impl Future for Execution {
    type Output = Result<Reply, OperationError>;

    fn poll(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Self::Output> {
        let Self { watched, running } = &mut *self;
        match watched {
            Watched::Remembered(node) => running.poll(node, None, cx),
            Watched::Run(run) => {
                let outcome = ready!(run.in_span(|| running.poll_labelled(run, cx)));
                run.end(&outcome);
                Poll::Ready(outcome)
            }
        }
    }
}

impl Drop for Execution {
    fn drop(&mut self) {
        if self.running.has_ended {
            return;
        }
        match &self.watched {
            Watched::Remembered(node) => self.running.release(node),
            Watched::Run(run) => run.in_span(|| self.running.release(run.node())),
        }
    }
}

/// The node or the run that an execution reports to.
#[expect(clippy::large_enum_variant, reason = "the large one is the usual one")]
enum Watched {
    /// A run or a replay, which is counted and has its span.
    Run(Run),
    /// The first request with a key, or one for a long operation: it waits for a run that does not
    /// depend on it.
    Remembered(Arc<NodeParts>),
}

/// The operation with its deadline.
struct Running {
    spec: &'static OperationSpec,
    deadline: Instant,
    /// Created when the function first waits, because most answers are ready at once.
    timer: Option<Pin<Box<Sleep>>>,
    /// Created at the same time, if the node has a profiler.
    pending: Option<Arc<PendingOperation>>,
    /// Held while the function runs.
    permit: Option<Permit>,
    begun: Begun,
    has_ended: bool,
}

/// The operation, or the reason why it was refused.
type Begun = Result<BoxFuture<'static, Result<Reply, OperationError>>, OperationError>;

impl Running {
    fn new(
        spec: &'static OperationSpec,
        deadline: Instant,
        permit: Option<Permit>,
        begun: Begun,
    ) -> Self {
        let has_ended = begun.is_err();
        Self { spec, deadline, timer: None, pending: None, permit, begun, has_ended }
    }

    /// Polls the function so that a profiler sees it.
    fn poll_labelled(
        &mut self,
        run: &Run,
        cx: &mut Context<'_>,
    ) -> Poll<Result<Reply, OperationError>> {
        let state = run.state();
        let _labelled = state.map(|state| state.label.enter());
        let probe = self.pending.as_ref().and_then(|pending| pending.waiter.probe(cx.waker()));
        let polled = self.poll(run.node(), probe.as_ref(), cx);
        if let (Poll::Pending, Some(state)) = (&polled, state)
            && run.node().notes_waits.load(Ordering::Relaxed)
        {
            let add = || state.pending.add(self.spec, state.label);
            self.pending.get_or_insert_with(add).waiter.set_task(cx.waker());
        }
        polled
    }

    /// Polls the function, with the waker of a probe if there is one, and then its deadline.
    fn poll(
        &mut self,
        node: &NodeParts,
        probe: Option<&Waker>,
        cx: &mut Context<'_>,
    ) -> Poll<Result<Reply, OperationError>> {
        let future = match &mut self.begun {
            Ok(future) => future,
            Err(error) => return Poll::Ready(Err(std::mem::replace(error, ended(self.spec)))),
        };
        // The function may be ready only at the deadline, or long after it if the whole process was
        // suspended. Then no caller waits for its effect any more.
        if self.timer.is_some() && Instant::now() >= self.deadline {
            self.release(node);
            return Poll::Ready(Err(timed_out(node)));
        }
        let mut own = Context::from_waker(probe.unwrap_or_else(|| cx.waker()));
        match guarded(node, self.spec, || Ok(future.as_mut().poll(&mut own))) {
            Ok(Poll::Pending) => {}
            Ok(Poll::Ready(outcome)) => {
                self.end();
                return Poll::Ready(outcome);
            }
            Err(panicked) => {
                self.end();
                return Poll::Ready(Err(panicked.after_run()));
            }
        }
        let deadline = self.deadline;
        let timer = self.timer.get_or_insert_with(|| Box::pin(sleep_until(deadline)));
        if timer.as_mut().poll(cx).is_pending() {
            return Poll::Pending;
        }
        self.release(node);
        Poll::Ready(Err(timed_out(node)))
    }

    /// Marks the operation as ended. Its future holds no user data any more and is dropped with the
    /// rest.
    fn end(&mut self) {
        self.has_ended = true;
        self.permit = None;
        if let Some(pending) = self.pending.take() {
            pending.waiter.clear();
        }
    }

    /// Drops a function that still waits. This runs user code, too.
    #[cold]
    fn release(&mut self, node: &NodeParts) {
        let begun = std::mem::replace(&mut self.begun, Err(ended(self.spec)));
        let dropped = guarded(node, self.spec, || {
            drop(begun);
            Ok(())
        });
        if let Err(error) = dropped {
            tracing::error!(operation = self.spec.name, ?error, "operation panicked when dropped");
        }
        self.end();
    }
}

impl fmt::Debug for Execution {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("Execution")
            .field("spec", &self.running.spec.name)
            .finish_non_exhaustive()
    }
}

/// Returns the error of a future that is polled after its end.
#[cold]
fn ended(spec: &OperationSpec) -> OperationError {
    OperationError::internal().because(format!("`{}` has ended", spec.name))
}

#[cold]
fn timed_out(node: &NodeParts) -> OperationError {
    let failure = Failure {
        detail: format!("the operation was still running on {} at the deadline", node.place()),
        ..Failure::of_call(node.name.clone(), CallError::TimedOut)
    };
    OperationError::new(Code::DistributedTimeout, failure.detail.clone())
        .with_failures(vec![failure])
        .after_run()
}

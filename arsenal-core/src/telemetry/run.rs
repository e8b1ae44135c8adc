//! The telemetry of one invocation: its span, its duration and its counters.

use std::{sync::Arc, time::Duration};

use tokio::time::Instant;

use super::{
    change::{Change, is_listed},
    log,
    span::{InvocationSpan, SpanKind},
    tally::Ending,
};
use crate::{
    arguments::Arguments,
    context::{NodeContext, NodeParts},
    error::OperationError,
    execution::{OperationState, StateIndex, guarded},
    hooks::{OperationHooks, Outcome},
    request_id::RequestId,
    spec::OperationSpec,
};

/// An invocation in progress. If it is dropped before its end, it counts as cancelled.
pub(crate) struct Run {
    kind: SpanKind,
    spec: &'static OperationSpec,
    node: Arc<NodeParts>,
    /// `None` if the node does not have the operation.
    state: Option<StateIndex>,
    started: Instant,
    span: InvocationSpan,
    /// Set on the node that received a mutating request.
    change: Option<Box<Change>>,
    /// The context for the `after` hooks, if there are any.
    observed: Option<Box<NodeContext>>,
    has_ended: bool,
}

impl Run {
    /// Creates the run of an operation that is about to run on this node. The context gets the new
    /// span.
    pub(crate) fn execution(
        spec: &'static OperationSpec,
        context: &mut NodeContext,
        arguments: &Arguments<'_>,
    ) -> Self {
        let mut run = Self::new(SpanKind::Execution, spec, context, arguments);
        if let Some(state) = run.state() {
            state.metrics.began();
            if state.hooks.has_after() {
                run.observed = Some(Box::new(context.clone()));
            }
        }
        run
    }

    /// Creates the run of a request that gets the answer of another run. The context gets the new
    /// span.
    pub(crate) fn replay(
        spec: &'static OperationSpec,
        context: &mut NodeContext,
        arguments: &Arguments<'_>,
    ) -> Self {
        Self::new(SpanKind::Replay, spec, context, arguments)
    }

    /// Creates the run of an operation that is about to be sent to other nodes. The context gets
    /// the new span.
    pub(crate) fn dispatch(
        spec: &'static OperationSpec,
        context: &mut NodeContext,
        arguments: &Arguments<'_>,
    ) -> Self {
        Self::new(SpanKind::Dispatch, spec, context, arguments)
    }

    fn new(
        kind: SpanKind,
        spec: &'static OperationSpec,
        context: &mut NodeContext,
        arguments: &Arguments<'_>,
    ) -> Self {
        let parent = context.invocation.trace;
        let came_in = parent.is_from_outside() && !context.invocation.is_from_peer;
        context.invocation.trace = parent.child_in_family();
        let index = context.node.operations.index(spec);
        let state = index.and_then(|index| context.node.operations.at(index));
        let is_change = came_in && state.map_or_else(|| is_listed(spec), |state| state.is_listed);
        let change = if is_change { Change::of(spec, context, arguments) } else { None };
        Self {
            change,
            kind,
            spec,
            span: InvocationSpan::new(kind, spec, context, parent, arguments),
            node: Arc::clone(&context.node),
            state: index,
            started: Instant::now(),
            observed: None,
            has_ended: false,
        }
    }

    pub(crate) fn node(&self) -> &Arc<NodeParts> {
        &self.node
    }

    /// Returns the state that the node keeps for the operation.
    pub(crate) fn state(&self) -> Option<&OperationState> {
        self.node.operations.at(self.state?)
    }

    /// Creates the span, if it is not there yet.
    pub(crate) fn create_span(&self) {
        let _created = self.span.span();
    }

    /// Does some work within the span.
    pub(crate) fn in_span<T>(&self, work: impl FnOnce() -> T) -> T {
        self.span.in_scope(work)
    }

    /// Returns the part that the operation's stream needs.
    pub(crate) fn of_stream(&self) -> StreamRun {
        let node = Arc::clone(&self.node);
        StreamRun { spec: self.spec, node, span: self.span.clone() }
    }

    /// Records the outcome.
    pub(crate) fn end<T>(&mut self, outcome: &Result<T, OperationError>) {
        match outcome {
            Ok(_) => self.finish(Outcome::Answered),
            Err(error) => self.fail(error),
        }
    }

    #[cold]
    fn fail(&mut self, error: &OperationError) {
        self.record_error(error.code().as_str());
        self.in_span(|| {
            let unnamed = self.span.unnamed();
            match self.kind {
                SpanKind::Execution => log::failed(unnamed, error),
                SpanKind::Replay | SpanKind::Dispatch => log::not_served(unnamed, error),
            }
        });
        self.finish(Outcome::Failed(error));
    }

    fn record_error(&mut self, code: &str) {
        self.span.record_error(self.node.name.as_str(), code);
    }

    fn finish(&mut self, outcome: Outcome<'_>) {
        self.has_ended = true;
        let elapsed = self.started.elapsed();
        let observed = self.observed.take();
        let ending = Ending::from(outcome);
        // Refused by limits, arguments or hooks: counted like a request that is refused before
        // there is a run, see `refused`.
        let is_refused = matches!(outcome, Outcome::Failed(error) if !error.has_run());
        // An operation that was sent to other nodes may have run on some of them.
        if let Some(change) = self.change.take()
            && (self.kind == SpanKind::Dispatch || !is_refused)
        {
            change.tell(&self.node, self.spec, &ending);
        }
        let Some(state) = self.state() else { return };
        match self.kind {
            SpanKind::Execution if is_refused => state.metrics.turned_away(ending),
            SpanKind::Execution => state.metrics.ended(ending, elapsed),
            SpanKind::Replay if is_refused => state.metrics.refused(ending),
            SpanKind::Replay => state.metrics.replayed(ending),
            SpanKind::Dispatch => state.metrics.dispatched(ending, elapsed),
        }
        if let Some(context) = observed
            && !is_refused
        {
            self.in_span(|| self.run_after(&state.hooks, &context, outcome, elapsed));
        }
    }

    /// Runs the `after` hooks. A panic in a hook affects neither the answer nor the hooks behind
    /// it.
    fn run_after(
        &self,
        hooks: &OperationHooks,
        context: &NodeContext,
        outcome: Outcome<'_>,
        elapsed: Duration,
    ) {
        for hook in hooks.after() {
            let run = || {
                hook(self.spec, context, outcome, elapsed);
                Ok(())
            };
            if let Err(panicked) = guarded(&self.node, self.spec, run) {
                log::failed(self.span.unnamed(), &panicked);
            }
        }
    }
}

impl Drop for Run {
    fn drop(&mut self) {
        if !self.has_ended {
            self.record_error(Ending::Cancelled.label());
            self.finish(Outcome::Cancelled);
        }
    }
}

/// A stream that runs on this node and continues after its invocation was counted.
pub(crate) struct StreamRun {
    spec: &'static OperationSpec,
    node: Arc<NodeParts>,
    span: InvocationSpan,
}

impl StreamRun {
    /// Runs code of the stream within the span of its invocation. A panic in it becomes an error.
    pub(crate) fn guarded<T>(&self, work: impl FnOnce() -> T) -> Result<T, OperationError> {
        self.span.in_scope(|| guarded(&self.node, self.spec, || Ok(work())))
    }

    /// Logs the error that the stream ends with. The error is not counted.
    #[cold]
    pub(crate) fn failed(&mut self, error: &OperationError) {
        self.span.record_error(self.node.name.as_str(), error.code().as_str());
        self.span.in_scope(|| log::failed(self.span.unnamed(), error));
    }
}

/// Records an invocation that is refused before it ran anywhere: counts it with its code, and logs
/// it.
///
/// [`dispatch`](crate::dispatch::dispatch) and [`execute`](crate::execution::execute) record what
/// they refuse themselves. This function is for the layers before them.
#[cold]
pub fn refused(
    node: &NodeParts,
    spec: &'static OperationSpec,
    request_id: &RequestId,
    error: &OperationError,
) {
    if let Some(state) = node.operations.get(spec) {
        state.metrics.refused(Ending::Failed(error.code()));
    }
    log::not_served(Some((spec.name, request_id)), error);
}

/// Logs the reason why the stream of another node was lost, which that node cannot know.
#[cold]
pub(crate) fn stream_lost(
    spec: &'static OperationSpec,
    request_id: &RequestId,
    error: &OperationError,
) {
    log::not_served(Some((spec.name, request_id)), error);
}

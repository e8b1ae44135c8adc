//! Starts an operation: first its hooks, then the operation itself.

use std::{future::poll_fn, pin::pin, sync::Arc, task::Poll};

use futures_util::future::BoxFuture;

use super::{guard::guarded, states::OperationState};
use crate::{
    answer::Reply,
    arguments::Arguments,
    context::{NodeContext, NodeParts},
    error::OperationError,
    spec::OperationSpec,
};

/// Decodes the arguments before it returns. The future runs the `before` hooks and, if they allow
/// it, the operation. Without such hooks, it is the future of the operation.
pub(super) fn begin(
    spec: &'static OperationSpec,
    state: Option<&OperationState>,
    context: NodeContext,
    arguments: Arguments<'_>,
) -> Result<BoxFuture<'static, Result<Reply, OperationError>>, OperationError> {
    if !spec.is_long() && !state.is_some_and(|state| state.hooks.has_before()) {
        return Ok((spec.call)(context, arguments));
    }
    // Only valid requests reach hooks or become runs. Requests from another node were checked there.
    if !context.invocation.is_from_peer {
        (spec.check)(arguments)?;
    }
    let mut running = (spec.call)(context.clone(), arguments);
    if let Some(run) = context.run.clone().filter(|_| spec.is_long()) {
        running = Box::pin(async move {
            run.begin();
            // The request is answered first, also if the function never waits.
            tokio::task::yield_now().await;
            running.await
        });
    }
    Ok(behind_hooks(spec, state, context, running))
}

/// Runs the `before` hooks and then, if they allow it, `answer`.
pub(super) fn behind_hooks(
    spec: &'static OperationSpec,
    state: Option<&OperationState>,
    context: NodeContext,
    answer: BoxFuture<'static, Result<Reply, OperationError>>,
) -> BoxFuture<'static, Result<Reply, OperationError>> {
    let Some(state) = state.filter(|state| state.hooks.has_before()) else { return answer };
    let node = Arc::clone(&context.node);
    let hooks = state.hooks.run_before(spec, context);
    Box::pin(async move {
        let allowed = let_through(spec, &node, hooks).await;
        allowed.map_err(|error| error.refused_by(node.name.clone()))?;
        answer.await
    })
}

/// Runs hooks in a guard of their own: unlike after a panic of the operation, nothing has run yet.
async fn let_through(
    spec: &'static OperationSpec,
    node: &NodeParts,
    hooks: impl Future<Output = Result<(), OperationError>>,
) -> Result<(), OperationError> {
    let mut hooks = pin!(hooks);
    poll_fn(|cx| {
        guarded(node, spec, || Ok(hooks.as_mut().poll(cx)))
            .unwrap_or_else(|panicked| Poll::Ready(Err(panicked)))
    })
    .await
}

//! Dry runs of operations that determine their nodes themselves: those that invoke others on nodes
//! that they choose.
//!
//! The dry run of any other operation ends on the node that received the request.

use std::{cell::Cell, future::poll_fn, pin::pin};

use serde::Serialize;
use serde_json::value::{RawValue, to_raw_value};
use tokio::time::timeout_at;

use crate::{
    answer::{DryRun, Reply},
    arguments::Arguments,
    context::NodeContext,
    error::{Code, OperationError},
    execution::guarded,
    membership::{Member, MembershipView},
    name::NodeName,
    spec::OperationSpec,
    target::Addressed,
    telemetry,
};

tokio::task_local! {
    /// Not in the context, which every request carries.
    static PREVIEW: Cell<Option<Box<RawValue>>>;
}

impl NodeContext {
    /// In the function of `rehearse`: adds what the operation would do to the answer of the dry run, as `preview`.
    #[expect(clippy::unused_self, reason = "like `progress`, it belongs to the invocation")]
    pub fn preview(&self, preview: &impl Serialize) {
        let _outside_of_a_dry_run = PREVIEW.try_with(|it| it.set(to_raw_value(preview).ok()));
    }
}

/// Asks the operation where it would run, within the caller's deadline. A panic of its function is
/// an error, as in a real run. The arguments are decoded before this returns.
pub(crate) fn rehearse_itself(
    spec: &'static OperationSpec,
    mut context: NodeContext,
    arguments: Arguments<'_>,
) -> impl Future<Output = Result<Reply, OperationError>> + Send + 'static + use<> {
    let node = context.node.clone();
    // Operations that it invokes do not come from outside, so they are not logged as mutating
    // requests.
    context.invocation.trace = context.invocation.trace.child();
    let trying = guarded(&node, spec, || {
        let rehearse = spec.rehearse.ok_or_else(OperationError::internal)?;
        Ok(rehearse(context.clone(), arguments))
    });
    async move {
        let plan = async {
            let mut trying = pin!(trying?);
            let tried = poll_fn(|cx| match guarded(&node, spec, || Ok(trying.as_mut().poll(cx))) {
                Ok(poll) => poll,
                Err(panicked) => Err(panicked).into(),
            });
            let nodes = timeout_at(context.invocation.deadline, tried).await;
            let nodes = nodes.map_err(|_elapsed| late())??;
            let view = context.membership();
            DryRun::of(spec, &addressed(&nodes, &view)?, &view)?
                .into_reply(PREVIEW.with(Cell::take))
        };
        PREVIEW.scope(Cell::new(None), plan).await.inspect_err(|error: &OperationError| {
            telemetry::refused(&node, spec, context.request_id(), error);
        })
    }
}

fn addressed(nodes: &[NodeName], view: &MembershipView) -> Result<Addressed, OperationError> {
    // The operation would succeed without any other node, as for a sandbox without processes.
    if nodes.is_empty() {
        return Ok(Addressed::Here);
    }
    let member = |node: &NodeName| -> Result<Member, OperationError> {
        let unknown = || OperationError::not_found(format!("no node `{node}` in this cluster"));
        view.member(node.as_str()).cloned().ok_or_else(unknown)
    };
    nodes.iter().map(member).collect::<Result<_, _>>().map(Addressed::Nodes)
}

fn late() -> OperationError {
    let detail = "the deadline passed while looking up where it would run";
    OperationError::new(Code::DistributedTimeout, detail)
}

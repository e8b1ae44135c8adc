//! Operations that run on the node which owns their argument: looks up the owner, then runs there.
//!
//! The owner is looked up after the arguments are checked, within the deadline, and also in a dry run.

#[cfg(test)]
#[path = "ownership_tests.rs"]
mod tests;

use tokio::time::timeout_at;

use crate::{
    answer::{DryRun, Reply},
    arguments::OwnedArguments,
    context::NodeContext,
    effect::Effect,
    error::{Code, OperationError},
    execution::execute,
    fan_out::call_peer,
    membership::{Member, Named},
    name::NodeName,
    spec::{Method, OperationSpec},
    streams::open_peer,
    target::{Addressed, choose},
    telemetry,
};

/// Runs the operation on the owner. The flag is always false, because the answer of one node is
/// never partial.
pub(crate) async fn run_at_owner(
    spec: &'static OperationSpec,
    context: NodeContext,
    named: String,
    arguments: OwnedArguments,
) -> Result<(Reply, bool), OperationError> {
    let reply = match owner(spec, &context, named).await? {
        Some(member) if spec.is_stream() => {
            let permit = context.node.streams.take()?;
            Reply::Stream(open_peer(spec, &context, &member, arguments, Some(permit)).await?)
        }
        Some(member) => call_peer(spec, &context, &member, arguments).await?,
        // The run has already logged the reason of a failure.
        None => execute(spec, context, arguments.borrowed())
            .await
            .map_err(OperationError::without_source)?,
    };
    Ok((reply, false))
}

/// Returns the node on which the operation would run.
pub(crate) async fn rehearse_at_owner(
    spec: &'static OperationSpec,
    context: NodeContext,
    named: String,
) -> Result<Reply, OperationError> {
    let plan = async {
        let addressed =
            owner(spec, &context, named).await?.map_or(Addressed::Here, Addressed::Peer);
        DryRun::of(spec, &addressed, &context.membership())?.into_reply(None)
    };
    plan.await.inspect_err(|error: &OperationError| {
        telemetry::refused(&context.node, spec, context.request_id(), error);
    })
}

impl NodeContext {
    /// Returns the node that owns the argument of an operation with `target = owner(…)`. This is
    /// for operations that change something and invoke others.
    ///
    /// # Errors
    ///
    /// As for such an operation: no node owns it, several nodes own it, or a node that may own it
    /// does not answer.
    pub async fn owner_of(&self, named: String) -> Result<NodeName, OperationError> {
        let named = Named { text: named, is_for_change: true };
        self.node.cluster.owner(self.clone(), named).await
    }
}

/// Returns the node to run on; `None` for this node. If this fails, the operation did not run.
async fn owner(
    spec: &OperationSpec,
    context: &NodeContext,
    named: String,
) -> Result<Option<Member>, OperationError> {
    let is_for_change = spec.method != Method::Get || spec.effect() != Effect::Reads;
    let asked = Named { text: named.clone(), is_for_change };
    let asking = context.node.cluster.owner(context.clone(), asked);
    let late = || {
        let detail = format!("the deadline passed while looking up the node of `{named}`");
        OperationError::new(Code::DistributedTimeout, detail).refused_by(context.node().clone())
    };
    let owner = match timeout_at(context.invocation.deadline, asking).await {
        Ok(found) => found.map_err(OperationError::before_run)?,
        Err(_elapsed) => return Err(late()),
    };
    if context.time_left().is_zero() {
        return Err(late());
    }
    // Uses the current view, because the lookup may have taken a while.
    match choose(spec.target, Some(owner.as_str()), &context.membership())? {
        Addressed::Peer(member) => Ok(Some(member)),
        Addressed::Here | Addressed::Nodes(_) => Ok(None),
    }
}

//! Dispatches an invocation: authorize → admit → target → check → fan out → gather.
//!
//! Every request takes these steps from top to bottom, whatever surface it came through.

#[cfg(test)]
#[path = "dispatch_tests.rs"]
mod tests;

use std::{
    fmt,
    pin::Pin,
    sync::Arc,
    task::{Context, Poll, ready},
};

use futures_util::future::BoxFuture;

use crate::{
    answer::{DryRun, Gather, Reply},
    arguments::{Arguments, OwnedArguments},
    authorize::authorize,
    context::{NodeContext, NodeParts},
    error::{Code, Failure, OperationError},
    execution::{Execution, execute, guarded},
    fan_out::{NodeCall, call_peer, fan_out},
    gather::Gathered,
    membership::{CallError, Member, MembershipView},
    name::NodeName,
    ownership::{rehearse_at_owner, run_at_owner},
    pages::{PageRequest, page},
    partition::{admit_here, is_stale},
    principal::Role,
    rehearsal::rehearse_itself,
    spec::{OperationSpec, Require, Target},
    streams::{MergedPlaces, merged, open_peer},
    target::{Addressed, choose},
    telemetry::{self, Run},
};

/// An answer with the flags that the surface reports.
#[derive(Debug)]
pub struct Answered {
    /// The encoded answer.
    pub reply: Reply,
    /// Set if a node that was asked did not answer.
    pub is_partial: bool,
    /// Set if this node is cut off from the majority, so that the answer may be out of date.
    pub is_stale: bool,
}

/// Runs an operation on the nodes that it addresses. All checks are done before this function
/// returns; the future owns what it needs.
pub fn dispatch(
    spec: &'static OperationSpec,
    context: NodeContext,
    arguments: Arguments<'_>,
) -> Dispatching {
    let view = context.membership();
    let is_stale = is_stale(&view.quorum);
    let shows_cluster = context.principal().role() != Role::Nobody;
    let running = match (admit(spec, &context, &view), spec.target) {
        (Ok(()), Target::Owner { parameter }) => {
            start_at_owner(spec, context, parameter, arguments)
        }
        (Ok(()), _) => start_at_target(spec, context, &view, arguments),
        (Err(error), _) => refused(spec, &context, error),
    };
    Dispatching { running, view, is_stale, shows_cluster }
}

/// Runs an operation on a given member, although the operation itself names no node.
pub(crate) fn dispatch_to(
    spec: &'static OperationSpec,
    context: NodeContext,
    member: &Member,
    arguments: Arguments<'_>,
) -> Dispatching {
    let view = context.membership();
    let shows_cluster = context.principal().role() != Role::Nobody;
    let running = match admit(spec, &context, &view) {
        Ok(()) => start_on_peer(spec, context, member, arguments),
        Err(error) => refused(spec, &context, error),
    };
    Dispatching { running, is_stale: is_stale(&view.quorum), view, shows_cluster }
}

/// Checks that the caller may run the operation, and that this side of a partition may run it.
#[inline]
fn admit(
    spec: &OperationSpec,
    context: &NodeContext,
    view: &MembershipView,
) -> Result<(), OperationError> {
    authorize(spec, context.principal())?;
    admit_here(spec, &view.quorum, &*context.node.cluster)
}

/// Runs the operation on nodes that are known from the request and the membership view alone.
fn start_at_target(
    spec: &'static OperationSpec,
    context: NodeContext,
    view: &MembershipView,
    arguments: Arguments<'_>,
) -> Running {
    let named_node = named_node(spec.target, arguments);
    match choose(spec.target, named_node.as_deref(), view) {
        Ok(Addressed::Here) if context.invocation.is_dry_run && spec.rehearse.is_some() => {
            Running::Rehearsal(Box::pin(rehearse_itself(spec, context, arguments)))
        }
        Ok(Addressed::Nodes(mut members)) => {
            members
                .retain(|member| named_node.is_some() || !context.leaves_out(spec, &member.name));
            if context.invocation.is_dry_run {
                return rehearse(spec, &context, &Addressed::Nodes(members), arguments);
            }
            start_on_nodes(spec, context, members, arguments)
        }
        Ok(addressed) if context.invocation.is_dry_run => {
            rehearse(spec, &context, &addressed, arguments)
        }
        // `execute` checks the arguments, too: it decodes them before it returns.
        Ok(Addressed::Here) => Running::Here(execute(spec, context, arguments)),
        Ok(Addressed::Peer(member)) => start_on_peer(spec, context, &member, arguments),
        Err(error) => refuse(spec, &context, error, arguments),
    }
}

/// Runs the operation on the node that owns what the request names, which has to be looked up
/// first. Bad arguments are refused before the lookup.
fn start_at_owner(
    spec: &'static OperationSpec,
    mut context: NodeContext,
    parameter: &'static str,
    arguments: Arguments<'_>,
) -> Running {
    if let Err(error) = check(spec, &context, arguments) {
        return refused(spec, &context, error);
    }
    let owned_name = arguments.text(parameter).unwrap_or_default();
    if context.invocation.is_dry_run {
        return Running::Rehearsal(Box::pin(rehearse_at_owner(spec, context, owned_name)));
    }
    let run = Run::dispatch(spec, &mut context, &arguments);
    let owned_arguments = OwnedArguments::copied(spec, arguments);
    Running::Elsewhere(run, Box::pin(run_at_owner(spec, context, owned_name, owned_arguments)))
}

/// A dispatched invocation, as a future.
pub struct Dispatching {
    running: Running,
    view: Arc<MembershipView>,
    is_stale: bool,
    /// False for the public, whose errors do not name the voters.
    shows_cluster: bool,
}

/// The state of a dispatched invocation. `Here` is not boxed again, because most invocations run on
/// this node alone.
enum Running {
    /// The operation runs on this node.
    Here(Execution),
    /// The operation runs on other nodes, or on several nodes. [`Run`] measures the whole invocation.
    Elsewhere(Run, Gathering),
    /// A dry run that first has to look up where the operation would run.
    Rehearsal(BoxFuture<'static, Result<Reply, OperationError>>),
    /// The outcome is known without asking another node. Returned once.
    Known(Option<Result<Reply, OperationError>>),
}

/// A reply, and true if a node that was asked did not answer.
type Gathering = BoxFuture<'static, Result<(Reply, bool), OperationError>>;

impl Future for Dispatching {
    type Output = Result<Answered, OperationError>;

    fn poll(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Self::Output> {
        let outcome = match &mut self.running {
            Running::Here(execution) => {
                ready!(Pin::new(execution).poll(cx)).map(|reply| (reply, false))
            }
            Running::Elsewhere(run, gathering) => {
                let outcome = ready!(run.in_span(|| gathering.as_mut().poll(cx)));
                run.end(&outcome);
                outcome
            }
            Running::Rehearsal(plan) => ready!(plan.as_mut().poll(cx)).map(|plan| (plan, false)),
            Running::Known(outcome) => outcome
                .take()
                .unwrap_or_else(|| Err(OperationError::internal()))
                .map(|reply| (reply, false)),
        };
        let is_stale = self.is_stale;
        Poll::Ready(match outcome {
            Ok((reply, is_partial)) => Ok(Answered { reply, is_partial, is_stale }),
            Err(error) if self.shows_cluster => Err(error.in_cluster(&self.view.quorum)),
            Err(error) => Err(error),
        })
    }
}

impl fmt::Debug for Dispatching {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("Dispatching")
            .field("is_stale", &self.is_stale)
            .finish_non_exhaustive()
    }
}

/// Runs the operation on one other node, after checking the arguments here.
fn start_on_peer(
    spec: &'static OperationSpec,
    mut context: NodeContext,
    member: &Member,
    arguments: Arguments<'_>,
) -> Running {
    if let Err(error) = check(spec, &context, arguments) {
        return refused(spec, &context, error);
    }
    let run = Run::dispatch(spec, &mut context, &arguments);
    let owned_arguments = OwnedArguments::copied(spec, arguments);
    if spec.is_stream() {
        let permit = match context.node.streams.take() {
            Ok(permit) => permit,
            Err(full) => return refused(spec, &context, full),
        };
        let opening = open_peer(spec, &context, member, owned_arguments, Some(permit));
        let opened = async move { Ok((Reply::Stream(opening.await?), false)) };
        return Running::Elsewhere(run, Box::pin(opened));
    }
    let running = call_peer(spec, &context, member, owned_arguments);
    Running::Elsewhere(run, Box::pin(async move { Ok((running.await?, false)) }))
}

/// Runs the operation on several nodes, and combines their answers.
fn start_on_nodes(
    spec: &'static OperationSpec,
    mut context: NodeContext,
    members: Vec<Member>,
    arguments: Arguments<'_>,
) -> Running {
    if let Err(error) = check_fan_out(spec, &context, &members, arguments) {
        return refused(spec, &context, error);
    }
    let owned_arguments = OwnedArguments::copied(spec, arguments);
    let merge = match Merge::of(spec, &context, &owned_arguments) {
        Ok(merge) => merge,
        Err(error) => return refused(spec, &context, error),
    };
    let run = Run::dispatch(spec, &mut context, &arguments);
    Running::Elsewhere(run, Box::pin(gather(spec, context, members, owned_arguments, merge)))
}

/// The way in which the answers of many nodes are combined.
enum Merge {
    /// As one answer, once all nodes have answered.
    Once,
    /// As one page.
    Page(PageRequest),
    /// As one stream.
    Stream(MergedPlaces),
}

impl Merge {
    /// Chooses the way from the operation, and reads the cursor that the request has for it.
    fn of(
        spec: &OperationSpec,
        context: &NodeContext,
        arguments: &OwnedArguments,
    ) -> Result<Self, OperationError> {
        if spec.is_stream() {
            return Ok(Self::Stream(MergedPlaces::read(context.last_event_id())?));
        }
        match spec.gather {
            Gather::Pages => PageRequest::read(spec, arguments).map(Self::Page),
            Gather::PerNode | Gather::With(_) => Ok(Self::Once),
        }
    }
}

/// Calls all members and combines their answers. The flag in the result is true if a member did not answer.
async fn gather(
    spec: &'static OperationSpec,
    context: NodeContext,
    members: Vec<Member>,
    arguments: OwnedArguments,
    merge: Merge,
) -> Result<(Reply, bool), OperationError> {
    match merge {
        Merge::Once => {}
        Merge::Page(request) => return page(spec, &context, members, &arguments, request).await,
        Merge::Stream(places) => {
            let merged = merged(spec, context, members, arguments, places).await;
            return merged.map(|(events, is_partial)| (Reply::Stream(events), is_partial));
        }
    }
    let arguments = Arc::new(arguments);
    let call = |member| NodeCall { member, arguments: Arc::clone(&arguments) };
    let calls = members.into_iter().map(call).collect();
    let gathered = Gathered::of(fan_out(spec, &context, calls).await);
    gathered.suffice(spec.require)?;
    let is_partial = !gathered.failures.is_empty();
    Ok((guarded(&context.node, spec, || gathered.into_reply(spec.gather))?, is_partial))
}

/// Does everything except the run: refuses the same requests, and returns the nodes that would be
/// asked.
fn rehearse(
    spec: &'static OperationSpec,
    context: &NodeContext,
    addressed: &Addressed,
    arguments: Arguments<'_>,
) -> Running {
    let checked = match addressed {
        Addressed::Here | Addressed::Peer(_) => check(spec, context, arguments),
        Addressed::Nodes(members) => {
            check_fan_out(spec, context, members, arguments).and_then(|()| {
                Merge::of(spec, context, &OwnedArguments::copied(spec, arguments)).map(drop)
            })
        }
    };
    let plan = |()| DryRun::of(spec, addressed, &context.membership())?.into_reply(None);
    match checked.and_then(plan) {
        Ok(plan) => Running::Known(Some(Ok(plan))),
        Err(error) => refused(spec, context, error),
    }
}

/// Checks the arguments and the required nodes, before the entry node sends anything.
fn check_fan_out(
    spec: &'static OperationSpec,
    context: &NodeContext,
    members: &[Member],
    arguments: Arguments<'_>,
) -> Result<(), OperationError> {
    check(spec, context, arguments)?;
    context.ensure_all_nodes_have(spec, members)?;
    let missing: Vec<&NodeName> = members
        .iter()
        .filter(|member| !member.status.is_callable())
        .map(|member| &member.name)
        .collect();
    match missing.first() {
        Some(first) if spec.require == Require::All => {
            let failure =
                |node: &&NodeName| Failure::of_call((*node).clone(), CallError::Unavailable);
            let detail = format!(
                "`{}` needs every node, and node `{first}` is not reachable; nothing was executed",
                spec.name
            );
            Err(OperationError::new(Code::NodeRequired, detail)
                .with_failures(missing.iter().map(failure).collect()))
        }
        _ => Ok(()),
    }
}

/// Decodes the arguments strictly and drops the values. This runs code of the user's types.
fn check(
    spec: &'static OperationSpec,
    context: &NodeContext,
    arguments: Arguments<'_>,
) -> Result<(), OperationError> {
    if context.leaves_check_to_targets(spec) {
        return Ok(());
    }
    check_here(spec, &context.node, arguments)
}

/// Checks arguments by the operation of this node.
#[doc(hidden)]
pub fn check_here(
    spec: &'static OperationSpec,
    node: &NodeParts,
    arguments: Arguments<'_>,
) -> Result<(), OperationError> {
    guarded(node, spec, || (spec.check)(arguments).map_err(OperationError::from))
}

/// Refuses the invocation. If the arguments are invalid, too, the caller gets the violations even
/// if the node that the request names is unknown or gone.
fn refuse(
    spec: &'static OperationSpec,
    context: &NodeContext,
    error: OperationError,
    arguments: Arguments<'_>,
) -> Running {
    if matches!(error.code(), Code::NotFound | Code::NodeUnavailable)
        && let Err(invalid) = check(spec, context, arguments)
    {
        return refused(spec, context, invalid);
    }
    refused(spec, context, error)
}

/// Counts and logs a refusal, and makes it the outcome of the invocation.
fn refused(spec: &'static OperationSpec, context: &NodeContext, error: OperationError) -> Running {
    telemetry::refused(&context.node, spec, context.request_id(), &error);
    Running::Known(Some(Err(error)))
}

/// Returns the node that the request names; `None` if the target does not depend on one.
fn named_node(target: Target, arguments: Arguments<'_>) -> Option<String> {
    match target {
        Target::Here | Target::Any | Target::Owner { .. } | Target::AllNodes { only: None } => None,
        Target::AllNodes { only: Some(parameter) } | Target::Node { parameter } => {
            arguments.text(parameter)
        }
    }
}

//! Faults that concern the processes of one sandbox alone.

use std::time::Duration;

use arsenal_actors::{
    instrument::records,
    process::{ActorFault, ActorLease, below},
};
use arsenal_core::{
    context::NodeContext,
    error::{Code, Failure, OperationError, Violation},
    membership::Mode,
    name::NodeName,
    process::SandboxId,
};
use arsenal_runtime::faults::begin_cut;
use futures_util::future::join_all;
use ractor::ActorCell;
use tokio::time::Instant;

use super::{AppliedFault, SandboxFault, SandboxFaultKind, SandboxFaultResult, targets};
use crate::sandbox::{
    Sandboxes,
    operations::shares::{call_end_fault_share, call_fault_share},
    settling::inspect_to_call,
};

/// Begins a fault in a sandbox, on all its nodes.
///
/// # Errors
///
/// `not_found`; `conflict` for a cut outside of a simulated cluster; `invalid_input` if the nodes of a cut are missing
/// or do not belong to the sandbox.
pub async fn begin_fault(
    context: &NodeContext,
    id: &SandboxId,
    fault: &SandboxFault,
) -> Result<SandboxFaultResult, OperationError> {
    let sandbox = inspect_to_call(context, id).await?;
    let nodes: Vec<(&NodeName, &NodeName)> =
        sandbox.shares.iter().map(|share| (&share.node, share.runs_on())).collect();
    if fault.kind == SandboxFaultKind::Cut {
        let nodes: Vec<&NodeName> = nodes.into_iter().map(|(node, _)| node).collect();
        return cut(context, id, fault, &nodes).await;
    }
    let calls = nodes.into_iter().map(|(node, runs_on)| async move {
        let applied = call_fault_share(context, runs_on.clone(), id.clone(), fault.clone()).await;
        (node.clone(), applied)
    });
    let mut faults = Vec::new();
    let mut failures = Vec::new();
    for (node, applied) in join_all(calls).await {
        match applied {
            Ok(applied) => faults.push(AppliedFault { node, ..applied }),
            Err(error) => failures.push(Failure::of_error(node, &error)),
        }
    }
    if !failures.is_empty() {
        return Err(OperationError::of_failures(faults.len(), failures));
    }
    faults.retain(|fault| fault.actors > 0);
    if faults.is_empty() {
        let of = fault.to.as_ref().map_or_else(String::new, |to| format!(" `{to}`"));
        return Err(OperationError::not_found(format!("`{id}` has no actor{of}")));
    }
    Ok(SandboxFaultResult { sandbox: id.clone(), faults })
}

async fn cut(
    context: &NodeContext,
    id: &SandboxId,
    fault: &SandboxFault,
    nodes: &[&NodeName],
) -> Result<SandboxFaultResult, OperationError> {
    if context.mode() != Mode::Simulated {
        let why = "a cut between real nodes would affect more than this sandbox";
        return Err(OperationError::conflict(why)
            .suggest("try it in a simulated cluster, or use `fault.create`"));
    }
    let Some([a, b]) = fault.between.as_deref() else {
        let message = "is required for a cut: two nodes of the sandbox";
        return Err(OperationError::invalid_input([Violation::of_body("between", message)]));
    };
    if let Some(other) = [a, b].into_iter().find(|node| !nodes.contains(node)) {
        let message = format!("`{other}` is not a node of the sandbox");
        return Err(OperationError::invalid_input([Violation::of_body("between", message)]));
    }
    let begun = begin_cut(context, [a, b], fault.duration_ms).await?;
    let faults = [a, b].map(|node| AppliedFault {
        kind: SandboxFaultKind::Cut,
        node: node.clone(),
        at: begun.begins_at.clone(),
        actors: 0,
    });
    Ok(SandboxFaultResult { sandbox: id.clone(), faults: faults.into() })
}

/// Begins a fault for processes of the share of this node.
///
/// # Errors
///
/// `gone` if this node runs no share of the sandbox.
pub fn fault_share(
    context: &NodeContext,
    sandbox: &SandboxId,
    fault: &SandboxFault,
) -> Result<AppliedFault, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let mut targets = targets::of(context, sandbox, fault.to.as_deref())?;
    let is_kill = fault.kind == SandboxFaultKind::Kill;
    let count = if is_kill { fault.count.or(Some(1)) } else { fault.count };
    targets
        .truncate(count.map_or(usize::MAX, |count| usize::try_from(count).unwrap_or(usize::MAX)));
    let cells: Vec<ActorCell> = targets.into_iter().map(|target| target.cell).collect();
    let until = Instant::now() + Duration::from_millis(fault.duration_ms.into());
    let (inflicted, cells) = match fault.kind {
        SandboxFaultKind::Kill => (ActorFault::Kill, cells),
        SandboxFaultKind::Delay => {
            (ActorFault::Delay(Duration::from_millis(fault.delay_ms.into())), below(cells))
        }
        SandboxFaultKind::Drop | SandboxFaultKind::Cut => {
            (ActorFault::Drop(fault.percent), below(cells))
        }
    };
    let actors = ActorLease::begin(inflicted, cells.into_iter().map(Into::into), until).actors();
    let applied = AppliedFault {
        kind: fault.kind,
        node: context.node().clone(),
        at: sandboxes.node.clock().now(),
        actors: u32::try_from(actors).unwrap_or(u32::MAX),
    };
    if actors > 0 {
        // A kill is over at once.
        let until = if is_kill { Instant::now() } else { until };
        sandboxes.shares().add_fault(sandbox, &applied, until);
    }
    Ok(applied)
}

/// Ends all faults in a sandbox, except for cuts. Returns the faults that went on.
///
/// # Errors
///
/// `not_found`; the errors of the nodes.
pub async fn end_faults(
    context: &NodeContext,
    id: &SandboxId,
) -> Result<SandboxFaultResult, OperationError> {
    let sandbox = inspect_to_call(context, id).await?;
    let calls = sandbox.shares.iter().map(|share| async move {
        let ended = call_end_fault_share(context, share.runs_on().clone(), id.clone()).await;
        (share.node.clone(), ended)
    });
    let mut faults = Vec::new();
    let mut answered = 0;
    let mut failures = Vec::new();
    for (node, ended) in join_all(calls).await {
        match ended {
            Ok(ended) => {
                answered += 1;
                faults.extend(
                    ended.into_iter().map(|fault| AppliedFault { node: node.clone(), ..fault }),
                );
            }
            // It runs nothing.
            Err(error) if *error.code() == Code::Gone => {}
            Err(error) => failures.push(Failure::of_error(node, &error)),
        }
    }
    if !failures.is_empty() {
        return Err(OperationError::of_failures(answered, failures));
    }
    Ok(SandboxFaultResult { sandbox: id.clone(), faults })
}

/// Ends all faults in the share of this node, and returns them.
///
/// # Errors
///
/// `gone` if this node runs no share of the sandbox.
pub fn end_fault_share(
    context: &NodeContext,
    sandbox: &SandboxId,
) -> Result<Vec<AppliedFault>, OperationError> {
    let shares = Sandboxes::of(context)?.shares();
    let ended = shares.faults(sandbox);
    shares.forget_faults(sandbox);
    let cells = targets::of(context, sandbox, None)?.into_iter().map(|target| target.cell);
    for cell in below(cells.collect()) {
        if let Some(record) = records::get(cell.get_id().pid()) {
            record.calm();
        }
    }
    Ok(ended)
}

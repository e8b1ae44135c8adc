//! Starts a new sandbox on all its nodes, or on none.
//!
//! The voters record the sandbox first. Each node then starts its share from that record, as it
//! does after every other change. The creating node only waits for their reports, and removes the
//! record if a node fails.

use std::time::Duration;

use arsenal_core::{
    context::NodeContext,
    error::{Code, Failure, OperationError},
    name::NodeName,
};
use arsenal_directory::agreement::{Expected, Revision};
use arsenal_runtime::virtual_time::time_stands;
use futures_util::future::join_all;
use tokio::time::sleep;

use super::{
    Sandbox, SandboxId, SandboxState, Sandboxes, Share, delete::end_shares, earlier,
    operations::shares::call_report_share, share::STOP_WITHIN,
};

/// The pause before a node that has not started its share is asked again.
const ASK_EVERY: Duration = Duration::from_millis(20);

/// Lets the voters record a new sandbox, and waits until all its processes have started.
///
/// # Errors
///
/// The worst error of the nodes, or the error of the voters. The sandbox is then deleted as soon as
/// the voters decide.
pub(super) async fn start_whole(
    context: &NodeContext,
    sandbox: &Sandbox,
) -> Result<(), OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let id = &sandbox.id;
    let attempt = sandboxes.records().attempt(id);
    let revision = sandboxes.agree_on_sandbox(sandbox, context.time_left()).await?;
    // While the clock of a simulation is paused, no other node would answer, so no share is
    // awaited.
    let shares = sandbox.shares.iter().filter(|_| !time_stands());
    let starts = shares.map(async |share| {
        (share.node.clone(), started(context, &share.node, id, share.processes, revision).await)
    });
    let mut answering = Vec::new();
    let mut failures = Vec::new();
    for (node, result) in join_all(starts).await {
        let Err(error) = result else {
            answering.push(node);
            continue;
        };
        // A conflict means that a process did not start: the node itself does answer.
        if *error.code() == Code::Conflict {
            answering.push(node.clone());
        }
        failures.push(Failure::of_error(node, &error));
    }
    if failures.is_empty() {
        attempt.settle();
        return Ok(());
    }
    // The undoing gets only half of the remaining time, so that the deadline of the request does
    // not hide the cause of the failure. The janitor and the nodes finish the rest by themselves.
    let undo = async {
        if sandboxes.forget_sandbox(id, Expected::Anything, context.time_left()).await.is_ok() {
            attempt.settle();
            end_shares(context, id, answering, STOP_WITHIN).await;
        }
    };
    let _in_time = tokio::time::timeout(context.time_left() / 2, undo).await;
    Err(OperationError::of_failures(sandbox.shares.len() - failures.len(), failures))
}

/// Waits until a node has started all processes of its share, at most until the deadline of the
/// request. A process that has started and failed since counts as started.
///
/// # Errors
///
/// `conflict` if a process does not start; the error of the call.
pub(super) async fn started(
    context: &NodeContext,
    node: &NodeName,
    id: &SandboxId,
    processes: u32,
    revision: Revision,
) -> Result<(), OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let is_wanted = || {
        sandboxes
            .agreed_sandbox(id)
            .is_some_and(|agreed| agreed.sandbox.state != SandboxState::Failed)
    };
    // A later change of the sandbox may have taken all processes from this node before they
    // started.
    let is_emptied = || {
        let is_empty = |share: &Share| share.node == *node && share.processes == 0;
        sandboxes
            .agreed_sandbox(id)
            .is_some_and(|agreed| agreed.sandbox.shares.iter().any(is_empty))
    };
    loop {
        match call_report_share(context, node.clone(), id.clone(), revision).await {
            Ok(report) => {
                if let Some(why) = earlier::start_error(sandboxes, node, &report) {
                    return Err(OperationError::conflict(why));
                }
                let has_run =
                    report.missing() == 0 || report.failures > 0 || report.gave_up.is_some();
                if has_run && (report.wanted > 0 || processes == 0 || is_emptied()) {
                    return Ok(());
                }
            }
            Err(error) if *error.code() != Code::Gone => return Err(error),
            Err(_) if !is_wanted() => {
                return Err(OperationError::conflict(format!(
                    "`{id}` ended while it was starting"
                )));
            }
            // The decision has not reached the node yet.
            Err(_) => {}
        }
        sleep(ASK_EVERY).await;
    }
}

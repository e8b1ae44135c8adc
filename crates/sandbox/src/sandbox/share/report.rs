//! Requests to a share that runs on this node: its report, a restart, and the state of a process that moves.

use std::time::Duration;

use arsenal_actors::{
    instrument::records,
    process::{AnyJson, below},
};
use arsenal_core::{
    context::NodeContext,
    error::{Code, OperationError},
    process::{ProcessName, SandboxId},
    secret::is_node,
};
use tokio::{
    sync::{mpsc, oneshot},
    time::timeout,
};

use super::keeper::{Order, ShareStatus};
use crate::sandbox::{HandedOver, Sandboxes, ShareReport};

/// The part of the caller's time that is reserved for sending the response.
const ON_ITS_WAY: Duration = Duration::from_millis(100);

/// Returns the report of a share of this node, once it has followed this revision of its record, or the time is almost
/// over.
///
/// # Errors
///
/// `gone` if this node runs no share of the sandbox; `node_unavailable` if it leaves before the share has started.
pub async fn report_share(
    context: &NodeContext,
    sandbox: &SandboxId,
    revision: u64,
) -> Result<ShareReport, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let patience = context.time_left().saturating_sub(ON_ITS_WAY);
    let shares = sandboxes.shares();
    let is_there = || shares.hosted(sandbox).map(drop).or_else(|| shares.keeper(sandbox, |_| ()));
    until_found(context, sandbox, patience, is_there).await?;
    let patience = context.time_left().saturating_sub(ON_ITS_WAY);
    if let Some(host) = shares.hosted(sandbox) {
        return host.report(context, revision, patience).await;
    }
    let status = shares.keeper(sandbox, |keeper| keeper.status.clone());
    let mut status = status.ok_or_else(|| gone(sandbox))?;
    // Late or not, the last report is the answer.
    let is_done = |status: &ShareStatus| {
        status.revision >= revision || (status.revision == 0 && status.report.start_error.is_some())
    };
    drop(timeout(patience, status.wait_for(is_done)).await);
    let mut report = status.borrow().report.clone();
    // A node that leaves stops its supervisors, so the process is not to blame, and may start on another node.
    if report.start_error.is_some()
        && let Some(leaving) = sandboxes.node.refusal_of_leaving()
    {
        return Err(leaving);
    }
    report.faults = sandboxes.shares().faults(sandbox);
    let Some(supervisor) = sandboxes.shares().supervisor(sandbox) else { return Ok(report) };
    let counted = sandboxes.node.run_blocking(move || {
        let actors = below(vec![supervisor]).into_iter().skip(1);
        let depths =
            actors.map(|cell| records::get(cell.get_id().pid()).and_then(|record| record.depth()));
        depths.fold((0_u32, 0_u64), |(actors, waiting), depth| {
            (actors + 1, waiting + depth.unwrap_or_default())
        })
    });
    (report.actors, report.waiting_messages) = counted.await?;
    Ok(report)
}

/// Restarts all processes of a share of this node, the processes of one blueprint, or the process
/// with this name. Returns their number.
///
/// # Errors
///
/// `gone` if this node runs no share of the sandbox.
pub async fn restart_share(
    context: &NodeContext,
    sandbox: &SandboxId,
    only: Option<String>,
) -> Result<u32, OperationError> {
    if let Some(host) = Sandboxes::of(context)?.shares().hosted(sandbox) {
        return host.restart(context, only).await;
    }
    let orders = orders(context, sandbox).await?;
    let (answer, restarted) = oneshot::channel();
    orders.send(Order::Restart { only, answer }).await.map_err(|_ended| ending(sandbox))?;
    restarted.await.map_err(|_ended| ending(sandbox))
}

/// Returns the state of a process that moves to another node. It ends here once it runs there, and passes its messages on.
///
/// # Errors
///
/// `gone` if this node runs no share of the sandbox; `conflict` if the state cannot be read now.
pub async fn hand_over(
    context: &NodeContext,
    sandbox: &SandboxId,
    process: ProcessName,
) -> Result<HandedOver, OperationError> {
    let orders = orders(context, sandbox).await?;
    let (answer, state) = oneshot::channel();
    orders.send(Order::HandOver { process, answer }).await.map_err(|_ended| ending(sandbox))?;
    let state = state.await.map_err(|_ended| ending(sandbox))?.map_err(OperationError::conflict)?;
    // The state has its secrets. Clients read it with `process.state`.
    let state = state.filter(|_| is_node(context.principal()));
    Ok(HandedOver { state: state.map(AnyJson) })
}

async fn orders(
    context: &NodeContext,
    sandbox: &SandboxId,
) -> Result<mpsc::Sender<Order>, OperationError> {
    let shares = Sandboxes::of(context)?.shares();
    until_found(context, sandbox, STARTED_WITHIN, || {
        shares.keeper(sandbox, |keeper| keeper.orders.clone())
    })
    .await
}

/// Maximum time to wait for a share that is about to start.
const STARTED_WITHIN: Duration = Duration::from_secs(1);

/// The interval at which a share that starts is looked at.
const LOOK_EVERY: Duration = Duration::from_millis(10);

/// Waits until a share runs, because the decision of the voters may still be on its way to this node.
async fn until_found<T>(
    context: &NodeContext,
    sandbox: &SandboxId,
    time: Duration,
    look: impl Fn() -> Option<T>,
) -> Result<T, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let found = async {
        loop {
            if let Some(found) = look() {
                return Ok(found);
            }
            // A node that leaves starts no share, and cannot end until it has answered.
            if let Some(leaving) = sandboxes.node.refusal_of_leaving() {
                return Err(leaving);
            }
            tokio::time::sleep(LOOK_EVERY).await;
        }
    };
    timeout(time.min(STARTED_WITHIN), found).await.unwrap_or_else(|_elapsed| Err(gone(sandbox)))
}

fn gone(sandbox: &SandboxId) -> OperationError {
    OperationError::new(Code::Gone, format!("this node runs no share of `{sandbox}`"))
}

fn ending(sandbox: &SandboxId) -> OperationError {
    OperationError::conflict(format!("the share of `{sandbox}` is about to end"))
}

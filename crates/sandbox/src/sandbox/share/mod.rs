//! The share of a sandbox on this node: the part of its processes that run here, under one supervisor.

mod hosted;
mod keeper;
mod limits;
mod processes;
mod report;
mod start_marks;
mod starting;
mod table;

use std::{sync::Arc, time::Duration};

use arsenal_actors::process::{ProcessSandbox, Rest, WholeTree, cells};
use arsenal_core::{
    context::NodeContext,
    error::{Code, OperationError},
};
use ractor::ActorCell;
use tokio::{
    sync::{mpsc, watch},
    time::Instant,
};

use self::keeper::{End, Keeper, KeptShare, ShareStatus};
pub(super) use self::{
    hosted::HostedShare,
    processes::Wanted,
    start_marks::StartMarks,
    table::{KeeperHandle, Taken},
};
pub use self::{
    report::{hand_over, report_share, restart_share},
    table::Shares,
};
use super::{
    Isolation, SandboxId, ShareRequest, ShareStarted, ShareStopped,
    earlier::{Undecided, start_undecided},
};
use crate::sandbox::Sandboxes;

/// Time for the processes of a share to stop before they are killed, unless the request says otherwise.
pub const STOP_WITHIN: Duration = Duration::from_millis(STOP_MS as u64);
pub(super) const STOP_MS: u32 = 2_000;

/// Maximum number of requests that wait for the keeper of a share.
const ORDERS_MAX: usize = 64;

/// Maximum number of processes that do not end and are named in an error.
const NAMED_MAX: usize = 10;

/// Starts a share. If the voters know its sandbox, the processes start in the background. Otherwise all of them start
/// before it returns, or none, and the share ends by itself unless the voters learn of it soon.
///
/// # Errors
///
/// `conflict` if the share runs already, or a process that is waited for fails to start.
pub async fn start_share(
    context: &NodeContext,
    request: ShareRequest,
) -> Result<ShareStarted, OperationError> {
    if request.rules.revision == 0 {
        return start_undecided(context, request).await;
    }
    begin_share(context, request, None).await
}

/// Starts the supervisor of a share, and the task that keeps its processes.
pub(super) async fn begin_share(
    context: &NodeContext,
    request: ShareRequest,
    undecided: Option<Undecided>,
) -> Result<ShareStarted, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let sandbox = &request.sandbox;
    // Reserved before the first `await`, so that a request to end the share in the meantime finds
    // it.
    sandboxes.shares().reserve(&request, undecided, Instant::now())?;
    let mut unfinished = Unfinished { sandboxes, sandbox, supervisor: None, is_done: false };
    if request.rules.isolation == Isolation::Process {
        let started = HostedShare::start(context, request.clone())?;
        unfinished.is_done = true;
        return Ok(started);
    }
    let (ends_of, ends) = ends();
    let log = sandboxes.node.child_ended();
    let supervisor = sandboxes.node.spawn_supervisor_with(Arc::new(move |local, exit| {
        let error = exit.failure().map(str::to_owned);
        log(local, exit);
        // The share may be ending.
        let _gone = ends_of.send((local, error));
    }));
    let supervisor = supervisor.await?;
    unfinished.supervisor = Some(supervisor.clone());
    let belongs_to = ProcessSandbox { id: sandbox.clone(), name: request.name.clone() };
    sandboxes.node.processes().set_sandbox(supervisor.get_id().pid(), belongs_to);
    let quota =
        Arc::new(request.rules.limits.quota().within(Arc::clone(sandboxes.node.actor_quota())));
    sandboxes.shares().fill(sandbox, supervisor.clone(), Arc::clone(&quota))?;
    let wanted = Arc::new(Wanted::new(request.clone()));
    let (told, wanted) = watch::channel(wanted);
    let (status, statuses) = watch::channel(ShareStatus::default());
    let (orders, ordered) = mpsc::channel(ORDERS_MAX);
    let share = KeptShare {
        sandboxes: Arc::clone(sandboxes),
        parts: Arc::clone(context.parts()),
        sandbox: sandbox.clone(),
        supervisor,
        quota,
        ends,
        orders: ordered,
        wanted,
        status,
    };
    let processes = share.wanted.borrow().count();
    let keeper = KeeperHandle::start(Keeper::new(share).run(), told, orders, statuses);
    sandboxes.shares().keep(sandbox, keeper)?;
    unfinished.is_done = true;
    let generation = sandboxes.node.me().id.generation;
    Ok(ShareStarted { node: context.node().clone(), generation, processes })
}

/// Lets a share be as the request says: changes it if this node runs it, starts it otherwise.
///
/// # Errors
///
/// Those of [`start_share`].
pub async fn keep_share(
    context: &NodeContext,
    request: ShareRequest,
) -> Result<(), OperationError> {
    let wanted = Arc::new(Wanted::new(request.clone()));
    if Sandboxes::of(context)?.shares().follow(&request.sandbox, wanted) {
        return Ok(());
    }
    start_share(context, request).await.map(drop)
}

#[expect(clippy::disallowed_methods, reason = "holds at most one end for each process")]
fn ends() -> (mpsc::UnboundedSender<End>, mpsc::UnboundedReceiver<End>) {
    mpsc::unbounded_channel()
}

/// Ends all processes of a share. If the share is still being started, its start ends it and
/// returns an error.
///
/// # Errors
///
/// `gone` if there is no such share; `conflict` if some of its processes do not end. In this case,
/// the caller tries again.
pub async fn stop_share(
    context: &NodeContext,
    sandbox: &SandboxId,
    within: Duration,
) -> Result<ShareStopped, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let taken = sandboxes.shares().end(sandbox, Instant::now());
    if matches!(taken, Taken::Nothing) {
        let detail = format!("this node runs no share of `{sandbox}`");
        // Not `not_found`, because a node that does not have this operation returns that, too.
        return Err(OperationError::new(Code::Gone, detail));
    }
    let stopped = end_taken(sandboxes, sandbox, taken, within).await?;
    Ok(ShareStopped { node: context.node().clone(), stopped })
}

/// Ends whatever belonged to a share. Returns the number of its processes.
///
/// # Errors
///
/// `conflict` if some processes do not end. They are remembered, and the janitor tries again.
pub(super) async fn end_taken(
    sandboxes: &Sandboxes,
    sandbox: &SandboxId,
    taken: Taken,
    within: Duration,
) -> Result<usize, OperationError> {
    match taken {
        Taken::Nothing | Taken::Reserved => Ok(0),
        Taken::Lingering(cells) => end_again(sandboxes, sandbox, cells).await,
        Taken::Running(supervisor) => end(sandboxes, sandbox, &supervisor, within).await,
        Taken::Hosted(host) => Ok(host.end(within).await),
    }
}

/// Ends the processes below a supervisor, from the leaves up, and then the supervisor. Returns the
/// number of processes directly below it.
///
/// # Errors
///
/// `conflict` if some processes do not end. They are remembered, and the next call tries again.
async fn end(
    sandboxes: &Sandboxes,
    sandbox: &SandboxId,
    supervisor: &ActorCell,
    within: Duration,
) -> Result<usize, OperationError> {
    let killed = KilledOnDrop { sandboxes, supervisor };
    let stopped = supervisor.get_children().len();
    let reason = Some(String::from("sandbox deleted"));
    let tree = WholeTree::new(sandboxes.node.processes(), reason, within, Rest::Killed);
    let mut left = tree.stop_below(supervisor).await;
    left.extend(tree.stop(supervisor).await);
    drop(killed);
    linger(sandboxes, sandbox, cells(left))?;
    Ok(stopped)
}

/// Tries again to end the processes that did not end before.
pub(super) async fn end_again(
    sandboxes: &Sandboxes,
    sandbox: &SandboxId,
    cells: Vec<ActorCell>,
) -> Result<usize, OperationError> {
    let before = cells.len();
    let mut left = Vec::new();
    for cell in cells {
        cell.kill();
        if cell.wait(Some(Duration::ZERO)).await.is_err() {
            left.push(cell);
        } else {
            sandboxes.node.processes().found_ended(cell.get_id().pid());
        }
    }
    let stopped = before - left.len();
    linger(sandboxes, sandbox, left).map(|()| stopped)
}

/// Remembers the processes that do not end, and returns an error if there are any.
fn linger(
    sandboxes: &Sandboxes,
    sandbox: &SandboxId,
    left: Vec<ActorCell>,
) -> Result<(), OperationError> {
    if left.is_empty() {
        return Ok(());
    }
    let ids = left.iter().take(NAMED_MAX);
    let ids = ids.map(|cell| format!("`{}`", sandboxes.node.processes().id(cell.get_id().pid())));
    let ids = ids.collect::<Vec<_>>().join(", ");
    let others = left.len().saturating_sub(NAMED_MAX);
    let others = if others > 0 { format!(" and {others} more") } else { String::new() };
    let detail = format!(
        "{} actors of `{sandbox}` do not end: {ids}{others}. Their cleanup (`post_stop`) hangs, \
         or their handler keeps a thread busy",
        left.len()
    );
    sandboxes.shares().linger(sandbox, left);
    Err(OperationError::conflict(detail))
}

/// Kills the processes that do not stop in time, even if a deadline interrupts their orderly end.
struct KilledOnDrop<'a> {
    sandboxes: &'a Sandboxes,
    supervisor: &'a ActorCell,
}

impl Drop for KilledOnDrop<'_> {
    fn drop(&mut self) {
        self.supervisor.kill();
        // The root supervisor is notified later. Until then, lookups must not find the names of
        // dead processes.
        self.sandboxes.node.processes().ended(self.supervisor.get_id().pid());
    }
}

/// Ends a share whose start was not completed: because of an error, because the share was ended in
/// the meantime, or because the future was dropped at the deadline.
struct Unfinished<'a> {
    sandboxes: &'a Arc<Sandboxes>,
    sandbox: &'a SandboxId,
    supervisor: Option<ActorCell>,
    is_done: bool,
}

impl Drop for Unfinished<'_> {
    fn drop(&mut self) {
        if self.is_done {
            return;
        }
        if let Taken::Hosted(host) = self.sandboxes.shares().end(self.sandbox, Instant::now()) {
            host.abort();
        }
        if let Some(supervisor) = &self.supervisor {
            drop(KilledOnDrop { sandboxes: self.sandboxes, supervisor });
        }
    }
}

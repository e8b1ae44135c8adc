//! The janitor, which removes orphaned shares: those whose start failed or whose sandbox was
//! deleted while their node did not answer, and those whose owner has lost their record in a
//! restart.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_core::{
    context::NodeParts,
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    membership::{Cluster as _, NodeStatus},
    name::NodeName,
    partition,
};
use tokio::{sync::Notify, time::Instant};

use super::{
    SandboxId,
    share::{STOP_MS, STOP_WITHIN, Taken, end_again, end_taken},
};
use crate::sandbox::{
    Sandboxes,
    operations::{
        owned::{call_delete_owned, call_inspect_owned},
        shares::call_stop_share,
    },
};

/// The interval between two rounds of the janitor, if nothing wakes it earlier.
const ROUND_EVERY: Duration = Duration::from_secs(1);

/// Maximum time for a node to end a share.
const STOP_TIMEOUT: Duration = Duration::from_secs(5);

/// The time after which the request that started a share is over.
const CREATED_WITHIN: Duration = Duration::from_secs(35);

/// Maximum number of pending shares. Any more are logged and left running.
const CLEANUPS_MAX: usize = 100_000;

/// By node and sandbox: the generation of the node that runs the share, and the time at which the
/// share became pending.
type Pending = BTreeMap<(NodeName, SandboxId), (u64, Instant)>;

/// The time after which the shares of a node that is no longer a member are given up.
const WAITED_FOR: Duration = Duration::from_hours(24);

/// The shares on other nodes that are to be ended.
#[derive(Debug, Default)]
pub(crate) struct Cleanups {
    pending: Mutex<Pending>,
    added: Notify,
}

impl Cleanups {
    pub(super) fn add(&self, node: NodeName, generation: u64, sandbox: SandboxId) {
        let mut pending = self.pending();
        if pending.len() >= CLEANUPS_MAX {
            tracing::error!(%node, %sandbox, "too many pending shares; this one is left running");
            return;
        }
        pending.insert((node, sandbox), (generation, Instant::now()));
        self.added.notify_one();
    }

    pub(super) fn done(&self, node: &NodeName, sandbox: &SandboxId) {
        self.pending().remove(&(node.clone(), sandbox.clone()));
    }

    /// Returns the pending shares, and forgets those of nodes that did not come back in time.
    fn all(&self, is_known: impl Fn(&NodeName) -> bool) -> Vec<(NodeName, SandboxId, u64)> {
        let mut pending = self.pending();
        pending.retain(|(node, _), (_, since)| is_known(node) || since.elapsed() < WAITED_FOR);
        let row =
            |((node, sandbox), (generation, _)): (&(NodeName, SandboxId), &(u64, Instant))| {
                (node.clone(), sandbox.clone(), *generation)
            };
        pending.iter().map(row).collect()
    }

    fn pending(&self) -> MutexGuard<'_, Pending> {
        self.pending.lock().ignore_poison()
    }
}

/// True if the error means that there is no share to end. Only the node itself can report this.
pub(super) fn is_gone(error: &OperationError) -> bool {
    *error.code() == Code::Gone
}

/// Runs until the node shuts down.
#[expect(clippy::infinite_loop, reason = "ended with the tasks of the node")]
pub(super) async fn janitor(sandboxes: &Arc<Sandboxes>, parts: &Arc<NodeParts>) {
    loop {
        let view = sandboxes.node.view();
        let is_known = |node: &NodeName| view.member(node.as_str()).is_some();
        for (node, sandbox, generation) in sandboxes.cleanups().all(is_known) {
            clean(parts, sandboxes, node, generation, sandbox).await;
        }
        tell_voters(sandboxes).await;
        end_orphans(parts, sandboxes).await;
        // Woken or not, the next round checks everything.
        let _woken = tokio::time::timeout(ROUND_EVERY, sandboxes.cleanups().added.notified()).await;
    }
}

/// Lets the voters keep the sandboxes that they do not know yet, and forget those that were deleted meanwhile.
async fn tell_voters(sandboxes: &Arc<Sandboxes>) {
    while let Some(sandbox) = sandboxes.records().untold() {
        if sandboxes.agree_on_sandbox(&sandbox).await.is_err() {
            // The others would wait just as long.
            return;
        }
        sandboxes.records().agreed(&sandbox.id);
    }
    for id in sandboxes.records().deleted() {
        if !sandboxes.have_voters_forgotten(&id).await {
            return;
        }
        sandboxes.records().forgotten(&id);
    }
}

async fn clean(
    parts: &Arc<NodeParts>,
    sandboxes: &Sandboxes,
    node: NodeName,
    generation: u64,
    sandbox: SandboxId,
) {
    let view = parts.cluster.view();
    match view.member(node.as_str()) {
        // The node has restarted since, so the share has ended, too.
        Some(member) if member.generation > generation => {
            sandboxes.cleanups().done(&node, &sandbox);
        }
        Some(member) if member.status.is_callable() => {
            let context = parts.own_context(STOP_TIMEOUT);
            let (asked, id) = (node.clone(), sandbox.clone());
            // The sandbox was deleted while its owner could not be reached, so the owner still has
            // its record.
            // If the voters have it, it was restored since.
            let is_owner = node == *sandbox.owner()
                && node != sandboxes.node.me().id.name
                && !sandboxes.is_agreed_sandbox(&sandbox);
            let ended = if is_owner {
                call_delete_owned(&context, asked, id, STOP_MS).await.map(drop)
            } else {
                call_stop_share(&context, asked, id, STOP_MS).await.map(drop)
            };
            match ended {
                Ok(()) => sandboxes.cleanups().done(&node, &sandbox),
                Err(error) if is_gone(&error) || (is_owner && *error.code() == Code::NotFound) => {
                    sandboxes.cleanups().done(&node, &sandbox);
                }
                Err(error) => {
                    tracing::debug!(%node, %sandbox, %error, "ending a share failed; retrying");
                }
            }
        }
        Some(_) | None => {}
    }
}

/// Ends the shares on this node whose owner no longer has their record, or does not come back.
async fn end_orphans(parts: &Arc<NodeParts>, sandboxes: &Sandboxes) {
    for (sandbox, cells) in sandboxes.shares().take_lingering() {
        // The error was logged when they were ended first; the next round tries again.
        let _still_there = end_again(sandboxes, &sandbox, cells).await;
    }
    let view = sandboxes.node.view();
    let has_restarted = |sandbox: &SandboxId, generation: u64| {
        let owner = view.member(sandbox.owner().as_str());
        owner.is_some_and(|owner| owner.generation > generation)
    };
    sandboxes.shares().forget_given_up(has_restarted);
    for (sandbox, owner_generation) in sandboxes.shares().owners() {
        if sandboxes.is_agreed_sandbox(&sandbox) {
            continue;
        }
        let has_forgotten = has_restarted(&sandbox, owner_generation)
            || sandboxes.is_creator_lost(sandbox.owner())
            || is_disowned(parts, sandboxes, &sandbox).await;
        if has_forgotten || sandboxes.is_gone_for_good(sandbox.owner()) {
            let taken = sandboxes.shares().end(&sandbox, Instant::now());
            if let Taken::Running(supervisor) = &taken
                && !has_forgotten
            {
                let processes = supervisor.get_children().len();
                sandboxes.shares().give_up(&sandbox, owner_generation, processes);
            }
            match end_taken(sandboxes, &sandbox, taken, STOP_WITHIN).await {
                Ok(stopped) => {
                    tracing::info!(%sandbox, stopped, "ended a share whose owner is gone");
                }
                Err(error) => tracing::warn!(%sandbox, %error, "a share has not fully ended"),
            }
        }
    }
}

/// True if the owner does not know the sandbox of an old share. It was deleted before this node had seen its record, and
/// the node that deleted it has not reached this one.
async fn is_disowned(parts: &Arc<NodeParts>, sandboxes: &Sandboxes, sandbox: &SandboxId) -> bool {
    let owner = sandbox.owner();
    let answers =
        sandboxes.node.view().member(owner.as_str()).is_some_and(|it| it.status.is_callable());
    if !answers || sandboxes.shares().age(sandbox).is_none_or(|age| age < CREATED_WITHIN) {
        return false;
    }
    let context = parts.own_context(ROUND_EVERY);
    let known = call_inspect_owned(&context, owner.clone(), sandbox.clone()).await;
    known.is_err_and(|error| *error.code() == Code::NotFound)
        && !sandboxes.is_agreed_sandbox(sandbox)
}

/// The time for which a node that left or died can come back to its sandboxes on other nodes.
const GONE_AFTER_LEAVING: Duration = Duration::from_mins(1);

const GONE_AFTER_DEATH: Duration = Duration::from_mins(10);

impl Sandboxes {
    /// Returns true if a node has left, or has been down for so long that the other nodes no longer
    /// wait for it. Only a side with a quorum can determine this.
    fn is_gone_for_good(&self, node: &NodeName) -> bool {
        if partition::refusal(&self.node.view().quorum).is_some() {
            return false;
        }
        if *node == self.node.me().id.name {
            return false;
        }
        let members = self.node.members();
        // An unknown node was a member and has been forgotten.
        let Some(state) = members.others().get(node) else { return true };
        let after = match state.status {
            NodeStatus::Left => GONE_AFTER_LEAVING,
            NodeStatus::Down => GONE_AFTER_DEATH,
            NodeStatus::Up | NodeStatus::Suspect | NodeStatus::Partitioned => return false,
        };
        state.since.elapsed() >= after
    }
}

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
    membership::Cluster as _,
    name::NodeName,
};
use serde_json::json;
use tokio::{sync::Notify, time::Instant};

use super::{
    Sandbox, SandboxDeleted, SandboxId, ShareStopped,
    share::{STOP_WITHIN, Taken, end_again, end_taken},
};
use crate::{component::ComponentNode, node::NodeRuntime};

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
pub(super) async fn janitor(ComponentNode { runtime, parts }: &ComponentNode) {
    loop {
        let view = runtime.view();
        let is_known = |node: &NodeName| view.member(node.as_str()).is_some();
        for (node, sandbox, generation) in runtime.cleanups().all(is_known) {
            clean(parts, runtime, node, generation, sandbox).await;
        }
        tell_voters(runtime).await;
        end_orphans(parts, runtime).await;
        // Woken or not, the next round checks everything.
        let _woken = tokio::time::timeout(ROUND_EVERY, runtime.cleanups().added.notified()).await;
    }
}

/// Lets the voters keep the sandboxes that they do not know yet, and forget those that were deleted meanwhile.
async fn tell_voters(runtime: &Arc<NodeRuntime>) {
    while let Some(sandbox) = runtime.sandboxes().untold() {
        if runtime.agree_on_sandbox(&sandbox).await.is_err() {
            // The others would wait just as long.
            return;
        }
        runtime.sandboxes().agreed(&sandbox.id);
    }
    for id in runtime.sandboxes().deleted() {
        if !runtime.have_voters_forgotten(&id).await {
            return;
        }
        runtime.sandboxes().forgotten(&id);
    }
}

async fn clean(
    parts: &Arc<NodeParts>,
    runtime: &NodeRuntime,
    node: NodeName,
    generation: u64,
    sandbox: SandboxId,
) {
    let view = parts.cluster.view();
    match view.member(node.as_str()) {
        // The node has restarted since, so the share has ended, too.
        Some(member) if member.generation > generation => runtime.cleanups().done(&node, &sandbox),
        Some(member) if member.status.is_callable() => {
            let context = parts.own_context(STOP_TIMEOUT);
            let arguments = json!({ "node": node, "sandbox": sandbox });
            // The sandbox was deleted while its owner could not be reached, so the owner still has
            // its record.
            // If the voters have it, it was restored since.
            let is_owner = node == *sandbox.owner()
                && node != runtime.me().id.name
                && !runtime.is_agreed_sandbox(&sandbox);
            let ended = if is_owner {
                context.invoke::<SandboxDeleted>("sandbox.delete_owned", &arguments).await.map(drop)
            } else {
                context.invoke::<ShareStopped>("sandbox.stop_share", &arguments).await.map(drop)
            };
            match ended {
                Ok(()) => runtime.cleanups().done(&node, &sandbox),
                Err(error) if is_gone(&error) || (is_owner && *error.code() == Code::NotFound) => {
                    runtime.cleanups().done(&node, &sandbox);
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
async fn end_orphans(parts: &Arc<NodeParts>, runtime: &NodeRuntime) {
    for (sandbox, cells) in runtime.shares().take_lingering() {
        // The error was logged when they were ended first; the next round tries again.
        let _still_there = end_again(runtime, &sandbox, cells).await;
    }
    let view = runtime.view();
    let has_restarted = |sandbox: &SandboxId, generation: u64| {
        let owner = view.member(sandbox.owner().as_str());
        owner.is_some_and(|owner| owner.generation > generation)
    };
    runtime.shares().forget_given_up(has_restarted);
    for (sandbox, owner_generation) in runtime.shares().owners() {
        if runtime.is_agreed_sandbox(&sandbox) {
            continue;
        }
        let has_forgotten = has_restarted(&sandbox, owner_generation)
            || runtime.is_creator_lost(sandbox.owner())
            || is_disowned(parts, runtime, &sandbox).await;
        if has_forgotten || runtime.is_gone_for_good(sandbox.owner()) {
            let taken = runtime.shares().end(&sandbox, Instant::now());
            if let Taken::Running(supervisor) = &taken
                && !has_forgotten
            {
                let processes = supervisor.get_children().len();
                runtime.shares().give_up(&sandbox, owner_generation, processes);
            }
            match end_taken(runtime, &sandbox, taken, STOP_WITHIN).await {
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
async fn is_disowned(parts: &Arc<NodeParts>, runtime: &NodeRuntime, sandbox: &SandboxId) -> bool {
    let owner = sandbox.owner();
    let answers = runtime.view().member(owner.as_str()).is_some_and(|it| it.status.is_callable());
    if !answers || runtime.shares().age(sandbox).is_none_or(|age| age < CREATED_WITHIN) {
        return false;
    }
    let (context, arguments) =
        (parts.own_context(ROUND_EVERY), json!({ "node": owner, "sandbox": sandbox }));
    let known = context.invoke::<Sandbox>("sandbox.inspect_owned", &arguments).await;
    known.is_err_and(|error| *error.code() == Code::NotFound) && !runtime.is_agreed_sandbox(sandbox)
}

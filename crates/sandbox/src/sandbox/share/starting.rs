//! Starts one process of a share, with all that belongs below it.

use std::{
    collections::BTreeSet,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::Arc,
    time::Duration,
};

use arsenal_actors::{
    child_start::{ChildStart, StartReason},
    instrument::{ActorQuota, records},
    process::{AnyJson, ChildSpec},
};
use arsenal_core::{
    context::NodeParts,
    error::{Code, OperationError},
    execution::panic_text,
    name::NodeName,
    process::{ProcessAddress, ProcessName, SandboxId},
};
use futures_util::{StreamExt as _, future::BoxFuture, stream};
use ractor::ActorCell;
use serde_json::{Map, Value};
use tokio::time::{Instant, sleep, timeout_at};

use super::{
    keeper::PAUSED_FOR,
    processes::{ProcessKey, Wanted},
};
use crate::sandbox::{
    HandedOver, InSandbox, SandboxChild, Sandboxes, operations::shares::call_hand_over, starting_in,
};

/// Maximum number of processes that are started before other tasks run, so that pings are answered
/// in the meantime.
const STARTED_IN_A_ROW_MAX: usize = 64;

/// Maximum time for a process to start, including all processes below it. This is shorter than the
/// time limit of a request, so that the caller learns the reason.
const STARTED_WITHIN: Duration = Duration::from_secs(20);

/// Maximum time for another node to hand a process over. Otherwise, the process starts without its state.
const HANDED_OVER_WITHIN: Duration = Duration::from_secs(10);

/// The pause before it is asked again.
const ASK_EVERY: Duration = Duration::from_millis(250);

/// Starts the processes of a share.
pub(super) struct Starter<'a> {
    pub(super) sandboxes: &'a Arc<Sandboxes>,
    pub(super) parts: &'a Arc<NodeParts>,
    pub(super) sandbox: &'a SandboxId,
    pub(super) wanted: &'a Wanted,
    pub(super) quota: &'a ActorQuota,
}

impl Starter<'_> {
    /// Starts processes, one blueprint after the other, as a process may need those before it. Of each blueprint, several
    /// start at a time. Returns the local number or the error of each, and calls `hung` at once for one that takes too long.
    pub(super) async fn start_all(
        &self,
        supervisor: &ActorCell,
        keys: BTreeSet<ProcessKey>,
        reason: &StartReason,
        hung: impl Fn(&str) + Sync,
    ) -> Vec<(ProcessKey, Result<u64, String>)> {
        let mut keys = Vec::from_iter(keys);
        let mut results = Vec::new();
        keys.sort_by_cached_key(|key| self.wanted.place(key));
        for alike in keys.chunk_by(|one, next| one.blueprint == next.blueprint) {
            let starts = stream::iter(alike.to_vec()).map(async |key| {
                if let Some(why) = self.quota.refusal() {
                    return (key, Err(why));
                }
                let began = Instant::now();
                let started =
                    self.start(supervisor, &key, reason).await.map_err(|error| error.to_string());
                if let Err(error) = &started
                    && began.elapsed() >= STARTED_WITHIN
                {
                    hung(error);
                }
                (key, started)
            });
            results.extend(starts.buffered(STARTED_IN_A_ROW_MAX).collect::<Vec<_>>().await);
        }
        results
    }

    /// Starts a process and all below it. Returns its local number.
    async fn start(
        &self,
        supervisor: &ActorCell,
        key: &ProcessKey,
        reason: &StartReason,
    ) -> Result<u64, OperationError> {
        let child = self.wanted.child(key).ok_or_else(OperationError::internal)?;
        let name = format!("{}.{}.{}", self.sandbox, key.blueprint, key.number);
        let name: ProcessName =
            name.parse().map_err(|error| OperationError::internal().because(error))?;
        let mut start = ChildStart { reason: reason.clone(), ..ChildStart::default() };
        if let (Some(from), StartReason::Fresh) = (&child.from, reason)
            && *from != self.sandboxes.node.me().id.name
        {
            start = self.taken_over(from, &name).await;
        }
        let recipe = self.recipe(&child.blueprint, &child.arguments)?;
        let until = Instant::now() + STARTED_WITHIN;
        let late = |_elapsed| {
            let seconds = STARTED_WITHIN.as_secs();
            OperationError::conflict(format!("`{name}` did not start within {seconds} s"))
        };
        let starting = self.start_one(supervisor, Some(name.clone()), recipe, start);
        let (local, cell) = timeout_at(until, starting).await.map_err(late)??;
        // The keeper learns of its end, as if that had come a moment later.
        let Some(cell) = cell else { return Ok(local) };
        let below = timeout_at(until, self.start_below(&cell, &name, &child.children)).await;
        if let Err(error) = below.map_err(late).flatten() {
            cell.kill();
            self.sandboxes.node.processes().ended(local);
            return Err(error);
        }
        Ok(local)
    }

    fn recipe(
        &self,
        blueprint: &str,
        arguments: &Map<String, Value>,
    ) -> Result<ChildSpec, OperationError> {
        let spec = self.sandboxes.node.blueprints().get(blueprint).ok_or_else(|| {
            OperationError::not_found(format!("this node has no blueprint `{blueprint}`"))
        })?;
        let arguments = serde_json::to_vec(arguments)
            .map_err(|error| OperationError::internal().because(error))?;
        Ok(ChildSpec { blueprint: spec, arguments: arguments.into() })
    }

    /// Starts processes below a process that supervises them.
    fn start_below<'b>(
        &'b self,
        supervisor: &'b ActorCell,
        above: &'b ProcessName,
        children: &'b [SandboxChild],
    ) -> BoxFuture<'b, Result<(), OperationError>> {
        Box::pin(async move {
            for child in children {
                let recipe = self.recipe(&child.blueprint, &child.arguments)?;
                for number in 0..child.count.get() {
                    // Deep below, names become too long. Processes need none.
                    let name = format!("{above}.{}.{number}", child.blueprint).parse().ok();
                    let start = ChildStart::default();
                    let starting = self.start_one(supervisor, name.clone(), recipe.clone(), start);
                    let (_, Some(cell)) = starting.await? else { continue };
                    self.start_below(&cell, name.as_ref().unwrap_or(above), &child.children)
                        .await?;
                }
            }
            Ok(())
        })
    }

    /// Starts one process. Returns its local number, and its actor unless that has ended already.
    async fn start_one(
        &self,
        supervisor: &ActorCell,
        name: Option<ProcessName>,
        recipe: ChildSpec,
        start: ChildStart,
    ) -> Result<(u64, Option<ActorCell>), OperationError> {
        let inside = InSandbox {
            id: self.sandbox.clone(),
            name: self.wanted.request.name.clone(),
            node: self.sandboxes.node.me().id.name.clone(),
            nodes: self.wanted.rules().nodes.clone(),
        };
        let describe = || self.sandboxes.node.describe(recipe.blueprint, &recipe.arguments);
        let build = || start.during(|| inside.during(describe));
        let child = catch_unwind(AssertUnwindSafe(build)).unwrap_or_else(|panic| {
            let blueprint = recipe.blueprint.name;
            let why = panic_text(&*panic);
            Err(OperationError::conflict(format!("the blueprint `{blueprint}` panicked: {why}")))
        })?;
        let spawned = self.sandboxes.node.spawn_under(supervisor, name, child);
        let pid = starting_in(self.sandbox, spawned).await?;
        // Messages for a process that has moved here are on their way already.
        if let Some(record) = records::get(pid.local).filter(|_| self.wanted.rules().is_paused) {
            record.pause(PAUSED_FOR);
        }
        let processes = self.sandboxes.node.processes();
        processes.set_recipe(pid.local, recipe);
        Ok((pid.local, processes.find(&ProcessAddress::Id(pid)).ok()))
    }

    /// Asks another node for a process that moves here. If that fails, the process starts without its state.
    async fn taken_over(&self, from: &NodeName, process: &ProcessName) -> ChildStart {
        let context = self.parts.own_context(HANDED_OVER_WITHIN);
        let error = loop {
            match call_hand_over(&context, from.clone(), self.sandbox.clone(), process.clone())
                .await
            {
                Ok(HandedOver { state }) => {
                    let moved_state = state.map(|AnyJson(state)| state);
                    let reason = StartReason::Moved { from: from.clone() };
                    return ChildStart { reason, moved_state, ..ChildStart::default() };
                }
                Err(error) => {
                    // A busy handler, or a lost answer.
                    let may_pass = [Code::Conflict, Code::DistributedExit].contains(error.code());
                    if !may_pass || context.time_left() <= ASK_EVERY {
                        break error;
                    }
                }
            }
            sleep(ASK_EVERY).await;
        };
        tracing::warn!(%process, %from, %error, "a process that has moved starts without its state");
        let reason = StartReason::TakenOver { from: Some(from.clone()) };
        ChildStart { reason, ..ChildStart::default() }
    }
}

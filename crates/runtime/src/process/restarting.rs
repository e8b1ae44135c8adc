//! Restarts a process: ends it, and starts another one from the same blueprint in its place.

use std::{sync::Arc, time::Duration};

use arsenal_actors::process::{Claim, Rest, WholeTree};
use arsenal_core::{
    context::NodeContext,
    error::{Code, OperationError},
    process::{ProcessAddress, ProcessId, ProcessName},
};
use ractor::ActorCell;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{answered_within, kill, refuse_protected_below, starting::start_under};
use crate::node::{ClusterNode, Successor};

/// An actor that replaced another one.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProcessRestart {
    /// The new actor.
    pub pid: ProcessId,
    /// The actor that was replaced; it has ended.
    pub previous: ProcessId,
    /// The name of both actors, if they have one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The blueprint that both actors were started from.
    pub blueprint: String,
}

/// Restarts a process of this node with the same name, supervisor and arguments. If the process
/// does not stop within `patience`, it is killed. Once begun, the restart is completed even if the
/// caller gives up.
///
/// # Errors
///
/// `not_found`; `forbidden` if the process is protected, or one below it; `conflict` if the process
/// was not started from a blueprint, is already being restarted, its supervisor has ended, or the
/// start fails; `distributed_timeout` if the process does not end.
pub async fn restart(
    context: &NodeContext,
    address: &ProcessAddress,
    reason: Option<String>,
    patience: Duration,
) -> Result<ProcessRestart, OperationError> {
    let runtime = Arc::clone(ClusterNode::of(context)?);
    let cell = runtime.processes().find_free(address)?;
    refuse_protected_below(runtime.processes(), cell.clone().into()).await?;
    let patience = answered_within(context, patience.saturating_add(KILLED_WITHIN));
    let patience = patience.saturating_sub(KILLED_WITHIN);
    let local = cell.get_id().pid();
    if let Some(supervision) = runtime.supervision()
        && let Some(Successor { pid, name, blueprint }) =
            supervision.restart(local, patience).await?
    {
        let previous = runtime.processes().id(local);
        let name = Some(name.to_string());
        return Ok(ProcessRestart { pid, previous, name, blueprint });
    }
    let replaced = Replaced::claim(&runtime, cell, reason)?;
    runtime.base.run_in_background(replaced.replace(patience)).await?
}

/// Maximum time to wait for the end of a process that was killed because it did not stop.
const KILLED_WITHIN: Duration = Duration::from_millis(500);

/// A process that is being replaced.
struct Replaced {
    runtime: Arc<ClusterNode>,
    cell: ActorCell,
    supervisor: ActorCell,
    name: Option<ProcessName>,
    claim: Claim,
    reason: Option<String>,
}

impl Replaced {
    fn claim(
        runtime: &Arc<ClusterNode>,
        cell: ActorCell,
        reason: Option<String>,
    ) -> Result<Self, OperationError> {
        let local = cell.get_id().pid();
        let supervisor = cell.try_get_supervisor().ok_or_else(|| {
            OperationError::conflict("the actor has no supervisor, so it cannot be restarted")
        })?;
        Ok(Self {
            name: runtime.processes().names().of(local),
            claim: runtime.processes().claim_recipe(local)?,
            runtime: Arc::clone(runtime),
            supervisor,
            cell,
            reason,
        })
    }

    async fn replace(self, patience: Duration) -> Result<ProcessRestart, OperationError> {
        let processes = self.runtime.processes();
        let local = self.cell.get_id().pid();
        if !self.end(patience).await {
            return Err(OperationError::new(
                Code::DistributedTimeout,
                "the actor did not end, so it was not restarted: its handler keeps a thread busy",
            ));
        }
        let name = self.name.clone();
        let recipe = self.claim.recipe.clone();
        let started = start_under(&self.runtime, &self.supervisor, name, recipe).await?;
        Ok(ProcessRestart {
            previous: processes.id(local),
            pid: started.pid,
            name: started.name,
            blueprint: started.blueprint,
        })
    }

    async fn end(&self, patience: Duration) -> bool {
        let processes = self.runtime.processes();
        let reason = self.reason.clone();
        let left = WholeTree::new(processes, reason, patience, Rest::Left).stop(&self.cell).await;
        left.is_empty() || kill(processes, self.cell.clone().into(), KILLED_WITHIN).await
    }
}

#[cfg(test)]
#[path = "restarting_tests.rs"]
mod tests;

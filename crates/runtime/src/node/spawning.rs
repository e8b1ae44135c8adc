//! Starts processes on a node.

use std::{fmt, sync::Arc};

use arsenal_actors::{
    blueprint::{BlueprintSpec, Child},
    blueprint_states::with_states_of,
    process::{ChildEnded, NameTaken, Supervisor},
};
use arsenal_core::{
    error::OperationError,
    process::{ProcessId, ProcessName},
};
use ractor::{Actor as _, ActorCell, ActorStatus, SpawnErr};

use super::ClusterNode;

/// The reason why a process was not started. Nothing runs.
#[derive(Debug)]
pub enum SpawnError {
    /// Another process of this node has the name.
    NameTaken(NameTaken),
    /// The actor failed to start.
    Start(SpawnErr),
    /// The supervisor has ended.
    SupervisorEnded,
}

impl fmt::Display for SpawnError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NameTaken(taken) => taken.fmt(formatter),
            Self::Start(error) => {
                write!(formatter, "the actor did not start: {}", cause(&error.to_string()))
            }
            Self::SupervisorEnded => formatter.write_str("its supervisor has ended"),
        }
    }
}

impl std::error::Error for SpawnError {}

impl From<SpawnError> for OperationError {
    fn from(error: SpawnError) -> Self {
        Self::conflict(error.to_string())
    }
}

/// Removes the wrappers of ractor, which calls every error of a start a panic, once for each supervisor on the way.
fn cause(error: &str) -> &str {
    let inner = error.strip_prefix("Actor panicked during startup '");
    inner.and_then(|inner| inner.strip_suffix('\'')).map_or(error, cause)
}

impl ClusterNode {
    /// Runs the function of a blueprint with these arguments, which are JSON, and with the states of this node.
    pub fn describe(
        &self,
        blueprint: &BlueprintSpec,
        arguments: &[u8],
    ) -> Result<Child, OperationError> {
        with_states_of(self.parts(), || (blueprint.build)(arguments))
    }

    /// Starts a process under the root of this node.
    pub async fn spawn(
        self: &Arc<Self>,
        name: Option<ProcessName>,
        child: Child,
    ) -> Result<ProcessId, SpawnError> {
        let root = self.root.get().ok_or(SpawnError::SupervisorEnded)?;
        self.spawn_under(root, name, child).await
    }

    /// Starts a process under a supervisor of Arsenal or of the program.
    pub async fn spawn_under(
        self: &Arc<Self>,
        supervisor: &ActorCell,
        name: Option<ProcessName>,
        child: Child,
    ) -> Result<ProcessId, SpawnError> {
        let of_tool = self.tools().find_map(|tool| tool.quota_below(supervisor));
        let quota = of_tool.unwrap_or_else(|| Arc::clone(&self.actor_quota));
        let spawned = quota.spawning(child.spawn(supervisor.clone()));
        let cell = spawned.await.map_err(SpawnError::Start)?;
        let local = cell.get_id().pid();
        self.processes.started(local, Some(supervisor.get_id().pid()));
        // A supervisor of the program does not report the end of its children, and a process that
        // was started under a supervisor of Arsenal may have been linked to another one since.
        if let Some(root) = self.root.get() {
            root.monitor(cell.clone());
        }
        if let Some(name) = name
            && let Err(taken) = self.processes.name(name, local)
        {
            cell.kill();
            self.processes.ended(local);
            return Err(SpawnError::NameTaken(taken));
        }
        // The process may have ended before this node knew it, so that its end was not reported.
        if cell.get_status() >= ActorStatus::Stopping {
            self.processes.found_ended(local);
        }
        if supervisor.get_status() >= ActorStatus::Stopping {
            cell.kill();
            self.processes.ended(local);
            return Err(SpawnError::SupervisorEnded);
        }
        Ok(self.processes.id(local))
    }

    /// Starts a supervisor that reports the ends of its children to this callback.
    pub async fn spawn_supervisor_with(
        self: &Arc<Self>,
        ended: ChildEnded,
    ) -> Result<ActorCell, SpawnError> {
        let root = self.root.get().ok_or(SpawnError::SupervisorEnded)?.clone();
        let above = root.get_id().pid();
        let (supervisor, _) = Supervisor::spawn_linked(None, Supervisor, ended, root)
            .await
            .map_err(SpawnError::Start)?;
        let cell = supervisor.get_cell();
        let local = cell.get_id().pid();
        self.processes.started(local, Some(above));
        self.processes.set_label(local, "Supervisor");
        Ok(cell)
    }

    /// Returns the callback that records the ends of children in the table of processes.
    pub fn child_ended(self: &Arc<Self>) -> ChildEnded {
        let processes = Arc::clone(&self.processes);
        Arc::new(move |local, exit| processes.heard_of_end(local, exit.failure()))
    }
}

#[cfg(test)]
#[path = "spawning_tests.rs"]
mod tests;

//! The experiments with the shares of a node: their runs, and the faults that go on.

use arsenal_core::{error::OperationError, process::SandboxId};
use tokio::time::Instant;

use super::{Share, Shares, was_ended};
use crate::sandbox::runs::{AppliedFault, RUNS_MAX, Run};

impl Shares {
    /// Adds an experiment to a share.
    ///
    /// # Errors
    ///
    /// `conflict` if the share has one with this name, or has ended.
    pub(in crate::sandbox) fn add_run(
        &self,
        id: &SandboxId,
        run: Run,
    ) -> Result<(), OperationError> {
        let mut table = self.table();
        let share = table.shares.get_mut(id).ok_or_else(|| was_ended(id))?;
        if share.runs.iter().any(|known| known.name == run.name) {
            let detail = format!("there is already a run `{}` of `{id}`", run.name);
            return Err(OperationError::conflict(detail));
        }
        if share.runs.len() >= RUNS_MAX {
            share.runs.remove(0);
        }
        for fault in share.faults() {
            run.note(&fault);
        }
        share.runs.push(run);
        Ok(())
    }

    /// Records a fault, also in the active runs.
    pub(in crate::sandbox) fn add_fault(
        &self,
        id: &SandboxId,
        fault: &AppliedFault,
        until: Instant,
    ) {
        if let Some(share) = self.table().shares.get_mut(id) {
            share.runs.iter().for_each(|run| run.note(fault));
            share.faults.retain(|(_, until)| *until > Instant::now());
            share.faults.push((fault.clone(), until));
        }
    }

    /// Returns the active faults.
    pub(in crate::sandbox) fn faults(&self, id: &SandboxId) -> Vec<AppliedFault> {
        self.table().shares.get(id).map_or_default(Share::faults)
    }

    /// Forgets the active faults, because they were ended.
    pub(in crate::sandbox) fn forget_faults(&self, id: &SandboxId) {
        if let Some(share) = self.table().shares.get_mut(id) {
            share.faults.clear();
        }
    }

    /// Ends an experiment, and forgets it. Returns false if there is none.
    pub(in crate::sandbox) fn forget_run(&self, id: &SandboxId, name: &str) -> bool {
        let mut table = self.table();
        let Some(share) = table.shares.get_mut(id) else { return false };
        let before = share.runs.len();
        share.runs.retain(|run| run.name != name);
        share.runs.len() < before
    }

    /// Looks at an experiment with a share; at the last one without a name.
    pub(in crate::sandbox) fn run<T>(
        &self,
        id: &SandboxId,
        name: Option<&str>,
        look: impl FnOnce(&Run) -> T,
    ) -> Option<T> {
        let table = self.table();
        let mut runs = table.shares.get(id)?.runs.iter().rev();
        runs.find(|run| name.is_none_or(|name| run.name == name)).map(look)
    }

    /// Looks at all experiments with a share.
    pub(in crate::sandbox) fn each_run(&self, id: &SandboxId, look: impl FnMut(&Run)) {
        if let Some(share) = self.table().shares.get(id) {
            share.runs.iter().for_each(look);
        }
    }
}

impl Share {
    fn faults(&self) -> Vec<AppliedFault> {
        let now = Instant::now();
        let faults = self.faults.iter().filter(|(_, until)| *until > now);
        faults.map(|(fault, _)| fault.clone()).collect()
    }
}

//! Replaces the program that runs a sandbox.

use std::sync::Mutex;

use arsenal_core::{context::NodeContext, error::OperationError, locks::IgnorePoison as _};

use super::{
    Sandbox, SandboxId, SandboxProgram,
    change::{change, refuse_failed},
    create::checked_program,
};
use crate::sandbox::Sandboxes;

/// The programs in the record of a sandbox.
#[derive(Clone, Debug, PartialEq)]
struct Programs {
    current: Option<SandboxProgram>,
    previous: Option<SandboxProgram>,
    was_reloaded: bool,
}

impl Programs {
    fn of(sandbox: &Sandbox) -> Self {
        Self {
            current: sandbox.program.clone(),
            previous: sandbox.previous_program.clone(),
            was_reloaded: sandbox.was_reloaded,
        }
    }

    fn write(&self, sandbox: &mut Sandbox) {
        sandbox.program.clone_from(&self.current);
        sandbox.previous_program.clone_from(&self.previous);
        sandbox.was_reloaded = self.was_reloaded;
    }

    /// Returns the programs of a sandbox after a change to the program `current`.
    fn followed_by(&self, current: Option<SandboxProgram>) -> Self {
        Self { current, previous: self.current.clone(), was_reloaded: true }
    }
}

/// Lets a sandbox run another program. The new program starts beside the old program, which ends as
/// soon as the new one runs. If the new program does not start on all nodes, the old program stays.
///
/// # Errors
///
/// `not_found`; `invalid_input` if a program is not allowed; `conflict` if the new one does not start, or the sandbox
/// has no program of its own.
pub async fn reload(
    context: &NodeContext,
    id: &SandboxId,
    program: Option<SandboxProgram>,
) -> Result<Sandbox, OperationError> {
    let program = checked_program(Sandboxes::of(context)?, program).await?;
    replace(context, id, |known| {
        let is_same = known.current == program;
        Ok(if is_same { known.clone() } else { known.followed_by(program.clone()) })
    })
    .await
}

/// Lets a sandbox run the program that it had before the last [`reload`].
///
/// # Errors
///
/// `not_found`; `conflict` if it has had no other program, or that does not start.
pub async fn roll_back(context: &NodeContext, id: &SandboxId) -> Result<Sandbox, OperationError> {
    replace(context, id, |known| {
        if known.was_reloaded {
            return Ok(known.followed_by(known.previous.clone()));
        }
        Err(OperationError::conflict("the sandbox has no previous program to go back to"))
    })
    .await
}

async fn replace(
    context: &NodeContext,
    id: &SandboxId,
    next: impl Fn(&Programs) -> Result<Programs, OperationError> + Send + Sync,
) -> Result<Sandbox, OperationError> {
    let replaced = Mutex::new(None);
    let reloaded = change(context, id, |sandbox| {
        if !sandbox.is_isolated() {
            let detail =
                "the sandbox's actors run inside the nodes, whose program cannot be replaced";
            let error = OperationError::conflict(detail);
            return Err(error.suggest("create the sandbox with `isolation` = `process`"));
        }
        refuse_failed(sandbox)?;
        let old = Programs::of(sandbox);
        let new = next(&old)?;
        new.write(sandbox);
        *replaced.lock().ignore_poison() = Some((old, new));
        Ok(())
    });
    let reloaded = reloaded.await?;
    if context.is_dry_run() {
        return Ok(reloaded);
    }
    let Some((old, new)) = replaced.into_inner().ignore_poison() else { return Ok(reloaded) };
    let failed = reloaded.shares.iter().find_map(|share| {
        let report = share.report.as_ref()?;
        let why = report.program_error.as_ref().or(report.gave_up.as_ref())?;
        Some((&share.node, why))
    });
    let Some((node, why)) = failed.filter(|_| old != new) else { return Ok(reloaded) };
    let restored = change(context, id, |sandbox| {
        // Somebody may have replaced it again.
        if Programs::of(sandbox) == new {
            old.write(sandbox);
        }
        Ok(())
    });
    restored.await?;
    let detail =
        format!("the program does not start on node `{node}`, so the old one stays: {why}");
    Err(OperationError::conflict(detail))
}

//! `POST /api/v1/cluster/sandboxes/{id}/reload`

use arsenal_cluster::sandbox::{Sandbox, SandboxProgram, reload, roll_back};
use arsenal_core::{error::Violation, prelude::*};

use super::parse_id;

/// Switches a sandbox to another program, or back to the previous one.
///
/// The sandbox must run in processes of its own (`isolation` = `process`). The new program starts
/// beside the old one, which ends as soon as the actors of the new one run. If they do not start on
/// all nodes, the old program stays.
#[operation(
    post,
    "/api/v1/cluster/sandboxes/{id}/reload",
    tag = "sandbox",
    partition = voters,
    timeout = "60s",
    idempotent,
    rehearse = rehearse
)]
pub async fn reload_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
    /// The new program. By default, the program that the nodes run.
    program: Option<SandboxProgram>,
    /// Returns to the program that ran before the last reload.
    #[param(default = false)]
    rollback: bool,
) -> Result<Sandbox, OperationError> {
    let id = parse_id(&context, &id).await?;
    match (rollback, program) {
        (false, program) => reload(&context, &id, program).await,
        (true, None) => roll_back(&context, &id).await,
        (true, Some(_)) => Err(program_with_rollback()),
    }
}

/// The dry run of [`reload_sandbox`].
async fn rehearse(
    context: NodeContext,
    id: String,
    program: Option<SandboxProgram>,
    rollback: bool,
) -> Result<Vec<NodeName>, OperationError> {
    // In a dry run, the change is made on a copy of the record.
    reload_sandbox(context.clone(), id, program, rollback).await?;
    Ok(vec![context.node().clone()])
}

/// Returns the refusal of a request that asks both for a program and for the previous program.
fn program_with_rollback() -> OperationError {
    let message = "cannot be given together with `rollback`";
    OperationError::invalid_input([Violation::of_body("program", message)])
}

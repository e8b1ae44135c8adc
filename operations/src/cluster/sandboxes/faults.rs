//! `POST /api/v1/cluster/sandboxes/{id}/faults`

use arsenal_cluster::sandbox::{SandboxFault, SandboxFaultResult, begin_fault, end_faults};
use arsenal_core::prelude::*;

use super::{parse_id, rehearse_on_sandbox};

/// Injects a fault into one sandbox.
///
/// The fault affects only the actors of this sandbox. `kill` kills actors. `delay` and `drop`
/// affect the messages of instrumented actors. `cut` cuts a link between nodes of a simulated
/// cluster. All faults except `kill` end by themselves.
#[operation(
    post,
    "/api/v1/cluster/sandboxes/{id}/faults",
    tag = "sandbox",
    partition = any,
    status = 201,
    rehearse = rehearse_fault
)]
pub async fn fault_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
    /// The fault.
    #[param(flatten)]
    fault: SandboxFault,
) -> Result<SandboxFaultResult, OperationError> {
    begin_fault(&context, &parse_id(&context, &id).await?, &fault).await
}

/// The dry run of [`fault_sandbox`].
async fn rehearse_fault(
    context: NodeContext,
    id: String,
    _fault: SandboxFault,
) -> Result<Vec<NodeName>, OperationError> {
    rehearse_on_sandbox(context, id).await
}

/// Ends all faults in a sandbox.
///
/// The response lists the faults that were still active. Cuts between nodes end by themselves.
#[operation(
    delete,
    "/api/v1/cluster/sandboxes/{id}/faults",
    name = "sandbox.end_fault",
    partition = any,
    rehearse = rehearse_on_sandbox
)]
pub async fn end_faults_in_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
) -> Result<SandboxFaultResult, OperationError> {
    end_faults(&context, &parse_id(&context, &id).await?).await
}

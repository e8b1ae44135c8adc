//! `GET /api/v1/processes/{pid}`

use arsenal_actors::{
    operations::{ProcessDetail, detail},
    process::ProcessAddress,
};
use arsenal_core::prelude::*;

/// Shows all known details of a process on any node.
///
/// For a process that is not instrumented, only ractor's data is known; other fields are absent.
#[operation(get, "/api/v1/processes/{pid}", tag = "process", target = owner(pid))]
pub async fn inspect_process(
    context: NodeContext,
    /// The id or name of the process; `name@node` if several nodes have the name.
    pid: ProcessAddress,
) -> Result<ProcessDetail, OperationError> {
    detail(&context, &pid).await
}

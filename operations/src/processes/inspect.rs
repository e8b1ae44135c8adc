//! `GET /api/v1/processes/{pid}`

use arsenal_actors::{
    operations::{ProcessDetail, detail},
    process::ProcessAddress,
};
use arsenal_core::prelude::*;

/// Shows all known details of an actor.
///
/// For an actor that is not instrumented, only ractor's data is known; other fields are absent.
#[operation(get, "/api/v1/processes/{pid}", tag = "process", target = owner(pid), without_cluster)]
pub async fn inspect_process(
    context: NodeContext,
    /// The id or name of the actor; `name@node` if several nodes have the name.
    pid: ProcessAddress,
) -> Result<ProcessDetail, OperationError> {
    let detail = detail(&context, &pid).await?;
    #[cfg(feature = "profile-operations")]
    if detail.process.counts.as_ref().is_some_and(|counters| counters.handling.is_some()) {
        let stack = arsenal_profiler::stack_of_process(&context, &detail.process.pid).await;
        return Ok(ProcessDetail { stack, ..detail });
    }
    Ok(detail)
}

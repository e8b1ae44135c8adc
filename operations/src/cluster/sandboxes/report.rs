//! `GET /api/v1/cluster/sandboxes/{id}/report`

use std::time::Duration;

use arsenal_cluster::sandbox::{RunReport, report_run};
use arsenal_core::prelude::*;

use super::parse_id;

/// Reports the latencies, failures and faults during a sandbox's load.
///
/// `baseline` compares the run with another run. That run may belong to another sandbox, such as a
/// sandbox with another version of the program.
#[operation(get, "/api/v1/cluster/sandboxes/{id}/report", tag = "sandbox", timeout = "60s")]
pub async fn report_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
    /// The name of the run. By default, the last run.
    #[param(length(min = 1, max = 64))]
    run: Option<String>,
    /// Another run to compare with: `RUN`, or `SANDBOX/RUN`.
    #[param(length(min = 1, max = 256))]
    baseline: Option<String>,
    /// Maximum time to wait for the end of the run, in ms.
    #[param(range(max = 50_000), default = 0)]
    wait_ms: u32,
) -> Result<RunReport, OperationError> {
    let (id, wait) = (parse_id(&context, &id).await?, Duration::from_millis(wait_ms.into()));
    report_run(&context, &id, run.as_deref(), baseline.as_deref(), wait).await
}

//! A long operation.

use std::time::Duration;

use arsenal_core::prelude::*;
use schemars::JsonSchema;
use serde::Serialize;
use tokio::time::sleep;

/// The result of counting.
#[derive(Debug, Serialize, JsonSchema)]
struct Counted {
    /// Number of steps that were done.
    steps: u64,
}

/// Counts slowly, and stops early if it is cancelled.
#[operation(post, "/api/v1/test/nodes/{node}/slow-counts", name = "slow.count", long, idempotent, target = node(node))]
async fn count(
    context: NodeContext,
    /// The node that counts.
    node: NodeName,
    /// Number of steps.
    #[param(range(max = 100_000))]
    steps: u64,
    /// The time that each step takes.
    #[param(default = 50, range(max = 60_000))]
    step_ms: u64,
    /// The step at which it fails.
    fails_at: Option<u64>,
) -> Result<Counted, OperationError> {
    context.step(&format!("counting on node {node}"));
    for done in 0..steps {
        context.progress(done, steps);
        if fails_at == Some(done) {
            return Err(OperationError::conflict(format!("lost count at {done}")));
        }
        tokio::select! {
            () = sleep(Duration::from_millis(step_ms)) => {}
            () = context.cancelled() => return Ok(Counted { steps: done }),
        }
    }
    context.progress(steps, steps);
    Ok(Counted { steps })
}

//! Operations that take their time: a long one, streams, and one that never answers.

use std::time::Duration;

use arsenal_core::prelude::*;
use futures_util::{Stream, StreamExt as _, stream};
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
#[operation(post, "/api/v1/stock/counts", name = "stock.count", long, idempotent)]
async fn count(
    context: NodeContext,
    /// Number of steps.
    #[param(range(max = 100_000))]
    steps: u64,
    /// The time that each step takes.
    #[param(default = 50, range(max = 60_000))]
    step_ms: u64,
    /// The step at which it fails.
    fails_at: Option<u64>,
) -> Result<Counted, OperationError> {
    context.step("counting");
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

/// Sends a number ten times a second.
#[operation(get, "/api/v1/stock/ticks", name = "stock.watch", stream)]
async fn watch() -> impl Stream<Item = Result<u64, OperationError>> {
    stream::iter(0..).then(async |number| {
        sleep(Duration::from_millis(100)).await;
        Ok(number)
    })
}

/// Takes pieces from the stock, and sends their numbers.
#[operation(post, "/api/v1/stock/takings", name = "stock.take", stream)]
async fn take(
    /// The numbers of the pieces.
    #[param(header, name = "x-pieces")]
    pieces: Vec<String>,
) -> impl Stream<Item = Result<String, OperationError>> {
    stream::iter(pieces.into_iter().map(Ok))
}

/// Never answers, and starts once a minute.
#[operation(get, "/api/v1/stock/delivery", name = "stock.wait", timeout = "50ms", rate = "1/m")]
async fn wait() -> Result<u64, OperationError> {
    std::future::pending().await
}

//! `POST /api/v1/processes/{pid}/measure`

use arsenal_actors::{
    operations::{MeasureMode, ProcessMeasure, measure},
    process::ProcessAddress,
};
use arsenal_core::prelude::*;

/// Sets whether all messages of an actor are measured, or samples.
///
/// A sample is one of 64 messages, and the first message in each tenth of a second. Samples are
/// enough for busy time and quantiles. Measuring all messages costs up to a quarter more time per
/// message if the handlers do nothing.
#[operation(
    post,
    "/api/v1/processes/{pid}/measure",
    tag = "process",
    target = owner(pid),
    idempotent,
    without_cluster
)]
pub async fn measure_process(
    context: NodeContext,
    /// The id or name of the actor; `name@node` if several nodes have the name.
    pid: ProcessAddress,
    /// Measures all messages, or only samples.
    mode: MeasureMode,
) -> Result<ProcessMeasure, OperationError> {
    measure(&context, &pid, mode)
}

//! `GET /api/v1/health/history/shares`: the request that [`history`](super::history) sends to each node.

use arsenal_core::prelude::*;
use arsenal_node::health::{Aggregate, Monitor, NodeHistory, Range, Series};

pub use crate::health::released::{call_share_history, share_history};

/// Returns the history of each node in one range.
///
/// Used between nodes, as input for `health.history`.
#[operation(
    get,
    "/api/v1/health/history/shares",
    name = "health.share_history",
    target = all_nodes(node),
    timeout = "2s",
    internal,
    call,
    without_cluster
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub(crate) async fn history_of_node(
    context: NodeContext,
    /// Only this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// The series.
    series: Vec<Series>,
    /// The function that combines the samples of one step into one point.
    aggregate: Aggregate,
    /// The first second, since 1970.
    from: u32,
    /// Length of a step, in seconds.
    #[param(range(min = 1))]
    step: u32,
    /// Number of steps.
    #[param(range(min = 1, max = 2000))]
    steps: u32,
) -> Result<NodeHistory, OperationError> {
    let range = Range { from, step, steps };
    Ok(Monitor::of(&context)?.history(&series, aggregate, &range))
}

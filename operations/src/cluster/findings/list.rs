//! `GET /api/v1/cluster/findings`

use arsenal_core::prelude::*;
use arsenal_node::findings::{Findings, Inspection};

pub use crate::cluster::released::{call_findings, findings};

/// Lists the current problems, the worst first, with next steps.
///
/// Each finding has a code, the time for which it has lasted, and its measurements. It suggests
/// operations, with their arguments filled in, that show details or solve the problem. Actors of
/// one type with the same problem are one finding, regardless of their nodes. An empty list means
/// that no problem was found on the nodes in `looked_at`. For a `missing` node, only the
/// observations of other nodes are known.
#[operation(
    get,
    "/api/v1/cluster/findings",
    name = "cluster.findings",
    timeout = "3s",
    call,
    without_cluster
)]
pub(crate) async fn list_findings(
    context: NodeContext,
    /// Shows the problems as they were at this time, at most 15 minutes ago, such as `5m` or
    /// `2027-01-05 09:30`. By default, the current problems.
    #[param(length(max = 40), example = "2026-11-24T09:00:00Z")]
    at: Option<String>,
) -> Result<Findings, OperationError> {
    Inspection::of(&context)?.findings(&context, at).await
}

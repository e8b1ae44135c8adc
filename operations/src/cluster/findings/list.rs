//! `GET /api/v1/cluster/findings`

use arsenal_core::prelude::*;
use arsenal_node::findings::{Findings, Inspection};

pub use crate::cluster::released::{call_findings, findings};

/// Lists the current problems, with their duration and suggested actions.
///
/// The most severe problem comes first. Each finding has a code, numbers, and operations with their
/// arguments filled in that show details or help. Processes of one type with the same problem are
/// one finding, regardless of their nodes. An empty list means that no problem was found on the
/// nodes in `looked_at`. For a `missing` node, only the observations of other nodes are known.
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
    /// The problems at this moment of the last 15 minutes (RFC 3339). By default, those of now.
    #[param(length(max = 40), example = "2026-11-24T09:00:00Z")]
    at: Option<String>,
) -> Result<Findings, OperationError> {
    Inspection::of(&context)?.findings(&context, at).await
}

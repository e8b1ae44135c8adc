//! Finds the nodes that have a session. Some nodes do not have it: a session on a single process
//! runs only on the node of that process, and a node may have joined later.

use arsenal_actors::trace::{SessionId, SessionShare};
use arsenal_core::{error::Failure, prelude::*};

use super::shares::{call_end_shares, call_find_shares};

/// The shares of a session, and the relevant nodes that did not respond. For a session on a single
/// process, only the node of that process is relevant.
pub(super) struct Found {
    /// Not empty.
    pub(super) shares: Vec<SessionShare>,
    pub(super) failures: Vec<Failure>,
}

/// Finds a session.
///
/// # Errors
///
/// If no node has the session, returns `not_found`, or the worst failure if some nodes did not
/// respond.
pub(super) async fn find(context: &NodeContext, id: SessionId) -> Result<Found, OperationError> {
    found(id, call_find_shares(context, id).await?)
}

/// Ends a session on all nodes that have it.
///
/// # Errors
///
/// See [`find`].
pub(super) async fn end(context: &NodeContext, id: SessionId) -> Result<Found, OperationError> {
    found(id, call_end_shares(context, id).await?)
}

fn found(id: SessionId, asked: FanOut<Vec<SessionShare>>) -> Result<Found, OperationError> {
    let FanOut { data: shares, mut failures, nodes, failures_omitted: _ } = asked;
    if let Some(share) = shares.first() {
        failures.retain(|failure| share.plan.concerns(&failure.node));
    }
    match (shares.is_empty(), failures.is_empty()) {
        (false, _) => Ok(Found { shares, failures }),
        (true, false) => Err(OperationError::of_failures(nodes.answered, failures)),
        (true, true) => {
            let detail = format!("no node has a trace `{id}`");
            Err(OperationError::not_found(detail))
        }
    }
}

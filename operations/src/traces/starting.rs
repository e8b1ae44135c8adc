//! Starts a session on all nodes, or on the node of the traced process.

use std::num::NonZeroU64;

use arsenal_actors::{
    operations::{start_trace, traces},
    process::{ProcessTable, check_subject},
    trace::{SessionId, TraceSession, Traced},
};
use arsenal_core::{answer::Shortfall, error::Failure, lean::SharedSort as _, prelude::*};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    TraceOptions,
    finding::{Found, end},
    shares::call_start_shares,
};

/// A tracing session, with the nodes on which the request failed.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct TraceOnNodes {
    /// The session.
    pub session: TraceSession,
    /// The nodes on which the session did not start, or could not be stopped.
    #[schemars(transform = Shortfall::Unanswered)]
    pub failures: Vec<Failure>,
}

impl TraceOnNodes {
    pub(super) fn of(found: Found) -> Result<Self, OperationError> {
        let Found { shares, failures } = found;
        let session = TraceSession::of(shares);
        let session = session.ok_or_else(|| OperationError::internal().because("no share"))?;
        Ok(Self { session, failures })
    }

    /// Returns `self` if the session started on this node, otherwise the error of this node.
    fn begun_on(self, node: &NodeName) -> Result<Self, OperationError> {
        if self.session.nodes.contains_key(node) {
            return Ok(self);
        }
        // If very many nodes failed, this node may be missing from the list. Then another failure
        // is returned.
        let mut failures = self.failures;
        failures.shared_sort_by_key(|failure| failure.node != *node);
        failures.truncate(1);
        Err(OperationError::of_failures(0, failures))
    }
}

/// Starts a session on all nodes.
pub(crate) async fn start(
    context: &NodeContext,
    on: Traced,
    options: TraceOptions,
) -> Result<TraceOnNodes, OperationError> {
    on_all(context, new_id()?, on, options).await
}

/// Starts a session on a process of this node. Without `follow` it runs only here. With `follow` it
/// runs on all nodes, and must start on this node.
pub(crate) async fn start_from(
    context: &NodeContext,
    on: Traced,
    options: TraceOptions,
) -> Result<TraceOnNodes, OperationError> {
    let (id, table) = (new_id()?, ProcessTable::of(context)?);
    check_subject(&on, options.messages.as_deref().unwrap_or_default(), context.node(), table)?;
    if !matches!(on, Traced::Process { follow: true, .. }) {
        let share = start_trace(table, traces(context)?, options.plan(id, on)).await?;
        return TraceOnNodes::of(Found { shares: vec![share], failures: Vec::new() });
    }
    let started = on_all(context, id, on, options).await?.begun_on(context.node());
    if started.is_err() {
        // If this fails, the session still ends by itself on the other nodes.
        let _ended = end(context, id).await;
    }
    started
}

async fn on_all(
    context: &NodeContext,
    id: SessionId,
    on: Traced,
    options: TraceOptions,
) -> Result<TraceOnNodes, OperationError> {
    let started = call_start_shares(context, id, on, options).await?;
    TraceOnNodes::of(Found { shares: started.data, failures: started.failures })
}

fn new_id() -> Result<SessionId, OperationError> {
    loop {
        let number = getrandom::u64()
            .map_err(|error| OperationError::internal().because(error.to_string()))?;
        if let Some(number) = NonZeroU64::new(number) {
            return Ok(SessionId::new(number));
        }
    }
}

#[cfg(test)]
mod tests {
    use arsenal_core::error::Code;
    use serde_json::json;

    use super::*;

    /// Returns a session that started on node `a` and failed on the given nodes.
    fn started_but_on(nodes: &[&str]) -> TraceOnNodes {
        let share = json!({
            "node": "a", "id": "00f067aa0ba902b7", "on": { "type": "Any" }, "duration_ms": 1,
            "max_events": 1, "sampling": 1.0, "payloads": false, "started_at": "", "events": 0,
        });
        let failure = |node: &&str| {
            let error = OperationError::conflict(format!("node `{node}` has no room"));
            Failure::of_error(node.parse().unwrap(), &error)
        };
        let failures = nodes.iter().map(failure).collect();
        let shares = vec![serde_json::from_value(share).unwrap()];
        TraceOnNodes::of(Found { shares, failures }).unwrap()
    }

    #[test]
    fn it_must_begin_on_the_node_of_its_process() {
        let begun_on = |node: &str, failed: &[&str]| {
            started_but_on(failed).begun_on(&node.parse().unwrap()).map_err(|error| {
                assert_eq!(error.code(), &Code::Conflict);
                error.detail().to_owned()
            })
        };
        assert_eq!(begun_on("a", &["b", "c"]).unwrap().failures.len(), 2);
        assert_eq!(begun_on("c", &["b", "c"]).unwrap_err(), "node `c` has no room");
        // Node `d` is missing from the failures, as if more nodes had failed than are listed.
        assert_eq!(begun_on("d", &["b", "c"]).unwrap_err(), "node `b` has no room");
    }
}

//! A node that forwards without checking, so that the checks of the receiving node can be seen.

use arsenal_core::{
    arguments::OwnedArguments,
    envelope::{Envelope, decode_answer},
    prelude::*,
};

/// Sends an operation to a node in the name of the caller, and returns the status of that node.
#[operation(get, "/api/v1/test/forward", name = "test.forward")]
pub(crate) async fn forward(
    context: NodeContext,
    /// The name of the operation.
    operation: String,
    /// The node.
    to: NodeName,
) -> Result<u16, OperationError> {
    let envelope = Envelope {
        operation,
        schema_digest: 0,
        principal: context.principal().clone(),
        request_id: context.request_id().clone(),
        trace_context: None,
        idempotency_key: None,
        last_event_id: None,
        sent_at_ms: 0,
        time_left_ms: 5_000,
        mode: context.mode(),
        // They cannot be read, so that nothing runs.
        arguments: OwnedArguments::Json("{".into()),
    };
    let cluster = &context.parts().cluster;
    let answer = cluster
        .call(&to, envelope.encode_for(cluster.wire_version(&to)), context.time_left())
        .await;
    let answer = answer
        .ok()
        .and_then(|answer| decode_answer(answer).ok())
        .ok_or_else(OperationError::internal)?;
    // A long operation is accepted before its arguments are read.
    Ok(answer.map_or_else(|error| error.status(), |_| 202))
}

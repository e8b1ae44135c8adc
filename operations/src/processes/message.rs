//! `POST /api/v1/processes/{pid}/message`

use std::time::Duration;

use arsenal_cluster::process::{
    AnyJson, MessageMode, MessageOutcome, MessageRequest, ProcessAddress, message as deliver,
    usual_mode,
};
use arsenal_core::prelude::*;

/// Sends a message to an actor, and returns the reply if there is one.
///
/// `process.inspect` lists the messages that an actor accepts, with their schema, for example
/// `"get"` or `{"add": 5}`. The message type must derive `ArsenalMessage` with `#[message(json)]`.
/// The actor need not be instrumented.
#[operation(
    post,
    "/api/v1/processes/{pid}/message",
    tag = "process",
    target = owner(pid),
    timeout = "31s",
    idempotent
)]
pub async fn message_process(
    context: NodeContext,
    /// The id or name of the actor; `name@node` if several nodes have the name.
    pid: ProcessAddress,
    /// The message, as JSON.
    message: AnyJson,
    /// Only sends the message, or also waits for the reply. By default, waits if the message has a
    /// reply.
    mode: Option<MessageMode>,
    /// Time to wait for the reply, in ms.
    #[param(range(min = 1, max = 30_000), default = 4000)]
    timeout_ms: u32,
) -> Result<MessageOutcome, OperationError> {
    let mode = mode.unwrap_or_else(|| usual_mode(&context, &pid, &message));
    let timeout = Duration::from_millis(timeout_ms.into());
    deliver(&context, &pid, MessageRequest { message, mode, timeout }).await
}

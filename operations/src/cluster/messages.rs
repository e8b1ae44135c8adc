//! `GET /api/v1/cluster/messages`

use arsenal_actors::process::{
    ProcessTable,
    open::{MessageShare, merge_messages},
};
use arsenal_core::prelude::*;

/// Shows the rates, durations, timeouts and losses of messages.
///
/// There is one row for each actor type and message, for casts and for calls. Each kind of problem
/// comes with its latest example. The numbers of handled messages are a few seconds old.
#[operation(
    get,
    "/api/v1/cluster/messages",
    name = "process.messages",
    target = all_nodes,
    gather = merge_messages,
    timeout = "5s",
    without_cluster,
)]
async fn list_messages(
    context: NodeContext,
    /// Only actors of a matching type: a substring, or the whole name with `*` as wildcard.
    #[param(name = "type", length(max = 256))]
    actor_type: Option<String>,
    /// Maximum number of rows.
    #[param(range(min = 1, max = 1000), default = 50)]
    limit: u16,
) -> Result<MessageShare, OperationError> {
    ProcessTable::of(&context)?
        .run_blocking(move |table| table.message_share(actor_type, limit.into()))
        .await
}

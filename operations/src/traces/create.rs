//! `POST /api/v1/traces`

use arsenal_actors::trace::{Traced, TypePattern};
use arsenal_core::prelude::*;

use super::{TraceOnNodes, TraceOptions, start};

/// Traces the messages of all actors of a type.
///
/// The messages that their handlers send are recorded, too, but not the messages that result from
/// those: to trace a whole request, use `process.trace` with `follow`. Only instrumented actors are
/// traced, including actors that start later. A type without actors is therefore accepted, and so
/// are unknown message names. The session ends on each node when its time is over, when it has its
/// maximum number of events, or on `trace.delete`. After that, `trace.inspect` can read its events
/// for at most ten minutes: a node keeps the last 16 ended sessions, and fewer if new sessions need
/// the space.
#[operation(post, "/api/v1/traces", tag = "trace", status = 201, partition = any, without_cluster)]
pub async fn create_trace(
    context: NodeContext,
    /// The type: a substring, or the whole name with `*` as wildcard. An actor of this type need
    /// not exist yet.
    #[param(name = "type")]
    actor_type: TypePattern,
    /// The limits and filters of the session.
    #[param(flatten)]
    options: TraceOptions,
) -> Result<TraceOnNodes, OperationError> {
    start(&context, Traced::Type(actor_type), options).await
}

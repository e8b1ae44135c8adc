//! `GET /api/v1/cluster/sandboxes/{id}/events`

use arsenal_cluster::{
    open::{Change, ClusterEvent, EventFilter, EventKind},
    sandbox::{SandboxId, definition},
};
use arsenal_core::{answer::Stream, prelude::*};
use arsenal_runtime::events::{EventQuery, follow_all};
use futures_util::{StreamExt as _, future::ready};

use super::parse_id;

pub use crate::cluster::released::events::sandbox_events;

/// Streams the events of a sandbox.
///
/// The events report changes, lost nodes, and actors that fail or restart.
#[operation(get, "/api/v1/cluster/sandboxes/{id}/events", name = "sandbox.events", stream)]
pub(crate) async fn watch_sandbox(
    context: NodeContext,
    /// The id or the name of the sandbox.
    #[param(values = "sandbox.list")]
    id: String,
    /// Number of past events of the cluster to search first; those about this sandbox are sent.
    /// Ignored if the request has a `Last-Event-ID`.
    #[param(range(max = 1000), default = 0)]
    replay: u32,
) -> Result<impl Stream<Item = Result<Event<ClusterEvent>, OperationError>>, OperationError> {
    let sandbox = parse_id(&context, &id).await?;
    if replay == 0 && context.last_event_id().is_none() {
        // Later events of a deleted one would never come.
        definition(&context, &sandbox).await?;
    }
    let kinds = [
        EventKind::Changed,
        EventKind::ProcessFailed,
        EventKind::SandboxCreated,
        EventKind::SandboxDeleted,
    ];
    let filter = EventFilter::new(kinds, None);
    let last = context.last_event_id().map(str::to_owned);
    let replay = usize::try_from(replay).unwrap_or(usize::MAX);
    let events = follow_all(context, EventQuery { filter, replay, last }).await?;
    let events = events.filter(move |(_, event)| ready(is_about(&event.change, &sandbox)));
    Ok(events.map(|(id, event)| Ok(Event::new(id, event))))
}

fn is_about(change: &Change, sandbox: &SandboxId) -> bool {
    let sandbox = sandbox.to_string();
    if let Change::Changed { path, .. } = change {
        return path.split('/').any(|part| part == sandbox);
    }
    if let Change::SandboxCreated { id, .. } | Change::SandboxDeleted { id, .. } = change {
        return *id == sandbox;
    }
    if let Change::ProcessFailed { name, .. } = change {
        let rest = name.as_ref().and_then(|name| name.strip_prefix(&sandbox));
        return rest.is_some_and(|rest| rest.starts_with('.'));
    }
    matches!(change, Change::EventsMissed { .. })
}

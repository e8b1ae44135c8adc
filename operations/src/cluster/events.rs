//! `GET /api/v1/cluster/events`

use arsenal_cluster::{
    node::RuntimeExt as _,
    open::{ClusterEvent, EventFilter, EventKind},
};
use arsenal_core::{
    answer::Stream,
    error::{Violation, ViolationPlace},
    membership::MembershipView,
    prelude::*,
};
use arsenal_runtime::events::{EventQuery, Start, follow, follow_all};
use futures_util::StreamExt as _;

pub use crate::cluster::released::events::events;

/// Streams cluster events as this node sees them.
///
/// Every node has its own view of the cluster, and the views differ during a network partition:
/// read the stream of each node to compare them. An event id consists of node, generation and event
/// number. A client that reconnects with the last id receives all later events that the node still
/// keeps (1,000). If events are missing in between, also after a restart, the first event is
/// `events_missed` and says why. An unknown `node` is refused with `not_found`, because it would
/// never have events.
#[operation(get, "/api/v1/cluster/events", name = "cluster.events", stream)]
pub(crate) async fn watch_events(
    context: NodeContext,
    /// Only events of this kind. May be repeated.
    #[param(name = "kind", length(max = 32))]
    kinds: Option<Vec<EventKind>>,
    /// Only events about this node. Events about verdicts, voters, pauses and activity belong to
    /// the node that reports them.
    node: Option<NodeName>,
    /// Number of past events to send first. Ignored if the request has a `Last-Event-ID`.
    #[param(range(max = 1000), default = 0)]
    replay: u32,
    /// Includes the activity of users, components and actors on all nodes, as `cluster.activity`
    /// streams it.
    #[param(default = false)]
    include_activity: bool,
) -> Result<impl Stream<Item = Result<Event<ClusterEvent>, OperationError>>, OperationError> {
    if let Some(node) = &node {
        check_known(node, &context.membership())?;
    }
    let filter = EventFilter::new(kinds.into_iter().flatten(), node);
    let last = context.last_event_id().map(str::to_owned);
    if include_activity {
        let replay = usize::try_from(replay).unwrap_or(usize::MAX);
        let events = follow_all(context, EventQuery { filter, replay, last }).await?;
        return Ok(events.map(|(id, event)| Ok(Event::new(id, event))).left_stream());
    }
    refuse_activity(&filter)?;
    let runtime = context.runtime()?;
    let start = Start { last: last.as_deref(), replay };
    Ok(follow(runtime.events(), filter, start, *runtime.clock())?.right_stream())
}

/// Refuses activity kinds, because a stream without activity would never have such events.
fn refuse_activity(filter: &EventFilter) -> Result<(), OperationError> {
    if !filter.kinds.iter().any(|kind| kind.is_activity()) {
        return Ok(());
    }
    let message = "is an activity kind, which requires `include_activity=true`";
    Err(OperationError::invalid_input([Violation::of(ViolationPlace::Query, "kind", message)]))
}

/// Refuses an unknown node name, because a misspelled name would give a stream without events.
fn check_known(node: &NodeName, view: &MembershipView) -> Result<(), OperationError> {
    if view.member(node.as_str()).is_some() || view.left.contains(node) {
        return Ok(());
    }
    let known: Vec<NodeName> = view.members.iter().map(|member| member.name.clone()).collect();
    let error = OperationError::not_found(format!("no node `{node}` in this cluster"));
    Err(error.suggest(format!("the nodes are {}", NodeName::listed(&known))))
}

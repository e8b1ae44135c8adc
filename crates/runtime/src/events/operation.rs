//! `GET /api/v1/cluster/activity`

use arsenal_core::{answer::Stream, prelude::*};
use arsenal_membership::open::{ClusterEvent, EventFilter, EventKind};
use arsenal_node::health::{read_time_or_age, time_of_ms};

use super::{Start, follow};
use crate::node::ClusterNode;

/// The kinds of activity that the previous release knows.
const RELEASED_KINDS: [EventKind; 7] = [
    EventKind::Changed,
    EventKind::ProcessFailed,
    EventKind::ProcessRestarted,
    EventKind::SandboxCreated,
    EventKind::SandboxDeleted,
    EventKind::LinkCut,
    EventKind::LinkHealed,
];

/// Streams the activity of users, components and actors on all nodes.
///
/// Activity events are: mutating requests, with their caller and outcome; failures and restarts of
/// instrumented actors; starts of nodes; starts, moves and takeovers of children; alerts and
/// proposals; sandboxes; links that operators cut. They never contain bodies or credentials.
/// Repeated events are combined into one, and `times` counts them. Each node keeps its last 1,000
/// events. With `include_activity`, `cluster.events` combines this stream with the cluster events
/// that one node sees.
#[operation(
    get,
    "/api/v1/cluster/activity",
    name = "cluster.activity",
    target = all_nodes(node),
    stream,
    call
)]
pub async fn activity(
    context: NodeContext,
    /// Only events of this kind. May be repeated.
    #[param(name = "kind", length(max = 32))]
    kinds: Option<Vec<EventKind>>,
    /// Only the activity of this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Starts with the events since this time, such as `2026-11-24 09:00` (UTC) or `10m`. Ignored if the request
    /// has a `Last-Event-ID`.
    #[param(length(max = 64), example = "2026-11-24T09:00:00Z")]
    since: Option<String>,
    /// Starts with this many of the last events of each node, if neither `since` nor
    /// `Last-Event-ID` is set.
    #[param(range(max = 1000), default = 0)]
    replay: u32,
) -> Result<impl Stream<Item = Result<Event<ClusterEvent>, OperationError>>, OperationError> {
    let runtime = ClusterNode::of(&context)?;
    let log = runtime.activity().log();
    // Only the previous release asks with an empty list, and its stream would end at a kind that it does not know.
    let kinds = kinds.map(|kinds| if kinds.is_empty() { RELEASED_KINDS.to_vec() } else { kinds });
    let filter = EventFilter::new(kinds.into_iter().flatten(), None);
    let now_ms = runtime.clock().millis();
    let since_ms = since.map(|since| read_time_or_age("since", &since, now_ms)).transpose()?;
    let since = since_ms.map(|since_ms| log.id(log.before(&time_of_ms(since_ms))).to_string());
    let start = Start { last: context.last_event_id().or(since.as_deref()), replay };
    follow(log, filter, start, *runtime.clock())
}

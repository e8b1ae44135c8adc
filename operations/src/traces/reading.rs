//! Reads the events of a session from all nodes.

use arsenal_actors::trace::{
    SessionId, SessionShare, ShareEvents, TraceEvent, TraceEvents, TraceSession, order,
};
use arsenal_core::{error::Failure, prelude::*};
use futures_util::future::join_all;

use super::{
    finding::{Found, find},
    lost::lost,
    shares::{PAGE_MAX, call_read_share},
    split::split,
};

/// The events of a session, not yet in order.
pub(super) struct Read {
    session: TraceSession,
    events: Vec<TraceEvent>,
    omitted: u64,
    failures: Vec<Failure>,
}

impl Read {
    /// Sorts the events. Takes long if there are many.
    pub(super) fn ordered(self) -> TraceEvents {
        let Self { session, events, omitted, failures } = self;
        TraceEvents { session, events: order(events), omitted, failures }
    }
}

/// Reads the first events of a session on each node, up to a total of `limit`.
///
/// # Errors
///
/// Returns `not_found` if no node has the session, or the worst failure if none of the nodes that
/// may have it responded.
pub(super) async fn read(
    context: &NodeContext,
    id: SessionId,
    limit: u32,
) -> Result<Read, OperationError> {
    let Found { mut shares, mut failures } = find(context, id).await?;
    failures.extend(lost(&shares, &failures));
    let have: Vec<u64> = shares.iter().map(|share| share.events).collect();
    let limits = split(limit, &have);
    let reading = shares.iter().zip(limits).map(|(share, limit)| of_node(context, share, limit));
    let pages = join_all(reading).await;
    let (mut events, mut omitted) = (Vec::new(), 0);
    for (share, (read, failure)) in shares.iter_mut().zip(pages) {
        let Part { share: newest, events: mut part } = read;
        *share = newest;
        omitted += share.events.saturating_sub(part.len() as u64);
        events.append(&mut part);
        failures.extend(failure);
    }
    let session = TraceSession::of(shares);
    let session = session.ok_or_else(|| OperationError::internal().because("no share"))?;
    Ok(Read { session, events, omitted, failures })
}

/// The first events of one node, with the node's share of the session.
struct Part {
    share: SessionShare,
    events: Vec<TraceEvent>,
}

/// Reads the first events of one node. If the node fails in between, returns the events up to then,
/// and the failure.
async fn of_node(
    context: &NodeContext,
    share: &SessionShare,
    limit: u32,
) -> (Part, Option<Failure>) {
    let mut part = Part { share: share.clone(), events: Vec::new() };
    let most = usize::try_from(limit).unwrap_or(usize::MAX);
    while part.events.len() < most {
        let left = u32::try_from(most - part.events.len()).unwrap_or(u32::MAX).min(PAGE_MAX);
        let (id, node, after) = (share.plan.id, &share.node, part.events.len() as u64);
        let page = call_read_share(context, id, node.clone(), after, left).await;
        match page {
            Ok(ShareEvents { share, events }) if events.is_empty() => {
                part.share = share;
                break;
            }
            Ok(ShareEvents { share, mut events }) => {
                part.share = share;
                part.events.append(&mut events);
            }
            Err(error) => {
                let failure = Failure::of_error(share.node.clone(), &error);
                return (part, Some(failure));
            }
        }
    }
    (part, None)
}

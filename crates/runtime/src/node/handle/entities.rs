//! Sends a message to an entity: a process that starts with its first message.
//!
//! The supervisor knows where an entity runs or belongs. While it starts, stops or moves, its messages wait on that node
//! and are not acknowledged, so none of them can be lost with a mailbox.

use std::{fmt, sync::Arc, time::Duration};

use arsenal_core::{name::NodeName, process::ProcessName};
use arsenal_network::PeerId;
use futures_util::future::BoxFuture;
use ractor::ActorCell;
use tokio::time::{Instant, sleep, sleep_until, timeout_at};

use super::{
    Delivered, EntityRefusal, HandleErrorCause as Cause,
    tickets::FORWARDED_WITHIN,
    transmit::{ACCEPTED_WITHIN, LOOK_AGAIN, Packed},
};
use crate::node::ClusterNode;

/// The longest wait of one attempt. It occupies a place among the calls between two nodes.
const WAIT_MAX: Duration = Duration::from_secs(1);

/// The longest pause between two attempts.
const PAUSE_MAX: Duration = Duration::from_secs(1);

/// The least time that an attempt needs. With less, a sure refusal would become a timeout with an unknown outcome.
const ATTEMPT_MIN: Duration = Duration::from_millis(50);

/// The way of a message to an entity.
pub enum EntityRoute {
    /// The entity runs on this node, and takes messages.
    Here(ActorCell),
    /// The entity starts, stops or moves on this node. The future ends when that is over.
    Changing(BoxFuture<'static, Result<(), EntityRefusal>>),
    /// The entity runs or belongs on that node.
    Elsewhere(NodeName),
}

impl ClusterNode {
    pub(super) fn route_to_entity(&self, name: &ProcessName) -> Result<EntityRoute, EntityRefusal> {
        self.supervision().ok_or(EntityRefusal::Undeclared)?.route_to_entity(name)
    }

    /// Follows a route until the entity takes messages on this node. Returns `None` if it belongs on another one.
    pub(super) async fn until_entity_runs(
        &self,
        name: &ProcessName,
        mut route: Result<EntityRoute, EntityRefusal>,
        time_left: Duration,
    ) -> Result<Option<ActorCell>, EntityRefusal> {
        let mut deadline = None;
        loop {
            let change = match route? {
                EntityRoute::Here(cell) => return Ok(Some(cell)),
                EntityRoute::Elsewhere(_) => return Ok(None),
                EntityRoute::Changing(change) => change,
            };
            // The rest of the time is for the answer.
            let until =
                *deadline.get_or_insert_with(|| Instant::now() + WAIT_MAX.min(time_left / 4 * 3));
            match timeout_at(until, change).await {
                Ok(changed) if Instant::now() < until => changed?,
                Ok(_) | Err(_) => {
                    return Err(EntityRefusal::Unavailable(String::from(
                        "the entity is still starting, stopping or moving",
                    )));
                }
            }
            route = self.route_to_entity(name);
        }
    }

    /// Delivers the message of a sender who waits for this time. `found_on` spares the first attempt its lookup.
    pub(super) async fn reach_entity(
        self: &Arc<Self>,
        name: &ProcessName,
        mut found_on: Option<NodeName>,
        packed: &Packed,
        within: Duration,
    ) -> Result<Delivered, Cause> {
        let began_at = Instant::now();
        loop {
            let peer = match found_on.take() {
                Some(node) => self.peer_or_self(&node),
                None => self.node_of_entity(name),
            };
            let outcome = match peer {
                Ok(peer) => {
                    self.deliver_to(&peer, packed, within.saturating_sub(began_at.elapsed())).await
                }
                Err(cause) => Err(cause),
            };
            let undelivered = match outcome {
                Ok(Delivered::NotHere) => EntityRefusal::Unavailable(String::from(
                    "the nodes do not agree on which of them runs the entity",
                ))
                .into(),
                Err(
                    cause @ (Cause::NodeUnavailable
                    | Cause::NotStarted(EntityRefusal::Unavailable(_))),
                ) => cause,
                settled => return settled,
            };
            let pause = pause_after(began_at.elapsed());
            if began_at.elapsed() + pause + ATTEMPT_MIN >= within {
                return Err(undelivered);
            }
            sleep(pause).await;
        }
    }

    /// Delivers a message with a ticket. That outlasts partitions, and starts that fail.
    pub(super) async fn forward_to_entity(
        self: &Arc<Self>,
        name: &ProcessName,
        packed: &Packed,
    ) -> Result<Delivered, Cause> {
        let began_at = Instant::now();
        // A node that may have the message. No other node may get it until this one has answered.
        let mut in_doubt: Option<PeerId> = None;
        loop {
            let turn = self.forwarding.attempts.acquire().await;
            if began_at.elapsed() >= FORWARDED_WITHIN {
                return Err(Cause::TimedOut(FORWARDED_WITHIN));
            }
            let peer = in_doubt.clone().map_or_else(|| self.node_of_entity(name), Ok);
            let attempt_ends_at = Instant::now() + ACCEPTED_WITHIN;
            let outcome = match &peer {
                Ok(peer) => self.deliver_to(peer, packed, ACCEPTED_WITHIN).await,
                Err(cause) => Err(cause.clone()),
            };
            drop(turn);
            match outcome {
                Ok(Delivered::NotHere) | Err(Cause::NotStarted(_)) => in_doubt = None,
                Err(Cause::NodeUnavailable) => {}
                Err(Cause::NoAnswer | Cause::TimedOut(_)) => {
                    in_doubt = peer.ok();
                    // Until then the message may still enter a mailbox there, so a refusal would prove nothing.
                    sleep_until(attempt_ends_at).await;
                }
                settled => return settled,
            }
            if in_doubt.as_ref().is_some_and(|peer| self.has_ended(peer)) {
                return Err(Cause::NoAnswer);
            }
            sleep(pause_after(began_at.elapsed())).await;
        }
    }

    fn node_of_entity(self: &Arc<Self>, name: &ProcessName) -> Result<PeerId, Cause> {
        match self.route_to_entity(name)? {
            EntityRoute::Elsewhere(node) => self.peer_or_self(&node),
            EntityRoute::Here(_) | EntityRoute::Changing(_) => Ok(self.me().id.clone()),
        }
    }

    /// Returns true if this start of a node is known to be over.
    fn has_ended(self: &Arc<Self>, peer: &PeerId) -> bool {
        let host = self.directory_host();
        host.peer(&peer.name).map_or_else(|| host.has_left(peer), |current| current != *peer)
    }
}

/// Returns the pause before the next attempt, which grows with the time that was spent in vain.
pub(super) fn pause_after(spent: Duration) -> Duration {
    (spent / 10).clamp(LOOK_AGAIN, PAUSE_MAX)
}

impl fmt::Debug for EntityRoute {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Here(cell) => formatter.debug_tuple("Here").field(cell).finish(),
            Self::Changing(_) => formatter.write_str("Changing"),
            Self::Elsewhere(node) => formatter.debug_tuple("Elsewhere").field(node).finish(),
        }
    }
}

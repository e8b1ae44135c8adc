//! The wire format of messages to processes on other nodes, and their delivery on the receiving
//! node.
//!
//! Both the request and the answer begin with the value that the previous release knows, followed
//! by a second value. A node that does not know the second value ignores it, so the two releases
//! can share a cluster.

use std::{pin::pin, sync::Arc, time::Duration};

use arsenal_actors::{
    message::{Bridge, Encoded, NotEnqueued, Signature, enqueue},
    recording::records,
};
use arsenal_core::{
    process::{ProcessAddress, ProcessName},
    telemetry::{RequestOrigin, span_of_message},
};
use arsenal_directory::wire::as_bytes;
use arsenal_network::endpoint::BODY_BYTES_MAX;
use bytes::Bytes;
use futures_util::{
    FutureExt as _,
    future::{BoxFuture, ready},
};
use ractor::{ActorCell, concurrency::oneshot, message::SerializedMessage};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::{EntityRefusal, EntityRoute, Recipient, accounting::watched_timeout, tickets::Ticket};
use crate::node::{
    ClusterNode,
    direct::{DirectAnswer, decode_both, encode},
};

/// The size of the largest reply to another node: the body of a frame, less the bytes of the
/// envelope around the reply.
pub(super) const REPLY_BYTES_MAX: usize = BODY_BYTES_MAX - 7;

/// A message to a process of another node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Delivery {
    pub(super) to: Recipient,
    /// The name of the message's variant, as ractor serialises it.
    pub(super) variant: String,
    /// The encoded fields of the message.
    #[serde(with = "as_bytes")]
    pub(super) arguments: Vec<u8>,
    /// True if the sender waits for a reply.
    pub(super) is_call: bool,
}

/// The second value of a request, which follows the [`Delivery`].
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Attached {
    /// The signature of the message's type, by which the receiver checks that it can read the
    /// message.
    pub(super) signature: Signature,
    /// The metadata of ractor, which carries the context of a trace.
    pub(super) metadata: Option<Vec<u8>>,
    /// The request on whose behalf the message was sent.
    pub(super) request: Option<RequestOrigin>,
    /// Set for a message to an entity that is forwarded, and that no sender waits for.
    pub(super) ticket: Option<Ticket>,
}

/// The answer of the receiving node to a [`Delivery`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Delivered {
    /// The message is in the mailbox.
    Accepted,
    /// The reply to a call.
    Reply(#[serde(with = "as_bytes")] Vec<u8>),
    /// The process dropped the reply port or ended. If a [`Failure`] follows, that is the reason
    /// instead.
    NoReply,
    /// The process is not on this node.
    NotHere,
}

/// The second value of an answer, which follows [`Delivered::NoReply`]. That variant was chosen
/// because no release sends a message again after it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Failure {
    /// The message was not put into the mailbox, for this reason.
    Unreadable(String),
    /// The reply has this number of bytes, which is more than [`REPLY_BYTES_MAX`].
    ReplyTooLarge(usize),
    /// The recipient is an entity that was not started.
    NotStarted(EntityRefusal),
}

/// Both values of an answer together.
pub(super) type Outcome = Result<Delivered, Failure>;

/// Decodes the answer of another node; `None` if it is not the answer to a delivery.
pub(super) fn read_outcome(answer: &[u8]) -> Option<Outcome> {
    let (DirectAnswer::Delivered(delivered), failure) = decode_both(answer)? else { return None };
    Some(failure.map_or(Ok(delivered), Err))
}

impl ClusterNode {
    /// Delivers a message from another node. The message is in the mailbox when this function
    /// returns, which keeps messages in order; the future yields the encoded answer.
    pub(crate) fn answer_delivery(
        self: &Arc<Self>,
        delivery: Delivery,
        attached: Attached,
        time_left: Duration,
    ) -> BoxFuture<'static, Bytes> {
        let recipient = delivery.to.clone();
        let answer = move |outcome: Outcome| {
            let failure = match outcome {
                Ok(Delivered::Reply(reply)) if reply.len() > REPLY_BYTES_MAX => {
                    let bytes = reply.len();
                    let limit = REPLY_BYTES_MAX;
                    tracing::warn!(%recipient, bytes, limit, "a reply is too large for another node");
                    Failure::ReplyTooLarge(bytes)
                }
                Ok(delivered) => return encode(&DirectAnswer::Delivered(delivered)),
                Err(failure) => failure,
            };
            encode(&(DirectAnswer::Delivered(Delivered::NoReply), failure))
        };
        self.deliver(delivery, attached, time_left).map(answer).boxed()
    }

    /// Puts a message into the mailbox of a running process of this node before this function returns. The
    /// future waits for the reply, if the message is a call.
    pub(super) fn deliver(
        self: &Arc<Self>,
        delivery: Delivery,
        attached: Attached,
        time_left: Duration,
    ) -> BoxFuture<'static, Outcome> {
        if let Some(name) = delivery.to.entity().cloned() {
            return self.deliver_to_entity(name, delivery, attached, time_left);
        }
        match self.recipient_here(&delivery.to) {
            Some(cell) => self.put_into_mailbox(&cell, delivery, attached, time_left),
            None => Box::pin(ready(Ok(Delivered::NotHere))),
        }
    }

    /// Delivers a message to an entity of this node, which may have to start first.
    fn deliver_to_entity(
        self: &Arc<Self>,
        name: ProcessName,
        delivery: Delivery,
        attached: Attached,
        time_left: Duration,
    ) -> BoxFuture<'static, Outcome> {
        // The entity may have gone on to another node since it got the message.
        if attached.ticket.as_ref().is_some_and(|ticket| self.used_tickets().contains(ticket)) {
            return Box::pin(ready(Ok(Delivered::Accepted)));
        }
        let route = self.route_to_entity(&name);
        if let Ok(EntityRoute::Here(cell)) = &route {
            return self.put_into_mailbox(cell, delivery, attached, time_left);
        }
        let node = Arc::clone(self);
        let began_at = Instant::now();
        Box::pin(async move {
            let found = node.until_entity_runs(&name, route, time_left).await;
            let time_left = time_left.saturating_sub(began_at.elapsed());
            match found.map_err(Failure::NotStarted)? {
                // A node that was frozen meanwhile must not deliver what its sender has given up.
                Some(cell) if !time_left.is_zero() => {
                    node.put_into_mailbox(&cell, delivery, attached, time_left).await
                }
                Some(_) | None => Ok(Delivered::NotHere),
            }
        })
    }

    fn put_into_mailbox(
        &self,
        cell: &ActorCell,
        Delivery { to, variant, arguments: args, is_call }: Delivery,
        Attached { signature, metadata, request, ticket }: Attached,
        time_left: Duration,
    ) -> BoxFuture<'static, Outcome> {
        let (message, reply) = if is_call {
            let (port, reply) = oneshot::<Vec<u8>>();
            let port = (port, time_left).into();
            (SerializedMessage::Call { variant, args, reply: port, metadata }, Some(reply))
        } else {
            (SerializedMessage::Cast { variant, args, metadata }, None)
        };
        let _in_request = request.map(|request| span_of_message(request).entered());
        let encoded = Encoded { message, signature };
        let (enqueued, bridge) = Bridge::taken_from(|| match ticket {
            Some(ticket) => self.enqueue_once(cell, encoded, ticket),
            None => enqueue(cell, encoded),
        });
        let outcome = match (enqueued, reply) {
            (Ok(()), Some(reply)) => {
                let local = cell.get_id().pid();
                let when_overdue = move |waited| {
                    if let Some(record) = records::get(local) {
                        record.note_overdue(waited);
                    }
                };
                return Box::pin(async move {
                    let reply = pin!(bridge.then(|()| reply));
                    let reply = watched_timeout(Instant::now(), time_left, reply, when_overdue)
                        .await
                        .ok()
                        .and_then(Result::ok);
                    Ok(reply.map_or(Delivered::NoReply, Delivered::Reply))
                });
            }
            (Ok(()), None) => Ok(Delivered::Accepted),
            (Err(NotEnqueued::Closed), _) => Ok(Delivered::NotHere),
            (Err(NotEnqueued::Unreadable(why)), _) => {
                tracing::warn!(recipient = %to, why, "a message of another node was refused");
                Err(Failure::Unreadable(why))
            }
        };
        Box::pin(ready(outcome))
    }

    /// Puts a forwarded message into a mailbox, unless this node has done so before.
    fn enqueue_once(
        &self,
        cell: &ActorCell,
        encoded: Encoded,
        ticket: Ticket,
    ) -> Result<(), NotEnqueued> {
        let mut used = self.used_tickets();
        let now = Instant::now();
        if used.contains(&ticket) {
            return Ok(());
        }
        if !used.make_room(now) {
            return Err(NotEnqueued::Closed);
        }
        enqueue(cell, encoded)?;
        used.add(ticket, now);
        Ok(())
    }

    /// Returns the actor of a recipient, if it runs on this node.
    pub(super) fn recipient_here(&self, recipient: &Recipient) -> Option<ActorCell> {
        let id = match recipient {
            Recipient::Process(id) => id.clone(),
            Recipient::Name(scope, name) => self.directory().names().first(scope, name)?.0,
        };
        self.processes().find(&ProcessAddress::Id(id)).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node::direct::decode;

    #[test]
    fn the_largest_reply_fits_into_a_frame() {
        let answer = DirectAnswer::Delivered(Delivered::Reply(vec![0; REPLY_BYTES_MAX]));
        assert!(encode(&answer).len() <= BODY_BYTES_MAX);
    }

    #[test]
    fn the_last_release_reads_a_failure_as_no_reply() {
        let failure = Failure::ReplyTooLarge(7);
        let answer = encode(&(DirectAnswer::Delivered(Delivered::NoReply), &failure));
        assert!(matches!(decode(&answer), Some(DirectAnswer::Delivered(Delivered::NoReply))));
        assert_eq!(read_outcome(&answer), Some(Err(failure)));
        let plain = encode(&DirectAnswer::Delivered(Delivered::NoReply));
        assert_eq!(read_outcome(&plain), Some(Ok(Delivered::NoReply)));
    }
}

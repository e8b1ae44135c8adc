//! Finds the process that a message is for, and sends the message to its node.
//!
//! A process that moves or restarts is without a name for a moment, so the lookup waits briefly for
//! the name, and the delivery is retried. A message is sent again only after an answer which shows that it was not
//! delivered.

use std::{any::type_name, sync::Arc, time::Duration};

use arsenal_actors::{
    instrument::records,
    message::{Bridge, Encoded, encode_for_node},
};
use arsenal_core::{
    defect::Defect,
    membership::CallError,
    name::NodeName,
    process::{ProcessAddress, ProcessId, ProcessName},
    telemetry::{RequestOrigin, current_request},
};
use arsenal_directory::{Scope, names::NameChange};
use arsenal_network::{PeerId, endpoint::BODY_BYTES_MAX};
use bytes::Bytes;
use futures_util::FutureExt as _;
use ractor::{ActorCell, Message, MessagingErr, message::SerializedMessage};
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::{
    Attached, Delivered, Delivery, EntityRefusal, EntityRoute, HandleErrorCause as Cause,
    Recipient,
    delivery::{Failure, Outcome, REPLY_BYTES_MAX, read_outcome},
    entities::pause_after,
    nearby::{self, Validity},
};
use crate::node::{
    ClusterNode,
    current::CurrentMark,
    direct::{DirectRequest, Unread, encode},
};

/// The time for which a process that moves, or is being restarted, is looked for.
const LOOKED_FOR: Duration = Duration::from_secs(2);

/// The least delay between two attempts to reach a process, unless its name changes.
pub(super) const LOOK_AGAIN: Duration = Duration::from_millis(20);

/// The time that another node has to accept a message, if the sender names no time limit.
pub(super) const ACCEPTED_WITHIN: Duration = Duration::from_secs(5);

/// The progress that a message has made when sending returns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Sent {
    /// The message is in the mailbox.
    Enqueued,
    /// Another node has sent the reply, which is on its way to the port.
    Replied,
}

/// An encoded message that is about to leave this node.
#[derive(Debug)]
pub(super) struct Outgoing {
    pub(super) to: Recipient,
    pub(super) encoded: Encoded,
    /// The request on whose behalf the message was sent.
    pub(super) request: Option<RequestOrigin>,
    /// True if the message is forwarded from the mailbox of a process that has moved.
    pub(super) is_passed_on: bool,
    /// The node of an entity, if the sender has just looked it up.
    pub(super) found_on: Option<NodeName>,
}

/// The place of a recipient, as its sender has found it.
enum Place {
    Here(ActorCell),
    /// The recipient takes no message on this node now. The value is the node of an entity, if that is known.
    NotHere(Option<NodeName>),
}

/// The origin of a message, which decides how its recipient is looked up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Origin {
    /// The sender itself sends the message.
    Sender,
    /// The message is forwarded from the mailbox of a process that has moved.
    Forwarded,
}

impl Origin {
    /// Returns the time for which the recipient is looked for. A forwarded message gets more time,
    /// because it has no sender who could repeat it.
    const fn patience(self) -> Duration {
        match self {
            Self::Sender => LOOKED_FOR,
            Self::Forwarded => ACCEPTED_WITHIN,
        }
    }
}

/// A message in two forms: encoded for another node, and as values in case the process has moved to
/// this node meanwhile.
pub(super) struct Packed {
    request: DirectRequest,
    attached: Attached,
    /// The encoding of `request` and `attached`.
    body: Bytes,
}

/// Sends a message to a process on any node.
pub(super) async fn send<M: Message>(
    recipient: &Recipient,
    message: M,
    mut reply_within: Option<Duration>,
) -> Result<Sent, Cause> {
    let node = CurrentMark::now();
    let runtime = ClusterNode::current().ok_or(Cause::NoNode)?;
    let validity = Validity { node, names: runtime.directory().names().version() };
    let in_sandbox = runtime.in_sandbox(recipient);
    let recipient = in_sandbox.as_ref().unwrap_or(recipient);
    let place = match recipient.entity() {
        Some(name) => {
            runtime.place_of_entity(name, reply_within.get_or_insert(ACCEPTED_WITHIN)).await?
        }
        None => {
            let place = runtime.place_of_process(recipient).await?;
            if let Place::Here(cell) = &place
                && runtime.is_same_for_all_senders(recipient)
            {
                nearby::remember(recipient, cell, validity);
            }
            place
        }
    };
    let (message, found_on) = match place {
        Place::NotHere(node) => (message, node),
        Place::Here(cell) => match cell.send_message(message) {
            Ok(()) => return Ok(Sent::Enqueued),
            Err(MessagingErr::InvalidActorType) => return Err(takes_no::<M>()),
            // The entity has just begun to stop, so the message is for its next process.
            Err(MessagingErr::SendErr(message)) if recipient.entity().is_some() => (message, None),
            Err(MessagingErr::ChannelClosed | MessagingErr::SendErr(_)) => {
                return Err(Cause::NoProcess);
            }
        },
    };
    let (encoded, bridge) = Bridge::taken_from(|| encode_for_node(message));
    let encoded = encoded.ok_or_else(|| {
        Cause::WrongMessage(format!("`{}` cannot be sent to other nodes", type_name::<M>()))
    })?;
    let outgoing = Outgoing {
        to: recipient.clone(),
        encoded,
        request: current_request(),
        is_passed_on: false,
        found_on,
    };
    let sent = runtime.transmit(outgoing, reply_within).await;
    // The bytes of the reply have arrived, or their port is gone, so this does not wait.
    bridge.await;
    sent
}

/// Returns the error for a process that has another type of messages.
#[cold]
pub(super) fn takes_no<M>() -> Cause {
    Cause::WrongMessage(format!(
        "the actor does not accept messages of the type `{}`",
        type_name::<M>()
    ))
}

impl ClusterNode {
    /// Returns false if a sandbox may have a process of its own under the name of a recipient.
    fn is_same_for_all_senders(&self, recipient: &Recipient) -> bool {
        let names = self.directory().names();
        let mut prefixes = self.tools().filter_map(|tool| tool.scope_prefix());
        !matches!(recipient, Recipient::Name(scope, _) if scope.is_default())
            || !prefixes.any(|prefix| names.has_scope_below(prefix))
    }

    /// Returns the place of a recipient that is no entity.
    async fn place_of_process(&self, recipient: &Recipient) -> Result<Place, Cause> {
        let process = self.locate(recipient, Origin::Sender).await?;
        if process.node != self.me().id.name {
            return Ok(Place::NotHere(None));
        }
        self.processes()
            .find(&ProcessAddress::Id(process))
            .map(Place::Here)
            .map_err(|_gone| Cause::NoProcess)
    }

    /// Returns the place of an entity. The time of a start on this node is taken from `time_left`.
    async fn place_of_entity(
        &self,
        name: &ProcessName,
        time_left: &mut Duration,
    ) -> Result<Place, Cause> {
        let route = match self.route_to_entity(name) {
            Ok(EntityRoute::Here(cell)) => return Ok(Place::Here(cell)),
            Ok(EntityRoute::Elsewhere(node)) => return Ok(Place::NotHere(Some(node))),
            route => route,
        };
        let began_at = Instant::now();
        let found = self.until_entity_runs(name, route, *time_left).await;
        *time_left = time_left.saturating_sub(began_at.elapsed());
        match found {
            Ok(Some(cell)) => Ok(Place::Here(cell)),
            Ok(None) | Err(EntityRefusal::Unavailable(_)) => Ok(Place::NotHere(None)),
            Err(refusal) => Err(refusal.into()),
        }
    }

    /// Resolves a name for an actor that runs in a sandbox, where the sandbox's own names hide the
    /// names of the cluster. Returns `None` if the recipient needs no such translation.
    pub(super) fn in_sandbox(&self, recipient: &Recipient) -> Option<Recipient> {
        let Recipient::Name(scope, name) = recipient else { return None };
        if !scope.is_default() {
            return None;
        }
        let sandbox_scope = self.scope_here()?;
        let is_known = self.directory().names().first(&sandbox_scope, name).is_some();
        is_known.then(|| Recipient::Name(sandbox_scope, name.clone()))
    }

    /// Returns the process of a recipient. If the name belongs to a child, which is about to have a
    /// process again, this waits for that process.
    async fn locate(&self, recipient: &Recipient, origin: Origin) -> Result<ProcessId, Cause> {
        let (scope, name) = match recipient {
            Recipient::Process(id) => return Ok(id.clone()),
            Recipient::Name(scope, name) => (scope, name),
        };
        if let Some(process) = self.holder_for(origin, scope, name) {
            return Ok(process);
        }
        let deadline = Instant::now() + origin.patience();
        loop {
            let change = self.directory().names().next_change(scope, name);
            if let Some(process) = self.holder_for(origin, scope, name) {
                return Ok(process);
            }
            if !self.is_expected(name) || Instant::now() >= deadline {
                return Err(Cause::NoProcess);
            }
            self.until_news_of_child(change, deadline).await;
        }
    }

    /// Waits for the change of a name, or for a decision, which may be that nobody gets the name any more.
    pub(super) async fn until_news_of_child(&self, change: NameChange, deadline: Instant) {
        let mut decisions = self.directory().agreement().subscribe();
        tokio::select! {
            biased;
            () = change.happened() => {}
            () = sleep_until(deadline) => {}
            // Thousands of senders may wait, and there may be thousands of decisions in a second.
            () = decisions.changed().then(|_| sleep(LOOK_AGAIN)) => {}
        }
    }

    /// Returns the process that gets the messages for a name now.
    fn holder_for(&self, origin: Origin, scope: &Scope, name: &ProcessName) -> Option<ProcessId> {
        let names = self.directory().names();
        let refuses = |process: &ProcessId| {
            process.node == self.me().id.name
                && records::get(process.local).is_some_and(|record| record.is_screened_off())
        };
        match origin {
            Origin::Sender => names.first(scope, name).map(|(process, _)| process),
            // The process that has moved may still hold the name here, but refuses messages.
            Origin::Forwarded => {
                let mut holders = names.find(scope, name).into_iter().map(|entry| entry.process);
                holders.find(|process| !refuses(process))
            }
        }
    }

    /// Waits before the next attempt to reach a recipient that was not found at the process `tried`.
    async fn until_worth_retrying(
        &self,
        to: &Recipient,
        origin: Origin,
        tried: &ProcessId,
        pause: Duration,
    ) {
        let Recipient::Name(scope, name) = to else { return sleep(pause).await };
        let change = self.directory().names().next_change(scope, name);
        if self.holder_for(origin, scope, name).as_ref() == Some(tried) {
            // No event says that a busy node has room again, or has learned of the name.
            let _unchanged = timeout(pause, change.happened()).await;
        }
    }

    /// Sends an encoded message to a process on any node. Passes a reply to the port in the message.
    pub(super) async fn transmit(
        self: &Arc<Self>,
        Outgoing { to, encoded, request, is_passed_on, found_on }: Outgoing,
        reply_within: Option<Duration>,
    ) -> Result<Sent, Cause> {
        let (variant, arguments, metadata, port) = match encoded.message {
            SerializedMessage::Cast { variant, args, metadata } => (variant, args, metadata, None),
            SerializedMessage::Call { variant, args, reply, metadata } => {
                (variant, args, metadata, Some(reply))
            }
            SerializedMessage::CallReply(..) => return Ok(Sent::Enqueued),
        };
        let delivery = Delivery { to: to.clone(), variant, arguments, is_call: port.is_some() };
        let needs_ticket = is_passed_on && port.is_none() && to.entity().is_some();
        let ticket = needs_ticket.then(|| self.issue_ticket());
        let packed =
            pack(delivery, Attached { signature: encoded.signature, metadata, request, ticket })?;
        let within = reply_within.or_else(|| port.as_ref()?.get_timeout());
        let within = within.unwrap_or(ACCEPTED_WITHIN);
        let origin = if is_passed_on { Origin::Forwarded } else { Origin::Sender };

        let delivered = match to.entity() {
            // Boxed, so that other messages do not pay for the size of this future.
            Some(name) if needs_ticket => Box::pin(self.forward_to_entity(name, &packed)).await,
            Some(name) => self.reach_entity(name, found_on, &packed, within).await,
            None => self.reach_process(&to, origin, &packed, within).await,
        };
        match delivered {
            Ok(Delivered::Accepted) => Ok(Sent::Enqueued),
            Ok(Delivered::Reply(reply)) => {
                // The caller may have given up.
                let _gone = port.map(|port| port.send(reply));
                Ok(Sent::Replied)
            }
            Ok(Delivered::NoReply) => Err(Cause::NoReply),
            Ok(Delivered::NotHere) => Err(Cause::NoProcess),
            Err(Cause::TimedOut(_)) => Err(Cause::TimedOut(within)),
            Err(cause) => Err(cause),
        }
    }

    /// Delivers a message to a process that is no entity.
    async fn reach_process(
        self: &Arc<Self>,
        to: &Recipient,
        origin: Origin,
        packed: &Packed,
        within: Duration,
    ) -> Result<Delivered, Cause> {
        let began_at = Instant::now();
        loop {
            let process = self.locate(to, origin).await?;
            let time_left = within.saturating_sub(began_at.elapsed());
            let outcome = match self.peer_or_self(&process.node) {
                Ok(peer) => self.deliver_to(&peer, packed, time_left).await,
                Err(cause) => Err(cause),
            };
            let undelivered = match outcome {
                // The name has not arrived on that node yet, or the process has just ended.
                Ok(Delivered::NotHere) => Cause::NoProcess,
                // The node is busy, or it is about to count as down, and the process will then run
                // elsewhere.
                Err(Cause::NodeUnavailable) => Cause::NodeUnavailable,
                settled => return settled,
            };
            if began_at.elapsed() >= within {
                return Err(Cause::TimedOut(within));
            }
            if began_at.elapsed() >= origin.patience() {
                return Err(undelivered);
            }
            let spent = began_at.elapsed();
            let pause = pause_after(spent).min(within.min(origin.patience()).saturating_sub(spent));
            self.until_worth_retrying(to, origin, &process, pause).await;
        }
    }

    /// Returns the id of this node, or of another one that answers.
    pub(super) fn peer_or_self(self: &Arc<Self>, node: &NodeName) -> Result<PeerId, Cause> {
        if *node == self.me().id.name {
            return Ok(self.me().id.clone());
        }
        self.directory_host().peer(node).ok_or(Cause::NodeUnavailable)
    }

    /// Makes one attempt to deliver a message to a process on this or another node.
    pub(super) async fn deliver_to(
        self: &Arc<Self>,
        peer: &PeerId,
        Packed { request, attached, body }: &Packed,
        within: Duration,
    ) -> Result<Delivered, Cause> {
        if *peer == self.me().id
            && let DirectRequest::Deliver(delivery) = request
        {
            return delivered(self.deliver(delivery.clone(), attached.clone(), within).await);
        }
        let mut answer = self.send_message_to(peer, body.clone(), within).await;
        // Only tests plant this defect, to show that they notice a message that is handled twice.
        while answer.is_err() && Defect::RepeatedMessage.is_present() {
            sleep(LOOK_AGAIN).await;
            answer = self.send_message_to(peer, body.clone(), within).await;
        }
        let answer = answer.map_err(|error| match error {
            CallError::Unavailable
            | CallError::Overloaded
            | CallError::TooLarge
            | CallError::Late => Cause::NodeUnavailable,
            CallError::Lost => Cause::NoAnswer,
            CallError::TimedOut => Cause::TimedOut(within),
        })?;
        match read_outcome(&answer) {
            Some(outcome) => delivered(outcome),
            None => Err(match Unread::of(answer) {
                Unread::UnknownRequest => Cause::NodeUnavailable,
                Unread::TooLarge => Cause::ReplyTooLarge { bytes: None, limit: REPLY_BYTES_MAX },
                Unread::Other => Cause::NoAnswer,
            }),
        }
    }
}

/// Encodes a message for another node, and checks that it fits into a frame.
fn pack(delivery: Delivery, attached: Attached) -> Result<Packed, Cause> {
    let bytes = delivery.arguments.len();
    let request = DirectRequest::Deliver(delivery);
    let body = encode(&(&request, &attached));
    match body.len().saturating_sub(BODY_BYTES_MAX) {
        0 => Ok(Packed { request, attached, body }),
        excess => Err(Cause::MessageTooLarge { bytes, limit: bytes.saturating_sub(excess) }),
    }
}

/// Turns the failure in an outcome into the error that the sender sees.
fn delivered(outcome: Outcome) -> Result<Delivered, Cause> {
    outcome.map_err(|failure| match failure {
        Failure::NotStarted(refusal) => Cause::NotStarted(refusal),
        Failure::Unreadable(why) => Cause::WrongMessage(why),
        Failure::ReplyTooLarge(bytes) => {
            Cause::ReplyTooLarge { bytes: Some(bytes), limit: REPLY_BYTES_MAX }
        }
    })
}

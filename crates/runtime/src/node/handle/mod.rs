//! Typed handles of processes on any node.
//!
//! A [`Handle`] names a process. Messages go to wherever the process is at that moment: into its mailbox on
//! the same node, over the network otherwise. A handle can be part of a message, and stays valid when the
//! process is restarted or moves.
//!
//! A message is handled at most once: it is sent again only after an answer which shows that it was not delivered.

mod accounting;
mod delivery;
mod entities;
mod error;
mod forwarding;
mod nearby;
mod screens;
mod tickets;
mod transmit;
mod watch;

use std::{borrow::Cow, fmt, marker::PhantomData, pin::pin};

use arsenal_actors::{
    instrument::Calling,
    observed::discriminant_of,
    recording::{Addressed, WaitsFor},
};
use arsenal_core::process::{ProcessId, ProcessName};
use arsenal_directory::Scope;
use futures_util::{TryFutureExt as _, future::Either};
use ractor::{BytesConvertable, Message, RpcReplyPort};
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize};
use tokio::time::{Duration, Instant};

use self::{
    accounting::{count_failure, count_slow, watched_timeout},
    nearby::Attempt,
    transmit::Sent,
};
pub(crate) use self::{
    delivery::{Attached, Delivered, Delivery},
    forwarding::Forwarding,
};
pub use self::{
    entities::EntityRoute,
    error::{EntityRefusal, HandleError, HandleErrorCause, Unreached},
    screens::{Fence, MovedAway},
    watch::{Watch, Watched},
};
use super::entities_scope;

/// The time by which a limit can end earlier on another node: frames carry whole milliseconds.
const TIMERS_DIFFER_BY: Duration = Duration::from_millis(3);

/// A process, by name or by id.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Recipient {
    /// Whoever has the name at the moment.
    Name(Scope, ProcessName),
    /// This process only.
    Process(ProcessId),
}

/// A process that takes messages of type `M`.
pub struct Handle<M> {
    recipient: Recipient,
    message: PhantomData<fn(M)>,
}

impl<M: Message> Handle<M> {
    /// Returns the handle of the process that has this name in the default scope, whichever process
    /// that is at the time. For an actor in a sandbox, the names that actors of its sandbox have
    /// registered come first.
    pub fn named(name: ProcessName) -> Self {
        Self::new(Recipient::Name(Scope::default(), name))
    }

    /// Returns the handle of a recipient.
    pub const fn new(recipient: Recipient) -> Self {
        Self { recipient, message: PhantomData }
    }

    /// Returns the recipient.
    pub const fn recipient(&self) -> &Recipient {
        &self.recipient
    }

    /// Puts a message into the mailbox of the process. Messages that are sent one after the other arrive in
    /// this order, as long as the process stays on its node.
    ///
    /// # Errors
    ///
    /// The message is not known to be in the mailbox. [`HandleError::ran`] says if it may be.
    pub async fn tell(&self, message: M) -> Result<(), HandleError> {
        let discriminant = discriminant_of(&message);
        let sent = match nearby::try_send(&self.recipient, message) {
            Attempt::Enqueued(_) => return Ok(()),
            Attempt::Failed(cause) => Err(cause),
            // Boxed, so that messages to processes nearby do not pay for the size of this future.
            Attempt::Unsent(message) => {
                Box::pin(transmit::send(&self.recipient, message, None)).await
            }
        };
        sent.map(drop).map_err(|cause| self.failed(discriminant, cause))
    }

    /// Sends a message with a reply port, and waits for the reply.
    ///
    /// # Errors
    ///
    /// There is no reply. [`HandleError::ran`] says if the process has handled the message.
    pub async fn ask<R: Send + 'static>(
        &self,
        message: impl FnOnce(RpcReplyPort<R>) -> M,
        within: Duration,
    ) -> Result<R, HandleError> {
        let (port, reply) = ractor::concurrency::oneshot::<R>();
        let message = message((port, within).into());
        let discriminant = discriminant_of(&message);
        let began_at = Instant::now();
        let replied = pin!(match nearby::try_send(&self.recipient, message) {
            Attempt::Enqueued(local) => {
                let reply = reply.map_err(|_dropped| HandleErrorCause::NoReply);
                Calling::new(WaitsFor::Actor(local), Either::Left(reply))
            }
            Attempt::Failed(cause) => return Err(self.failed(discriminant, cause)),
            Attempt::Unsent(message) => {
                let call = Box::pin(async move {
                    let sent = transmit::send(&self.recipient, message, Some(within)).await?;
                    reply.await.map_err(|_dropped| match sent {
                        Sent::Enqueued => HandleErrorCause::NoReply,
                        Sent::Replied => HandleErrorCause::UnreadableReply,
                    })
                });
                Calling::new(self.recipient.as_awaited(), Either::Right(call))
            }
        });
        let when_overdue =
            |waited| count_slow(Addressed::message::<M>(discriminant), &self.recipient, waited);
        let timed_out = HandleErrorCause::TimedOut(within);
        let cause = match watched_timeout(began_at, within, replied, when_overdue).await {
            Ok(Ok(reply)) => return Ok(reply),
            // The ports on the way have the same limit, and one of them may close first.
            Ok(Err(HandleErrorCause::NoReply | HandleErrorCause::UnreadableReply))
                if began_at.elapsed() + TIMERS_DIFFER_BY >= within =>
            {
                timed_out
            }
            Ok(Err(HandleErrorCause::TimedOut(_))) | Err(_) => timed_out,
            Ok(Err(cause)) => cause,
        };
        Err(self.failed(discriminant, cause))
    }

    /// Sends a message like [`tell`](Self::tell), with an error that has fewer cases.
    ///
    /// # Errors
    ///
    /// The message was not delivered, as far as is known.
    pub async fn send(&self, message: M) -> Result<(), Unreached> {
        Ok(self.tell(message).await?)
    }

    /// Calls the process like [`ask`](Self::ask), with an error that has fewer cases.
    ///
    /// # Errors
    ///
    /// There is no reply.
    pub async fn call<R: Send + 'static>(
        &self,
        message: impl FnOnce(RpcReplyPort<R>) -> M,
        within: Duration,
    ) -> Result<R, Unreached> {
        Ok(self.ask(message, within).await?)
    }

    /// Counts a message that has failed, and returns its error.
    fn failed(&self, discriminant: u16, cause: HandleErrorCause) -> HandleError {
        count_failure(Addressed::message::<M>(discriminant), &self.recipient, &cause);
        HandleError { recipient: self.recipient.clone(), cause }
    }

    /// Follows the process: when it ends, moves, or can no longer be reached.
    ///
    /// # Errors
    ///
    /// There is no such process.
    pub fn watch(&self) -> Result<Watch, Unreached> {
        Watch::of(&self.recipient)
    }
}

impl Recipient {
    /// Returns the name of the recipient if it is an entity.
    fn entity(&self) -> Option<&ProcessName> {
        match self {
            Self::Name(scope, name) if scope == entities_scope() => Some(name),
            Self::Name(..) | Self::Process(_) => None,
        }
    }

    /// Returns the recipient as findings read it.
    fn as_awaited(&self) -> WaitsFor {
        match self {
            Self::Name(scope, name) => WaitsFor::Name(scope.to_shared_text(), name.clone()),
            Self::Process(id) => WaitsFor::Process(id.clone()),
        }
    }
}

impl fmt::Display for Recipient {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Name(scope, name) if scope.is_default() || scope == entities_scope() => {
                name.fmt(formatter)
            }
            Self::Name(scope, name) => write!(formatter, "{scope}:{name}"),
            Self::Process(id) => id.fmt(formatter),
        }
    }
}

// Not derived: a handle has the properties of its recipient, whatever the message.
impl<M> Clone for Handle<M> {
    fn clone(&self) -> Self {
        Self { recipient: self.recipient.clone(), message: PhantomData }
    }
}

impl<M> PartialEq for Handle<M> {
    fn eq(&self, other: &Self) -> bool {
        self.recipient == other.recipient
    }
}

impl<M> Eq for Handle<M> {}

impl<M> fmt::Debug for Handle<M> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Handle({})", self.recipient)
    }
}

impl<M> Serialize for Handle<M> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.recipient.serialize(serializer)
    }
}

impl<'de, M> Deserialize<'de> for Handle<M> {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let recipient = Recipient::deserialize(deserializer)?;
        Ok(Self { recipient, message: PhantomData })
    }
}

impl<M> JsonSchema for Handle<M> {
    fn schema_name() -> Cow<'static, str> {
        Recipient::schema_name()
    }
    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        Recipient::json_schema(generator)
    }
}

/// Lets a handle be part of a message between nodes.
impl<M: Send + 'static> BytesConvertable for Handle<M> {
    fn into_bytes(self) -> Vec<u8> {
        postcard::to_vec(&self.recipient).expect("a recipient has no unknown length")
    }

    fn from_bytes(bytes: Vec<u8>) -> Self {
        let recipient = postcard::from_bytes(&bytes).expect("another node sent a handle");
        Self { recipient, message: PhantomData }
    }
}

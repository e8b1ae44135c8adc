//! Typed handles of processes on any node.
//!
//! A [`Handle`] names a process. Messages go to wherever the process is at that moment: into its mailbox on
//! the same node, over the network otherwise. A handle can be part of a message, and stays valid when the
//! process is restarted or moves.

mod delivery;
mod forwarding;
mod screens;
mod transmit;
mod watch;

use std::{borrow::Cow, fmt, marker::PhantomData};

use arsenal_actors::instrument::Calling;
use arsenal_core::process::{ProcessId, ProcessName};
use arsenal_directory::Scope;
use ractor::{BytesConvertable, Message, RpcReplyPort};
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize};
use tokio::time::{Duration, timeout};

pub(crate) use self::{
    delivery::{Delivered, Delivery},
    forwarding::Forwarding,
};
pub use self::{
    screens::{Fence, MovedAway},
    watch::{Watch, Watched},
};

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

/// The reason why a message has not arrived, or has no reply.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unreached {
    /// There is no such process. The message was not delivered.
    #[error("there is no process `{0}`")]
    NoProcess(Recipient),
    /// The process takes other messages, or its messages cannot be sent to other nodes.
    #[error("{0}")]
    WrongMessage(String),
    /// The node of the process does not answer. The message may have arrived.
    #[error("the node of `{0}` does not answer")]
    NoAnswer(Recipient),
    /// The process got the message, but there is no reply: it dropped the reply port, or ended.
    #[error("`{0}` did not reply")]
    NoReply(Recipient),
    /// There is no reply in time.
    #[error("no reply within {} ms", .0.as_millis())]
    TimedOut(Duration),
    /// The program has no running node.
    #[error("there is no node in this program, or it has ended")]
    NoNode,
}

impl<M: Message> Handle<M> {
    /// Returns the handle of whoever has this name, in the default scope. For an actor in a sandbox, names that
    /// actors of its sandbox have registered come first.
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
    /// The message was not delivered, as far as is known.
    pub async fn send(&self, message: M) -> Result<(), Unreached> {
        transmit::send(&self.recipient, message, None).await
    }

    /// Sends a message with a reply port, and waits for the reply.
    ///
    /// # Errors
    ///
    /// There is no reply.
    pub async fn call<R: Send + 'static>(
        &self,
        message: impl FnOnce(RpcReplyPort<R>) -> M,
        within: Duration,
    ) -> Result<R, Unreached> {
        let (port, reply) = ractor::concurrency::oneshot::<R>();
        let message = message((port, within).into());
        let replied = Calling::new(self.recipient.line(), async {
            transmit::send(&self.recipient, message, Some(within)).await?;
            reply.await.map_err(|_dropped| Unreached::NoReply(self.recipient.clone()))
        });
        timeout(within, replied).await.unwrap_or(Err(Unreached::TimedOut(within)))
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
    /// Returns the recipient as findings read it. Names contain no line breaks.
    fn line(&self) -> String {
        match self {
            Self::Name(scope, name) => format!("{scope}\n{name}"),
            Self::Process(id) => id.to_string(),
        }
    }
}

impl fmt::Display for Recipient {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Name(scope, name) if *scope == Scope::default() => name.fmt(formatter),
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
        postcard::to_stdvec(&self.recipient).expect("a recipient has no unknown length")
    }

    fn from_bytes(bytes: Vec<u8>) -> Self {
        let recipient = postcard::from_bytes(&bytes).expect("another node sent a handle");
        Self { recipient, message: PhantomData }
    }
}

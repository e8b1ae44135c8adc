//! The reasons why a message did not arrive, or got no reply.

use std::time::Duration;

use arsenal_core::{
    error::{Code, ErrorCases, OperationError},
    membership::Ran,
    name::NodeName,
};
use serde::{Deserialize, Serialize};

use super::Recipient;

/// The delay after which a client may repeat a request whose message was not delivered.
const RETRY_AFTER: Duration = Duration::from_secs(1);

/// The error of [`Handle::tell`](super::Handle::tell) and [`Handle::ask`](super::Handle::ask).
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{recipient}`: {cause}")]
#[non_exhaustive]
pub struct HandleError {
    /// The process that the message was for.
    pub recipient: Recipient,
    /// The reason.
    pub cause: HandleErrorCause,
}

/// The reason of a [`HandleError`].
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum HandleErrorCause {
    /// The program has no running node.
    #[error("this program has no running node")]
    NoNode,
    /// There is no such process.
    #[error("there is no such actor")]
    NoProcess,
    /// The process takes other messages or cannot read this one, or the message cannot be sent to other nodes.
    #[error("{0}")]
    WrongMessage(String),
    /// The message does not fit into a frame between nodes.
    #[error("the message has {bytes} bytes, but at most {limit} can be sent to another node")]
    #[non_exhaustive]
    MessageTooLarge {
        /// The size of its encoded fields.
        bytes: usize,
        /// The largest size that fits.
        limit: usize,
    },
    /// The node of the process cannot be reached, or takes no more messages at the moment.
    #[error("the actor's node cannot be reached, or accepts no more messages at the moment")]
    NodeUnavailable,
    /// The connection was lost after the message was sent, or the answer of the node cannot be read.
    #[error("the actor's node does not answer")]
    NoAnswer,
    /// The time limit is over.
    #[error("no reply within {} ms", .0.as_millis())]
    TimedOut(Duration),
    /// The message was in the mailbox, but the process dropped the reply port, or ended.
    #[error("the actor did not reply")]
    NoReply,
    /// The reply does not fit into a frame between nodes.
    #[error("the reply has {} the {limit} bytes that can be sent to another node", more_than(*.bytes))]
    #[non_exhaustive]
    ReplyTooLarge {
        /// The encoded size of the reply; `None` if it comes from a node of an earlier release.
        bytes: Option<usize>,
        /// The largest size that fits.
        limit: usize,
    },
    /// The reply is not a value of the type that the caller expects.
    #[error("the reply cannot be read")]
    UnreadableReply,
    /// The recipient is an entity that has no process, and got none.
    #[error(transparent)]
    NotStarted(#[from] EntityRefusal),
}

/// The reason why an entity was not started.
// Sent between nodes: variants are only ever added at the end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[non_exhaustive]
pub enum EntityRefusal {
    /// The program does not declare such entities.
    #[error("no node declares these entities; add `.declare(Entities::of::<…>())` to the program")]
    Undeclared,
    /// The id breaks a rule of names or of the blueprint.
    #[error("the id is not valid: {0}")]
    InvalidId(String),
    /// The node of the entity runs as many of its type as it may.
    #[error(
        "node `{node}` already runs {limit} such entities, which is their limit (`max_per_node`)"
    )]
    Full {
        /// The node.
        node: NodeName,
        /// The maximum number.
        limit: usize,
    },
    /// The blueprint, the loading of the state or `pre_start` failed, with this error.
    #[error("{0}")]
    Failed(String),
    /// No node could run the entity for as long as the sender waited, for this reason.
    #[error("{0}")]
    Unavailable(String),
}

/// Returns the words that compare the size of a reply with the limit.
fn more_than(bytes: Option<usize>) -> String {
    bytes.map_or_else(|| String::from("more than"), |bytes| format!("{bytes} bytes, more than"))
}

impl HandleError {
    /// Creates the error of a message to this recipient.
    pub const fn new(recipient: Recipient, cause: HandleErrorCause) -> Self {
        Self { recipient, cause }
    }

    /// Returns whether a handler received the message. After `No`, no handler ever will, so the
    /// message is safe to send again.
    pub const fn ran(&self) -> Ran {
        use HandleErrorCause as Cause;
        match self.cause {
            Cause::NoNode
            | Cause::NoProcess
            | Cause::WrongMessage(_)
            | Cause::MessageTooLarge { .. }
            | Cause::NodeUnavailable
            | Cause::NotStarted(_) => Ran::No,
            Cause::NoAnswer | Cause::TimedOut(_) | Cause::NoReply => Ran::Unknown,
            Cause::ReplyTooLarge { .. } | Cause::UnreadableReply => Ran::Yes,
        }
    }
}

/// Lets an operation use `?`. The status is 503 if the message was not delivered, and 504 if it may have been handled.
/// The member `ran` of the problem has the value of [`HandleError::ran`].
impl From<HandleError> for OperationError {
    fn from(error: HandleError) -> Self {
        use HandleErrorCause as Cause;
        let ran = error.ran();
        let detail = error.to_string();
        let converted = match (&error.cause, ran) {
            (Cause::NotStarted(EntityRefusal::InvalidId(_)), _) => {
                Self::new(Code::InvalidInput, detail)
            }
            (Cause::NotStarted(EntityRefusal::Full { .. }), _) => {
                Self::new(Code::Overloaded, detail).retry_after(RETRY_AFTER)
            }
            // The text is that of the program or of its database, which is not for clients.
            (Cause::NotStarted(EntityRefusal::Failed(_)), _) => {
                let detail = format!(
                    "`{}` did not start; the reason is in the log of the server",
                    error.recipient
                );
                undelivered(detail).because(error)
            }
            (Cause::MessageTooLarge { .. }, _) => Self::new(Code::TooLarge, detail),
            (_, Ran::No) => undelivered(detail),
            (_, Ran::Unknown | Ran::Yes) => Self::new(Code::DistributedTimeout, detail),
        };
        converted.with_field("ran", ran)
    }
}

/// Lets an error type of the program have this one as a transparent case.
impl ErrorCases for HandleError {
    fn into_error(self) -> OperationError {
        self.into()
    }
}

/// Lets an operation use `?`, as for a [`HandleError`].
impl From<Unreached> for OperationError {
    fn from(error: Unreached) -> Self {
        let detail = error.to_string();
        match error {
            Unreached::NoProcess(_) | Unreached::WrongMessage(_) | Unreached::NoNode => {
                undelivered(detail).with_field("ran", Ran::No)
            }
            Unreached::NoAnswer(_) | Unreached::NoReply(_) | Unreached::TimedOut(_) => {
                Self::new(Code::DistributedTimeout, detail).with_field("ran", Ran::Unknown)
            }
        }
    }
}

fn undelivered(detail: String) -> OperationError {
    OperationError::new(Code::NodeUnavailable, detail).retry_after(RETRY_AFTER)
}

/// The reason why a message has not arrived, or has no reply. [`HandleError`] tells more.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unreached {
    /// There is no such process. The message was not delivered.
    #[error("there is no actor `{0}`")]
    NoProcess(Recipient),
    /// The process takes other messages or cannot read this one, or the message is too large or cannot be sent to other
    /// nodes. It was not delivered.
    #[error("{0}")]
    WrongMessage(String),
    /// The node of the process does not answer. The message may have arrived.
    #[error("the node of `{0}` does not answer")]
    NoAnswer(Recipient),
    /// The process got the message, but there is no reply: it dropped the reply port or ended, or its reply is too large
    /// or cannot be read.
    #[error("`{0}` did not reply")]
    NoReply(Recipient),
    /// There is no reply in time. The message may have arrived.
    #[error("no reply within {} ms", .0.as_millis())]
    TimedOut(Duration),
    /// The program has no running node.
    #[error("this program has no running node")]
    NoNode,
}

impl From<HandleError> for Unreached {
    fn from(error: HandleError) -> Self {
        use HandleErrorCause as Cause;
        match error.cause {
            Cause::NoNode => Self::NoNode,
            Cause::NoProcess | Cause::NotStarted(_) => Self::NoProcess(error.recipient),
            Cause::WrongMessage(_) | Cause::MessageTooLarge { .. } => {
                Self::WrongMessage(error.to_string())
            }
            Cause::NodeUnavailable | Cause::NoAnswer => Self::NoAnswer(error.recipient),
            Cause::TimedOut(limit) => Self::TimedOut(limit),
            Cause::NoReply | Cause::ReplyTooLarge { .. } | Cause::UnreadableReply => {
                Self::NoReply(error.recipient)
            }
        }
    }
}

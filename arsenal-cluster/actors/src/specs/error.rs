//! Errors of messages that were given as JSON.

use std::fmt;

use arsenal_core::decode::Misread;

use super::EncodeError;

/// The reason why a message was not sent or has no reply.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MessageError {
    /// The JSON is not a message of the type. Nothing was sent.
    #[error(fmt = invalid)]
    Invalid(Misread),
    /// A reply was requested, but this variant has none. Nothing was sent.
    #[error("`{0}` is not a call, because it has no reply; send it as a plain message")]
    NotACall(&'static str),
    /// The actor accepts messages of another type. Nothing was sent.
    #[error("the actor accepts messages of another type")]
    OtherType,
    /// The actor has ended, or accepts no more messages. It did not receive this one.
    #[error("the actor has ended")]
    Ended,
    /// The actor dropped the message without a reply: it refused, failed or ended.
    #[error("the actor did not reply")]
    NoReply,
    /// The actor replied, but the reply cannot be encoded.
    #[error("the reply {0}")]
    Unencodable(EncodeError),
}

fn invalid(misread: &Misread, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    let Misread { pointer, message } = misread;
    if pointer.is_empty() {
        write!(formatter, "invalid message: {message}")
    } else {
        write!(formatter, "invalid message at `{pointer}`: {message}")
    }
}

impl MessageError {
    /// Returns the error for JSON that is invalid at a pointer.
    pub(crate) fn invalid(pointer: impl Into<String>, message: impl Into<String>) -> Self {
        Self::Invalid(Misread { pointer: pointer.into(), message: message.into() })
    }
}

impl From<Misread> for MessageError {
    fn from(misread: Misread) -> Self {
        Self::Invalid(misread)
    }
}

//! The messages of the directory between nodes.
//!
//! A message begins with [`TAG`], which no operation begins with, and then has the format of postcard:
//! variants and fields are only ever added at the end. A node of a release without a directory answers
//! with the error of an operation.

use std::time::Duration;

use arsenal_core::membership::CallError;
use arsenal_network::PeerId;
use bytes::Bytes;
use serde::{Deserialize, Serialize, de::DeserializeOwned};

use crate::{
    Host,
    card::Revision,
    names::{NamesReply, NamesUpdate},
};

/// The first byte of each message.
pub const TAG: u8 = 0xD1;

/// The room for a message before it has to grow.
const USUAL_BYTES: usize = 256;

/// A request to the directory of another node. The agreement defines what its leader is asked.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Request<ToLeader> {
    /// Names of the sender.
    Names(NamesUpdate),
    /// A message of another voter to one store of the node, in format 1.
    Voter {
        /// The era of the group of voters.
        era: u16,
        /// The number of the store.
        store: u64,
        /// The message.
        #[serde(with = "as_bytes")]
        message: Vec<u8>,
    },
    /// A request to the leader of the voters.
    Leader(ToLeader),
    /// The decisions after a revision, as soon as there are any.
    Follow {
        /// The revision.
        after: Revision,
        /// The log that it belongs to, as far as the node knows.
        log: Option<u64>,
    },
    /// A part of a copy of the agreed state, from this position on.
    Copy {
        /// The revision of the copy; `None` for the first part.
        revision: Option<Revision>,
        /// The position.
        offset: u64,
    },
    /// A request to the leader to compare the copies of the voters.
    Repair {
        /// True to make them equal.
        is_confirmed: bool,
    },
    /// For a recovery: which copies the node has.
    Survey,
    /// For a recovery: a part of all that the node has of a log, from this position on.
    LastCopy {
        /// The log.
        log: u64,
        /// The number that the first part had; `None` for the first part.
        copy: Option<u64>,
        /// The position.
        offset: u64,
    },
}

/// The answer to a request. The agreement defines its own answers.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Reply<LeaderAnswer, Followed, Copied, Repaired, Surveyed = ()> {
    /// To `Names`.
    Names(NamesReply),
    /// To `Voter`.
    Voter(#[serde(with = "as_bytes")] Vec<u8>),
    /// To `Leader`.
    Leader(LeaderAnswer),
    /// To `Follow`.
    Followed(Followed),
    /// To `Copy` and `LastCopy`.
    Copied(Copied),
    /// To `Repair`.
    Repaired(Repaired),
    /// To `Survey`.
    Surveyed(Surveyed),
}

/// The reason why there is no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AskError {
    /// The node has no directory, or one that does not know the request.
    NoDirectory,
    /// The node did not answer.
    Call(CallError),
}

/// Sends a request to a peer, and waits for its answer.
pub(crate) async fn ask<Q: Serialize, A: DeserializeOwned>(
    host: &dyn Host,
    to: &PeerId,
    request: &Request<Q>,
    timeout: Duration,
) -> Result<A, AskError> {
    let answer = host.call(to, encode(request), timeout).await.map_err(AskError::Call)?;
    decode(&answer).ok_or(AskError::NoDirectory)
}

pub(crate) fn encode(message: &impl Serialize) -> Bytes {
    let mut bytes = Vec::with_capacity(USUAL_BYTES);
    bytes.push(TAG);
    postcard::to_extend(message, &mut bytes).expect("messages have no unknown lengths");
    bytes.into()
}

/// Decodes a message; `None` if it is not one of the directory, or of a later release.
pub(crate) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    let (tag, message) = bytes.split_first()?;
    (*tag == TAG).then(|| postcard::from_bytes(message).ok())?
}

/// Encodes bytes in one piece. In postcard, the result is the same as for a list of numbers.
#[doc(hidden)]
pub mod as_bytes {
    use serde::{Deserialize as _, Deserializer, Serializer};

    pub fn serialize<S: Serializer>(bytes: &[u8], to: S) -> Result<S::Ok, S::Error> {
        to.serialize_bytes(bytes)
    }

    pub fn deserialize<'a, D: Deserializer<'a>>(from: D) -> Result<Vec<u8>, D::Error> {
        <&[u8]>::deserialize(from).map(<[u8]>::to_vec)
    }
}

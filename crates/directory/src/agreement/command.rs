//! What the voters can decide. Both types are written to disk and sent between nodes of several
//! releases, so variants and fields are only ever added at the end.

use std::fmt;

use arsenal_core::{name::NodeName, process::ProcessName};
use arsenal_network::FRAME_BYTES_MAX;
use serde::{Deserialize, Serialize};

use crate::Scope;
pub use crate::card::Revision;

/// The longest command: a frame, less the message around it. Operations allow much less for new records.
pub const COMMAND_BYTES_MAX: usize = FRAME_BYTES_MAX - (4 << 10);

/// Number of bits of a revision that are the index.
const INDEX_BITS: u32 = 48;

/// Returns the era of a revision.
pub(super) const fn era_of(revision: Revision) -> u16 {
    (revision >> INDEX_BITS) as u16
}

/// Returns the index of a revision in the log of its era.
pub(super) const fn index_of(revision: Revision) -> u64 {
    revision & ((1 << INDEX_BITS) - 1)
}

/// Returns the revision of an index in the log of an era.
pub(super) const fn revision(era: u16, index: u64) -> Revision {
    ((era as u64) << INDEX_BITS) | index_of(index)
}

/// One period in which a node may own strict names: the revision at which it began.
pub type Session = Revision;

/// The key of a record: desired state that the voters agree on, such as the children of the
/// supervisor.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct RecordKey {
    /// The kind of record, which determines the format of its value.
    pub kind: Box<str>,
    /// The name within its kind.
    pub name: Box<str>,
}

impl RecordKey {
    /// Creates a key.
    pub fn new(kind: &str, name: &str) -> Self {
        Self { kind: kind.into(), name: name.into() }
    }
}

/// The condition under which a record changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Expected {
    /// None.
    Anything,
    /// There is no such record.
    Nothing,
    /// The record has not changed since this revision.
    Revision(Revision),
}

/// A change that the voters decide on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    /// A node begins to own names. The revision is its session.
    Enter {
        /// The node.
        node: NodeName,
        /// The generation of the node.
        generation: u64,
    },
    /// A session is over: all its names are free.
    End {
        /// The session.
        session: Session,
    },
    /// A session takes a name. The revision is the epoch of the owner.
    Claim {
        /// The set of names.
        scope: Scope,
        /// The name.
        name: ProcessName,
        /// The session of the new owner.
        session: Session,
    },
    /// The owner gives a name back.
    Release {
        /// The set of names.
        scope: Scope,
        /// The name.
        name: ProcessName,
        /// The epoch of the owner.
        epoch: Revision,
    },
    /// A name gets another owner, unless anything has happened to it since its epoch.
    Move {
        /// The set of names.
        scope: Scope,
        /// The name.
        name: ProcessName,
        /// The epoch of the former owner.
        epoch: Revision,
        /// The session of the new owner.
        to: Session,
    },
    /// Writes a record.
    Put {
        /// The key.
        key: RecordKey,
        /// The value, as JSON text.
        value: Box<str>,
        /// The condition.
        expected: Expected,
    },
    /// Removes a record.
    Remove {
        /// The key.
        key: RecordKey,
        /// The condition.
        expected: Expected,
    },
}

/// A command that changes nothing: no session has this number.
pub(super) const NOTHING: Command = Command::End { session: 0 };

impl Command {
    /// Returns the length of the encoded command.
    pub(super) fn bytes(&self) -> usize {
        postcard::serialized_size(self).expect("no type here has an unknown length")
    }

    /// Returns the kind of the record that the command writes or removes.
    pub(super) fn record_kind(&self) -> Option<&str> {
        let (Self::Put { key, .. } | Self::Remove { key, .. }) = self else { return None };
        Some(&key.kind)
    }

    /// Checks that the command fits into a message between voters.
    pub(super) fn check_length(&self) -> Result<(), String> {
        match self.bytes() {
            ..=COMMAND_BYTES_MAX => Ok(()),
            bytes => Err(format!(
                "a record of {bytes} bytes is too large; the maximum is {COMMAND_BYTES_MAX}"
            )),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, formatter)
    }
}

/// The outcome of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Answer {
    /// The command is in effect since this revision.
    Done(Revision),
    /// Another session owns the name.
    Taken {
        /// The session.
        session: Session,
        /// The epoch of that session's claim.
        epoch: Revision,
    },
    /// The session is over.
    NoSession,
    /// The condition does not hold: the name or the record has changed.
    Outdated,
    /// The entry was no command.
    Nothing,
}

//! Format 1 of everything that voters store and send: the postcard encoding of the types in this
//! file.
//!
//! The Raft library is built without serde, so an upgrade of the library cannot change these bytes,
//! but only the conversions here. Golden tests hold the bytes, so the order of fields and variants
//! must never change.
//!
//! A file names its format (`storage/file.rs`), and a message names it by its variant of
//! [`Request`](crate::wire). A later format gets another variant, and may be sent only once all
//! voters have announced it in their cards. A card that announces nothing stands for this format.

use std::{collections::BTreeSet, io};

use arsenal_core::lean::CollectInserting as _;
use openraft::{
    EntryPayload,
    raft::{
        AppendEntriesRequest, AppendError, AppendResult, TransferLeaderError,
        TransferLeaderRequest, VoteRequest, VoteResponse,
    },
    vote::leader_id_std::CommittedLeaderId,
};
use serde::{Deserialize, Serialize};

use super::{
    decode, encode,
    type_config::{
        Entry, LogId, Members, Membership, Snapshot, SnapshotMeta, Types, Vote, VoterId,
    },
};
use crate::{agreement::command::Command, wire::as_bytes};

/// A message to another voter.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(in crate::agreement) enum ToVoter {
    Append(Append),
    Vote(Candidacy),
    PreVote(Candidacy),
    Transfer(Transfer),
    Snapshot(SnapshotPart),
}

/// The answer of a voter.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(in crate::agreement) enum VoterAnswer {
    Append(Appended),
    Vote(Voted),
    Transfer(Result<(), NotTransferred>),
    /// The snapshot is installed, unless the voter has this later vote.
    Snapshot(Ballot),
    /// More parts are to follow.
    Part,
    /// The voter is not there: its node has another store, or none.
    Gone,
    /// The voter has failed, for this reason.
    Failed(String),
}

/// The id of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::agreement) struct Position {
    pub(in crate::agreement) term: u64,
    pub(in crate::agreement) index: u64,
}

/// A vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::agreement) struct Ballot {
    pub(in crate::agreement) term: u64,
    /// Always true. The field remains because it is part of the bytes.
    has_candidate: bool,
    candidate: VoterId,
    /// True once a majority has granted the vote.
    is_committed: bool,
}

/// The members of a Raft group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct MemberSets {
    /// One set of voters, or two while the group is joint.
    voters: Vec<BTreeSet<VoterId>>,
    /// All voters and learners.
    all: BTreeSet<VoterId>,
}

/// An entry of the log.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct StoredEntry {
    position: Position,
    payload: Payload,
}

/// The content of an entry.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
enum Payload {
    Blank,
    Command(Command),
    Members(MemberSets),
}

/// The description of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::agreement) struct SnapshotHead {
    /// The last entry that the snapshot contains.
    last: Option<Position>,
    /// The entry that established `members`.
    members_since: Option<Position>,
    members: MemberSets,
    /// Always empty. The field remains because it is part of the bytes.
    id: String,
}

/// A snapshot on disk.
#[derive(Serialize, Deserialize)]
struct StoredSnapshot<'a> {
    head: SnapshotHead,
    #[serde(serialize_with = "as_bytes::serialize")]
    state: &'a [u8],
}

/// One part of a snapshot on its way to a voter. The last part makes the voter install the
/// snapshot.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(in crate::agreement) struct SnapshotPart {
    pub(in crate::agreement) vote: Ballot,
    pub(in crate::agreement) head: SnapshotHead,
    pub(in crate::agreement) offset: u64,
    #[serde(with = "as_bytes")]
    pub(in crate::agreement) part: Vec<u8>,
    pub(in crate::agreement) is_last: bool,
}

/// Raft's `AppendEntries` request. Without entries, it is a heartbeat.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(in crate::agreement) struct Append {
    pub(in crate::agreement) vote: Ballot,
    /// The entry before the first of `entries`.
    previous: Option<Position>,
    entries: Vec<StoredEntry>,
    pub(in crate::agreement) committed: Option<Position>,
}

/// The answer to an [`Append`].
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(in crate::agreement) enum Appended {
    /// The voter has stored all entries.
    All,
    /// The voter has stored the entries up to this position.
    Upto(Option<Position>),
    /// The voter does not have the `previous` entry.
    Conflict,
    /// The voter knows this later vote, so the sender is no longer the leader.
    HigherVote(Ballot),
}

/// Raft's `RequestVote` request, for a vote or a pre-vote.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(in crate::agreement) struct Candidacy {
    vote: Ballot,
    /// The last entry of the candidate.
    pub(in crate::agreement) last: Option<Position>,
    /// True if the leader has asked the candidate to succeed it.
    pub(in crate::agreement) is_transfer: bool,
}

/// The answer to a [`Candidacy`].
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(in crate::agreement) struct Voted {
    vote: Ballot,
    is_granted: bool,
    last: Option<Position>,
}

/// The announcement of a leader that another voter is to succeed it.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(in crate::agreement) struct Transfer {
    from: Ballot,
    to: VoterId,
    last: Option<Position>,
}

/// The reason why a voter has refused a [`Transfer`].
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(in crate::agreement) enum NotTransferred {
    VoteChanged { expected: Ballot, actual: Ballot },
    LogNotFlushed { expected: Option<Position>, actual: Option<Position> },
}

/// Encodes a snapshot for the disk.
pub(super) fn encode_snapshot(snapshot: &Snapshot) -> Vec<u8> {
    encode(&StoredSnapshot { head: snapshot.meta.clone().into(), state: &snapshot.snapshot })
}

/// Decodes a snapshot from the disk.
pub(super) fn decode_snapshot(bytes: &[u8]) -> io::Result<Snapshot> {
    let StoredSnapshot { head, state } = decode(bytes)?;
    Ok(Snapshot { meta: head.into(), snapshot: state.to_vec() })
}

/// Implements `From` in both directions between a type of this format and a type of the library.
macro_rules! converts {
    ($ours:ty, $theirs:ty, |$from_theirs:ident| $to_ours:expr, |$from_ours:ident| $to_theirs:expr) => {
        impl From<$theirs> for $ours {
            fn from($from_theirs: $theirs) -> Self {
                $to_ours
            }
        }

        impl From<$ours> for $theirs {
            fn from($from_ours: $ours) -> Self {
                $to_theirs
            }
        }
    };
}

/// Converts the value inside an `Option`.
fn optional<From: Into<To>, To>(value: Option<From>) -> Option<To> {
    value.map(Into::into)
}

converts!(Position, LogId, |id| Self { term: id.leader_id.term, index: id.index }, |position| {
    Self::new(CommittedLeaderId::new(position.term), position.index)
});

converts!(
    Ballot,
    Vote,
    |vote| Self {
        term: vote.leader_id.term,
        has_candidate: true,
        candidate: vote.leader_id.voted_for,
        is_committed: vote.committed,
    },
    |ballot| Self { committed: ballot.is_committed, ..Self::new(ballot.term, ballot.candidate) }
);

converts!(
    MemberSets,
    Members,
    |members| Self {
        voters: members.get_joint_config().clone(),
        all: members.nodes().map(|(id, _)| id.clone()).collect_inserting(),
    },
    |sets| Self::new_with_defaults(sets.voters, sets.all)
);

converts!(
    StoredEntry,
    Entry,
    |entry| Self {
        position: entry.log_id.into(),
        payload: match entry.payload {
            EntryPayload::Blank => Payload::Blank,
            EntryPayload::Normal(command) => Payload::Command(command),
            EntryPayload::Membership(members) => Payload::Members(members.into()),
        },
    },
    |entry| Self {
        log_id: entry.position.into(),
        payload: match entry.payload {
            Payload::Blank => EntryPayload::Blank,
            Payload::Command(command) => EntryPayload::Normal(command),
            Payload::Members(members) => EntryPayload::Membership(members.into()),
        },
    }
);

converts!(
    SnapshotHead,
    SnapshotMeta,
    |meta| Self {
        last: optional(meta.last_log_id),
        members_since: optional(*meta.last_membership.log_id()),
        members: meta.last_membership.membership().clone().into(),
        id: String::new(),
    },
    |head| Self {
        last_log_id: optional(head.last),
        last_membership: Membership::new(optional(head.members_since), head.members.into()),
    }
);

converts!(
    Append,
    AppendEntriesRequest<Types>,
    |request| Self {
        vote: request.vote.into(),
        previous: optional(request.prev_log_id),
        entries: request.entries.into_iter().map(Into::into).collect(),
        committed: optional(request.leader_commit),
    },
    |append| Self {
        vote: append.vote.into(),
        prev_log_id: optional(append.previous),
        entries: append.entries.into_iter().map(Into::into).collect(),
        leader_commit: optional(append.committed),
    }
);

impl From<AppendResult<Types>> for Appended {
    fn from(result: AppendResult<Types>) -> Self {
        match result {
            Ok(_last) => Self::All,
            // The format has no room for the hint, so the leader searches for the last common entry.
            Err(AppendError::Conflict { log_id: _, hint: _ }) => Self::Conflict,
            Err(AppendError::HigherVote(vote)) => Self::HigherVote(vote.into()),
        }
    }
}

impl Appended {
    /// Converts the answer to a request whose entries follow `previous` and end with `last`. Returns `None` for a conflict
    /// before the first entry of the log, which no voter reports.
    pub(super) fn into_result(
        self,
        previous: Option<LogId>,
        last: Option<LogId>,
    ) -> Option<AppendResult<Types>> {
        Some(match self {
            Self::All => Ok(last.or(previous)),
            Self::Upto(stored) => Ok(optional(stored)),
            Self::Conflict => Err(AppendError::Conflict { log_id: previous?, hint: None }),
            Self::HigherVote(vote) => Err(AppendError::HigherVote(vote.into())),
        })
    }
}

impl From<VoteRequest<Types>> for Candidacy {
    fn from(request: VoteRequest<Types>) -> Self {
        Self {
            vote: request.vote.into(),
            last: optional(request.last_log_id),
            is_transfer: request.leadership_transfer_from.is_some(),
        }
    }
}

impl Candidacy {
    /// Converts the candidacy for the voter that has cast `own_vote`.
    ///
    /// A transfer ends the lease only of the leader that has asked for it, and the format does not name that leader. But a
    /// successor stands in the next term, and a term has only one leader.
    pub(in crate::agreement) fn into_request(self, own_vote: Option<Vote>) -> VoteRequest<Types> {
        let is_predecessor = |vote: &Vote| vote.leader_id.term + 1 == self.vote.term;
        let predecessor = own_vote.filter(is_predecessor);
        VoteRequest {
            vote: self.vote.into(),
            last_log_id: optional(self.last),
            leadership_transfer_from: predecessor.filter(|_| self.is_transfer),
        }
    }
}

converts!(
    Voted,
    VoteResponse<Types>,
    |response| Self {
        vote: response.vote.into(),
        is_granted: response.vote_granted,
        last: optional(response.last_log_id),
    },
    |voted| Self {
        vote: voted.vote.into(),
        vote_granted: voted.is_granted,
        last_log_id: optional(voted.last),
    }
);

converts!(
    Transfer,
    TransferLeaderRequest<Types>,
    |request| Self {
        from: request.from_leader().clone().into(),
        to: request.to_node_id().clone(),
        last: optional(request.last_log_id().copied()),
    },
    |transfer| Self::new(transfer.from.into(), transfer.to, optional(transfer.last))
);

converts!(
    NotTransferred,
    TransferLeaderError<Types>,
    |error| match error {
        TransferLeaderError::VoteChanged { expected, actual } =>
            Self::VoteChanged { expected: expected.into(), actual: actual.into() },
        TransferLeaderError::LogNotFlushed { expected, actual } =>
            Self::LogNotFlushed { expected: optional(expected), actual: optional(actual) },
    },
    |refusal| match refusal {
        NotTransferred::VoteChanged { expected, actual } =>
            Self::VoteChanged { expected: expected.into(), actual: actual.into() },
        NotTransferred::LogNotFlushed { expected, actual } =>
            Self::LogNotFlushed { expected: optional(expected), actual: optional(actual) },
    }
);

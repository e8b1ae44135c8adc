//! The content of a store without its voter: the state in it, and a first one with an old state.

use std::io;

use arsenal_core::{lean::inserted, name::NodeName};
use openraft::{EntryPayload, vote::RaftLeaderId as _};

use super::{
    VoterId, decode, encode,
    format::{Ballot, Position, StoredEntry, decode_snapshot, encode_snapshot},
    log::{PURGED, VOTE},
    machine::SNAPSHOT,
    type_config::{Entry, LogId, Members, Membership, Snapshot, SnapshotMeta, Vote},
};
use crate::agreement::{
    command::revision,
    state::Agreed,
    storage::{Change, Content},
};

/// The index of the only entry of a new log.
pub(in crate::agreement) const FIRST_INDEX: u64 = 1;

/// Returns a store whose log consists of a snapshot, by the only voter. Others who join get the snapshot.
pub(in crate::agreement) fn first_content(
    node: &NodeName,
    store: u64,
    agreed: &Agreed,
) -> Vec<Change> {
    let me = VoterId { node: node.clone(), store };
    let vote = Vote::new(1, me.clone());
    let last = LogId::new(vote.leader_id.to_committed(), FIRST_INDEX);
    let members = Members::new_with_defaults(vec![inserted([me])], []);
    let last_membership = Membership::new(Some(last), members);
    let meta = SnapshotMeta { last_log_id: Some(last), last_membership };
    vec![
        Change::Meta(SNAPSHOT, encode_snapshot(&Snapshot { meta, snapshot: encode(agreed) })),
        Change::Meta(PURGED, encode(&Position::from(last))),
        Change::Meta(VOTE, encode(&Ballot::from(vote))),
    ]
}

/// Returns the state that a store has, entries that nobody has confirmed included.
pub(in crate::agreement) fn state_of(era: u16, content: &Content) -> io::Result<Agreed> {
    let (mut agreed, mut after) = (Agreed::default(), None);
    if let Some(kept) = content.meta.get(SNAPSHOT) {
        let Snapshot { meta, snapshot } = decode_snapshot(kept)?;
        agreed = decode::<Agreed>(&snapshot)?.indexed();
        after = meta.last_log_id.map(|last| last.index);
    }
    for (index, entry) in &content.log {
        if Some(*index) > after {
            let entry = Entry::from(decode::<StoredEntry>(entry)?);
            if let EntryPayload::Normal(command) = entry.payload {
                agreed.apply(revision(era, *index), &command);
            }
        }
    }
    Ok(agreed)
}

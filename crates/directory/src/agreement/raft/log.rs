//! The Raft log of one voter. It is read from memory, and every change is also written to the disk.

use std::{
    collections::BTreeMap,
    fmt::Debug,
    io,
    ops::RangeBounds,
    sync::{Arc, Mutex, MutexGuard},
};

use arsenal_core::{defect::Defect, locks::IgnorePoison as _};
use openraft::{
    EntryPayload, LogState, OptionalSend, RaftLogReader,
    entry::RaftEntry as _,
    storage::{IOFlushed, RaftLogStorage},
};
use tokio::sync::oneshot;

use super::{
    MESSAGE_BYTES, decode, encode,
    format::{Ballot, Position, StoredEntry},
    type_config::{Entry, LogId, Types, Vote},
};
use crate::agreement::{
    command::{Command, Revision, era_of, revision},
    shared::Shared,
    storage::{Change, Content, Disk, Done},
};

/// The key under which the store keeps the voter's last vote.
pub(super) const VOTE: &str = "vote";

/// The key of the last entry that is known to be committed.
pub(super) const COMMITTED: &str = "committed";

/// The key of the last entry that was removed after a snapshot.
pub(super) const PURGED: &str = "purged";

/// The key of the rescued state and its revision: the state before a leader replaced committed
/// entries.
pub(super) const RESCUED: &str = "rescued";

/// The log in memory.
#[derive(Default)]
struct State {
    /// The entries by index, with their lengths in bytes.
    entries: BTreeMap<u64, (Entry, usize)>,
    /// The sum of these lengths.
    bytes: usize,
    vote: Option<Vote>,
    committed: Option<LogId>,
    purged: Option<LogId>,
    /// The revision of the state that was rescued; zero if there is none.
    rescued: Revision,
}

impl State {
    /// Adds an entry whose encoding has this length, and replaces any entry with its index.
    fn insert(&mut self, entry: Entry, bytes: usize) {
        let replaced = self.entries.insert(entry.index(), (entry, bytes));
        self.bytes = self.bytes + bytes - replaced.map_or(0, |(_, bytes)| bytes);
    }

    /// Fails if an entry with this index would leave a gap in the log, because such a log could not
    /// be opened again.
    ///
    /// After committed entries were replaced, the library may still count some of them as stored, and skip their
    /// replacements. The error makes the voter start again from its store.
    fn refuse_gap_before(&self, index: u64) -> io::Result<()> {
        let last = self.last().map(|id| id.index);
        if self.rescued > 0 && index > last.map_or(0, |last| last + 1) {
            return Err(io::Error::other(
                "the leader has replaced committed entries of this voter",
            ));
        }
        Ok(())
    }

    /// Returns the id of the last entry, even if that entry has been purged.
    fn last(&self) -> Option<LogId> {
        self.entries.values().next_back().map(|(entry, _)| entry.log_id()).or(self.purged)
    }

    /// Removes the entries whose indexes are in a range.
    fn remove(&mut self, range: impl RangeBounds<u64>) {
        let removed = self.entries.extract_if(range, |_, _| true);
        self.bytes -= removed.map(|(_, (_, bytes))| bytes).sum::<usize>();
    }
}

/// The log of a voter.
#[derive(Clone)]
pub(in crate::agreement) struct Log {
    era: u16,
    shared: Arc<Shared>,
    state: Arc<Mutex<State>>,
    disk: Disk,
}

impl Log {
    /// Loads the log from the content of its store. If the store has a rescued state, that replaces
    /// an older state in `shared`.
    pub(in crate::agreement) fn open(
        era: u16,
        shared: Arc<Shared>,
        disk: Disk,
        content: &Content,
    ) -> io::Result<Self> {
        let meta = |key: &str| content.meta.get(key);
        let vote = meta(VOTE).map(|bytes| decode::<Ballot>(bytes)).transpose()?;
        let committed =
            meta(COMMITTED).map(|bytes| decode::<Option<Position>>(bytes)).transpose()?;
        let purged = meta(PURGED).map(|bytes| decode::<Position>(bytes)).transpose()?;
        let mut state = State {
            vote: vote.map(Into::into),
            committed: committed.flatten().map(Into::into),
            purged: purged.map(Into::into),
            ..State::default()
        };
        for bytes in content.log.values() {
            state.insert(decode::<StoredEntry>(bytes)?.into(), bytes.len());
        }
        // An earlier release replaced committed entries without lowering this position.
        state.committed =
            state.committed.filter(|committed| state.entries.contains_key(&committed.index));
        if let Some((revision, agreed)) = meta(RESCUED).map(|bytes| decode(bytes)).transpose()?
            && era_of(revision) == era
        {
            state.rescued = revision;
            shared.restore(revision, agreed);
        }
        Ok(Self { era, shared, state: Arc::new(Mutex::new(state)), disk })
    }

    /// Returns the changes that save the present state, if committed entries after `last` are about
    /// to be replaced. Otherwise returns no changes.
    ///
    /// Raft never replaces committed entries, unless other voters have decided without them and one
    /// of those voters ran on an old copy of its store. The records of these entries then exist
    /// nowhere else, and must survive a restart until a repair has held them back.
    fn rescue(&self, last: Option<LogId>) -> Vec<Change> {
        if self.state().committed.map(|id| id.index) <= last.map(|id| id.index) {
            return Vec::new();
        }
        tracing::error!("the leader lacks decisions that this voter has; the copies need a repair");
        // The uncommitted entries may have been acknowledged, too, because this voter learns of a
        // commit with a delay.
        for (index, command) in self.commands_after(None) {
            self.shared.apply(revision(self.era, index), command);
        }
        let (revision, agreed) = self.shared.copy();
        let mut state = self.state();
        state.committed = last;
        state.rescued = revision;
        drop(state);
        vec![
            Change::Meta(RESCUED, encode(&(revision, &*agreed))),
            Change::Meta(COMMITTED, encode(&last.map(Position::from))),
        ]
    }

    /// Returns the number of entries after an index that a rescued state ignores, because it is ahead of them.
    pub(in crate::agreement) fn ignored_after(&self, index: u64) -> u64 {
        let rescued = self.state().rescued;
        if era_of(rescued) == self.era {
            rescued.saturating_sub(revision(self.era, index))
        } else {
            0
        }
    }

    /// Returns true if the store of the voter has never had an entry.
    pub(in crate::agreement) fn is_blank(&self) -> bool {
        let state = self.state();
        state.entries.is_empty() && state.purged.is_none()
    }

    /// Returns the id of the last entry.
    pub(in crate::agreement) fn last(&self) -> Option<LogId> {
        self.state().last()
    }

    /// Returns the last vote of this voter.
    pub(in crate::agreement) fn vote(&self) -> Option<Vote> {
        self.state().vote.clone()
    }

    /// Returns true if this voter knows that another leader was elected in the term of `leader`.
    pub(in crate::agreement) fn has_other_leader(&self, leader: &Vote) -> bool {
        self.state().vote.as_ref().is_some_and(|own| {
            own.committed
                && own.leader_id.term == leader.leader_id.term
                && own.leader_id != leader.leader_id
        })
    }

    /// Returns the total size of all entries, in bytes.
    pub(in crate::agreement) fn bytes(&self) -> usize {
        self.state().bytes
    }

    /// Returns the commands after an index, or all commands, including those that are not
    /// committed. Each comes with its index.
    pub(in crate::agreement) fn commands_after(&self, index: Option<u64>) -> Vec<(u64, Command)> {
        let state = self.state();
        let entries = state.entries.range(index.map_or(0, |index| index + 1)..);
        let commands = entries.filter_map(|(index, (entry, _))| match &entry.payload {
            EntryPayload::Normal(command) => Some((*index, command.clone())),
            EntryPayload::Blank | EntryPayload::Membership(_) => None,
        });
        commands.collect()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().ignore_poison()
    }
}

impl RaftLogReader<Types> for Log {
    async fn try_get_log_entries<Range: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: Range,
    ) -> io::Result<Vec<Entry>> {
        Ok(self.state().entries.range(range).map(|(_, (entry, _))| entry.clone()).collect())
    }

    /// Returns the entries for one message: as many as fit, but at least one entry.
    async fn limited_get_log_entries(&mut self, start: u64, end: u64) -> io::Result<Vec<Entry>> {
        let state = self.state();
        let mut taken = 0;
        let fitting = state.entries.range(start..end).take_while(|(_, (_, bytes))| {
            let is_first = taken == 0;
            taken += bytes;
            is_first || taken <= MESSAGE_BYTES
        });
        Ok(fitting.map(|(_, (entry, _))| entry.clone()).collect())
    }

    async fn read_vote(&mut self) -> io::Result<Option<Vote>> {
        Ok(self.vote())
    }
}

impl RaftLogStorage<Types> for Log {
    type LogReader = Self;

    async fn get_log_state(&mut self) -> io::Result<LogState<Types>> {
        let last_log_id = self.last();
        Ok(LogState { last_log_id, last_purged_log_id: self.state().purged })
    }

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote) -> io::Result<()> {
        self.state().vote = Some(vote.clone());
        self.disk.sync(vec![Change::Meta(VOTE, encode(&Ballot::from(vote.clone())))]).await
    }

    /// Does not wait for the disk. If the write is lost, the state only lags behind until the voter
    /// hears a leader.
    async fn save_committed(&mut self, committed: Option<LogId>) -> io::Result<()> {
        self.state().committed.clone_from(&committed);
        let committed = committed.map(Position::from);
        self.disk.postpone(Change::Meta(COMMITTED, encode(&committed)));
        Ok(())
    }

    async fn read_committed(&mut self) -> io::Result<Option<LogId>> {
        Ok(self.state().committed)
    }

    async fn append<Entries>(
        &mut self,
        entries: Entries,
        flushed: IOFlushed<Types>,
    ) -> io::Result<()>
    where
        Entries: IntoIterator<Item = Entry> + OptionalSend,
        Entries::IntoIter: OptionalSend,
    {
        let mut changes = Vec::new();
        {
            let mut state = self.state();
            for entry in entries {
                let index = entry.index();
                let bytes = encode(&StoredEntry::from(entry.clone()));
                state.refuse_gap_before(index)?;
                state.insert(entry, bytes.len());
                changes.push(Change::Entry(index, bytes));
            }
        }
        let mut done = Done::Log(flushed);
        if Defect::UnsyncedConfirmed.is_present() {
            let nobody = Done::Caller(oneshot::channel().0);
            std::mem::replace(&mut done, nobody).tell(Ok(()));
        }
        self.disk.write(changes, done).await;
        Ok(())
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> io::Result<()> {
        let mut changes = self.rescue(last);
        let last = last.map(|id| id.index);
        self.state().remove(last.map_or(0, |last| last + 1)..);
        changes.push(Change::Truncate(last));
        self.disk.sync(changes).await
    }

    async fn purge(&mut self, upto: LogId) -> io::Result<()> {
        {
            let mut state = self.state();
            state.remove(..=upto.index);
            state.purged = Some(upto);
        }
        let purged = Change::Meta(PURGED, encode(&Position::from(upto)));
        self.disk.sync(vec![purged, Change::Purge(upto.index)]).await
    }
}

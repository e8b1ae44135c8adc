//! The agreed state of one node, for its readers and for whoever applies decisions.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, RwLock, RwLockReadGuard, RwLockWriteGuard},
};

use arsenal_core::locks::IgnorePoison as _;
use tokio::sync::watch;

use super::{
    command::{Answer, Command, Revision, era_of},
    digest::Digests,
    state::Agreed,
};

/// Number of decisions that are remembered for nodes that follow the voters. A node that is further
/// behind gets a copy of the state.
const REMEMBERED_MAX: usize = 4_096;

/// The length of these decisions together.
const REMEMBERED_BYTES_MAX: usize = 16 << 20;

/// A command that was decided on, and its revision.
pub(super) type Decision = (Revision, Command);

/// Some decisions in order, and the revision of the state after them.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Decided {
    pub(super) decisions: Vec<Decision>,
    pub(super) revision: Revision,
}

/// The agreed state of a node.
#[derive(Debug)]
pub(super) struct Shared {
    current: RwLock<Current>,
    changed: watch::Sender<Revision>,
    readers: Mutex<Vec<Reader>>,
}

/// A task that reads only some kinds of records, and so need not wake for the others.
#[derive(Debug)]
struct Reader {
    kinds: &'static [&'static str],
    changed: watch::Sender<()>,
}

#[derive(Debug, Default)]
struct Current {
    /// The state. A reader may keep a clone of the `Arc`, for example to encode a snapshot without
    /// a lock; the next change then copies the state.
    agreed: Arc<Agreed>,
    revision: Revision,
    recent: VecDeque<Decision>,
    recent_bytes: usize,
    digests: Digests,
    /// The revision before the first recent one.
    remembered_after: Revision,
}

impl Current {
    fn remember(&mut self, revision: Revision, command: Command) {
        self.recent_bytes += command.bytes();
        self.recent.push_back((revision, command));
        while (self.recent.len() > REMEMBERED_MAX || self.recent_bytes > REMEMBERED_BYTES_MAX)
            && let Some((first, command)) = self.recent.pop_front()
        {
            self.recent_bytes -= command.bytes();
            self.remembered_after = first;
        }
    }

    fn reach(&mut self, revision: Revision) {
        self.revision = revision;
        self.digests.note(revision, self.agreed.digest());
    }
}

impl Shared {
    pub(super) fn new() -> Self {
        Self {
            current: RwLock::default(),
            changed: watch::Sender::new(0),
            readers: Mutex::default(),
        }
    }

    /// Applies a decision, unless it is known: a node that followed before it voted reads the log again.
    pub(super) fn apply(&self, revision: Revision, command: Command) -> Answer {
        let mut current = self.write();
        if revision <= current.revision {
            return Answer::Nothing;
        }
        let answer = Arc::make_mut(&mut current.agreed).apply(revision, &command);
        let kind = command.record_kind().map(Box::<str>::from);
        current.remember(revision, command);
        current.reach(revision);
        drop(current);
        self.notify(revision, kind.as_deref());
        answer
    }

    /// Records that nothing was decided up to this revision.
    pub(super) fn reached(&self, revision: Revision) {
        let mut current = self.write();
        if revision > current.revision {
            current.reach(revision);
            drop(current);
            self.notify(revision, None);
        }
    }

    /// Replaces the state by an older or a newer one of a store, unless this node knows more of the same era.
    pub(super) fn restore(&self, revision: Revision, agreed: Agreed) {
        let known = self.revision();
        if known < revision || era_of(known) != era_of(revision) {
            self.replace(revision, agreed);
        }
    }

    /// Replaces the whole state by a copy, as another log may have made it.
    pub(super) fn replace(&self, revision: Revision, agreed: Agreed) {
        let agreed = Arc::new(agreed.indexed());
        let mut current = Current { agreed, remembered_after: revision, ..Current::default() };
        current.reach(revision);
        *self.write() = current;
        self.notify(revision, None);
    }

    /// Wakes those who wait for a change. `kind` is that of the record, if nothing else has changed.
    fn notify(&self, revision: Revision, kind: Option<&str>) {
        self.changed.send_replace(revision);
        for reader in self.readers.lock().ignore_poison().iter() {
            if kind.is_none_or(|kind| reader.kinds.contains(&kind)) {
                reader.changed.send_replace(());
            }
        }
    }

    /// Returns the decisions after a revision, the first one and as many more as fit into these bytes; `None` if some
    /// are forgotten, or the revision is of another era.
    pub(super) fn since(&self, after: Revision, bytes: usize) -> Option<Decided> {
        let current = self.read();
        if after < current.remembered_after || after > current.revision {
            return None;
        }
        let first = current.recent.partition_point(|(revision, _)| *revision <= after);
        let mut taken = 0_usize;
        let fits = |(_, command): &&Decision| {
            let is_first = taken == 0;
            taken += size_of::<Revision>() + command.bytes();
            is_first || taken <= bytes
        };
        let decisions: Vec<Decision> =
            current.recent.range(first..).take_while(fits).cloned().collect();
        // Entries that decide nothing count, too, so that nobody asks for them again.
        let is_all = first + decisions.len() == current.recent.len();
        let last = decisions.last().map(|(revision, _)| *revision).filter(|_| !is_all);
        Some(Decided { decisions, revision: last.unwrap_or(current.revision) })
    }

    /// Returns the state and its revision. The state is not copied.
    pub(super) fn copy(&self) -> (Revision, Arc<Agreed>) {
        let current = self.read();
        (current.revision, Arc::clone(&current.agreed))
    }

    /// Returns some of the last revisions, with the digests of the state at each.
    pub(super) fn digests(&self) -> Vec<(Revision, u64)> {
        self.read().digests.all()
    }

    pub(super) fn revision(&self) -> Revision {
        self.read().revision
    }

    /// Looks at the state. The callback must be quick: decisions wait for it.
    pub(super) fn look<T>(&self, look: impl FnOnce(&Agreed) -> T) -> T {
        look(&self.read().agreed)
    }

    pub(super) fn subscribe(&self) -> watch::Receiver<Revision> {
        self.changed.subscribe()
    }

    pub(super) fn subscribe_to(&self, kinds: &'static [&'static str]) -> watch::Receiver<()> {
        let (changed, receiver) = watch::channel(());
        let mut readers = self.readers.lock().ignore_poison();
        readers.retain(|reader| !reader.changed.is_closed());
        readers.push(Reader { kinds, changed });
        receiver
    }

    fn read(&self) -> RwLockReadGuard<'_, Current> {
        self.current.read().ignore_poison()
    }

    fn write(&self) -> RwLockWriteGuard<'_, Current> {
        self.current.write().ignore_poison()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reader_is_woken_by_all_but_the_records_of_other_kinds() {
        use crate::agreement::{Expected, RecordKey};

        let shared = Shared::new();
        let mut reader = shared.subscribe_to(&["child"]);
        let mut is_woken = || reader.borrow_and_update().has_changed();
        let remove =
            |kind| Command::Remove { key: RecordKey::new(kind, "x"), expected: Expected::Anything };
        shared.apply(1, remove("threshold"));
        assert!(!is_woken());
        shared.apply(2, remove("child"));
        assert!(is_woken());
        shared.apply(3, Command::End { session: 1 });
        assert!(is_woken());
        shared.reached(3);
        assert!(!is_woken(), "nothing is new");
        shared.replace(9, Agreed::default());
        assert!(is_woken());
    }

    #[test]
    fn who_is_a_little_behind_gets_the_rest() {
        let shared = Shared::new();
        let enter = |node: &str| Command::Enter { node: node.parse().unwrap(), generation: 1 };
        for revision in 1..=REMEMBERED_MAX as u64 + 2 {
            shared.apply(revision * 2, enter("a"));
        }
        assert_eq!(shared.since(2, 9), None, "forgotten");
        let next = Decided { decisions: vec![(6, enter("a"))], revision: 6 };
        assert_eq!(shared.since(4, 1), Some(next));
        let nothing = |revision| Some(Decided { decisions: vec![], revision });
        let newest = shared.revision();
        assert_eq!(shared.since(newest, 9), nothing(newest));
        assert_eq!(shared.since(newest + 1, 9), None, "not yet decided");
        shared.reached(newest + 5);
        assert_eq!(shared.since(newest, 9), nothing(newest + 5));
        shared.replace(7, Agreed::default());
        assert_eq!((shared.since(6, 9), shared.since(7, 9)), (None, nothing(7)));
    }
}

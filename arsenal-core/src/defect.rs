//! Deliberate defects, which let a test show that it would detect them.
//!
//! Only the tests of this repository enable the feature `defects`. Without it, no defect exists,
//! and the checks for defects are compiled away.

/// A defect that a test can introduce into a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Defect {
    /// The majority is counted among the voters that answer, not among all voters.
    QuorumOfLive,
    /// Connections to silent peers are never reset.
    NoReaper,
    /// Mutating requests are not refused if the majority is missing.
    NoGate,
    /// Answers of the minority side are not marked as stale.
    StaleUnmarked,
    /// A node forgets changes of names that another node has sent, and nobody compares.
    ForgottenName,
    /// A node acts for strict names although its lease is over.
    IgnoredLease,
    /// A message to a process is sent again if its answer was lost.
    RepeatedMessage,
    /// A voter confirms entries before its disk has synced them.
    UnsyncedConfirmed,
    /// Of two processes of a child that was moved by hand, neither ends after a partition.
    MovedChildTwice,
    /// A strict child that has just arrived ends, because its new node does not know the move yet.
    ArrivalEnded,
    /// The names of a node that has left come back, so that its children are not taken over.
    LeftChildrenKept,
    /// A voter that starts from an old copy of its store is not caught up.
    OldCopyIgnored,
    /// A remedy acts although its attempt was not claimed.
    NoClaim,
    /// A remedy acts although its budget is spent.
    NoBudget,
    /// A chosen list is published before the log has moved, and a recovery reads only the copies of its voters.
    ListBeforeLog,
    /// Voters that were given up and return add all records that the new log lacks.
    ReturnedRecordsMerged,
    /// A node whose flags name the voters of an earlier chosen list counts as a second authority.
    EarlierListDisputed,
    /// A group of voters stays joint if its leader fails while voters are added.
    JointKept,
    /// An entity that is replaced ends with its waiting messages.
    MailboxDropped,
}

impl Defect {
    /// The defects of members and requests.
    pub const OF_MEMBERS: [Self; 4] =
        [Self::QuorumOfLive, Self::NoReaper, Self::NoGate, Self::StaleUnmarked];

    /// The defects of names and children.
    pub const OF_DIRECTORY: [Self; 3] =
        [Self::ForgottenName, Self::IgnoredLease, Self::RepeatedMessage];

    /// The defects that lose or duplicate what was acknowledged.
    pub const OF_DURABILITY: [Self; 5] = [
        Self::UnsyncedConfirmed,
        Self::MovedChildTwice,
        Self::ArrivalEnded,
        Self::LeftChildrenKept,
        Self::OldCopyIgnored,
    ];

    /// The defects that entities suffer from.
    pub const OF_ENTITIES: [Self; 3] =
        [Self::IgnoredLease, Self::RepeatedMessage, Self::MailboxDropped];

    /// The defects of remedies.
    pub const OF_REMEDIES: [Self; 2] = [Self::NoClaim, Self::NoBudget];

    /// The defects of changing the voters.
    pub const OF_CHANGES: [Self; 4] = [
        Self::ListBeforeLog,
        Self::ReturnedRecordsMerged,
        Self::EarlierListDisputed,
        Self::JointKept,
    ];

    /// Returns the defect with this name.
    pub fn named(name: &str) -> Option<Self> {
        let mut all = Self::OF_MEMBERS
            .into_iter()
            .chain(Self::OF_DIRECTORY)
            .chain(Self::OF_DURABILITY)
            .chain(Self::OF_ENTITIES)
            .chain(Self::OF_REMEDIES)
            .chain(Self::OF_CHANGES);
        all.find(|defect| defect.as_str() == name)
    }

    /// Returns the name of the defect.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::QuorumOfLive => "quorum_of_live",
            Self::NoReaper => "no_reaper",
            Self::NoGate => "no_gate",
            Self::StaleUnmarked => "stale_unmarked",
            Self::ForgottenName => "forgotten_name",
            Self::IgnoredLease => "ignored_lease",
            Self::RepeatedMessage => "repeated_message",
            Self::UnsyncedConfirmed => "unsynced_confirmed",
            Self::MovedChildTwice => "moved_child_twice",
            Self::ArrivalEnded => "arrival_ended",
            Self::LeftChildrenKept => "left_children_kept",
            Self::OldCopyIgnored => "old_copy_ignored",
            Self::NoClaim => "no_claim",
            Self::NoBudget => "no_budget",
            Self::ListBeforeLog => "list_before_log",
            Self::ReturnedRecordsMerged => "returned_records_merged",
            Self::EarlierListDisputed => "earlier_list_disputed",
            Self::JointKept => "joint_kept",
            Self::MailboxDropped => "mailbox_dropped",
        }
    }

    /// Returns true if this process has the defect.
    #[inline]
    pub fn is_present(self) -> bool {
        present() == Some(self)
    }

    /// Introduces the defect into all nodes of this process until the process ends. A process has
    /// at most one defect.
    #[cfg(feature = "defects")]
    pub fn introduce(self) {
        let _is_the_first = PRESENT.set(self);
    }
}

#[cfg(feature = "defects")]
static PRESENT: std::sync::OnceLock<Defect> = std::sync::OnceLock::new();

#[cfg(feature = "defects")]
fn present() -> Option<Defect> {
    PRESENT.get().copied()
}

#[cfg(not(feature = "defects"))]
const fn present() -> Option<Defect> {
    None
}

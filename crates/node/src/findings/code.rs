//! The kinds of findings, each with the properties by which other code treats it.
//!
//! A new kind of finding is one entry in the table below, a detector that reports it, and a row in
//! `docs/health.md`. Code that treats a whole class of findings alike asks for
//! [`FindingCode::properties`], and keeps no list of codes.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::{
    FindingImpact::{Cluster, Nodes},
    FindingSubject::{AbsentNodes, Child, FailedActors, RunningProcesses},
};
use crate::health::Series;

/// Declares [`FindingCode`]. An entry has the variant, its name in JSON, and the fields of
/// [`CodeProperties`] that differ from the default.
macro_rules! finding_codes {
    ($(
        $(#[doc = $doc:literal])+
        $(#[cfg($condition:meta)])?
        $variant:ident = $name:literal $({ $($property:ident: $value:expr),+ $(,)? })?;
    )+) => {
        /// The kind of a problem. Findings of the same level are sorted in this order.
        #[derive(
            Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
        )]
        #[serde(rename_all = "snake_case")]
        #[non_exhaustive]
        pub enum FindingCode {
            $($(#[doc = $doc])+ $(#[cfg($condition)])? $variant,)+
        }

        impl FindingCode {
            /// All codes, in their order.
            #[cfg(test)]
            const ALL: &[Self] = &[$(Self::$variant,)+];

            /// Returns the code as it appears in JSON.
            pub const fn as_str(self) -> &'static str {
                match self {
                    $($(#[cfg($condition)])? Self::$variant => $name,)+
                }
            }

            /// Returns the properties that all findings with this code have.
            #[doc(hidden)]
            pub const fn properties(self) -> CodeProperties {
                match self {
                    $($(#[cfg($condition)])? Self::$variant => CodeProperties {
                        $($($property: $value,)+)?
                        ..CodeProperties::DEFAULT
                    },)+
                }
            }
        }
    };
}

finding_codes! {
    /// Two sides of the cluster both claim the quorum.
    SplitBrain = "split_brain" { impact: Cluster, blocks_decisions: true };
    /// The node that answers reaches other nodes, but they refuse each other.
    JoinRefused = "join_refused" { impact: Cluster, blocks_decisions: true };
    /// Most voters are missing on this side.
    Minority = "minority" { impact: Cluster, blocks_decisions: true };
    /// The voters reach each other, but have no leader.
    NoLeader = "no_leader" { impact: Cluster, blocks_decisions: true };
    /// The voters have a leader, but it cannot commit.
    LeaderStalled = "leader_stalled" { impact: Cluster, blocks_decisions: true };
    /// The nodes have different copies of the voters' decisions.
    CopiesDiffer = "copies_differ" { impact: Cluster };
    /// The nodes form groups that do not reach each other.
    Partition = "partition" { subject: AbsentNodes };
    /// A node does not answer, and no other node reaches it.
    NodeDown = "node_down" { impact: Nodes, subject: AbsentNodes };
    /// A node is alive, but cannot be reached from here.
    NodeCutOff = "node_cut_off" { impact: Nodes, subject: AbsentNodes };
    /// Two nodes do not reach each other, though others reach both.
    LinkCut = "link_cut";
    /// A node has just stopped answering.
    NodeSilent = "node_silent" { subject: AbsentNodes };
    /// A node restarts repeatedly without leaving the cluster first.
    NodeRestarting = "node_restarting";
    /// The clock of a node is wrong.
    ClockSkew = "clock_skew";
    /// Gossip of a node does not arrive.
    GossipFailing = "gossip_failing";
    /// Nodes lose their leases, because the round trips to voters are too long.
    VotersTooFar = "voters_too_far" { raises: &[Series::RoundTripMs] };
    /// A node cannot write to its data directory.
    StoreFailing = "store_failing" { impact: Nodes };
    /// A node does not get the decisions of the voters.
    VoterBehind = "voter_behind" { impact: Nodes };
    /// A record of the voters cannot be read.
    RecordUnreadable = "record_unreadable";
    /// A repair or a recovery has held records back, which wait for an operator.
    RecordsHeld = "records_held";
    /// A component of a node failed too often and stays down.
    ToolFailed = "tool_failed";
    /// A node runs out of memory.
    MemoryShort = "memory_short" {
        impact: Nodes,
        raises: &[Series::MemoryBytes, Series::MemoryPercent],
    };
    /// A node reaches the limit of its open files.
    FilesShort = "files_short" { impact: Nodes };
    /// The disk of a node is nearly full.
    DiskShort = "disk_short" { impact: Nodes };
    /// Actors wait for each other.
    Deadlock = "deadlock" {
        subject: RunningProcesses,
        raises: &[Series::MailboxMessages, Series::HandlerP99Ms],
    };
    /// Two actors have the same name, although it must be unique.
    NamesInConflict = "names_in_conflict";
    /// A child of the cluster does not run.
    ChildMissing = "child_missing" { subject: Child };
    /// A handler does not end.
    StuckHandler = "stuck_handler" {
        subject: RunningProcesses,
        raises: &[Series::MailboxMessages, Series::HandlerP99Ms],
    };
    /// More messages arrive than are handled.
    MailboxGrowth = "mailbox_growth" {
        subject: RunningProcesses,
        raises: &[Series::MailboxMessages, Series::HandlerP99Ms],
    };
    /// Actors of several types fail below one supervisor.
    FailingTree = "failing_tree" { raises: &[Series::FailuresPerS, Series::RestartsPerS] };
    /// Actors fail repeatedly.
    CrashLoop = "crash_loop" {
        subject: FailedActors,
        raises: &[Series::FailuresPerS, Series::RestartsPerS],
    };
    /// Children or entities have lost their state, or would lose it with their node.
    StateLost = "state_lost" { looks_back: true };
    /// Messages or calls to the actors of a type go wrong: they time out, get no answer, are not delivered, cannot be
    /// read, or are too large.
    MessagesFailing = "messages_failing" { looks_back: true };
    /// An operation fails.
    OperationFailing = "operation_failing" {
        looks_back: true,
        raises: &[Series::OperationErrorsPerS],
    };
    /// An operation comes close to its time limit.
    OperationSlow = "operation_slow" { looks_back: true, raises: &[Series::OperationP99Ms] };
    /// A child of the cluster is close to its restart limit.
    RestartsShort = "restarts_short" { subject: Child, looks_back: true };
    /// Actors do not do their work for another reason, such as a pause.
    ProcessUnwell = "process_unwell" {
        subject: RunningProcesses,
        raises: &[Series::MailboxMessages],
    };
    /// Entities do not start, or cannot save their state.
    EntitiesFailing = "entities_failing" { looks_back: true };
    /// Actors of a sandbox ended with their node.
    SandboxLost = "sandbox_lost";
    /// Actors of a sandbox do not run, and do not start by themselves.
    SandboxStopped = "sandbox_stopped";
    /// Actors of a sandbox keep running without their sandbox.
    SandboxOrphaned = "sandbox_orphaned";
    /// A child of the cluster runs on the wrong node.
    ChildMisplaced = "child_misplaced" { subject: Child };
    /// The memory, or the number of actors of a type, of tasks or of open files, keeps growing.
    Growth = "growth" { looks_back: true, raises: &[Series::MemoryBytes] };
    /// A node differs from the others.
    NodeDiffers = "node_differs" { looks_back: true, is_comparison: true };
    /// A measurement suddenly differs from its usual values.
    Anomaly = "anomaly" { looks_back: true, is_comparison: true };
    /// A node has left the cluster, but is still a voter.
    VoterMissing = "voter_missing" { subject: AbsentNodes };
    /// The nodes run different versions.
    VersionSkew = "version_skew";
    /// Actors have failed.
    Failures = "failures" { subject: FailedActors, looks_back: true };
    /// A detector of the program has found a problem.
    Custom = "custom";
    /// A remedy has not helped, and has given up.
    RemedyExhausted = "remedy_exhausted";
    /// Stands for a kind that came after the release.
    #[cfg(test)]
    OfTests = "of_tests";
}

/// The properties of a kind of finding.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct CodeProperties {
    /// The part of the cluster that does not work while such a finding is critical.
    pub impact: FindingImpact,
    /// The kind of thing that such a finding is about.
    pub subject: FindingSubject,
    /// True if the voters cannot decide anything while the problem lasts.
    pub blocks_decisions: bool,
    /// True if the finding judges the last minutes, and so remains for a while after its cause.
    pub looks_back: bool,
    /// True if the finding only says that a series is unusual. It is dropped if another finding
    /// names the reason.
    pub is_comparison: bool,
    /// The series that the problem raises. The finding explains unusual values of these series.
    pub raises: &'static [Series],
}

impl CodeProperties {
    /// The properties of a code whose entry names none.
    const DEFAULT: Self = Self {
        impact: FindingImpact::Part,
        subject: FindingSubject::Other,
        blocks_decisions: false,
        looks_back: false,
        is_comparison: false,
        raises: &[],
    };
}

/// The part of the cluster that does not work while a finding is critical.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FindingImpact {
    /// The cluster as a whole.
    Cluster,
    /// Each node that the finding names, as a whole.
    Nodes,
    /// Something smaller than a node, such as a process or a link.
    Part,
}

/// The kind of thing that a finding is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FindingSubject {
    /// Single processes that are still running.
    RunningProcesses,
    /// Actors of one type that have failed.
    FailedActors,
    /// The child of the cluster after which the finding is named.
    Child,
    /// Nodes that cannot answer.
    AbsentNodes,
    /// Anything else.
    Other,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_of_each_code_is_its_json() {
        for code in FindingCode::ALL {
            assert_eq!(serde_json::to_value(code).unwrap(), code.as_str());
        }
    }

    #[test]
    fn each_code_has_a_row_in_the_manual() {
        let manual = include_str!("../../../../docs/health.md");
        for code in FindingCode::ALL.iter().filter(|code| **code != FindingCode::OfTests) {
            let row = format!("\n| `{}` |", code.as_str());
            assert!(manual.contains(&row), "docs/health.md lacks the row{row}");
        }
    }
}

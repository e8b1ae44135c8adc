//! Findings, as they were released.

use std::collections::BTreeMap;

use arsenal_core::{frozen, frozen::each, name::NodeName, process::ProcessId};
use serde_json::Number;

use crate::{
    findings::{
        self as open, ClusterHealth, FindingLevel, HealthVerdict, LookedAt, NextOperation,
        WaitStack,
    },
    health::NodeMeasurements,
};

frozen! {
    /// The current problems, and the scope of the check.
    #[derive(Clone, Debug, PartialEq)]
    #[expect(clippy::struct_field_names, reason = "the list is what the path is called")]
    pub struct Findings for open::Findings {
        /// Problems, the worst first; empty if there are none.
        pub findings: Vec<Finding> => each,
        /// Scope of the check.
        pub looked_at: LookedAt,
        /// Time of the check (RFC 3339).
        pub at: String,
    }
}

impl Findings {
    /// Returns the health of the cluster with these nodes.
    pub fn health(&self, nodes: impl IntoIterator<Item = NodeName>) -> ClusterHealth {
        open::Findings::from(self.clone()).health(nodes)
    }

    /// Returns the findings about a node.
    pub fn of_node(&self, node: &NodeName) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(move |finding| finding.nodes.contains(node))
    }
}

frozen! {
    /// A problem.
    #[derive(Clone, Debug, PartialEq)]
    pub struct Finding for open::Finding, after name_later_code {
        /// The id of the finding, which stays the same while the problem lasts.
        pub id: String,
        /// Kind of the problem.
        pub code: FindingCode,
        /// The detector of the program that found it, if `code` is `custom`. A kind of finding that came after this
        /// type is `custom`, too, and has its code here.
        pub detector: Option<String>,
        /// Severity of the problem.
        pub level: FindingLevel,
        /// Short description of the problem.
        pub summary: String,
        /// Affected nodes.
        pub nodes: Vec<NodeName>,
        /// Start of the problem, as far as known (RFC 3339).
        pub since: Option<String>,
        /// Evidence of the problem, as text.
        pub evidence: String,
        /// Evidence of the problem, in numbers.
        pub numbers: BTreeMap<String, Number>,
        /// The key of the entry in `numbers` that is best shown as a chart.
        pub measure: Option<String>,
        /// Consequence of the problem, in one sentence.
        pub meaning: String,
        /// Recommended action.
        pub advice: String,
        /// Affected actors, at most ten.
        pub processes: Vec<ProcessId>,
        /// Rust type of the affected actors, without its modules.
        pub actor_type: Option<String>,
        /// The source line at which the first affected handler, or one run of the affected operation, waits.
        pub stack: Option<WaitStack>,
        /// The experiment that has probably caused the problem.
        pub experiment: Option<String>,
        /// Suggested next steps: operations that show more or repair the problem, the best first.
        pub next: Vec<NextOperation>,
    } later { changes }
}

/// Lets a finding with a later code look like that of a detector, so that a program can still tell its kind.
fn name_later_code(mut finding: open::Finding) -> open::Finding {
    if FindingCode::exactly(finding.code).is_none() {
        finding.detector = Some(finding.code.as_str().to_owned());
    }
    finding
}

frozen! {
    /// The kind of a problem. Findings of the same level are sorted in this order.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum FindingCode for open::FindingCode, else Custom {
        /// Two sides of the cluster both claim the quorum.
        SplitBrain,
        /// Most voters are missing on this side.
        Minority,
        /// The voters reach each other, but have no leader.
        NoLeader,
        /// The voters have a leader, but it cannot commit.
        LeaderStalled,
        /// The nodes have different copies of the voters' decisions.
        CopiesDiffer,
        /// The nodes form groups that do not reach each other.
        Partition,
        /// A node does not answer, and no other node reaches it.
        NodeDown,
        /// A node is alive, but cannot be reached from here.
        NodeCutOff,
        /// Two nodes do not reach each other, though others reach both.
        LinkCut,
        /// A node has just stopped answering.
        NodeSilent,
        /// The clock of a node is wrong.
        ClockSkew,
        /// Gossip of a node does not arrive.
        GossipFailing,
        /// Nodes lose their leases, because the round trips to voters are too long.
        VotersTooFar,
        /// A node cannot write to its data directory.
        StoreFailing,
        /// A node does not get the decisions of the voters.
        VoterBehind,
        /// A record of the voters cannot be read.
        RecordUnreadable,
        /// A repair has held records back, which wait for an operator.
        RecordsHeld,
        /// A component of a node failed too often and stays down.
        ToolFailed,
        /// A node runs out of memory.
        MemoryShort,
        /// A node reaches the limit of its open files.
        FilesShort,
        /// The disk of a node is nearly full.
        DiskShort,
        /// Actors wait for each other.
        Deadlock,
        /// Two actors have the same name, although it must be unique.
        NamesInConflict,
        /// A child of the cluster does not run.
        ChildMissing,
        /// A handler does not end.
        StuckHandler,
        /// More messages arrive than are handled.
        MailboxGrowth,
        /// Actors of several types fail below one supervisor.
        FailingTree,
        /// Actors fail repeatedly.
        CrashLoop,
        /// An operation fails.
        OperationFailing,
        /// An operation comes close to its time limit.
        OperationSlow,
        /// A child of the cluster is close to its restart limit.
        RestartsShort,
        /// Actors do not do their work for another reason, such as a pause.
        ProcessUnwell,
        /// Actors of a sandbox ended with their node.
        SandboxLost,
        /// Actors of a sandbox do not run, and do not start by themselves.
        SandboxStopped,
        /// Actors of a sandbox keep running without their sandbox.
        SandboxOrphaned,
        /// A child of the cluster runs on the wrong node.
        ChildMisplaced,
        /// A node differs from the others.
        NodeDiffers,
        /// A measurement suddenly differs from its usual values.
        Anomaly,
        /// A node has left the cluster, but is still a voter.
        VoterMissing,
        /// The nodes run different versions.
        VersionSkew,
        /// Actors have failed.
        Failures,
        /// A detector of the program has found a problem.
        Custom,
        /// A remedy has not helped, and has given up.
        RemedyExhausted,
    }
}

impl FindingCode {
    /// Returns the code as it appears in JSON.
    pub const fn as_str(self) -> &'static str {
        self.successor().as_str()
    }
}

frozen! {
    /// The health of a node.
    #[derive(Clone, Debug)]
    pub struct NodeHealth for open::NodeHealth {
        /// The node.
        pub node: NodeName,
        /// Its health.
        pub status: HealthVerdict,
        /// The problems that concern the node, the worst first.
        pub findings: Vec<Finding> => each,
        /// The last measurements of the node; absent if it does not answer.
        pub measurements: Option<NodeMeasurements>,
        /// Time of the check (RFC 3339).
        pub at: String,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_finding_has_its_own_code_and_is_custom_in_the_released_type() {
        let later = open::Finding::new(open::FindingCode::OfTests, FindingLevel::Critical, "a");
        let json = serde_json::to_value(&later).unwrap();
        assert_eq!(json["code"], "of_tests");

        let released: Finding = serde_json::from_value(json).unwrap();
        assert_eq!(released.code, FindingCode::Custom);
        assert_eq!(released.detector.as_deref(), Some("of_tests"));
        assert_eq!((released.id.as_str(), released.level), ("of_tests:a", FindingLevel::Critical));
    }

    #[test]
    fn a_released_finding_converts_without_a_change() {
        for code in FindingCode::VARIANTS {
            let finding = open::Finding::new((*code).into(), FindingLevel::Warning, "a");
            let released = Finding::from(finding.clone());
            assert_eq!(released.code, *code);
            assert_eq!(open::Finding::from(released), finding);
        }
    }
}

//! Detects problems of the quorum: a split brain, a side without a majority, and voters that have
//! left.

use arsenal_core::{
    membership::{NodeStatus, Quorum, Verdict},
    name::NodeName,
};
use arsenal_node::findings::wording::{list, sentence};

use super::{Facts, Finding, FindingCode, FindingLevel, next, voters};

/// Returns at most one finding, which follows from the verdict of the quorum.
pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let quorum = &facts.partitions.quorum;
    let mut finding = match quorum.verdict {
        Verdict::SplitBrain => split_brain(quorum),
        Verdict::Minority => minority(quorum),
        // The finding `no_leader` says more than a missing voter would.
        Verdict::Majority if voters::have_no_leader(facts) => return Vec::new(),
        Verdict::Majority => return voters_left(facts).into_iter().collect(),
        Verdict::Solo | Verdict::Forming | Verdict::Whole | Verdict::Unstable => return Vec::new(),
    };
    finding.nodes = quorum.live.iter().cloned().collect();
    finding.since = Some(quorum.since.clone());
    finding.evidence = sentence(&facts.partitions.reason);
    vec![finding]
}

/// Describes two sides that both claim the quorum.
fn split_brain(quorum: &Quorum) -> Finding {
    let mut finding = Finding::new(FindingCode::SplitBrain, FindingLevel::Critical, "");
    finding.summary = String::from("Split brain: two sides of the cluster claim the quorum");
    finding.meaning = String::from("Changes are refused until an operator chooses the voters.");
    finding.advice = String::from(
        "Choose one list of voters for both sides; a preview shows the effect first. The records \
         of the two sides are merged, or held back for you to review.",
    );
    // The suggested voters are the live ones, because a new log needs all of its voters to start.
    let voters = if quorum.live.is_empty() { &quorum.expected } else { &quorum.live };
    finding.next = vec![next::show_partitions(), next::plan_voters(voters)];
    finding
}

/// Reports the voters that have left the cluster. Voters that are down have findings of their own.
fn voters_left(facts: &Facts) -> Option<Finding> {
    let quorum = &facts.partitions.quorum;
    let has_left = |name: &&NodeName| {
        let member = facts.nodes.iter().find(|node| node.name == **name);
        member.is_none_or(|node| node.status == NodeStatus::Left)
    };
    let gone: Vec<NodeName> =
        quorum.expected.difference(&quorum.live).filter(has_left).cloned().collect();
    let first = gone.first()?;
    let live = quorum.live.len();
    let expected = quorum.expected.len();
    let spare_voters = live.saturating_sub(expected / 2 + 1);
    let (noun, verb) = if gone.len() == 1 { ("Voter", "has") } else { ("Voters", "have") };
    let mut finding =
        Finding::new(FindingCode::VoterMissing, FindingLevel::Warning, first.as_str());
    finding.summary = format!("{noun} {} {verb} left", list(&gone));
    finding.since = Some(quorum.since.clone());
    finding.evidence = format!("{live} of {expected} voters answer");
    finding.meaning = match spare_voters {
        0 => String::from(
            "If one more voter fails, the cluster loses its quorum and refuses changes.",
        ),
        spare_voters => format!(
            "The cluster can lose {spare_voters} more of its voters and still keep its quorum."
        ),
    };
    finding.advice = String::from(
        "Start the node again. If it already runs, it has not found this cluster: check its \
         `--join` and `--voters`. If the node is gone for good, choose a list of voters without \
         it.",
    );
    finding.next = vec![next::show_node(first), next::plan_voters(&quorum.live)];
    finding.number("voters_live", live);
    finding.number("voters_expected", expected);
    finding.nodes = gone;
    Some(finding)
}

/// Describes a side that lacks a majority of the voters.
fn minority(quorum: &Quorum) -> Finding {
    let mut finding = Finding::new(FindingCode::Minority, FindingLevel::Critical, "");
    finding.summary = String::from("This side of the cluster has no majority of the voters");
    finding.meaning = String::from(
        "The nodes on this side refuse changes, and their answers may be out of date.",
    );
    finding.advice = String::from(
        "Start the missing voters, or repair the network to them. Only if they are lost for good, \
         choose other voters with `cluster.resolve_partition`.",
    );
    finding.next = vec![next::show_connections(), next::show_partitions()];
    if !quorum.live.is_empty() {
        finding.next.push(next::plan_voters(&quorum.live));
    }
    finding.number("voters_live", quorum.live.len());
    finding.number("voters_expected", quorum.expected.len());
    finding
}

//! Detects nodes that do not answer.

use std::time::Duration;

use arsenal_core::{
    membership::{NodeStatus, Quorum},
    name::NodeName,
};
use arsenal_membership::{REASON_CLOSED, topology::NodeInfo};
use arsenal_node::findings::wording::{list, many, sentence};
use litemap::LiteMap;

use super::{Facts, Finding, FindingCode, FindingLevel, links::cut_since, next};

/// Time that a node that was never met may take to start before this counts as a problem.
const STARTING: Duration = Duration::from_secs(10);

/// Combines nodes that went away for the same reason into one finding, because this is rarely a
/// coincidence.
pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    // Nodes that are cut off are reported with the cut, whichever node makes the findings.
    let is_cut_known = facts.partitions.sides.len() > 1
        || facts.partitions.pairs.iter().any(|pair| cut_since(pair).is_some());
    let mut groups: LiteMap<(FindingCode, &str), Vec<&NodeInfo>> = LiteMap::new_vec();
    for node in &facts.nodes {
        let code = match node.status {
            NodeStatus::Up | NodeStatus::Left => continue,
            NodeStatus::Partitioned if is_cut_known => continue,
            NodeStatus::Down if is_starting(node, &facts.partitions.updated_at) => continue,
            NodeStatus::Partitioned => FindingCode::NodeCutOff,
            NodeStatus::Suspect => FindingCode::NodeSilent,
            NodeStatus::Down => FindingCode::NodeDown,
        };
        groups.entry((code, &node.reason)).or_default().push(node);
    }
    groups
        .into_iter()
        .filter_map(|((code, reason), nodes)| describe(code, reason, &nodes))
        .map(|found| with_replacements(found, &facts.partitions.quorum))
        .collect()
}

fn with_replacements(mut found: Finding, quorum: &Quorum) -> Finding {
    if found.code == FindingCode::NodeDown && quorum.live.len() * 2 > quorum.expected.len() {
        let voters = found.nodes.iter().filter(|node| quorum.expected.contains(*node));
        found.next.extend(voters.map(next::replace_voter));
    }
    found
}

/// True if the node is still expected to start, and is not late yet.
fn is_starting(node: &NodeInfo, now: &str) -> bool {
    let time = humantime::parse_rfc3339;
    let age =
        time(now).ok().zip(time(&node.since).ok()).map(|(now, since)| now.duration_since(since));
    node.generation == 0 && age.is_some_and(|age| age.unwrap_or_default() < STARTING)
}

fn describe(code: FindingCode, reason: &str, nodes: &[&NodeInfo]) -> Option<Finding> {
    let first = nodes.iter().min_by_key(|node| (&node.since, &node.name))?;
    let names: Vec<NodeName> = nodes.iter().map(|node| node.name.clone()).collect();
    let counts = nodes.iter().filter_map(|node| node.processes.as_ref());
    let ran: usize = counts.map(|counts| counts.total.saturating_sub(counts.internal)).sum();
    let was_never_met = code == FindingCode::NodeDown && first.generation == 0;
    let (level, state, meaning, advice) =
        if was_never_met { words_for_stranger() } else { words(code, nodes.len(), reason) };
    let (noun, verb) = if nodes.len() == 1 { ("Node", "is") } else { ("Nodes", "are") };
    let ended = match ran {
        0 => String::new(),
        ran => format!("; {} ran there", many(ran as u64, "actor")),
    };
    let mut found = Finding::new(code, level, first.name.as_str());
    found.summary = format!("{noun} {} {verb} {state}", list(&names));
    found.since = Some(first.since.clone());
    found.evidence = format!("{}{ended}", sentence(reason));
    found.meaning = String::from(meaning);
    found.advice = String::from(advice);
    found.next = vec![next::show_node(&first.name), next::show_connections()];
    if was_never_met {
        found.next.reverse();
    }
    found.number("nodes", names.len());
    found.number("processes", ran);
    found.nodes = names;
    Some(found)
}

/// The level, the state, the meaning and the advice.
type Words = (FindingLevel, &'static str, &'static str, &'static str);

/// Returns the words for a node that has never answered this one, and so need not be down.
const fn words_for_stranger() -> Words {
    (
        FindingLevel::Critical,
        "missing: not started, or in a separate cluster",
        "This cluster has to do without the node's vote and its share of the work.",
        "If the node runs, check with `cluster.topology` on that node whether it has formed a \
         separate cluster. If so, it runs each singleton a second time: restart it with the \
         `--join` and `--voters` of this cluster.",
    )
}

fn words(code: FindingCode, nodes: usize, reason: &str) -> Words {
    if code == FindingCode::NodeSilent {
        return (
            FindingLevel::Warning,
            "silent",
            "Within seconds, the node either answers again or counts as down.",
            "Wait a few seconds. If this happens often, check whether the node's machine is \
             overloaded.",
        );
    }
    if code == FindingCode::NodeCutOff {
        return (
            FindingLevel::Critical,
            "cut off",
            "Other nodes reach the node, but the node that reports this has no connection to it.",
            "Check the network between the two nodes; the nodes themselves work.",
        );
    }
    // Only a process that ends closes its connections.
    let has_ended = reason == REASON_CLOSED;
    let advice = match (has_ended, nodes) {
        (true, _) => {
            "The node's process has probably ended. Look for the reason in its log, and start the \
             node again."
        }
        (false, 1) => {
            "Check whether the node's process runs. If the process is frozen, resume it, and if \
             its machine is overloaded, reduce the load. Otherwise, check the network."
        }
        (false, _) => {
            "Several nodes stopped answering at once. Check the network and the machines before \
             you restart anything."
        }
    };
    (
        FindingLevel::Critical,
        "down",
        "The actors that ran there have ended or cannot be reached.",
        advice,
    )
}

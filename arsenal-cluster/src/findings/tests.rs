//! Tests of the findings for a cluster with every problem, and for one without any.

use arsenal_core::membership::{NodeStatus, Verdict};

use super::*;
use crate::{
    faults::{Fault, FaultKind},
    partitions::Reachability,
};

fn troubled() -> ClusterFacts {
    serde_json::from_str(include_str!("samples.json")).unwrap()
}

fn calm() -> ClusterFacts {
    let mut facts = troubled();
    facts.nodes.retain(|node| matches!(node.status, NodeStatus::Up | NodeStatus::Left));
    facts.partitions.pairs.retain(|pair| {
        [&pair.one_sees_other, &pair.other_sees_one]
            .iter()
            .all(|look| look.sight != Reachability::Cut)
    });
    facts.shares.clear();
    facts.partitions.quorum.verdict = Verdict::Whole;
    facts
}

fn only<'a>(found: &'a [Finding], id: &str) -> &'a Finding {
    let ids: Vec<&str> = found.iter().map(|finding| finding.id.as_str()).collect();
    found.iter().find(|finding| finding.id == id).unwrap_or_else(|| panic!("{id} in {ids:?}"))
}

#[test]
fn nothing_is_found_where_nothing_is_wrong() {
    assert_eq!(findings(&calm()), []);
}

#[test]
fn a_node_that_was_never_met_may_take_its_time_to_start() {
    let found_at = |updated_at: &str| {
        let mut facts = troubled();
        facts.nodes.retain(|node| node.status == NodeStatus::Down);
        for node in &mut facts.nodes {
            node.generation = 0;
            "2026-11-24T09:00:00.000Z".clone_into(&mut node.since);
        }
        updated_at.clone_into(&mut facts.partitions.updated_at);
        findings(&facts).into_iter().find(|finding| finding.code == FindingCode::NodeDown)
    };
    assert_eq!(found_at("2026-11-24T09:00:09.000Z"), None);
    let late = found_at("2026-11-24T09:00:10.000Z").unwrap();
    assert!(late.summary.ends_with("not started, or in a separate cluster"), "{}", late.summary);
}

#[test]
fn the_critical_comes_first_and_nodes_before_processes() {
    let found = findings(&troubled());
    let ids: Vec<&str> = found.iter().map(|finding| finding.id.as_str()).collect();
    assert_eq!(
        ids,
        [
            "node_down:c",
            "link_cut:e-a",
            "tool_failed:prices@b",
            "stuck_handler:Stuck.hang",
            "mailbox_growth:Leaky",
            "failing_tree:a.1.2",
            "crash_loop:Tree",
            "node_silent:d",
            "stuck_handler:Spinning",
            "process_unwell:Quiet",
            "sandbox_lost:b",
            "failures:Fragile",
        ]
    );
}

#[test]
fn a_finding_says_what_where_since_when_and_what_to_do() {
    let found = findings(&troubled());
    let leaky = only(&found, "mailbox_growth:Leaky");
    assert_eq!(leaky.summary, "3 Leaky actors fall behind");
    assert_eq!(
        leaky.evidence,
        "12,900 messages wait, the oldest for 1 min 1 s; 41.5 more each second"
    );
    assert_eq!((leaky.level, leaky.nodes.len()), (FindingLevel::Critical, 2), "all nodes together");
    assert_eq!(leaky.since.as_deref(), Some("2026-11-24T08:58:59.000Z"));
    assert_eq!(leaky.numbers["mailbox_depth"].as_u64(), Some(12_900));
    assert_eq!(leaky.processes[0].to_string(), "b.1.7", "the worst comes first");

    let stuck = only(&found, "stuck_handler:Stuck.hang");
    assert_eq!(stuck.summary, "A Stuck actor does not finish `hang`");
    assert_eq!(stuck.evidence, "The handler of `hang` has been waiting for 42 s");
    assert!(stuck.next.iter().any(|next| next.path == "/api/v1/processes/a.1.9/restart"));
    let spinning = only(&found, "stuck_handler:Spinning");
    assert!(spinning.evidence.contains("kept a thread busy for 9 s"), "{}", spinning.evidence);
    let helps = spinning.next.iter().any(|next| next.method != "GET");
    assert!(!helps, "no operation ends the handler: {:?}", spinning.next);

    let tree = only(&found, "crash_loop:Tree");
    assert!(
        tree.evidence.starts_with("12 failures in a row, the last 700 ms ago"),
        "{}",
        tree.evidence
    );
    assert!(tree.advice.contains("src/tree.rs:12"), "{}", tree.advice);
    let lost = only(&found, "sandbox_lost:b");
    assert_eq!(lost.summary, "Sandbox checkout has lost actors on b");
    let down = only(&found, "node_down:c");
    assert_eq!(
        (down.summary.as_str(), down.evidence.as_str()),
        ("Node c is down", "Its connection was closed; 32 actors ran there")
    );
}

#[test]
fn a_cut_on_purpose_says_so_and_can_be_ended() {
    let mut facts = troubled();
    facts.partitions.pairs.retain(|pair| pair.one.as_str() == "a" && pair.other.as_str() == "e");
    let between = ["a", "e"].map(|name| name.parse().unwrap());
    facts.faults.push(Fault {
        kind: FaultKind::Cut,
        between: between.clone().into(),
        by: String::from("ada"),
        begins_at: String::new(),
        ends_at: String::new(),
        ends_in_ms: 90_000,
        said_by: between.into(),
    });
    let found = findings(&facts);
    let cut = found.iter().find(|finding| finding.code == FindingCode::LinkCut).unwrap();
    assert_eq!(cut.evidence, "Cut on purpose by ada; the cut ends in 1 min 30 s");
    let end = cut.next.last().unwrap();
    assert_eq!(
        (end.operation.as_str(), end.path.as_str()),
        ("fault.delete", "/api/v1/cluster/faults?between=a&between=e")
    );
}

#[test]
fn a_cut_is_told_once() {
    let mut facts = troubled();
    let found = findings(&facts);
    let cut = only(&found, "link_cut:e-a");
    assert_eq!(cut.summary, "e does not reach a and d");
    assert!(!found.iter().any(|finding| finding.code == FindingCode::NodeCutOff));

    // A node that knows no pair reports only the node that is cut off.
    facts.partitions.pairs.clear();
    only(&findings(&facts), "node_cut_off:e");

    let members = |names: &str| names.split(' ').map(|name| name.parse().unwrap()).collect();
    facts.partitions = troubled().partitions;
    facts.partitions.sides = ["a b d", "e"]
        .map(|names| crate::partitions::PartitionSide { members: members(names) })
        .into();
    let found = findings(&facts);
    assert_eq!(only(&found, "partition").evidence, "a, b and d | e");
    let is_cut = |code| matches!(code, FindingCode::NodeCutOff | FindingCode::LinkCut);
    assert!(!found.iter().any(|finding| is_cut(finding.code)));
}

#[test]
fn who_must_not_decide_is_told_first() {
    for (verdict, id) in [(Verdict::Minority, "minority"), (Verdict::SplitBrain, "split_brain")] {
        let mut facts = troubled();
        facts.partitions.quorum.verdict = verdict;
        let found = findings(&facts);
        assert_eq!((found[0].id.as_str(), found[0].level), (id, FindingLevel::Critical));
    }
    let leaderless = ClusterFacts { has_no_leader: true, ..calm() };
    let found = findings(&leaderless);
    let next = only(&found, "no_leader").next[0].body.as_ref().unwrap();
    assert_eq!(next["voters"], serde_json::json!(leaderless.partitions.quorum.live));
}

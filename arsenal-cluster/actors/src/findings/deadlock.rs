//! Detects actors that wait for each other's replies, on any nodes.

use std::collections::{BTreeMap, BTreeSet};

use crate::process::WaitingProcess;
use arsenal_core::{
    lean::{CollectInserting as _, SharedSort as _},
    process::ProcessId,
};
use arsenal_node::findings::wording::span;

use super::{Facts, Finding, FindingCode, FindingLevel, next};

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    cycles(facts).iter().filter_map(|cycle| describe(cycle)).collect()
}

/// Returns the processes that wait for each other.
pub(super) fn locked(facts: &Facts) -> BTreeSet<&ProcessId> {
    cycles(facts).into_iter().flatten().map(|waiting| &waiting.pid).collect_inserting()
}

/// Returns the cycles. Each begins with its first process by id, so that it stays the same finding.
fn cycles(facts: &Facts) -> Vec<Vec<&WaitingProcess>> {
    let all = facts.shares.values().flat_map(|share| &share.processes.waiting);
    let waiting: BTreeMap<String, &WaitingProcess> =
        all.map(|waiting| (waiting.pid.to_string(), waiting)).collect_inserting();
    let mut seen: BTreeSet<&str> = BTreeSet::new();
    let mut cycles = Vec::new();
    for start in waiting.keys() {
        // A process waits for one other, so a walk ends at one that does not wait, or where it was before.
        let mut path: Vec<&str> = Vec::new();
        let mut next = start.as_str();
        while let Some((pid, one)) = waiting.get_key_value(next)
            && seen.insert(pid)
        {
            path.push(pid);
            next = &one.waits_for;
        }
        let Some(first) = path.iter().position(|pid| *pid == next) else { continue };
        let mut cycle = path.split_off(first);
        let smallest = cycle.iter().enumerate().min_by_key(|(_, pid)| **pid);
        let smallest = smallest.map_or(0, |(index, _)| index);
        cycle.rotate_left(smallest);
        cycles.push(cycle.iter().filter_map(|pid| waiting.get(*pid).copied()).collect());
    }
    cycles
}

fn describe(cycle: &[&WaitingProcess]) -> Option<Finding> {
    let first = cycle.first()?;
    let name = |one: &WaitingProcess| match &one.message {
        Some(message) => format!("{} {} in `{message}`", one.actor_type, one.pid),
        None => format!("{} {}", one.actor_type, one.pid),
    };
    let mut steps: Vec<String> = cycle.iter().map(|one| name(one)).collect();
    steps.push(first.pid.to_string());
    // It began when the last of them began to wait.
    let lasts = cycle.iter().map(|one| one.for_ms).min().unwrap_or_default();
    let mut types: Vec<&str> = cycle.iter().map(|one| one.actor_type.as_str()).collect();
    types.dedup();
    let summary = match cycle {
        [_] => format!("{} {} waits for itself", first.actor_type, first.pid),
        _ => format!("{} actors wait for each other: {}", cycle.len(), types.join(", ")),
    };
    let mut found =
        Finding::new(FindingCode::Deadlock, FindingLevel::Critical, &first.pid.to_string());
    found.summary = summary;
    found.evidence = format!("{}, for {}", steps.join(" → "), span(lasts));
    found.measure = Some(String::from("waits_ms"));
    found.meaning = String::from(
        "None of these actors can reply. They handle no other message until one of the calls \
         reaches its time limit, if it has one.",
    );
    found.advice = String::from(
        "Kill one of the actors to free the others. In the code, replace one of the calls with a \
         message that needs no reply, or give the call a time limit.",
    );
    found.next = vec![next::show_process(&first.pid), next::kill_process(&first.pid)];
    found.actor_type = Some(first.actor_type.clone());
    found.nodes = cycle.iter().map(|one| one.pid.node.clone()).collect();
    found.nodes.shared_sort();
    found.nodes.dedup();
    found.number("processes", cycle.len());
    found.number("waits_ms", lasts);
    let processes: Vec<ProcessId> = cycle.iter().map(|one| one.pid.clone()).collect();
    found.name_processes(&processes);
    Some(found)
}

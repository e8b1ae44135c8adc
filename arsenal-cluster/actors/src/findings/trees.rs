//! Detects supervisors under which actors of several types fail: the cause is probably what they share.

use crate::process::FailedProcesses;
use arsenal_core::process::ProcessId;
use arsenal_node::findings::wording::many;
use litemap::LiteMap;

use super::{Facts, Finding, FindingCode, FindingLevel, next};

/// Number of types from which on it is no coincidence.
const TYPES_MIN: usize = 2;

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let mut below: LiteMap<&ProcessId, Vec<&FailedProcesses>> = LiteMap::new_vec();
    for failed in facts.shares.values().flat_map(|share| &share.processes.failed) {
        if let Some(supervisor) = &failed.supervisor {
            below.entry(supervisor).or_default().push(failed);
        }
    }
    below.retain(|_, failed| failed.len() >= TYPES_MIN);
    below.into_iter().map(|(supervisor, failed)| describe(supervisor, &failed)).collect()
}

fn describe(supervisor: &ProcessId, failed: &[&FailedProcesses]) -> Finding {
    let failures = failed.iter().map(|one| one.count as u64).sum::<u64>();
    let types: Vec<&str> = failed.iter().map(|one| one.actor_type.as_str()).collect();
    let mut found = Finding::new(
        FindingCode::FailingTree,
        FindingLevel::of(failed.iter().filter_map(|one| one.loop_status).max()),
        &supervisor.to_string(),
    );
    found.summary = format!("{} types of actors fail under one supervisor", types.len());
    found.nodes = vec![supervisor.node.clone()];
    found.since = failed.iter().map(|one| one.since.clone()).min();
    found.evidence =
        format!("{} below {supervisor}: {}", many(failures, "failure"), types.join(", "));
    found.measure = Some(String::from("failures"));
    found.meaning = String::from("The failures probably have a common cause.");
    found.advice = String::from(
        "Check the supervisor, and what it passes to its children, such as a connection or a \
         setting.",
    );
    found.next = vec![next::show_failing_tree(supervisor), next::show_process(supervisor)];
    found.number("types", types.len());
    found.number("failures", failures);
    found.name_processes(std::slice::from_ref(supervisor));
    found
}

//! Common parts of the findings about processes: the same problem of the same type on all nodes is
//! one finding.

use std::cmp::Reverse;

use crate::process::{ProcessTrouble, UnhealthyProcess, open::UnhealthyProcesses};
use arsenal_core::{health::PROCESSES_NAMED_MAX, lean::SharedSort as _, name::NodeName};
use arsenal_node::findings::wording::actors;
use litemap::LiteMap;

use super::{Facts, Finding, FindingCode, FindingLevel};

/// Processes with the same problem, by node.
pub(super) type Group<'a> = Vec<(&'a NodeName, &'a UnhealthyProcesses)>;

/// Groups the unhealthy processes of all nodes by their type and by the part of their problem that
/// `key` returns. Processes for which `key` returns `None` are left out.
pub(super) fn grouped<'a, K: Ord>(
    facts: &'a Facts,
    key: impl Fn(&'a ProcessTrouble) -> Option<K>,
) -> LiteMap<(&'a str, K), Group<'a>> {
    let mut groups: LiteMap<_, Group<'a>> = LiteMap::new_vec();
    for (node, share) in &facts.shares {
        for unhealthy in &share.processes.unhealthy {
            if let Some(key) = key(&unhealthy.trouble) {
                let group = groups.entry((unhealthy.actor_type.as_str(), key)).or_default();
                group.push((node, unhealthy));
            }
        }
    }
    for (_, group) in &mut groups {
        group.shared_sort_by_key(|(_, unhealthy)| Reverse(unhealthy.status));
    }
    groups
}

/// Returns a finding that is complete except for its texts.
pub(super) fn about(code: FindingCode, subject: &str, group: &Group<'_>) -> Finding {
    let status = group.iter().map(|(_, unhealthy)| unhealthy.status).max();
    let worst = group.iter().flat_map(|(_, unhealthy)| &unhealthy.worst);
    let mut found = Finding::new(code, FindingLevel::of(status), subject);
    found.nodes = group.iter().map(|(node, _)| (*node).clone()).collect();
    found.nodes.shared_sort();
    found.nodes.dedup();
    found.since = group.iter().filter_map(|(_, unhealthy)| unhealthy.since.clone()).min();
    found.processes = worst.map(|process| process.pid.clone()).take(PROCESSES_NAMED_MAX).collect();
    found.actor_type = group.first().map(|(_, unhealthy)| unhealthy.actor_type.clone());
    found.number("processes", count(group));
    found
}

/// Returns the number of processes in a group.
pub(super) fn count(group: &Group<'_>) -> u64 {
    group.iter().fold(0, |sum, (_, unhealthy)| sum + unhealthy.count as u64)
}

/// Returns the process that is affected most.
pub(super) fn worst<'a>(group: &Group<'a>) -> Option<&'a UnhealthyProcess> {
    group.iter().find_map(|(_, unhealthy)| unhealthy.worst.first())
}

/// Returns the subject of a summary: ``Worker `mail` ``, ``Worker `mail` and 2 more``, or `3 Worker actors` if the process
/// has no name.
pub(super) fn named_actors(count: u64, actor_type: &str, name: Option<&str>) -> String {
    match name {
        Some(name) if count > 1 => format!("{actor_type} `{name}` and {} more", count - 1),
        Some(name) => format!("{actor_type} `{name}`"),
        None => actors(count, actor_type),
    }
}

/// Returns the subject of the summary about a group.
pub(super) fn who(facts: &Facts, actor_type: &str, group: &Group<'_>) -> String {
    let name = worst(group).and_then(|process| facts.name_of(&process.pid));
    named_actors(count(group), actor_type, name)
}

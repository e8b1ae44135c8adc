//! Detects processes that fail repeatedly, and processes that have failed and were not replaced.

use arsenal_core::name::NodeName;
use arsenal_node::findings::wording::{many, span};
use litemap::LiteMap;

use super::{Facts, Finding, FindingCode, FindingLevel, next, processes::named_actors};
use crate::process::FailedProcesses;

type Group<'a> = Vec<(&'a NodeName, &'a FailedProcesses)>;

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let mut groups: LiteMap<(&str, bool), Group<'_>> = LiteMap::new_vec();
    for (node, share) in &facts.shares {
        for failed in &share.processes.failed {
            let is_loop = failed.loop_status.is_some();
            groups.entry((&failed.actor_type, is_loop)).or_default().push((node, failed));
        }
    }
    let described = groups.iter().filter_map(|((kind, is_loop), group)| {
        // The last failure represents all of them.
        let (_, last) = group.iter().min_by_key(|(_, failed)| failed.last_ago_ms)?;
        let name = last.processes.first().and_then(|pid| facts.name_of(pid));
        let describe = if *is_loop { crash_loop } else { failures };
        let mut finding = describe(kind, name, last, group);
        add_messages(facts, &mut finding, last, group);
        Some(finding)
    });
    described.collect()
}

/// Adds the message on which the last actor failed, and the number of messages that were lost.
fn add_messages(facts: &Facts, finding: &mut Finding, last: &FailedProcesses, group: &Group<'_>) {
    let mut lost = 0;
    let reports = facts.shares.values().map(|share| &share.processes);
    for (failed, details) in
        reports.flat_map(|report| report.failed.iter().zip(&report.failure_details))
    {
        if group.iter().any(|(_, member)| *member == failed) {
            lost += details.lost;
        }
        if let Some(message) = details.message.as_ref().filter(|_| failed == last) {
            finding.add_evidence(&format!("It failed while handling `{message}`"));
        }
        if let Some(sentence) = details.given_up.as_ref().filter(|_| failed == last) {
            finding.add_evidence(sentence);
        }
    }
    if lost > 0 {
        let mailboxes =
            if finding.count("failures") > 1 { "their mailboxes" } else { "the mailbox" };
        finding.add_evidence(&format!("Lost with {mailboxes}: {}", many(lost, "message")));
        finding.number("lost_messages", lost);
        if finding.code == FindingCode::Failures
            && group.iter().all(|(_, failed)| failed.unreplaced == 0)
        {
            finding.meaning = String::from(
                "A restarted actor begins with an empty mailbox, so the messages that were waiting \
                 are never handled.",
            );
            finding.advice = advice(
                last,
                "if a message must not be lost, give it a reply, and let the sender repeat it \
                 until the reply arrives",
            );
        }
    }
}

fn crash_loop(
    kind: &str,
    name: Option<&str>,
    last: &FailedProcesses,
    group: &Group<'_>,
) -> Finding {
    let times = group.iter().fold(0, |sum, (_, failed)| sum + u64::from(failed.in_a_row));
    let mut found = about(FindingCode::CrashLoop, kind, last, group);
    let example = name.map_or_default(|name| format!(", most recently `{name}`"));
    found.summary = format!("{kind} actors fail repeatedly{example}");
    found.evidence = format!(
        "{} in a row, the last {} ago, after {}: {}",
        many(times, "failure"),
        span(last.last_ago_ms),
        many(last.handled, "message"),
        told(last)
    );
    found.meaning = String::from(
        "Each new actor fails soon after the one before it, so their work is not done.",
    );
    found.advice = advice(last, "a restart does not remove the cause");
    found.number("in_a_row", times);
    found
}

fn failures(kind: &str, name: Option<&str>, last: &FailedProcesses, group: &Group<'_>) -> Finding {
    let count = group.iter().fold(0, |sum, (_, failed)| sum + failed.count as u64);
    let unreplaced = group.iter().fold(0, |sum, (_, failed)| sum + u64::from(failed.unreplaced));
    let mut found = about(FindingCode::Failures, kind, last, group);
    found.summary = format!("{} failed", named_actors(count, kind, name));
    found.evidence = format!(
        "The last failure was {} ago, after {}: {}",
        span(last.last_ago_ms),
        many(last.handled, "message"),
        told(last)
    );
    found.meaning = String::from(if unreplaced > 0 {
        "No actor was started in place of the failed one, so its work is no longer done."
    } else {
        "Each actor was restarted, but so many failures are unlikely to be a coincidence."
    });
    found.advice = advice(last, "start another actor, or let a supervisor restart it");
    found.number("unreplaced", unreplaced);
    found
}

fn about(code: FindingCode, kind: &str, last: &FailedProcesses, group: &Group<'_>) -> Finding {
    let status = group.iter().filter_map(|(_, failed)| failed.loop_status).max();
    let mut found = Finding::new(code, FindingLevel::of(status), kind);
    found.nodes = group.iter().map(|(node, _)| (*node).clone()).collect();
    found.nodes.dedup();
    found.since = group.iter().map(|(_, failed)| failed.since.clone()).min();
    found.actor_type = Some(kind.to_owned());
    found.measure = Some(String::from("failures"));
    found.number("failures", group.iter().fold(0, |sum, (_, failed)| sum + failed.count));
    found.name_processes(&last.processes);
    found.next = last.processes.first().map(next::show_history).into_iter().collect();
    found.next.extend([next::list_failures(kind), next::show_trees(kind), next::trace_type(kind)]);
    found
}

fn told(last: &FailedProcesses) -> String {
    match &last.location {
        Some(location) => format!("{} ({location})", last.error),
        None => last.error.clone(),
    }
}

fn advice(last: &FailedProcesses, otherwise: &str) -> String {
    let look = match &last.location {
        Some(location) => format!("Read {location}, where the actor panicked"),
        None => String::from("Read the last messages and log lines of the actor"),
    };
    format!("{look}; {otherwise}.")
}

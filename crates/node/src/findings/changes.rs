//! Gives each finding the changes of the minutes before it began. Pure.

use std::time::Duration;

use arsenal_core::lean::SharedSort as _;

use super::{Finding, RecentChange, program_start::ProgramStart, report::Facts, time::age};

/// The time before a problem in which changes are listed.
const BEFORE: Duration = Duration::from_mins(10);

/// The time by which a change may seem to follow its effect: a request is noted when it has ended, and clocks differ.
const TOLERANCE: Duration = Duration::from_secs(2);

/// The time within which the starts of all nodes count as one.
const TOGETHER: Duration = Duration::from_secs(10);

/// Maximum number of changes in a finding.
const LISTED_MAX: usize = 5;

/// The priority of a change in the list, the highest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    /// A start with another version or other settings.
    Deployment,
    Ordinary,
}

pub(super) fn add_changes(facts: &Facts, findings: &mut [Finding]) {
    let mut all: Vec<(Weight, RecentChange)> = Vec::new();
    let is_one_start = have_started_together(facts);
    for (node, report) in &facts.shares {
        all.extend(report.changes.iter().map(|change| (Weight::Ordinary, change.clone())));
        if let Some(start) = &report.start {
            let weight = if start.is_different() { Weight::Deployment } else { Weight::Ordinary };
            all.push((
                weight,
                RecentChange {
                    at: start.at.clone(),
                    node: node.clone(),
                    summary: if is_one_start {
                        String::from("The whole cluster started")
                    } else {
                        start.summary(node)
                    },
                    actor: None,
                },
            ));
        }
    }
    all.shared_sort_by(|(left_weight, left), (right_weight, right)| {
        left_weight.cmp(right_weight).then_with(|| right.at.cmp(&left.at))
    });
    for finding in findings {
        let began = finding.since.as_ref().unwrap_or(&facts.at);
        let is_near = |at: &str| {
            age(began, at).is_some_and(|time| time <= BEFORE)
                || age(at, began).is_some_and(|time| time <= TOLERANCE)
        };
        let near = all.iter().map(|(_, change)| change).filter(|change| is_near(&change.at));
        // The restart of one node moves many actors, and their moves are later than their cause.
        let (of_others, related): (Vec<_>, Vec<_>) =
            near.partition(|change| is_of_other_actors(change, finding));
        for change in related.into_iter().chain(of_others) {
            if finding.changes.len() == LISTED_MAX {
                break;
            }
            // Each node sees the loss of another one.
            if finding.changes.iter().all(|listed| listed.summary != change.summary) {
                finding.changes.push(change.clone());
            }
        }
    }
}

/// Returns true for a step of an actor if the finding names neither it nor another member of its pool or its entities.
fn is_of_other_actors(change: &RecentChange, finding: &Finding) -> bool {
    let Some(actor) = &change.actor else { return false };
    let family = actor.split_once('/').map_or(actor.as_str(), |(family, _)| family);
    let is_named_in =
        |text: &str| text.contains(&format!("`{family}`")) || text.contains(&format!("`{family}/"));
    finding.subject() != family && !is_named_in(&finding.summary) && !is_named_in(&finding.evidence)
}

/// Returns true if the start of no node stands out, which would read like a deployment.
fn have_started_together(facts: &Facts) -> bool {
    let starts: Option<Vec<&ProgramStart>> =
        facts.shares.values().map(|report| report.start.as_ref()).collect();
    let starts = starts.unwrap_or_default();
    let Some(first) = starts.iter().min_by_key(|start| &start.at) else { return false };
    starts.len() > 1
        && starts.iter().all(|start| {
            !start.is_different()
                && start.program == first.program
                && age(&start.at, &first.at).is_some_and(|time| time <= TOGETHER)
        })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::findings::{FindingCode, FindingLevel};

    #[test]
    fn moves_of_actors_that_a_finding_does_not_name_come_last() {
        let change = |second: u8, summary: &str, actor: Option<&str>| {
            let at = format!("2026-01-01T00:00:{second}Z");
            json!({ "at": at, "node": "a", "summary": summary, "actor": actor })
        };
        let changes = [
            change(10, "b left", None),
            change(11, "a wallet moved", Some("wallet/ada")),
            change(12, "the stock moved", Some("stock")),
        ];
        let facts = json!({ "at": "2026-01-01T00:01:00Z", "node": "a", "shares": { "a": { "changes": changes } } });
        let mut findings = [Finding::new(FindingCode::Failures, FindingLevel::Warning, "Wallet")];
        findings[0].evidence = String::from("`wallet/bob` failed");

        add_changes(&serde_json::from_value(facts).unwrap(), &mut findings);

        let listed: Vec<&str> =
            findings[0].changes.iter().map(|change| change.summary.as_str()).collect();
        assert_eq!(listed, ["a wallet moved", "b left", "the stock moved"]);
    }
}

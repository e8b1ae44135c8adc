//! Detects factories that receive more jobs than their workers complete.

use arsenal_core::name::NodeName;
use arsenal_node::findings::wording::{many, span};
use litemap::LiteMap;

use super::{Facts, Finding, FindingCode, FindingLevel, next};
use crate::process::FactoryBacklog;

/// Returns one finding for each name of a factory that falls behind, on however many nodes.
pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let mut groups: LiteMap<&str, Vec<(&NodeName, &FactoryBacklog)>> = LiteMap::new_vec();
    for (node, share) in &facts.shares {
        for factory in &share.processes.factories {
            groups.entry(&factory.name).or_default().push((node, factory));
        }
    }
    groups.into_iter().map(|(name, group)| describe(name, &group)).collect()
}

/// Returns the finding for the factories of one name, with their jobs and workers added up.
fn describe(name: &str, group: &[(&NodeName, &FactoryBacklog)]) -> Finding {
    let factories = || group.iter().map(|(_, factory)| *factory);
    let jobs = factories().map(|factory| factory.jobs).sum();
    let workers = factories().map(|factory| factory.workers).sum();
    let last_job_ms = factories().filter_map(|factory| factory.last_ms).max();
    let pids: Vec<_> = factories().filter_map(|factory| factory.pid.clone()).collect();
    let level = FindingLevel::of(factories().map(|factory| factory.status).max());

    let mut finding = Finding::new(FindingCode::MailboxGrowth, level, &format!("factory.{name}"));
    finding.summary = format!("Factory {name} falls behind");
    finding.nodes = group.iter().map(|(node, _)| (*node).clone()).collect();
    finding.evidence = evidence(jobs, workers, last_job_ms);
    finding.measure = Some(String::from("mailbox_depth"));
    finding.meaning =
        String::from("More jobs arrive than are completed: results are late, and memory grows.");
    finding.advice = String::from("Give the factory more workers, or limit its queue.");
    if level == FindingLevel::Warning {
        finding.mark_as_maybe_healthy();
        finding.meaning =
            String::from("Results are late. If the queue keeps growing, memory use grows with it.");
        finding.advice += " If this is normal, put `#[arsenal::observed(backlog = \"endless\")]` on its \
            workers. That applies only to a factory with a name.";
    }
    finding.next = pids.first().map(next::show_process).into_iter().collect();
    finding.name_processes(&pids);
    finding.number("mailbox_depth", jobs);
    finding.number("workers", workers);
    finding
}

/// Returns the sentence with the numbers of a backlog.
fn evidence(jobs: u64, workers: u64, last_job_ms: Option<u64>) -> String {
    let verb = if jobs == 1 { "waits" } else { "wait" };
    let backlog = format!("{} {verb} for {}", many(jobs, "job"), many(workers, "worker"));
    match last_job_ms {
        Some(duration_ms) => format!(
            "{backlog}; the last completed job took {}, including its time in the queue",
            span(duration_ms)
        ),
        None => backlog,
    }
}

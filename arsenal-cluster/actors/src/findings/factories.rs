//! Detects factories that receive more jobs than their workers complete.

use arsenal_core::name::NodeName;
use arsenal_node::findings::wording::{many, span};
use litemap::LiteMap;

use super::{Facts, Finding, FindingCode, FindingLevel, next};
use crate::process::FactoryBacklog;

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let mut groups: LiteMap<&str, Vec<(&NodeName, &FactoryBacklog)>> = LiteMap::new_vec();
    for (node, share) in &facts.shares {
        for factory in &share.processes.factories {
            groups.entry(&factory.name).or_default().push((node, factory));
        }
    }
    groups.into_iter().map(|(name, group)| describe(name, &group)).collect()
}

fn describe(name: &str, group: &[(&NodeName, &FactoryBacklog)]) -> Finding {
    let all = || group.iter().map(|(_, factory)| *factory);
    let (jobs, workers) = (all().map(|it| it.jobs).sum(), all().map(|it| it.workers).sum());
    let last_ms = all().filter_map(|it| it.last_ms).max();
    let last = last_ms.map(|ms| format!("; the last one took {} in all", span(ms)));
    let verb = if jobs == 1 { "waits" } else { "wait" };
    let level = FindingLevel::of(all().map(|it| it.status).max());
    let mut found = Finding::new(FindingCode::MailboxGrowth, level, &format!("factory.{name}"));
    found.summary = format!("Factory {name} falls behind");
    found.nodes = group.iter().map(|(node, _)| (*node).clone()).collect();
    found.evidence = format!(
        "{} {verb} for {}{}",
        many(jobs, "job"),
        many(workers, "worker"),
        last.unwrap_or_default()
    );
    found.measure = Some(String::from("mailbox_depth"));
    found.meaning =
        String::from("More jobs arrive than are completed: results are late, and memory grows.");
    found.advice = String::from("Give the factory more workers, or a limit for its queue.");
    found.next = all().find_map(|it| it.pid.as_ref()).map(next::show_process).into_iter().collect();
    found.name_processes(&all().filter_map(|it| it.pid.clone()).collect::<Vec<_>>());
    found.number("mailbox_depth", jobs);
    found.number("workers", workers);
    found
}

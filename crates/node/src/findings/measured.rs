//! Detects what is wrong in the measurements of nodes: resources that run out, operations that fail or take long,
//! and series that suddenly differ from their past.

use std::cmp::Ordering;

use arsenal_core::{health::HealthStatus, name::NodeName};
use litemap::LiteMap;

use super::{
    Facts, Finding, FindingCode, FindingLevel, next,
    time::before,
    wording::{list, many, sentence, span},
};
use crate::health::{OperationTrouble, Resource, SeriesDeviation, ShortResource, Unit};

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let mut found = Vec::new();
    let mut resources: LiteMap<(Resource, bool), Vec<(&NodeName, &ShortResource)>> =
        LiteMap::new_vec();
    let mut operations: LiteMap<(&str, bool), Vec<(&NodeName, &OperationTrouble)>> =
        LiteMap::new_vec();
    for (node, share) in &facts.shares {
        let measured = &share.measured;
        for one in &measured.resources {
            resources.entry((one.resource, one.for_s.is_some())).or_default().push((node, one));
        }
        found.extend(measured.deviations.iter().map(|one| deviation(facts, node, one)));
        for one in &measured.operations {
            for (is_failing, status) in [(true, one.failing), (false, one.slowness)] {
                if status.is_some() {
                    operations.entry((&one.operation, is_failing)).or_default().push((node, one));
                }
            }
        }
    }
    // Nodes on one machine share its memory and its disk.
    let resources = resources
        .into_iter()
        .filter_map(|((one, is_short), group)| resource(facts, one, is_short, &group));
    found.extend(resources);
    let operations = operations
        .into_iter()
        .map(|((name, is_failing), group)| operation(facts, name, is_failing, &group));
    found.extend(operations);
    found
}

fn resource(
    facts: &Facts,
    resource: Resource,
    is_short: bool,
    group: &[(&NodeName, &ShortResource)],
) -> Option<Finding> {
    let (first, _) = group.first()?;
    let (_, worst) = group.iter().max_by(|(_, one), (_, other)| {
        (one.status, one.percent)
            .partial_cmp(&(other.status, other.percent))
            .unwrap_or(Ordering::Equal)
    })?;
    let ShortResource { percent, status, full_in_s, .. } = worst;
    let (code, what, meaning, advice, series) = match resource {
        Resource::Memory => (
            FindingCode::MemoryShort,
            "memory",
            "If memory runs out, the operating system kills a process, possibly this program.",
            "Find the actors with the most waiting messages, or provide more memory.",
            "memory_percent",
        ),
        Resource::OpenFiles => (
            FindingCode::FilesShort,
            "open files",
            "When it reaches the limit, the program accepts no more connections.",
            "Find out who opens so many connections, or raise the limit (LimitNOFILE, ulimit -n).",
            "open_files_percent",
        ),
        Resource::Disk => (
            FindingCode::DiskShort,
            "disk space",
            "When the disk is full, the program cannot store changes.",
            "Delete files from the disk of the data directory, or enlarge it.",
            "disk_percent",
        ),
    };
    let nodes: Vec<NodeName> = group.iter().map(|(node, _)| (*node).clone()).collect();
    let noun = sentence(if nodes.len() == 1 { facts.node_noun() } else { "nodes" });
    let verb = match (nodes.len(), is_short) {
        (1, true) => "runs",
        (_, true) => "run",
        (_, false) => "will run",
    };
    let trend = full_in_s.map(|time| format!("; full in {} at this rate", span(time * 1000)));
    let for_s = group.iter().filter_map(|(_, one)| one.for_s).max();
    // If it is not short yet, that is another finding.
    let subject = if is_short { first.to_string() } else { format!("{first}.soon") };
    let mut found = Finding {
        summary: format!("{noun} {} {verb} out of {what}", list(&nodes)),
        since: for_s.map(|time| before(&facts.at, u64::from(time) * 1000)),
        evidence: format!("{percent} % used{}", trend.unwrap_or_default()),
        measure: Some(String::from("percent")),
        meaning: meaning.to_owned(),
        advice: advice.to_owned(),
        next: vec![next::show_history(series, Some(first)), next::show_node(first)],
        ..Finding::new(code, FindingLevel::of(Some(*status)), &subject)
    };
    if resource == Resource::OpenFiles
        && let Some(files) = facts.shares.get(*first).and_then(|report| report.open_files.as_ref())
    {
        found.add_evidence(files);
    }
    found.nodes = nodes;
    found.float("percent", *percent);
    if let Some(time) = full_in_s {
        found.number("full_in_s", *time);
    }
    Some(found)
}

fn operation(
    facts: &Facts,
    name: &str,
    is_failing: bool,
    group: &[(&NodeName, &OperationTrouble)],
) -> Finding {
    let sum = |of: fn(&OperationTrouble) -> u64| group.iter().map(|(_, one)| of(one)).sum::<u64>();
    let runs = sum(|one| one.runs);
    let faults = sum(|one| one.faults);
    let slow = sum(|one| one.slow);
    let limit = group.iter().map(|(_, one)| one.limit_ms).max().unwrap_or_default();
    let status = |one: &OperationTrouble| if is_failing { one.failing } else { one.slowness };
    let status: Option<HealthStatus> = group.iter().filter_map(|(_, one)| status(one)).max();
    let nodes: Vec<NodeName> = group.iter().map(|(node, _)| (*node).clone()).collect();
    let for_s = group.iter().map(|(_, one)| one.for_s).max().unwrap_or_default();
    let runs_text = many(runs, "run");
    let (code, summary, evidence, meaning, advice) = if is_failing {
        (
            FindingCode::OperationFailing,
            format!("Operation {name} fails"),
            format!("{faults} of {runs_text} on {} in the last minute", list(&nodes)),
            "Its callers get server errors, which they cannot fix themselves.",
            "Read the log, which has the reason for each failure.",
        )
    } else {
        (
            FindingCode::OperationSlow,
            format!("Operation {name} is slow on {}", list(&nodes)),
            format!(
                "{slow} of {runs_text} in the last minute took more than {}, half of its time limit",
                span(limit / 2)
            ),
            "Its callers have to wait, and may soon get timeouts.",
            "Find out what the operation waits for: an actor that falls behind, another service, \
             or a busy machine.",
        )
    };
    let mut found = Finding {
        summary,
        since: Some(before(&facts.at, for_s * 1000)),
        evidence,
        measure: Some(String::from(if is_failing { "faults" } else { "slow" })),
        meaning: meaning.to_owned(),
        advice: advice.to_owned(),
        next: vec![
            next::show_operation(name),
            next::list_processes_by("handling_time"),
            next::show_history("operation_p99_ms", None),
        ],
        ..Finding::new(code, FindingLevel::of(status), name)
    };
    found.nodes = nodes;
    found.number("runs", runs);
    found.number("faults", faults);
    found.number("slow", slow);
    found
}

fn deviation(facts: &Facts, node: &NodeName, deviation: &SeriesDeviation) -> Finding {
    let SeriesDeviation { series, expected, seen, confidence, for_s } = deviation;
    let name = series.as_str();
    let noun = facts.node_noun();
    let value = |value: f64| amount(value, series.unit());
    let mut found = Finding {
        summary: format!("{} of {noun} {node} is unusually high", series.title()),
        nodes: vec![node.clone()],
        since: Some(before(&facts.at, for_s * 1000)),
        evidence: format!(
            "{} instead of the usual {}; {:.0} % confidence",
            value(*seen),
            value(*expected),
            confidence * 100.0
        ),
        measure: Some(name.to_owned()),
        meaning: format!("Something in the {noun} has changed."),
        advice: String::from(
            "Check what began at that time, such as a release, a new client or a job.",
        ),
        next: vec![next::show_history(name, Some(node)), next::list_processes_by("busy")],
        ..Finding::new(FindingCode::Anomaly, FindingLevel::of(None), &format!("{node}.{name}"))
    };
    found.float(name, *seen);
    found.float("expected", *expected);
    found.float("confidence", *confidence);
    found
}

/// Formats a value with its unit.
pub fn amount(value: f64, unit: Unit) -> String {
    match unit {
        Unit::Percent => format!("{value:.0} %"),
        Unit::Bytes if value >= 1e9 => format!("{:.1} GB", value / 1e9),
        Unit::Bytes | Unit::BytesPerS => format!("{:.0} MB", value / 1e6),
        Unit::Ms if value < 10.0 => format!("{value:.1} ms"),
        Unit::Ms => format!("{value:.0} ms"),
        Unit::Count | Unit::PerS => format!("{value:.0}"),
    }
}

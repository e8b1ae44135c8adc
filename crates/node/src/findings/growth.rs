//! Detects tasks, open files and memory that only rise.

use arsenal_core::{duration::milliseconds, name::NodeName};

use super::{Facts, Finding, FindingCode, FindingLevel, amount, next, wording::span};
use crate::health::{Series, Unit, growth::GrowingResource, judging::growth::Rise};

/// The number of a finding that has its rate of growth.
const RATE: &str = "growth_per_min";

/// The texts of the finding about one resource.
struct Texts {
    /// The beginning of the summary.
    title: &'static str,
    meaning: &'static str,
    advice: &'static str,
    /// The threshold that says how much is normal.
    threshold: &'static str,
}

const TASKS: Texts = Texts {
    title: "The number of tasks",
    meaning: "Tasks are spawned and do not end, and each one holds memory.",
    advice: "Look for a `tokio::spawn` or a timer whose task waits for ever, or for actors that are not observed.",
    threshold: "growing_tasks",
};

const FILES: Texts = Texts {
    title: "The number of open files",
    meaning: "When it reaches the limit, the program cannot open files or accept connections.",
    advice: "Look for files or connections that stay open after their use.",
    threshold: "growing_files",
};

const MEMORY: Texts = Texts {
    title: "The memory use",
    meaning: "If memory runs out, the operating system kills the program.",
    advice: "Look for a collection that is never emptied. A profile of the kind `allocations` \
        shows where the memory is allocated.",
    threshold: "growing_memory_mb",
};

impl Finding {
    /// Writes the evidence and the numbers of a rise. `measure` is the name of the number that rises.
    #[doc(hidden)]
    pub fn describe_rise(&mut self, measure: &str, rise: Rise, unit: Unit) {
        let per_minute = rise.per_minute();
        // A slow rate would be rounded to zero.
        let smallest_shown = if unit == Unit::Bytes { 2e6 } else { 2.0 };
        let rate = if per_minute >= smallest_shown {
            format!("{} more each minute", amount(per_minute, unit))
        } else {
            format!("{} more each hour", amount(per_minute * 60.0, unit))
        };
        let from = amount(rise.from, unit);
        let to = amount(rise.to, unit);
        self.evidence = format!("From {from} to {to} in {}: {rate}", span(milliseconds(rise.over)));
        self.measure = Some(measure.to_owned());
        self.float(measure, rise.to);
        self.float(RATE, per_minute);
    }
}

/// Adds a finding for each growing resource. Other growth on the same node is named as a possible source.
pub(super) fn detect(facts: &Facts, findings: &mut Vec<Finding>) {
    for (node, report) in &facts.shares {
        for resource in &report.growing {
            let mut finding = describe(node, resource);
            let mut on_node = findings.iter().filter(|other| other.nodes.contains(node));
            if let Some(other) = on_node.find(|other| may_be_source(other, resource)) {
                finding.evidence =
                    format!("{}. At the same time: {}", finding.evidence, other.summary);
                finding.mark_as_effect();
            }
            findings.push(finding);
        }
    }
}

fn may_be_source(other: &Finding, resource: &GrowingResource) -> bool {
    let holds_messages = other.code == FindingCode::MailboxGrowth && !other.may_be_healthy();
    other.code == FindingCode::Growth || (resource.series == Series::MemoryBytes && holds_messages)
}

#[expect(clippy::wildcard_enum_match_arm, reason = "only three series are watched")]
fn describe(node: &NodeName, resource: &GrowingResource) -> Finding {
    let series = resource.series;
    let (texts, source) = match series {
        Series::RuntimeTasks => (TASKS, Some("The tasks of known actors are not counted")),
        Series::OpenFiles => (FILES, resource.source.as_deref()),
        _ => (MEMORY, None),
    };
    let subject = format!("{node}.{}", series.as_str());
    let level = FindingLevel::of(Some(resource.status));
    let mut finding = Finding::new(FindingCode::Growth, level, &subject);
    finding.summary = format!("{} of {node} keeps growing", texts.title);
    finding.nodes = vec![node.clone()];
    finding.describe_rise(series.as_str(), resource.rise, series.unit());
    if let Some(source) = source {
        finding.evidence = format!("{}. {source}", finding.evidence);
    }
    texts.meaning.clone_into(&mut finding.meaning);
    finding.advice = format!(
        "{} If this is normal, set the threshold `{}` to the amount that you expect.",
        texts.advice, texts.threshold
    );
    finding.next = vec![next::show_history(series.as_str(), Some(node))];
    finding
}

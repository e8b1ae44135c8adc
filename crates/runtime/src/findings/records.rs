//! Detects records of the voters that have no effect, because they cannot be read or are held back.

use std::collections::BTreeMap;

use arsenal_node::findings::wording::many;

use super::{Facts, Finding, FindingCode, FindingLevel, next, voters::reports};
use crate::voters::UnreadableRecord;

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    // One finding for each record, which names all nodes that cannot read it.
    let mut unreadable = BTreeMap::new();
    for (node, report) in reports(facts) {
        for record in &report.unreadable {
            let key = (&record.kind, &record.name);
            let finding = unreadable.entry(key).or_insert_with(|| describe(record));
            finding.nodes.push(node.clone());
        }
    }
    let mut findings: Vec<Finding> = unreadable.into_values().collect();

    // Only the newest copy has the current number of held records.
    let newest = reports(facts).max_by_key(|(_, report)| report.condition.revision);
    if let Some((_, report)) = newest
        && report.held > 0
    {
        findings.push(held_back(report.held as u64));
    }
    findings
}

/// Describes a record that cannot be read. The caller adds the nodes.
fn describe(UnreadableRecord { kind, name, why }: &UnreadableRecord) -> Finding {
    let mut finding = Finding::new(
        FindingCode::RecordUnreadable,
        FindingLevel::Critical,
        &format!("{kind}/{name}"),
    );
    finding.summary = format!("The record of the {kind} `{name}` cannot be read");
    finding.evidence.clone_from(why);
    finding.meaning =
        String::from("The record has no effect, but its name cannot be used for another one.");
    finding.advice = String::from(
        "If a later release wrote the record, upgrade these nodes. Otherwise, delete the record \
         and create it again.",
    );
    finding.next = vec![next::delete_record(kind, name)];
    finding
}

/// Describes the records that wait for the decision of an operator.
fn held_back(count: u64) -> Finding {
    let mut finding = Finding::new(FindingCode::RecordsHeld, FindingLevel::Warning, "");
    finding.summary = format!("The voters hold back {} for review", many(count, "record"));
    finding.evidence = String::from(
        "A repair or a recovery found that these records were missing or different on some voters",
    );
    finding.meaning = String::from(
        "Held records have no effect, so the children and sandboxes that they describe do not run.",
    );
    finding.advice = String::from(
        "Keep the records that should take effect with `voter.keep_held`, and drop the rest with \
         `voter.drop_held`. To keep a deletion or another version of an existing record, add \
         `--replace`.",
    );
    finding.next = vec![next::list_held_records()];
    finding.number("records", count);
    finding
}

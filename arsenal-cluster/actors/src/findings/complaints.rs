//! Leads from findings to the log. Pure.
//!
//! An actor that answers with an error has handled its message, so only its log line shows where a request went wrong.
//! A finding names the place of such lines and never their text, which the role `monitor` and webhooks must not get.

use std::{
    collections::BTreeMap,
    time::{Duration, UNIX_EPOCH},
};

use arsenal_core::{OperationError, name::NodeName};
use arsenal_node::findings::{
    Evidence, Finding, FindingCode, Findings,
    wording::{list, many},
};
use serde::Deserialize;

use super::next;
use crate::logs::Complaint;

/// A statement that began this much earlier than the failures is a habit of the program, and not their cause.
const LEAD_MAX: Duration = Duration::from_secs(120);

/// The number of lines that retries may add to one failure. A statement with more also runs in requests that succeed.
const LINES_PER_FAULT_MAX: u64 = 5;

#[derive(Deserialize)]
struct Facts {
    shares: BTreeMap<NodeName, Report>,
}

#[derive(Deserialize)]
struct Report {
    /// `None` if the node keeps no log lines.
    #[serde(default)]
    complaints: Option<Vec<Complaint>>,
}

/// Offers the log lines of each finding about actors or an operation, and names the handler in which an operation fails.
pub(super) fn add_logs(evidence: &Evidence, findings: &mut Findings) -> Result<(), OperationError> {
    if findings.findings.is_empty() {
        return Ok(());
    }
    let facts: Facts = evidence.read()?;
    if facts.shares.values().all(|report| report.complaints.is_none()) {
        for finding in &mut findings.findings {
            finding.next.retain(|step| step.operation != "log.search");
        }
        return Ok(());
    }
    for finding in &mut findings.findings {
        if finding.code == FindingCode::OperationFailing {
            name_source(&facts, finding);
            finding.next.insert(0, next::read_errors(finding.subject()));
        } else if let Some(actor_type) = &finding.actor_type {
            finding.next.push(next::read_log(actor_type));
        }
    }
    Ok(())
}

/// Names the handler that complains about as often as the operation fails. Of several, that is the one which comes first in a request.
fn name_source(facts: &Facts, finding: &mut Finding) {
    let operation = finding.subject().to_owned();
    let mut all: Vec<(&NodeName, &Complaint)> = Vec::new();
    for (node, report) in &facts.shares {
        all.extend(
            report
                .complaints
                .iter()
                .flatten()
                .filter(|complaint| complaint.operation == operation)
                .map(|complaint| (node, complaint)),
        );
    }
    let at_place =
        |place: &str| all.iter().filter(|(_, other)| other.place == place).collect::<Vec<_>>();
    let total = |place: &str| {
        at_place(place).iter().map(|(_, complaint)| complaint.last_minute).sum::<u64>()
    };
    let faults = finding.count("faults");
    let failing_since =
        finding.since.as_deref().and_then(|since| humantime::parse_rfc3339(since).ok());
    let is_new = |complaint: &Complaint| {
        let began_at = UNIX_EPOCH + Duration::from_micros(complaint.since_micros);
        failing_since.is_none_or(|since| began_at + LEAD_MAX >= since)
    };
    let matching = all.iter().filter(|(_, complaint)| {
        is_new(complaint)
            && (faults.div_ceil(2)..=faults * LINES_PER_FAULT_MAX)
                .contains(&total(&complaint.place))
    });
    let Some((_, source)) = matching.min_by_key(|(_, complaint)| complaint.since_micros) else {
        return;
    };
    let mut nodes: Vec<NodeName> =
        at_place(&source.place).iter().map(|(node, _)| (*node).clone()).collect();
    nodes.dedup();
    finding.summary = format!(
        "Operation {operation} fails, with errors of {} on {}",
        source.handler,
        list(&nodes)
    );
    finding.add_evidence(&format!(
        "During its requests, {} logged {} at {}",
        source.handler,
        many(total(&source.place), "problem"),
        source.place
    ));
    finding.nodes = nodes;
}

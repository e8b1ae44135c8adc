//! The detectors of problems of members, voters and processes. A detector is a file with a pure function from facts to
//! findings, and a line in [`detect`].

mod authority;
mod copies;
mod deadlock;
mod failures;
mod inspector;
mod links;
mod mailboxes;
mod names;
mod next;
mod nodes;
mod pauses;
mod peers;
mod processes;
mod purpose;
mod records;
mod sides;
mod stuck;
mod trees;
mod voters;

use arsenal_core::error::OperationError;
use arsenal_node::findings::{Evidence, Finding, FindingCode, FindingLevel, Findings};

pub(crate) use self::inspector::ClusterInspector;
pub use self::inspector::TopBy;
use self::inspector::{Facts, Report};

/// Adds the findings of all detectors of this crate.
pub fn detect(evidence: &Evidence, found: &mut Findings) -> Result<(), OperationError> {
    let detectors = [
        authority::detect,
        voters::detect,
        copies::detect,
        records::detect,
        sides::detect,
        nodes::detect,
        links::detect,
        stuck::detect,
        mailboxes::detect,
        pauses::detect,
        failures::detect,
        deadlock::detect,
        names::detect,
        peers::detect,
        trees::detect,
    ];
    let facts: Facts = evidence.read()?;
    found.findings.extend(detectors.iter().flat_map(|detect| detect(&facts)));
    found.looked_at.processes = facts.shares.values().map(|share| share.processes.processes).sum();
    Ok(())
}

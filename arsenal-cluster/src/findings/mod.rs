//! The current problems of the cluster, the time since when they exist, and advice. Pure, except
//! for collecting the facts.
//!
//! Each node reports the problems of its own processes and sandboxes ([`NodeShare`]). The node that
//! receives the request adds what it knows about the members ([`ClusterFacts`]). Detectors turn
//! these facts into findings. A new detector is a file with a function from facts to findings, and
//! a line in [`DETECTORS`].

mod authority;
mod children;
mod copies;
mod deadlock;
mod detector;
mod disks;
mod facts;
mod failures;
mod links;
mod mailboxes;
mod measured;
mod model;
mod names;
mod next;
mod nodes;
mod own;
mod pauses;
mod peers;
mod processes;
mod purpose;
mod readable;
mod records;
mod sandboxes;
mod share;
mod sides;
mod stuck;
#[cfg(test)]
mod tests;
mod time;
mod tools;
mod trees;
mod verdict;
mod voters;
mod wording;

#[doc(hidden)]
pub use detector::{Detected, Detecting, DetectorRegistration, detecting};
pub use detector::{Problem, detector};
pub use facts::ClusterFacts;
pub use model::{Finding, FindingCode, FindingLevel, Findings, LookedAt, NextOperation};
pub(crate) use readable::readable;
pub use share::{LostShare, NodeShare, StoppedShare, share};
pub use verdict::{ClusterHealth, HealthReason, HealthVerdict};

/// The function that detects one kind of problem.
type Detector = fn(&ClusterFacts) -> Vec<Finding>;

/// All detectors; the order does not matter.
const DETECTORS: [Detector; 21] = [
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
    sandboxes::detect,
    tools::detect,
    children::detect,
    deadlock::detect,
    disks::detect,
    measured::detect,
    names::detect,
    peers::detect,
    trees::detect,
    own::detect,
];

/// Maximum number of findings in a response. The worst come first.
pub const FINDINGS_MAX: usize = 200;

/// Returns all findings, the critical ones first. Among findings of the same level, nodes come
/// before processes, and current problems before past failures.
pub fn findings(facts: &ClusterFacts) -> Vec<Finding> {
    let mut found: Vec<Finding> = DETECTORS.iter().flat_map(|detect| detect(facts)).collect();
    found.sort_by(|one, other| {
        let rank = |finding: &Finding| (finding.level, finding.code);
        rank(one).cmp(&rank(other)).then_with(|| one.id.cmp(&other.id))
    });
    found
}

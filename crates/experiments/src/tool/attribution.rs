//! Marks findings with the name of the experiment that has probably caused them.
//!
//! Alertmanager can route an alert with this mark away from the people on call. So a finding is marked only if it is
//! new, near a target of the experiment, and seen during the run or shortly after it.

use std::{collections::BTreeSet, time::Duration};

use arsenal_core::{error::OperationError, lean::CollectInserting as _, name::NodeName};
use arsenal_node::findings::{Detector, Evidence, Finding, FindingCode, Findings, Inspector};
use async_trait::async_trait;
use serde::{Deserialize, Serialize};

use super::Experiments;
use crate::{
    file::{ExperimentFault, ExperimentFaultKind as Kind},
    lease::{RunDefinition, is_lagging},
    participant::HeldLease,
};

/// The time after a run in which its faults may still show. A finding that lasts longer is a problem of its own.
const RECOVERY_PERIOD: Duration = Duration::from_secs(15);

/// The time after a run in which its faults may still show in lagging findings, which describe the last minutes.
const LAGGING_PERIOD: Duration = Duration::from_mins(6);

/// The key of the [`RecentRun`] in the evidence.
const EVIDENCE_KEY: &str = "experiment";

/// The facts about the current or latest run from which a node decides which findings the run has caused.
#[derive(Default, Serialize, Deserialize)]
struct RecentRun {
    /// The name of the experiment.
    name: String,
    /// The nodes that faults were aimed at.
    targets: BTreeSet<NodeName>,
    /// The nodes that look down to this node because of these faults.
    #[serde(rename = "taken")]
    hidden_nodes: BTreeSet<NodeName>,
    /// The ids of the findings from before the first fault.
    #[serde(rename = "known")]
    findings_before: BTreeSet<String>,
    /// The ids of the findings in the last reading of the run.
    #[serde(rename = "left_behind")]
    findings_at_end: BTreeSet<String>,
    /// True during the run, and for the [`RECOVERY_PERIOD`] after it.
    #[serde(rename = "is_recent")]
    is_in_recovery_period: bool,
}

/// Experiments have no findings of their own. They only annotate the findings of the other tools.
#[async_trait]
impl Inspector for Experiments {
    async fn report(&self, _report: &mut Evidence) -> Result<bool, OperationError> {
        // No problem calls for measuring the node at the full rate.
        Ok(false)
    }

    fn observe(&self, evidence: &mut Evidence) {
        if let Some(run) = self.recent_run() {
            evidence.set(EVIDENCE_KEY, &run);
        }
    }

    fn detector(&self) -> Detector {
        |_, _| Ok(())
    }

    fn annotator(&self) -> Option<Detector> {
        Some(|evidence, findings| {
            if let Some(run) = evidence.get::<RecentRun>(EVIDENCE_KEY) {
                run.mark(findings);
            }
            Ok(())
        })
    }
}

impl Experiments {
    /// Returns the facts about the latest run, unless it has had no fault or is too long ago to explain any finding.
    fn recent_run(&self) -> Option<RecentRun> {
        let participant = self.latest_participant()?;
        let HeldLease { lease, expires_at } = participant.held_lease();
        // While the run goes on, its lease expires in the future, and this is zero.
        let time_since_end = expires_at.elapsed();
        if lease.targeted_nodes.is_empty() || time_since_end >= LAGGING_PERIOD {
            return None;
        }

        let RunDefinition { run, nodes, faults, .. } = &participant.definition;
        let targets = lease.targeted_nodes.iter().filter_map(|index| nodes.get(*index).cloned());
        let targets: BTreeSet<NodeName> = targets.collect_inserting();
        // The lease does not list past faults. A fault may have started only if all its nodes have been targets.
        let may_have_started =
            |fault: &&ExperimentFault| fault.named_nodes().all(|node| targets.contains(node));
        let is_hidden = |node: &&NodeName| {
            faults.iter().filter(may_have_started).any(|fault| hides(fault, node, self.node.name()))
        };
        let hidden_nodes = nodes.iter().filter(is_hidden).cloned().collect_inserting();

        Some(RecentRun {
            name: run.name.clone(),
            targets,
            hidden_nodes,
            findings_before: participant.findings_before_faults(),
            findings_at_end: participant.latest_findings(),
            is_in_recovery_period: time_since_end < RECOVERY_PERIOD,
        })
    }
}

/// Returns true if a fault makes `node` look down to `observer`. The fault of a single link does not.
fn hides(fault: &ExperimentFault, node: &NodeName, observer: &NodeName) -> bool {
    let is_named = |name| fault.named_nodes().any(|named| named == name);
    if matches!(fault.kind, Kind::Isolate | Kind::Partition) {
        // The nodes are on different sides.
        is_named(node) != is_named(observer)
    } else {
        fault.kind.is_outage() && is_named(node)
    }
}

impl RecentRun {
    /// Gives the name of the experiment to each finding that this run has probably caused.
    fn mark(&self, report: &mut Findings) {
        for finding in &mut report.findings {
            if self.has_caused(finding) {
                finding.experiment = Some(self.name.clone());
            }
        }
    }

    /// Returns true if this run has probably caused a finding. A lagging finding describes the last minutes, so it
    /// stays marked after the recovery period if it was there when the run ended.
    fn has_caused(&self, finding: &Finding) -> bool {
        if self.findings_before.contains(&finding.id) {
            false
        } else if is_lagging(finding.code) {
            // The node of such a finding says nothing, because calls fail on every node that needs a target.
            self.is_in_recovery_period || self.findings_at_end.contains(&finding.id)
        } else {
            self.is_in_recovery_period && self.is_near_targets(finding)
        }
    }

    /// Returns true if a finding is about the targets of the run, or about no particular node.
    ///
    /// A finding of one of the program's detectors, and the loss of the majority, count whichever nodes they name.
    fn is_near_targets(&self, finding: &Finding) -> bool {
        if finding.code == FindingCode::NodeDown {
            // A node that has really died must page somebody, even if one of its links was a target.
            return finding.nodes.iter().all(|node| self.hidden_nodes.contains(node));
        }
        matches!(finding.code, FindingCode::Custom | FindingCode::Minority)
            || finding.nodes.is_empty()
            || finding.nodes.iter().any(|node| self.targets.contains(node))
    }
}

#[cfg(test)]
mod tests {
    use arsenal_node::findings::{FindingLevel, LookedAt};

    use super::*;

    #[test]
    fn failures_that_begin_after_a_run_are_not_its_own() {
        let failing =
            |name| Finding::new(FindingCode::OperationFailing, FindingLevel::Critical, name);
        let run = RecentRun {
            name: String::from("drill"),
            findings_at_end: BTreeSet::from([failing("during").id]),
            is_in_recovery_period: false,
            ..RecentRun::default()
        };
        let findings = vec![failing("during"), failing("after")];
        let mut report = Findings::new(findings, LookedAt::default(), String::new());

        run.mark(&mut report);

        let marks: Vec<_> =
            report.findings.iter().map(|finding| finding.experiment.as_deref()).collect();
        assert_eq!(marks, [Some("drill"), None]);
    }
}

//! The part of a node's report that does not depend on its tools: failed components, measurements,
//! the disk, and the detectors of the program.

use std::collections::BTreeMap;

use arsenal_core::{context::NodeContext, error::OperationError, name::NodeName};
use serde::{Deserialize, Serialize};

use super::{
    Evidence, Finding, Findings, Problem, ProgramStart, RecentChange, detector::own_problems,
    disks, growth, measured, own, tools,
};
use crate::{
    component::{ComponentState, ComponentStatus},
    health::{MeasuredTroubles, Monitor, growth::GrowingResource, open_files},
    readable::readable,
};

/// Maximum number of failed components that a node reports.
const FAILED_TOOLS_MAX: usize = 20;

/// The evidence, as the detectors of this crate read it.
#[derive(Deserialize)]
pub(super) struct Facts {
    /// The time of the evidence (RFC 3339).
    pub(super) at: String,
    /// The report of each node that answered.
    pub(super) shares: BTreeMap<NodeName, Report>,
    /// True in a program without a cluster.
    #[serde(default)]
    is_standalone: bool,
}

impl Facts {
    /// Returns the word by which its owner knows a node.
    pub(super) const fn node_noun(&self) -> &'static str {
        if self.is_standalone { "program" } else { "node" }
    }
}

/// The members that this crate adds to the report of a node.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Report {
    /// Components that failed too often and stay down.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) failed_tools: Vec<ComponentStatus>,
    /// The time on the clock of the node, in ms since 1970.
    pub(super) clock_ms: Option<i64>,
    /// The problems in the measurements of the node.
    pub(super) measured: MeasuredTroubles,
    /// The resources whose use only rises.
    #[serde(deserialize_with = "readable", skip_serializing_if = "Vec::is_empty")]
    pub(super) growing: Vec<GrowingResource>,
    /// The reason for which the node cannot write to its data directory.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) disk_error: Option<String>,
    /// Problems that the detectors of the program found.
    #[serde(deserialize_with = "readable", skip_serializing_if = "Vec::is_empty")]
    pub(super) own: Vec<Problem>,
    /// Detectors of the program that gave no answer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) failed_detectors: Vec<String>,
    /// The most frequent kind of the open files, if they are getting short.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) open_files: Option<String>,
    pub(super) start: Option<ProgramStart>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) changes: Vec<RecentChange>,
    /// The operations among `measured` whose latest runs went well.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) recovered_operations: Vec<String>,
    /// The series whose unusual values are no news. An inspector writes this member.
    #[serde(skip_serializing)]
    pub(super) explained_series: Vec<String>,
}

impl Report {
    /// Collects the report of this node.
    pub(super) async fn of(monitor: &Monitor, context: &NodeContext) -> Self {
        let (own, failed_detectors) = own_problems(context).await;
        let growing = monitor.growing_resources().await;
        let mut failed_tools = monitor.node.components().list();
        failed_tools.retain(|tool| tool.state == ComponentState::Failed);
        failed_tools.truncate(FAILED_TOOLS_MAX);
        Self {
            failed_tools,
            clock_ms: Some(monitor.node.clock().millis()),
            measured: monitor.measured_troubles(),
            growing,
            disk_error: monitor.disk_error().or_else(|| audit_error(context)),
            own,
            failed_detectors,
            open_files: open_files::last_description().filter(|_| !monitor.node.is_simulated()),
            changes: monitor.node.recent_changes(),
            recovered_operations: monitor.recovered_operations(),
            ..Self::default()
        }
    }

    /// Returns true if the report has no problem that calls for measuring the node at the full
    /// rate.
    pub(super) fn is_calm(&self) -> bool {
        self.failed_tools.is_empty()
            && self.own.is_empty()
            && self.disk_error.is_none()
            && self.measured.is_calm()
    }
}

/// Describes why the audit cannot be written; `None` if it can, or if the node has no audit.
fn audit_error(context: &NodeContext) -> Option<String> {
    let failure = context.parts().audit()?.failure()?;
    Some(format!("the audit log cannot be written: {failure}"))
}

/// Adds the findings that follow from the [`Report`] of each node.
pub(super) fn detect(evidence: &Evidence, findings: &mut Findings) -> Result<(), OperationError> {
    let facts: Facts = evidence.read()?;
    let detectors = [tools::detect, disks::detect, measured::detect, own::detect];
    findings.findings.extend(detectors.iter().flat_map(|detect| detect(&facts)));
    growth::detect(&facts, &mut findings.findings);
    findings.findings.retain(|finding| !is_explained(&facts, finding));
    findings.looked_at.not_judged.extend(own::not_judged(&facts));
    Ok(())
}

/// Returns true for the comparison of a series of which its node knows why it is unusual.
fn is_explained(facts: &Facts, finding: &Finding) -> bool {
    let mut explained = finding
        .nodes
        .iter()
        .filter_map(|node| facts.shares.get(node))
        .flat_map(|report| &report.explained_series);
    finding.code.properties().is_comparison
        && explained.any(|series| Some(series) == finding.measure.as_ref())
}

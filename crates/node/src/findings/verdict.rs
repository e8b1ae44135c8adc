//! The health of the cluster and of its nodes, derived from the findings. Pure.

use std::collections::BTreeMap;

use arsenal_core::{
    answer::{Unit, columns},
    lean::CollectInserting as _,
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Finding, FindingImpact, FindingLevel, Findings};
use crate::health::NodeMeasurements;

/// The health of a cluster or a node.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum HealthVerdict {
    /// No problem is known.
    Healthy,
    /// An operator should look at something.
    Warning,
    /// The health is not known, because the node does not answer.
    Unknown,
    /// A part of the cluster or the node does not work.
    Degraded,
    /// The cluster or the node as a whole does not work.
    Critical,
}

/// The health of the cluster.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct ClusterHealth {
    /// The health of the whole cluster.
    pub status: HealthVerdict,
    /// The health of each node.
    pub nodes: BTreeMap<NodeName, HealthVerdict>,
    /// The problems, the worst first. `cluster.findings` has their details.
    pub reasons: Vec<HealthReason>,
    /// Time of the check (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub at: String,
}

/// The health of a node.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct NodeHealth {
    /// The node.
    pub node: NodeName,
    /// The health of the node.
    pub status: HealthVerdict,
    /// The problems that concern the node, the worst first.
    pub findings: Vec<Finding>,
    /// The last measurements of the node; absent if it does not answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub measurements: Option<NodeMeasurements>,
    /// Time of the check (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub at: String,
}

/// A reason why a node or the cluster is not healthy.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["level", "summary", "finding"]))]
pub struct HealthReason {
    /// The id of the finding.
    pub finding: String,
    /// The severity of the finding.
    pub level: FindingLevel,
    /// A short description of the finding.
    pub summary: String,
}

impl Finding {
    /// Returns what the finding says about the cluster as a whole.
    const fn verdict_of_cluster(&self) -> HealthVerdict {
        match (self.level, self.code.properties().impact) {
            (FindingLevel::Warning, _) => HealthVerdict::Warning,
            (FindingLevel::Critical, FindingImpact::Cluster) => HealthVerdict::Critical,
            (FindingLevel::Critical, _) => HealthVerdict::Degraded,
        }
    }

    /// Returns what the finding says about the nodes that it names.
    const fn verdict_of_node(&self) -> HealthVerdict {
        match (self.level, self.code.properties().impact) {
            (FindingLevel::Warning, _) => HealthVerdict::Warning,
            (FindingLevel::Critical, FindingImpact::Part) => HealthVerdict::Degraded,
            (FindingLevel::Critical, _) => HealthVerdict::Critical,
        }
    }

    fn reason(&self) -> HealthReason {
        let Self { id, level, summary, .. } = self;
        HealthReason { finding: id.clone(), level: *level, summary: summary.clone() }
    }
}

impl Findings {
    /// Returns the health of the cluster with these nodes.
    pub fn health(&self, nodes: impl IntoIterator<Item = NodeName>) -> ClusterHealth {
        let missing = |node: &NodeName| self.looked_at.missing.contains(node);
        let start = |node: NodeName| {
            let is_known = !missing(&node);
            (node, if is_known { HealthVerdict::Healthy } else { HealthVerdict::Unknown })
        };
        let mut nodes: BTreeMap<NodeName, HealthVerdict> =
            nodes.into_iter().map(start).collect_inserting();
        for finding in &self.findings {
            for node in &finding.nodes {
                if let Some(verdict) = nodes.get_mut(node) {
                    *verdict = finding.verdict_of_node().max(*verdict);
                }
            }
        }
        let worst = self
            .findings
            .iter()
            .map(Finding::verdict_of_cluster)
            .max()
            .unwrap_or(HealthVerdict::Healthy);
        let unknown = nodes.values().any(|verdict| *verdict == HealthVerdict::Unknown);
        let status = if unknown { worst.max(HealthVerdict::Unknown) } else { worst };
        let reasons = self.findings.iter().map(Finding::reason).collect();
        ClusterHealth { status, nodes, reasons, at: self.at.clone() }
    }

    /// Returns the health of one node, with its last measurements if it has answered.
    #[doc(hidden)]
    pub fn node_health(self, node: NodeName, measurements: Option<NodeMeasurements>) -> NodeHealth {
        let health = self.health([node.clone()]);
        NodeHealth {
            status: health.nodes.get(&node).copied().unwrap_or(HealthVerdict::Unknown),
            findings: self.of_node(&node).cloned().collect(),
            measurements,
            at: self.at,
            node,
        }
    }

    /// Returns the findings about a node.
    pub fn of_node(&self, node: &NodeName) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(move |finding| finding.nodes.contains(node))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::findings::{FindingCode, LookedAt};

    fn finding(code: FindingCode, level: FindingLevel, node: &str) -> Finding {
        Finding { nodes: vec![node.parse().unwrap()], ..Finding::new(code, level, node) }
    }

    fn health(findings: Vec<Finding>, missing: &[&str]) -> (HealthVerdict, [HealthVerdict; 3]) {
        let missing = missing.iter().map(|node| node.parse().unwrap()).collect();
        let looked_at = LookedAt { missing, ..LookedAt::default() };
        let findings = Findings { findings, looked_at, at: String::new() };
        let nodes = ["a", "b", "c"].map(|node| node.parse::<NodeName>().unwrap());
        let health = findings.health(nodes.clone());
        (health.status, nodes.map(|node| health.nodes[&node]))
    }

    #[test]
    fn the_worst_finding_decides() {
        use FindingLevel::{Critical, Warning};
        use HealthVerdict as Verdict;
        assert_eq!(health(vec![], &[]), (Verdict::Healthy, [Verdict::Healthy; 3]));
        let stuck = finding(FindingCode::StuckHandler, Critical, "a");
        let paused = finding(FindingCode::ProcessUnwell, Warning, "b");
        let parts = [Verdict::Degraded, Verdict::Warning, Verdict::Healthy];
        assert_eq!(health(vec![stuck.clone(), paused], &[]), (Verdict::Degraded, parts));
        let down = finding(FindingCode::NodeDown, Critical, "c");
        let parts = [Verdict::Degraded, Verdict::Healthy, Verdict::Critical];
        assert_eq!(health(vec![stuck, down], &["c"]), (Verdict::Degraded, parts));
        let unknown = [Verdict::Healthy, Verdict::Unknown, Verdict::Healthy];
        assert_eq!(health(vec![], &["b"]), (Verdict::Unknown, unknown));
        let minority = finding(FindingCode::Minority, Critical, "a");
        assert_eq!(health(vec![minority], &[]).0, Verdict::Critical);
    }
}

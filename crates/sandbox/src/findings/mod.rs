//! Sandboxes as a source of findings.

mod detect;
mod next;

use std::collections::BTreeMap;

use arsenal_actors::instrument::shortened;
use arsenal_core::{
    error::OperationError,
    membership::{Cluster as _, MembershipView},
    name::NodeName,
};
use arsenal_membership::topology::NodeInfo;
use arsenal_node::findings::{Detector, Evidence, Findings, Inspector};
use async_trait::async_trait;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::sandbox::{Sandbox, SandboxId, SandboxState, Sandboxes, Share, ShareState};

/// Maximum number of lost shares that a node reports. The same limit applies to orphaned and to
/// stopped shares.
const LOST_MAX: usize = 100;

/// The evidence, as the detector reads it.
#[derive(Deserialize)]
struct Facts {
    /// The nodes of the cluster.
    nodes: Vec<NodeInfo>,
    /// The report of each node that answered.
    shares: BTreeMap<NodeName, Report>,
}

/// The part of sandboxes in the report of a node.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Report {
    /// Number of sandboxes that the node owns.
    sandboxes: usize,
    /// The shares of these sandboxes that ended with their node.
    lost: Vec<LostShare>,
    /// Deleted sandboxes whose processes have not ended.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    orphans: Vec<SandboxId>,
    /// The shares that do not start by themselves.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    stopped: Vec<StoppedShare>,
}

/// A share of a sandbox that ended with its node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LostShare {
    /// The sandbox.
    pub sandbox: SandboxId,
    /// The name of the sandbox, for people.
    pub name: String,
    /// The node that ran the share.
    pub node: NodeName,
    /// Number of actors that were started in the share.
    pub processes: u32,
}

/// Actors of a sandbox that their node has given up or cannot start, or that have no node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct StoppedShare {
    /// The sandbox.
    pub sandbox: SandboxId,
    /// The name of the sandbox, for people.
    pub name: String,
    /// The node that should run them; absent if no node fits them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeName>,
    /// The reason for which they do not run.
    pub reason: String,
}

#[async_trait]
impl Inspector for Sandboxes {
    async fn report(&self, report: &mut Evidence) -> Result<bool, OperationError> {
        let owned = self.sandboxes_after(None, usize::MAX);
        let view = self.node.view();
        let lost = owned.iter().flat_map(|sandbox| lost_shares(sandbox, &view));
        report.add(&Report {
            sandboxes: owned.len(),
            lost: lost.take(LOST_MAX).collect(),
            orphans: self.shares().lingering().into_iter().take(LOST_MAX).collect(),
            stopped: stopped(self, &owned),
        });
        Ok(false)
    }

    fn detector(&self) -> Detector {
        detect
    }
}

/// Adds the findings about sandboxes.
pub fn detect(evidence: &Evidence, findings: &mut Findings) -> Result<(), OperationError> {
    let facts: Facts = evidence.read()?;
    findings.findings.extend(detect::findings(&facts));
    findings.looked_at.sandboxes = facts.shares.values().map(|report| report.sandboxes).sum();
    Ok(())
}

/// Returns the shares of a sandbox whose processes ended with their node.
fn lost_shares(sandbox: &Sandbox, view: &MembershipView) -> impl Iterator<Item = LostShare> {
    // A failed sandbox has ended on all nodes, and has its own reason.
    let runs = sandbox.state != SandboxState::Failed;
    // A share whose node is not a member counts as lost, because no other finding reports a node
    // that the cluster has forgotten or has never had.
    let is_lost = |share: &Share| {
        share.state == ShareState::Lost || view.member(share.node.as_str()).is_none()
    };
    let lost =
        sandbox.shares.iter().filter(move |share| runs && share.processes > 0 && is_lost(share));
    lost.map(|share| LostShare {
        sandbox: sandbox.id.clone(),
        name: sandbox.name.clone(),
        node: share.node.clone(),
        processes: share.processes,
    })
}

/// Returns the shares that this node has given up or cannot start, and the processes of the `owned`
/// sandboxes that have no node.
fn stopped(sandboxes: &Sandboxes, owned: &[Sandbox]) -> Vec<StoppedShare> {
    let me = &sandboxes.node.me().id.name;
    let given_up = sandboxes.shares().stopped().into_iter().map(|(sandbox, name, reason)| {
        // In the process of a sandbox, the finding names the node that hosts the process.
        let node = Some(me.sandbox_host().unwrap_or_else(|| me.clone()));
        let name = name.unwrap_or_else(|| sandbox.to_string());
        StoppedShare { sandbox, name, node, reason: shortened(&reason) }
    });
    let running = owned.iter().filter(|sandbox| sandbox.state != SandboxState::Failed);
    let unplaced = running.filter_map(|sandbox| {
        let reason = sandbox.unplaced()?;
        Some(StoppedShare {
            sandbox: sandbox.id.clone(),
            name: sandbox.name.clone(),
            node: None,
            reason,
        })
    });
    given_up.chain(unplaced).take(LOST_MAX).collect()
}

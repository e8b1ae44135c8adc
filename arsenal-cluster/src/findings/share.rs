//! The report of each node about its own problems. Its size is limited, however many problems there
//! are.

use arsenal_core::{
    context::NodeContext,
    error::OperationError,
    membership::{Cluster as _, MembershipView, NodeStatus},
    name::NodeName,
    process::SandboxId,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::{Duration, Instant};

use super::{
    detector::{Problem, own_problems},
    readable::readable,
};
use crate::{
    component::{ComponentState, ComponentStatus},
    directory::Scope,
    health::MeasuredTroubles,
    instrument::shortened,
    node::{NamelessProcess, NodeRuntime, RuntimeExt as _},
    process::{ProcessName, ProcessTroubles, WaitingProcess},
    sandbox::{Sandbox, SandboxState, Share, ShareState},
    supervisor::TroubledChild,
    voters::CopyReport,
};

/// Maximum number of lost shares that a node reports, and of orphaned ones.
const LOST_MAX: usize = 100;

/// Maximum number of failed components that a node reports.
const FAILED_TOOLS_MAX: usize = 20;

/// The time for which a node may have a path and no gossip: gossip comes later.
const UNHEARD_FOR: Duration = Duration::from_secs(10);

/// The problems of the processes and sandboxes of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct NodeShare {
    /// Problems of the node's processes.
    pub processes: ProcessTroubles,
    /// Number of sandboxes that the node owns.
    pub sandboxes: usize,
    /// Shares of the node's sandboxes that ended with the node that ran them, at most 100.
    pub lost: Vec<LostShare>,
    /// Components of the node that failed too often and stay down.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub failed_tools: Vec<ComponentStatus>,
    /// The time on the clock of the node, in ms since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock_ms: Option<i64>,
    /// Problems in the measurements of the node.
    #[serde(default)]
    pub measured: MeasuredTroubles,
    /// The reason for which the node cannot write to its data directory.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disk_error: Option<String>,
    /// Nodes that answer this one, but whose gossip does not arrive.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unheard: Vec<NodeName>,
    /// Children that were restarted almost too often, or run on the wrong node.
    #[serde(default, deserialize_with = "readable", skip_serializing_if = "Vec::is_empty")]
    pub children: Vec<TroubledChild>,
    /// Processes whose names belong to others, and that do not end.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub nameless: Vec<NamelessProcess>,
    /// Shares that nobody can use any more, at most 100.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub orphans: Vec<SandboxId>,
    /// Processes of sandboxes that do not start by themselves, at most 100 groups.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub stopped: Vec<StoppedShare>,
    /// Problems that the detectors of the program found.
    #[serde(default, deserialize_with = "readable", skip_serializing_if = "Vec::is_empty")]
    pub own: Vec<Problem>,
    /// The copy that the node has of what the voters decided.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub copy: Option<CopyReport>,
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
    /// Number of processes that were started in the share.
    pub processes: u32,
}

/// Processes of a sandbox that their node has given up or cannot start, or that have no node.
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

/// Collects the problems of this node.
///
/// # Errors
///
/// `internal` if the node is about to end.
pub async fn share(context: &NodeContext) -> Result<NodeShare, OperationError> {
    let runtime = context.runtime()?;
    let begun = Instant::now();
    let mut processes = runtime.processes().troubles().await?;
    runtime.looked_at_processes_for(begun.elapsed());
    for waiting in &mut processes.waiting {
        resolve(runtime, waiting);
    }
    let own = own_problems(context).await;
    let sandboxes = runtime.sandboxes_after(None, usize::MAX);
    let view = runtime.view();
    let lost = sandboxes.iter().flat_map(|sandbox| lost_shares(sandbox, &view));
    let lost = lost.take(LOST_MAX).collect();
    let mut failed_tools = runtime.components().list();
    failed_tools.retain(|tool| tool.state == ComponentState::Failed);
    failed_tools.truncate(FAILED_TOOLS_MAX);
    let share = NodeShare {
        processes,
        sandboxes: sandboxes.len(),
        lost,
        failed_tools,
        clock_ms: Some(runtime.clock().millis()),
        measured: runtime.measured_troubles(),
        disk_error: runtime.disk_error(),
        unheard: unheard(runtime),
        children: runtime.troubled_children(),
        nameless: runtime.nameless_processes(),
        orphans: orphans(runtime),
        stopped: stopped(runtime, &sandboxes),
        own,
        copy: Some(runtime.copy_report()),
    };
    runtime.set_trouble(!share.is_calm());
    Ok(share)
}

impl NodeShare {
    /// Returns true if the node knows of no problem of its own.
    fn is_calm(&self) -> bool {
        self.processes.unhealthy.is_empty()
            && self.processes.failed.is_empty()
            && self.failed_tools.is_empty()
            && self.own.is_empty()
            && self.disk_error.is_none()
            && self.copy.as_ref().is_none_or(CopyReport::is_calm)
            && self.measured.is_calm()
    }
}

/// Replaces the name that a handler waits for with the process that has it.
fn resolve(runtime: &NodeRuntime, waiting: &mut WaitingProcess) {
    let Some((scope, name)) = waiting.waits_for.split_once('\n') else { return };
    let (Ok(scope), Ok(name)) = (scope.parse::<Scope>(), name.parse::<ProcessName>()) else {
        return;
    };
    if let Some((process, _)) = runtime.directory().names().first(&scope, &name) {
        waiting.waits_for = process.to_string();
    }
}

fn lost_shares(sandbox: &Sandbox, view: &MembershipView) -> impl Iterator<Item = LostShare> {
    // A failed one has ended everywhere, and says why.
    let runs = sandbox.state != SandboxState::Failed;
    // No other finding is about a node that the cluster has forgotten, or has never had.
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

/// Returns the shares that this node has given up or cannot start, and the processes of these sandboxes that have no node.
fn stopped(runtime: &NodeRuntime, sandboxes: &[Sandbox]) -> Vec<StoppedShare> {
    let me = &runtime.me().id.name;
    let given_up = runtime.shares().stopped().into_iter().map(|(sandbox, name, reason)| {
        let node = Some(me.sandbox_host().unwrap_or_else(|| me.clone()));
        let name = name.unwrap_or_else(|| sandbox.to_string());
        StoppedShare { sandbox, name, node, reason: shortened(&reason) }
    });
    let running = sandboxes.iter().filter(|sandbox| sandbox.state != SandboxState::Failed);
    let unplaced = running.filter_map(|sandbox| {
        let (name, reason) = (sandbox.name.clone(), sandbox.unplaced()?);
        Some(StoppedShare { sandbox: sandbox.id.clone(), name, node: None, reason })
    });
    given_up.chain(unplaced).take(LOST_MAX).collect()
}

fn unheard(runtime: &NodeRuntime) -> Vec<NodeName> {
    let members = runtime.members();
    let silent = members.others().iter().filter(|(_, state)| {
        let has_path = state.path.is_some_and(|path| path.up_since.elapsed() >= UNHEARD_FOR);
        // Whoever does not answer either has another problem.
        has_path && !state.is_heard() && state.status == NodeStatus::Up
    });
    silent.map(|(name, _)| name.clone()).collect()
}

/// Returns the shares of this node that nobody can use any more: their sandbox was deleted, but its processes have
/// not ended, or the owner does not answer and nobody else knows the sandbox.
fn orphans(runtime: &NodeRuntime) -> Vec<SandboxId> {
    let view = runtime.view();
    let is_lost = |owner: &NodeName| {
        let owner = view.member(owner.as_str());
        owner.is_none_or(|owner| !owner.status.is_callable())
    };
    let shares = runtime.shares().owners().into_iter().map(|(sandbox, _)| sandbox);
    let unowned =
        shares.filter(|sandbox| is_lost(sandbox.owner()) && !runtime.is_agreed_sandbox(sandbox));
    runtime.shares().lingering().into_iter().chain(unowned).take(LOST_MAX).collect()
}

//! The adapter for nodes of release 0.1. No other module of this crate knows that release, so this
//! module can be removed with the next release.
//!
//! Such a node follows the records like any other node, but differs in two ways. It creates a
//! sandbox in the opposite order: it first asks each node to start its share, and tells the voters
//! afterwards. And its reports do not distinguish a failed start from a later failure.

use std::time::Duration;

use arsenal_core::{
    context::NodeContext,
    error::OperationError,
    membership::{Cluster as _, NodeStatus},
    name::NodeName,
};
use arsenal_membership::NodeCard;
use tokio::time::Instant;

use super::{
    SandboxId, Sandboxes, ShareReport, ShareRequest, ShareStarted,
    share::{STOP_WITHIN, begin_share, stop_share},
    starting::started,
};

/// The time after which the request that creates a sandbox is over.
const CREATED_WITHIN: Duration = Duration::from_secs(35);

/// The revision of a share that has no record. Every record has a higher revision.
const UNDECIDED: u64 = 1;

/// The start of a share that the voters do not know yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Undecided {
    /// The generation of the node that has asked for the share.
    creator_generation: u64,
    since: Instant,
}

impl Undecided {
    /// Returns true while the creator may still tell the voters about the sandbox. If the creator
    /// does so after that, the share is started again from the record.
    pub(super) fn may_be_decided(self, sandboxes: &Sandboxes, id: &SandboxId) -> bool {
        let view = sandboxes.node.view();
        let runs = view.member(id.owner().as_str()).is_some_and(|creator| {
            creator.generation == self.creator_generation
                && !matches!(creator.status, NodeStatus::Down | NodeStatus::Left)
        });
        runs && self.since.elapsed() < CREATED_WITHIN
    }
}

/// Starts a share that has no record, completely or not at all.
pub(super) async fn start_undecided(
    context: &NodeContext,
    mut request: ShareRequest,
) -> Result<ShareStarted, OperationError> {
    let id = request.sandbox.clone();
    check_release(Sandboxes::of(context)?, id.owner())?;
    request.rules.revision = UNDECIDED;
    let undecided =
        Undecided { creator_generation: request.owner_generation, since: Instant::now() };
    let share = begin_share(context, request, Some(undecided)).await?;
    if let Err(error) = started(context, &share.node, &id, share.processes, UNDECIDED).await {
        drop(stop_share(context, &id, STOP_WITHIN).await);
        return Err(error);
    }
    Ok(share)
}

/// Returns the error of a process of a new share that has failed to start, if any. The report of an
/// earlier release has no such field, so its last error stands in.
pub(super) fn start_error(
    sandboxes: &Sandboxes,
    node: &NodeName,
    report: &ShareReport,
) -> Option<String> {
    let is_earlier = |node| has_card(sandboxes, node, |card| card.version.starts_with("0.1."));
    if report.missing() > 0 && [node].into_iter().chain(&report.runs_on).any(is_earlier) {
        return report.last_error.clone().or_else(|| report.gave_up.clone());
    }
    report.start_error.clone()
}

/// Checks that a node does not run the first builds of 0.1, whose sandboxes had no records.
///
/// # Errors
///
/// `conflict`, with the way to upgrade.
pub(super) fn check_release(sandboxes: &Sandboxes, node: &NodeName) -> Result<(), OperationError> {
    if !has_card(sandboxes, node, |card| !card.follows_sandboxes && card.sandbox.is_none()) {
        return Ok(());
    }
    let detail =
        format!("node `{node}` runs a release that is too old for the sandboxes of this release");
    Err(OperationError::conflict(detail)
        .suggest("upgrade that node: stop it, and start this release on its data directory"))
}

/// Returns true if another node has published its card, and the card fulfils a condition.
fn has_card(sandboxes: &Sandboxes, node: &NodeName, holds: impl Fn(&NodeCard) -> bool) -> bool {
    let members = sandboxes.node.members();
    let facts = members.others().get(node).and_then(|state| state.facts.as_ref());
    facts.is_some_and(|(facts, _)| holds(&facts.node))
}

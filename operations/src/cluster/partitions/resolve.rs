//! `POST /api/v1/cluster/partitions/resolve`

use std::{collections::BTreeSet, time::Duration};

use arsenal_cluster::{
    membership::VOTERS_MAX,
    node::NotElected,
    resolution::{Resolution, VotersRefused},
};
use arsenal_core::{
    error::{Code, Violation, ViolationPlace},
    lean::CollectInserting as _,
    prelude::*,
};
use arsenal_runtime::node::{ClusterNode, NotBegun};

/// The part of the deadline that is left for the answer.
const ANSWERED_WITHIN: Duration = Duration::from_millis(500);

/// Replaces the voter list of the cluster.
///
/// Use this operation to add or remove voters, after a split brain, or if voters are lost for good.
/// Without `confirm`, nothing changes, and the response shows what the change would do. With
/// `confirm`, the response comes once the new voters have the log, and lists the nodes that have
/// adopted the list. Run it on one side of a network partition only: this node cannot know if nodes
/// that it does not see still decide by the old list.
#[operation(
    post,
    "/api/v1/cluster/partitions/resolve",
    name = "cluster.resolve_partition",
    access = admin,
    partition = any,
    timeout = "30s",
    rehearse = rehearse
)]
pub async fn resolve_partition(
    context: NodeContext,
    /// The new voters. Decisions require a majority of them. Three or five voters are usual.
    #[param(length(min = 1, max = VOTERS_MAX), example = ["a", "b", "c"])]
    voters: Vec<NodeName>,
    /// Applies the change. Without this, the response only shows what the change would do.
    #[param(default = false)]
    confirm: bool,
    /// Applies the change only if the new list gets this version: the `after.version` of an earlier
    /// response without `confirm`.
    version: Option<u64>,
) -> Result<Resolution, OperationError> {
    let chosen = distinct(&voters)?;
    let node = ClusterNode::of(&context)?;
    if !confirm {
        return node.plan_election(&chosen).map_err(|names| refused(&names));
    }
    let time = context.time_left().saturating_sub(ANSWERED_WITHIN);
    let resolution = node.choose_voters(&chosen, version, time).await.map_err(not_begun)?;
    if resolution.is_done {
        return Ok(resolution);
    }
    let why = resolution.warnings.first().map_or("", String::as_str);
    if node.electorate().version > resolution.after.version {
        return Err(OperationError::conflict("another request has chosen other voters meanwhile")
            .suggest("`cluster.status` shows the current voters"));
    }
    let detail = format!("the voters {} cannot decide yet: {why}", NodeName::listed(&chosen));
    Err(OperationError::new(Code::DistributedTimeout, detail).suggest(
        "`cluster.status` shows the voters, and `cluster.findings` what is wrong; it is safe to repeat the request",
    ))
}

/// The dry run of [`resolve_partition`].
async fn rehearse(
    context: NodeContext,
    voters: Vec<NodeName>,
    _confirm: bool,
    _version: Option<u64>,
) -> Result<Vec<NodeName>, OperationError> {
    ClusterNode::of(&context)?
        .plan_election(&distinct(&voters)?)
        .map_err(|names| refused(&names))?;
    Ok(vec![context.node().clone()])
}

/// Returns the requested voters as a set, and refuses a list that repeats a node.
fn distinct(voters: &[NodeName]) -> Result<BTreeSet<NodeName>, OperationError> {
    let chosen: BTreeSet<NodeName> = voters.iter().cloned().collect_inserting();
    if chosen.len() < voters.len() {
        return Err(bad_voters([String::from("contains a node more than once")]));
    }
    Ok(chosen)
}

fn not_begun(why: NotBegun) -> OperationError {
    match why {
        NotBegun::NotElected(why) => not_elected(why),
        NotBegun::Obstacle(why) => OperationError::conflict(format!("nothing was changed: {why}")),
        NotBegun::Undecided(undecided) => undecided.into(),
    }
}

fn not_elected(why: NotElected) -> OperationError {
    match why {
        NotElected::Refused(names) => refused(&names),
        NotElected::DuplicateName(node) => OperationError::conflict(format!(
            "nothing was changed: two running nodes have the name `{node}`"
        ))
        .suggest(format!("stop one of the two nodes `{node}`, wait a moment, and try again")),
        NotElected::Outdated(version) => OperationError::conflict(format!(
            "nothing was changed: a new voter list would now get version {version}"
        ))
        .suggest("review the change again without `confirm`"),
    }
}

fn refused(names: &[VotersRefused]) -> OperationError {
    bad_voters(names.iter().map(ToString::to_string))
}

fn bad_voters(messages: impl IntoIterator<Item = String>) -> OperationError {
    let violation = |message| Violation::of(ViolationPlace::Body, "voters", message);
    OperationError::invalid_input(messages.into_iter().map(violation))
}

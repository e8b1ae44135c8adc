//! Replaces a lost voter: checks that the voter is lost, finds a spare node, and lets the voters
//! record the new list.
//!
//! A replacement is never a recovery, so a minority cannot make it. That is why a rule may do it
//! unattended.

mod spare;
mod standing;

use std::{collections::BTreeSet, time::Duration};

use arsenal_core::{
    context::NodeContext,
    error::{Code, OperationError},
    lean::from_json,
    membership::NodeStatus,
    name::NodeName,
};
use arsenal_membership::resolution::Way;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::{spare::Situation, standing::call_share_standing};
use crate::node::{ClusterNode, Election, NotBegun};

/// The kind of the record in which the previous release noted the steps of a replacement.
const EARLIER_STEP_KIND: &str = "replacement";

/// The name of that record.
const EARLIER_STEP_NAME: &str = "voter";

/// The time for one answer of the voters.
const DECIDED_WITHIN: Duration = Duration::from_secs(3);

/// The replacement of a voter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct VoterReplacement {
    /// The lost voter.
    pub removed: NodeName,
    /// The node that votes in place of the lost voter.
    pub added: NodeName,
    /// The voters afterwards.
    pub voters: BTreeSet<NodeName>,
}

/// Returns what [`replace_voter`] would do; `conflict` with the reason if it would refuse.
pub async fn plan_replacement(
    context: &NodeContext,
    lost: &NodeName,
    spare: Option<&NodeName>,
) -> Result<VoterReplacement, OperationError> {
    let (replacement, _election) = plan(context, lost, spare).await?;
    Ok(replacement)
}

/// Replaces a voter that is down. Once the voters have recorded the replacement, it continues even
/// if this request ends.
pub async fn replace_voter(
    context: &NodeContext,
    lost: &NodeName,
    spare: Option<&NodeName>,
) -> Result<VoterReplacement, OperationError> {
    let node = ClusterNode::of(context)?;
    let (replacement, election) = plan(context, lost, spare).await?;
    let begun = node.record(election).await.map_err(|why| match why {
        NotBegun::NotElected(_) => overtaken(),
        NotBegun::Obstacle(obstacle) => OperationError::conflict(obstacle),
        NotBegun::Undecided(undecided) => undecided.into(),
    })?;
    let version = begun.list.version;
    let time = context.time_left().saturating_sub(DECIDED_WITHIN);
    if node.finish_election(begun, time).await.is_done {
        return Ok(replacement);
    }
    if node.electorate().version > version {
        return Err(overtaken());
    }
    let voters = NodeName::listed(&replacement.voters);
    let detail = format!("the change to the voters {voters} has begun, but is not complete");
    Err(OperationError::new(Code::DistributedTimeout, detail)
        .suggest("wait: the change continues by itself"))
}

/// Finds the replacement, and the election that would carry it out. Changes nothing.
async fn plan(
    context: &NodeContext,
    lost: &NodeName,
    spare: Option<&NodeName>,
) -> Result<(VoterReplacement, Election), OperationError> {
    let node = ClusterNode::of(context)?;
    node.catch_up_with_voters(DECIDED_WITHIN).await?;
    // Read before anything else: the voters refuse the new choice if they have recorded another
    // choice since, so no later change can go unnoticed.
    let last_choice = node.directory().agreement().choice();
    let pending = last_choice.as_ref().and_then(|choice| node.pending_list(&choice.text));
    let list = node.electorate();
    let situation = Situation {
        nodes: standings(context).await?,
        pending: pending.map(|pending| pending.voters),
        earlier_step: earlier_step(node),
        list,
    };
    let replacement = situation.replacement(lost, spare).map_err(OperationError::conflict)?;
    let election = node.election(&replacement.voters, last_choice).map_err(|_gone| overtaken())?;
    if let Some(obstacle) = election.obstacle {
        return Err(OperationError::conflict(obstacle));
    }
    // Anything but a change through the log would be a recovery, or would start from another list
    // than the one that was checked.
    if election.way != Way::ByLog || election.plan.before.version != situation.list.version {
        return Err(overtaken());
    }
    Ok((replacement, election))
}

/// Asks all nodes for their standing.
///
/// # Errors
///
/// `conflict` if a voter that is not down does not answer.
async fn standings(context: &NodeContext) -> Result<spare::Standings, OperationError> {
    let view = context.membership();
    let nodes = call_share_standing(context).await?.data;
    let alive = view.members.iter().filter(|member| member.status != NodeStatus::Down);
    let mut voters =
        alive.map(|member| &member.name).filter(|name| view.quorum.expected.contains(*name));
    match voters.find(|name| !nodes.contains_key(*name)) {
        Some(silent) => Err(OperationError::conflict(format!(
            "the voter `{silent}` is not down, but does not answer or runs an earlier release"
        ))),
        None => Ok(nodes),
    }
}

/// Returns the step that a replacement by the previous release has left behind, if any.
fn earlier_step(node: &ClusterNode) -> Option<spare::EarlierStep> {
    from_json(&node.base.settings().get(EARLIER_STEP_KIND, EARLIER_STEP_NAME)?).ok()
}

/// Returns the error for a replacement that lost the race against another change of the voters.
fn overtaken() -> OperationError {
    OperationError::conflict("another request has changed the voters in the meantime")
        .suggest("`cluster.status` shows the current voters")
}

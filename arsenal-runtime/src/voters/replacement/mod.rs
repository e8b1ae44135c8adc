//! Replaces a lost voter in two steps of one node each, so that the majorities of neighbouring lists overlap.
//!
//! The voter list travels by gossip, which orders nothing. So the voters record each step before it is published: a
//! minority cannot take it, and whoever goes on after an interruption comes to the same lists.

mod standing;
mod steps;

use std::{collections::BTreeSet, time::Duration};

use arsenal_access::settings::Change;
use arsenal_core::{
    context::NodeContext,
    error::{Code, OperationError},
    lean::from_json,
    membership::NodeStatus,
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::sleep;

use self::{
    standing::call_share_standing,
    steps::{Situation, Step},
};
use crate::node::ClusterNode;

/// The kind and the name of the record with the last step.
const RECORD: (&str, &str) = ("replacement", "voter");

/// The time for one answer of the voters.
const DECIDED_WITHIN: Duration = Duration::from_secs(3);

/// The interval at which the nodes are asked if they have followed a step.
const ASK_EVERY: Duration = Duration::from_millis(200);

/// The replacement of a voter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct VoterReplacement {
    /// The lost voter.
    pub removed: NodeName,
    /// The node that votes in its place.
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
    Ok(result(first_step(context, lost, spare).await?.1))
}

/// Replaces a voter that is down. After an error, a second call goes on where this one has ended.
pub async fn replace_voter(
    context: &NodeContext,
    lost: &NodeName,
    spare: Option<&NodeName>,
) -> Result<VoterReplacement, OperationError> {
    let (recorded, mut step) = first_step(context, lost, spare).await?;
    take(context, recorded.as_ref(), &step).await?;
    if !step.is_last {
        let last = once_followed(context, &step, |now| now.next(lost, None)).await?;
        take(context, Some(&step), &last).await?;
        step = last;
    }
    once_followed(context, &step, |now| now.check_in_step(lost)).await?;
    Ok(result(step))
}

fn result(Step { mut voters, lost, spare, .. }: Step) -> VoterReplacement {
    voters.remove(&lost);
    VoterReplacement { removed: lost, added: spare, voters }
}

/// Returns the recorded step, and the one that follows it.
async fn first_step(
    context: &NodeContext,
    lost: &NodeName,
    spare: Option<&NodeName>,
) -> Result<(Option<Step>, Step), OperationError> {
    ClusterNode::of(context)?.catch_up_with_voters(DECIDED_WITHIN).await?;
    let now = situation(context).await?;
    let step = now.check_lost(lost).and_then(|()| now.next(lost, spare));
    Ok((now.recorded, step.map_err(OperationError::conflict)?))
}

async fn situation(context: &NodeContext) -> Result<Situation, OperationError> {
    let (node, view) = (ClusterNode::of(context)?, context.membership());
    let nodes = call_share_standing(context).await?.data;
    let alive = view.members.iter().filter(|it| it.status != NodeStatus::Down).map(|it| &it.name);
    if let Some(silent) =
        alive.filter(|it| view.quorum.expected.contains(*it)).find(|it| !nodes.contains_key(*it))
    {
        return Err(OperationError::conflict(format!(
            "the voter `{silent}` is not down, but does not answer or runs an earlier release"
        )));
    }
    let recorded = node.base.settings().get(RECORD.0, RECORD.1).and_then(|it| from_json(&it).ok());
    Ok(Situation { list: node.electorate(), recorded, nodes })
}

/// Records a step, and publishes it.
async fn take(
    context: &NodeContext,
    recorded: Option<&Step>,
    step: &Step,
) -> Result<(), OperationError> {
    let node = ClusterNode::of(context)?;
    let text = |step| serde_json::to_string(step).expect("it has only text keys");
    let change =
        Change::set(RECORD.0, RECORD.1, Some(text(step))).only_if(recorded.map(text).as_deref());
    if !node.base.settings().change(change, DECIDED_WITHIN).await? {
        return Err(overtaken());
    }
    let elected = node.elect(step.voters.clone(), Some(step.version), DECIDED_WITHIN).await;
    elected.map(drop).map_err(|_not_elected| overtaken())
}

/// Waits until the nodes have followed a step, as `check` judges it.
async fn once_followed<T>(
    context: &NodeContext,
    step: &Step,
    check: impl Fn(&Situation) -> Result<T, String>,
) -> Result<T, OperationError> {
    loop {
        let checked = match situation(context).await {
            Ok(now) if now.list.version != step.version || now.list.voters != step.voters => {
                return Err(overtaken());
            }
            Ok(now) => check(&now),
            Err(error) => Err(error.detail().to_owned()),
        };
        match checked {
            Ok(found) => return Ok(found),
            Err(why) if context.time_left() < DECIDED_WITHIN => {
                let detail =
                    format!("the voters are now {}, but {why}", NodeName::listed(&step.voters));
                let next = if step.is_last {
                    "they follow by themselves"
                } else {
                    "repeat the request to finish"
                };
                return Err(OperationError::new(Code::DistributedTimeout, detail).suggest(next));
            }
            Err(_) => sleep(ASK_EVERY).await,
        }
    }
}

fn overtaken() -> OperationError {
    OperationError::conflict("another request has changed the voters meanwhile")
        .suggest("`cluster.status` shows them")
}

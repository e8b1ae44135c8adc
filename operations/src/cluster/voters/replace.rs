//! `POST /api/v1/cluster/nodes/{node}/replace-voter`

use arsenal_core::prelude::*;
use arsenal_runtime::voters::{VoterReplacement, plan_replacement, replace_voter};

/// Replaces a lost voter with a spare node.
///
/// The spare catches up first, and then becomes a voter in a single change. The replacement needs a
/// majority of the voters, and every node that answers must see the voter as down or left. The dry
/// run shows the spare. If the request is interrupted, repeat it.
#[operation(
    post,
    "/api/v1/cluster/nodes/{node}/replace-voter",
    name = "voter.replace",
    access = admin,
    timeout = "60s",
    rehearse = rehearse
)]
pub async fn replace(
    context: NodeContext,
    /// The lost voter.
    node: NodeName,
    /// The node that takes the place of the lost voter. By default, a node that has run for a
    /// minute, in the zone with the fewest voters.
    spare: Option<NodeName>,
) -> Result<VoterReplacement, OperationError> {
    replace_voter(&context, &node, spare.as_ref()).await
}

/// The dry run: shows the replacement, and returns the spare.
async fn rehearse(
    context: NodeContext,
    node: NodeName,
    spare: Option<NodeName>,
) -> Result<Vec<NodeName>, OperationError> {
    let plan = plan_replacement(&context, &node, spare.as_ref()).await?;
    context.preview(&plan);
    Ok(vec![plan.added])
}

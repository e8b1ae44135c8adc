//! Ends faults, also on nodes that only other nodes can reach.

use std::collections::BTreeSet;

use arsenal_core::{
    answer::Shortfall,
    context::NodeContext,
    error::OperationError,
    lean::CollectInserting as _,
    membership::{Member, NodeStatus},
    name::NodeName,
};
use futures_util::future::join_all;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    Fault,
    model::merged,
    operations::{
        list::call_list_faults,
        shares::{call_end_shares, call_relay_end},
    },
};

/// The maximum number of relays that are tried to reach a node that is unreachable from here.
const RELAYS_MAX: usize = 3;

/// The result of ending faults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HealedLinks {
    /// The faults that were ended.
    pub ended: Vec<Fault>,
    /// The nodes that could not be reached. Their links stay cut until the fault ends by itself.
    #[schemars(transform = Shortfall::Unanswered)]
    pub unreached: Vec<NodeName>,
}

/// Heals the link between two nodes, or ends all faults of the cluster.
///
/// A node behind a cut is asked first, through another node that reaches it. If there is no such
/// node, the near end of the link stays cut, too: a link that works in only one direction would
/// come up and fail again and again.
///
/// # Errors
///
/// The errors of asking the local node.
pub async fn end_faults(
    context: &NodeContext,
    between: Option<[&NodeName; 2]>,
) -> Result<HealedLinks, OperationError> {
    let listed = call_list_faults(context).await?;
    let failed: BTreeSet<NodeName> =
        listed.failures.into_iter().map(|one| one.node).collect_inserting();
    let ends: BTreeSet<NodeName> =
        listed.data.faults.into_iter().flat_map(|fault| fault.between).collect_inserting();
    let view = context.membership();
    let others = view.members.iter().filter(|member| member.name != *context.node());
    let (silent, answered): (Vec<_>, Vec<_>) =
        others.partition(|member| failed.contains(&member.name));
    let relays: Vec<&NodeName> =
        answered.into_iter().take(RELAYS_MAX).map(|member| &member.name).collect();
    let may_live =
        |member: &&Member| member.status != NodeStatus::Down || ends.contains(&member.name);
    let is_meant = |member: &&Member| between.is_none_or(|ends| ends.contains(&&member.name));
    let relayed = silent.into_iter().filter(may_live).filter(is_meant).map(|member| {
        let peer = between.map(|[one, other]| if member.name == *one { other } else { one });
        end_through(context, &member.name, peer, &relays)
    });
    let mut ended = Vec::new();
    let mut unreached = Vec::new();
    for outcome in join_all(relayed).await {
        match outcome {
            Ok(faults) => ended.extend(faults),
            Err(node) => unreached.push(node),
        }
    }
    let Some([one, other]) = between else {
        let near = call_end_shares(context, None, None, Some(unreached.clone())).await?;
        ended.extend(near.data);
        return Ok(HealedLinks { ended: merged(ended), unreached });
    };
    for (node, peer) in [(one, other), (other, one)] {
        let node = Some(node.clone());
        let peer = Some(peer.clone());
        // A node that is unreachable from here was asked through a relay, or is in `unreached`.
        let near = call_end_shares(context, node, peer, Some(unreached.clone())).await;
        ended.extend(near.into_iter().flat_map(|near| near.data));
    }
    Ok(HealedLinks { ended: merged(ended), unreached })
}

/// Asks the relays, one after the other, to end the faults of a node. Returns the name of the node
/// if no relay reaches it.
async fn end_through(
    context: &NodeContext,
    node: &NodeName,
    peer: Option<&NodeName>,
    relays: &[&NodeName],
) -> Result<Vec<Fault>, NodeName> {
    for relay in relays {
        if let Ok(ended) =
            call_relay_end(context, (*relay).clone(), node.clone(), peer.cloned()).await
        {
            return Ok(ended);
        }
    }
    Err(node.clone())
}

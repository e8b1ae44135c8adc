//! Finds out which states would not survive the moves that `what-if` plans.

use std::collections::BTreeSet;

use arsenal_actors::{process::ProcessName, recording::Record, specs::ENCODED_BYTES_MAX};
use arsenal_core::{frozen, lean::CollectInserting as _, prelude::*};
use arsenal_runtime::{node::entities_scope, process::StateSizes};
use futures_util::future::join_all;

use super::Supervisor;

/// Maximum number of states that one node names as too large.
const NAMED_MAX: usize = 100;

/// The successors of released types.
#[doc(hidden)]
pub mod open {
    use arsenal_actors::process::ProcessName;
    use arsenal_core::{answer::columns, name::NodeName};
    use schemars::JsonSchema;
    use serde::{Deserialize, Serialize};

    /// A child that would move.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
    #[schemars(transform = columns(["name", "from", "to", "obstacle"]))]
    #[non_exhaustive]
    pub struct PlannedMove {
        /// The child.
        pub name: ProcessName,
        /// The node that the child is on; absent if it does not run.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub from: Option<NodeName>,
        /// The node that the child would move to; absent if no other node fits, so that it would
        /// not run.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub to: Option<NodeName>,
        /// The reason why the child's state would be lost in the move, or why that is not known.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub obstacle: Option<String>,
    }
}

frozen! {
    /// A child that would move.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct PlannedMove for open::PlannedMove {
        /// The child.
        pub name: ProcessName,
        /// The node that the child is on; absent if it does not run.
        pub from: Option<NodeName>,
        /// The node that the child would move to; absent if no other node fits, so that it would
        /// not run.
        pub to: Option<NodeName>,
    } later { obstacle }
}

impl Supervisor {
    /// Returns the planned moves with their obstacles. Of the entities on nodes that would stop, it adds those that cannot move.
    pub async fn foreseen_moves(
        &self,
        context: &NodeContext,
        without: &[NodeName],
    ) -> Vec<open::PlannedMove> {
        let mut moves: Vec<open::PlannedMove> = frozen::each(self.planned_moves(without));
        let sources: BTreeSet<NodeName> = moves
            .iter()
            .filter_map(|planned| planned.from.as_ref())
            .chain(without)
            .cloned()
            .collect_inserting();
        let answers =
            join_all(sources.iter().map(|node| call_share_sizes(context, node.clone()))).await;
        for (node, answer) in sources.iter().zip(answers) {
            match answer {
                Ok(sizes) => self.add_obstacles(&mut moves, &sizes, without.contains(node)),
                Err(error) => {
                    for planned in
                        moves.iter_mut().filter(|planned| planned.from.as_ref() == Some(node))
                    {
                        planned.obstacle =
                            Some(format!("its state was not measured: {}", error.detail()));
                    }
                }
            }
        }
        moves
    }

    fn add_obstacles(
        &self,
        moves: &mut Vec<open::PlannedMove>,
        sizes: &StateSizes,
        node_stops: bool,
    ) {
        for size in
            sizes.processes.iter().filter(|size| size.state_bytes > ENCODED_BYTES_MAX as u64)
        {
            let Some(Ok(name)) = size.name.as_deref().map(str::parse::<ProcessName>) else {
                continue;
            };
            let obstacle = Some(format!(
                "its state has {} bytes as JSON, but at most {ENCODED_BYTES_MAX} can move",
                size.state_bytes
            ));
            if let Some(planned) = moves.iter_mut().find(|planned| planned.name == name) {
                planned.obstacle = obstacle;
            } else if node_stops
                && self.node.directory().names().first(entities_scope(), &name).is_some()
            {
                moves.push(open::PlannedMove {
                    name,
                    from: Some(size.pid.node.clone()),
                    to: None,
                    obstacle,
                });
            }
        }
    }
}

/// Measures the states that would be sent in a move.
#[operation(
    get,
    "/api/v1/supervisor/size-shares/{node}",
    name = "supervisor.share_sizes",
    target = node(node),
    timeout = "4s",
    concurrency = 4,
    internal,
    call,
)]
async fn share_sizes(
    context: NodeContext,
    /// The node.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
) -> Result<StateSizes, OperationError> {
    let is_sent = Box::new(|record: &Record| record.name().is_some() && !record.is_durable());
    Supervisor::of(&context)?.node.state_sizes(is_sent, NAMED_MAX).await
}

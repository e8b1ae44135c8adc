//! `GET /api/v1/supervisor/entities`

use arsenal_core::{lean::SharedSort as _, prelude::*};
use arsenal_supervisor::{EntitiesOfNode, Supervisor};

/// Counts the entities of each blueprint on each node.
///
/// `process.list` with a `name` such as `cart/*` lists the individual entities.
#[operation(get, "/api/v1/supervisor/entities", tag = "supervisor", target = all_nodes, gather = by_blueprint)]
async fn list_entities(context: NodeContext) -> Result<Vec<EntitiesOfNode>, OperationError> {
    Ok(Supervisor::of(&context)?.entities())
}

fn by_blueprint(answers: Vec<NodeAnswer<Vec<EntitiesOfNode>>>) -> Vec<EntitiesOfNode> {
    let mut rows: Vec<_> = answers.into_iter().flat_map(|node| node.answer).collect();
    rows.shared_sort_by(|one, other| {
        (&one.blueprint, &one.node).cmp(&(&other.blueprint, &other.node))
    });
    rows
}

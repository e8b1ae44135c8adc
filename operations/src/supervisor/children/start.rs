//! `POST /api/v1/supervisor/children`

use std::collections::BTreeSet;

pub use arsenal_cluster::supervisor::NewChild;
use arsenal_cluster::{
    node::RuntimeExt as _,
    supervisor::{ChildRow, DesiredChild, Placement, Strategy, check_child_size, new_child_name},
};
use arsenal_core::{address::address, lean::CollectInserting as _, prelude::*};

use super::has_child;

/// Starts a child: an actor that the cluster keeps running.
///
/// If the child's node is lost, another node takes over. The response says on which node the child
/// runs. Without a majority of the voters, only `eventual` children can be started: the node stores
/// such a child, answers with `is_unconfirmed`, and hands it to the voters later. A child survives
/// a restart of all nodes if they have data directories.
#[operation(
    post,
    "/api/v1/supervisor/children",
    tag = "supervisor",
    partition = any,
    status = 201,
    timeout = "10s",
    rehearse = rehearse_start,
    idempotent
)]
pub async fn start_child(
    context: NodeContext,
    /// The child to start.
    #[param(flatten)]
    child: NewChild,
) -> Result<ChildRow, OperationError> {
    let runtime = context.runtime()?;
    runtime.check_blueprint(&child.blueprint, &child.arguments)?;
    runtime.check_placement(&child.placement)?;
    let name = match &child.name {
        Some(name) => name.clone(),
        None => new_child_name(&child.blueprint)?,
    };
    runtime.check_child_name(&name)?;
    let desired = desired(child, runtime.clock().now());
    runtime.start_child(name.clone(), desired, context.time_left() / 2).await?;
    runtime.started_child(&name, context.time_left() / 2).await
}

async fn rehearse_start(
    context: NodeContext,
    child: NewChild,
) -> Result<Vec<NodeName>, OperationError> {
    let runtime = context.runtime()?;
    runtime.check_blueprint(&child.blueprint, &child.arguments)?;
    runtime.check_placement(&child.placement)?;
    let name = match &child.name {
        Some(name) => name.clone(),
        None => new_child_name(&child.blueprint)?,
    };
    runtime.check_child_name(&name)?;
    let desired = desired(child, runtime.clock().now());
    check_child_size(&desired)?;
    if has_child(&context, &name)? {
        let error = OperationError::conflict(format!("there is another child `{name}`"));
        let request = address("DELETE /api/v1/supervisor/children/{}", &[&name]);
        return Err(error.suggest(format!(
            "choose another name, or delete that child with `supervisor.terminate_child`: {request}"
        )));
    }
    Ok(runtime.node_for_child(&name, &desired).into_iter().collect())
}

fn desired(child: NewChild, created_at: String) -> DesiredChild {
    DesiredChild {
        blueprint: child.blueprint,
        arguments: child.arguments,
        class: child.class,
        restart: child.restart,
        placement: Placement {
            strategy: Strategy(child.placement),
            nodes: child.nodes.into_iter().flatten().collect_inserting::<BTreeSet<_>>(),
            labels: child.labels,
        },
        preferred_node: None,
        max_restarts: child.max_restarts,
        max_seconds: child.max_seconds,
        shutdown_ms: child.shutdown_ms,
        restart_requests: 0,
        created_at,
    }
}

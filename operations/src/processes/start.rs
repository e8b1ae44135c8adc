//! `POST /api/v1/processes`

#[cfg(feature = "supervisor")]
use arsenal_cluster::node::RuntimeExt as _;
use arsenal_cluster::process::{ProcessAddress, ProcessStart, StartRequest};
use arsenal_core::prelude::*;

use crate::cluster::nodes::{
    process_plans::call_plan_process_on, processes::call_start_process_on,
};

/// Starts an actor from a blueprint.
///
/// The actor runs on `node`. If that is absent, it runs on the node of its supervisor, or else on
/// the node that receives the request. If `supervisor` is absent, the root supervisor of the node
/// supervises it. `blueprint.list` lists the available blueprints. For an actor that must survive
/// the loss of its node, use `supervisor.start_child`.
///
/// A dry run returns the node. The dry run fails if the start would be refused, but it cannot
/// foresee an error in the actor's own startup code.
#[operation(
    post,
    "/api/v1/processes",
    tag = "process",
    status = 201,
    timeout = "30s",
    rehearse = rehearse_start,
    idempotent
)]
pub async fn start_process(
    context: NodeContext,
    /// The actor to start.
    #[param(flatten)]
    process: StartRequest,
    /// The node that runs the actor.
    node: Option<NodeName>,
) -> Result<ProcessStart, OperationError> {
    #[cfg(feature = "supervisor")]
    if let Some(name) = &process.name {
        context.runtime()?.check_process_name(name)?;
    }
    let node = place(&context, node, process.supervisor.as_ref()).await?;
    call_start_process_on(&context, node, process).await
}

async fn rehearse_start(
    context: NodeContext,
    process: StartRequest,
    node: Option<NodeName>,
) -> Result<Vec<NodeName>, OperationError> {
    #[cfg(feature = "supervisor")]
    if let Some(name) = &process.name {
        context.runtime()?.check_process_name(name)?;
    }
    let node = place(&context, node, process.supervisor.as_ref()).await?;
    call_plan_process_on(&context, node.clone(), process).await?;
    Ok(vec![node])
}

/// Selects the node that runs the process.
async fn place(
    context: &NodeContext,
    node: Option<NodeName>,
    supervisor: Option<&ProcessAddress>,
) -> Result<NodeName, OperationError> {
    match (node, supervisor) {
        (Some(node), _) => Ok(node),
        (None, Some(supervisor)) => context.owner_of(supervisor.to_string()).await,
        (None, None) => Ok(context.node().clone()),
    }
}

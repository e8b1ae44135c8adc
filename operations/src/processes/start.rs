//! `POST /api/v1/processes`

#[cfg(feature = "supervisor")]
use arsenal_cluster::node::RuntimeExt as _;
use arsenal_cluster::process::{ProcessAddress, ProcessStart, StartRequest};
use arsenal_core::prelude::*;

use crate::cluster::nodes::{
    process_plans::call_plan_process_on, processes::call_start_process_on,
};

/// Starts a process from a blueprint.
///
/// The process runs on `node`. If that is absent, it runs on the node of its supervisor, or else on
/// the node that receives the request. If `supervisor` is absent, the root supervisor of the node
/// supervises it. `blueprint.list` lists the available blueprints. A process that is to outlive its
/// node is a child of the cluster: `supervisor.start_child`.
///
/// A dry run returns the node. It is refused if the start would be refused, as far as that is known
/// before the actor's own start.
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
    /// The process to start.
    #[param(flatten)]
    process: StartRequest,
    /// The node that runs the process.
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

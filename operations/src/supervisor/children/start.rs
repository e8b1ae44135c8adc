//! `POST /api/v1/supervisor/children`

use std::collections::{BTreeMap, BTreeSet};

use arsenal_cluster::{
    node::RuntimeExt as _,
    process::ProcessName,
    supervisor::{
        ChildClass, ChildRow, DesiredChild, MAX_RESTARTS_DEFAULT, MAX_SECONDS_DEFAULT, Placement,
        RestartPolicy, SHUTDOWN_MS_DEFAULT, Strategy, check_child_size, new_child_name,
    },
};
use arsenal_core::prelude::*;
use serde::Serialize;
use serde_json::{Map, Value};

/// A child to start.
#[derive(Clone, Debug, Serialize, Parameters)]
pub struct NewChild {
    /// The name of the child and of its process; a new one if absent.
    pub name: Option<ProcessName>,
    /// The name of the blueprint.
    #[param(values = "blueprint.list")]
    pub blueprint: String,
    /// The arguments of the blueprint. `blueprint.inspect` shows their schema.
    #[param(default = Map::new())]
    pub arguments: Map<String, Value>,
    /// How many processes may run during a network partition: one on each side, or one at any moment.
    #[param(default = ChildClass::Eventual)]
    pub class: ChildClass,
    /// When the child is started again.
    #[param(default = RestartPolicy::Permanent)]
    pub restart: RestartPolicy,
    /// The rule that chooses its node: `uniform`, `least_loaded`, or one of the program.
    #[param(default = "uniform")]
    pub placement: String,
    /// The nodes that it may run on; all if absent.
    #[param(length(min = 1, max = 1000))]
    pub nodes: Option<Vec<NodeName>>,
    /// The labels that its node must have. The label `zone` is the zone of a node.
    #[param(default = BTreeMap::new())]
    pub labels: BTreeMap<String, String>,
    /// Number of restarts within `max_seconds` after which it is given up.
    #[param(range(min = 0, max = 1_000_000), default = MAX_RESTARTS_DEFAULT)]
    pub max_restarts: u32,
    /// The period in which restarts are counted, in seconds.
    #[param(range(min = 1, max = 86_400), default = MAX_SECONDS_DEFAULT)]
    pub max_seconds: u32,
    /// Time in ms for its process to stop before it is killed.
    #[param(range(min = 0, max = 60_000), default = SHUTDOWN_MS_DEFAULT)]
    pub shutdown_ms: u32,
}

/// Starts a child that the cluster keeps running: if its node is lost, another one takes over.
///
/// The response says on which node it runs. Without a majority of the voters, only `eventual` children can be
/// started: the node stores such a child, answers with `is_unconfirmed`, and hands it to the voters later. A child
/// outlives a restart of all nodes if they have data folders.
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
            nodes: child.nodes.into_iter().flatten().collect::<BTreeSet<_>>(),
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

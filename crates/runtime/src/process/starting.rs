//! Starts a process from a blueprint on this node.

use arsenal_actors::process::{ChildSpec, NameTaken};
use arsenal_core::{
    Parameters,
    context::NodeContext,
    error::{OperationError, Violation, ViolationPlace},
    process::{ProcessAddress, ProcessId, ProcessName},
};
use ractor::{ActorCell, ActorStatus};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::node::{ClusterNode, SpawnError};

/// A request to start an actor: the parameters of `process.start`, except for the node.
#[derive(Clone, Debug, Serialize, Parameters)]
pub struct StartRequest {
    /// The name of the blueprint.
    #[param(values = "blueprint.list")]
    pub blueprint: String,
    /// The arguments of the blueprint. `blueprint.inspect` shows their schema.
    #[param(default = Map::new())]
    pub arguments: Map<String, Value>,
    /// The name of the actor on its node. If the name itself ends in `@` and the name of a node,
    /// its address always includes its own node: `x@b` on node c is `x@b@c`.
    pub name: Option<ProcessName>,
    /// The supervisor of the actor, given by id, name or `name@node`.
    pub supervisor: Option<ProcessAddress>,
}

/// An actor that was started.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProcessStart {
    /// The id of the actor.
    pub pid: ProcessId,
    /// The name of the actor, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The blueprint that the actor was started from.
    pub blueprint: String,
    /// The supervisor of the actor.
    pub supervisor: ProcessId,
}

/// An actor as it would be started.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProcessPlan {
    /// The name of the actor, if it would have one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The blueprint that the actor would be started from.
    pub blueprint: String,
    /// The supervisor that the actor would have.
    pub supervisor: ProcessId,
}

/// Starts a process on this node.
///
/// # Errors
///
/// `invalid_input` for an unknown blueprint or invalid arguments; `not_found` for an unknown
/// supervisor; `forbidden` if the supervisor is protected; `conflict` if the name is taken or the
/// start failed.
pub async fn start(
    context: &NodeContext,
    request: StartRequest,
) -> Result<ProcessStart, OperationError> {
    let runtime = ClusterNode::of(context)?;
    let (recipe, supervisor) = prepare(runtime, &request)?;
    start_under(runtime, &supervisor, request.name, recipe).await
}

/// Returns the process that would be started on this node, without starting it.
///
/// # Errors
///
/// As [`start`], except for errors of the actor's own start.
pub fn plan_start(
    context: &NodeContext,
    request: &StartRequest,
) -> Result<ProcessPlan, OperationError> {
    let runtime = ClusterNode::of(context)?;
    let (recipe, supervisor) = prepare(runtime, request)?;
    Ok(ProcessPlan {
        name: request.name.as_ref().map(ToString::to_string),
        blueprint: recipe.blueprint.name.to_owned(),
        supervisor: runtime.processes().id(supervisor.get_id().pid()),
    })
}

/// Makes all checks that are possible before the start.
fn prepare(
    runtime: &ClusterNode,
    request: &StartRequest,
) -> Result<(ChildSpec, ActorCell), OperationError> {
    let recipe = check_arguments(runtime, &request.blueprint, &request.arguments)?;
    request.name.iter().try_for_each(|name| runtime.check_new_name(name))?;
    let processes = runtime.processes();
    let supervisor = match &request.supervisor {
        Some(address) => processes.find_free(address)?,
        None => runtime.root().ok_or_else(OperationError::internal)?.clone(),
    };
    if supervisor.get_status() >= ActorStatus::Draining {
        return Err(SpawnError::SupervisorEnded.into());
    }
    // A name that the program registered in ractor counts as taken, too: the address would refer to
    // both processes.
    let is_taken = |name: &&ProcessName| !processes.find_named(name).is_empty();
    if let Some(name) = request.name.as_ref().filter(is_taken) {
        return Err(SpawnError::NameTaken(NameTaken(name.clone())).into());
    }
    Ok((recipe, supervisor))
}

/// Starts a process under a supervisor of this node, and stores its child spec.
pub(crate) async fn start_under(
    runtime: &std::sync::Arc<ClusterNode>,
    supervisor: &ActorCell,
    name: Option<ProcessName>,
    recipe: ChildSpec,
) -> Result<ProcessStart, OperationError> {
    let child = runtime.describe(recipe.blueprint, &recipe.arguments)?;
    let blueprint = recipe.blueprint.name.to_owned();
    let pid = runtime.spawn_under(supervisor, name.clone(), child).await?;
    runtime.processes().set_recipe(pid.local, recipe);
    Ok(ProcessStart {
        name: name.map(|name| name.to_string()),
        blueprint,
        supervisor: runtime.processes().id(supervisor.get_id().pid()),
        pid,
    })
}

/// Finds the blueprint of a request and checks its arguments.
pub fn check_arguments(
    runtime: &ClusterNode,
    blueprint: &str,
    arguments: &Map<String, Value>,
) -> Result<ChildSpec, OperationError> {
    let name = blueprint;
    let Some(blueprint) = runtime.blueprints().get(name) else {
        let known: Vec<&str> = runtime.blueprints().iter().map(|spec| spec.name).collect();
        let message = runtime.blueprints().unknown(name);
        let error = OperationError::invalid_input([Violation::of_body("blueprint", message)]);
        return Err(error.suggest(format!("the blueprints are {}", known.join(", "))));
    };
    let arguments =
        serde_json::to_vec(arguments).map_err(|error| OperationError::internal().because(error))?;
    (blueprint.check)(&arguments).map_err(|invalid| {
        OperationError::invalid_input(invalid.violations().iter().map(|violation| Violation {
            place: ViolationPlace::Body,
            name: String::from("arguments"),
            pointer: format!("/arguments{}", violation.pointer),
            message: violation.message.clone(),
        }))
    })?;
    Ok(ChildSpec { blueprint, arguments: arguments.into() })
}

//! `POST /api/v1/processes/{pid}/names`

use arsenal_cluster::{
    directory::{Scope, names::NameClass},
    node::{NameRequest, RuntimeExt as _},
    process::{AnyJson, ProcessAddress, ProcessName},
};
use arsenal_core::prelude::*;
use arsenal_runtime::node::ClusterNode;

use super::list::RegisteredName;

/// Registers an additional, cluster-wide name for a running actor.
///
/// An `eventual` name works on both sides of a network partition; if both have an actor with the
/// name, the younger actor is stopped when the partition ends. A `strict` name has one actor at any
/// moment: the voters assign the name, and the actor is stopped when its node loses contact with
/// them. The name is released when its actor ends.
#[operation(
    post,
    "/api/v1/processes/{pid}/names",
    tag = "registry",
    target = owner(pid),
    partition = any,
    status = 201
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn register(
    context: NodeContext,
    /// The id or name of the actor.
    pid: ProcessAddress,
    /// The new name.
    name: ProcessName,
    /// The class of the name, which says how its uniqueness is enforced.
    #[param(default = NameClass::Eventual)]
    class: NameClass,
    /// A value that every node can read together with the name.
    value: Option<AnyJson>,
    /// The scope (namespace) of the name.
    scope: Option<Scope>,
) -> Result<RegisteredName, OperationError> {
    let runtime = context.runtime()?;
    let cell = runtime.processes().find_free(&pid)?;
    let scope = scope.unwrap_or_default();
    // Only the names of the default scope are addresses.
    if scope == Scope::default() {
        ClusterNode::of(&context)?.check_new_name(&name)?;
    }
    let value = value.map(|value| value.0.get().into());
    let request = NameRequest { scope, name, class, value };
    let entry = runtime.register_name(&cell, request, context.time_left()).await?;
    Ok(entry.into())
}

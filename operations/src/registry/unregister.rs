//! `DELETE /api/v1/registry/{name}`

use arsenal_cluster::{directory::Scope, process::ProcessName};
use arsenal_core::prelude::*;

use super::{
    change::{NameChange, Request, at_holder, rehearse_at_holder},
    list::RegisteredName,
};

/// Removes a registered name from its actor.
///
/// The actor keeps running. A name that the actor got when it was started cannot be removed.
#[operation(
    delete,
    "/api/v1/registry/{name}",
    tag = "registry",
    partition = any,
    idempotent,
    rehearse = rehearse
)]
pub async fn unregister(
    context: NodeContext,
    /// The name to remove.
    name: ProcessName,
    /// The scope (namespace) of the name.
    scope: Option<Scope>,
) -> Result<RegisteredName, OperationError> {
    let scope = scope.unwrap_or_default();
    at_holder(&context, Request { scope, name, change: NameChange::Unregister }).await
}

/// The dry run of [`unregister`].
async fn rehearse(
    context: NodeContext,
    name: ProcessName,
    scope: Option<Scope>,
) -> Result<Vec<NodeName>, OperationError> {
    let scope = scope.unwrap_or_default();
    rehearse_at_holder(&context, &Request { scope, name, change: NameChange::Unregister })
}

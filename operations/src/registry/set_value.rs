//! `PUT /api/v1/registry/{name}/value`

use arsenal_cluster::{
    directory::Scope,
    process::{AnyJson, ProcessName},
};
use arsenal_core::prelude::*;

use super::{
    change::{NameChange, Request, at_holder, rehearse_at_holder},
    list::RegisteredName,
};

/// Sets the value that is stored with a registered name.
///
/// Every node can read the value together with the name.
#[operation(
    put,
    "/api/v1/registry/{name}/value",
    tag = "registry",
    partition = any,
    idempotent,
    rehearse = rehearse
)]
pub async fn set_value(
    context: NodeContext,
    /// The registered name.
    name: ProcessName,
    /// The value: any JSON, at most 16 KiB.
    value: AnyJson,
    /// The scope (namespace) of the name.
    scope: Option<Scope>,
) -> Result<RegisteredName, OperationError> {
    let scope = scope.unwrap_or_default();
    at_holder(&context, Request { scope, name, change: NameChange::SetValue(value) }).await
}

/// The dry run of [`set_value`].
async fn rehearse(
    context: NodeContext,
    name: ProcessName,
    value: AnyJson,
    scope: Option<Scope>,
) -> Result<Vec<NodeName>, OperationError> {
    let scope = scope.unwrap_or_default();
    rehearse_at_holder(&context, &Request { scope, name, change: NameChange::SetValue(value) })
}

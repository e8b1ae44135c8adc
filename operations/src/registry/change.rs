//! `POST /api/v1/cluster/nodes/{node}/registered-names`: a change of a name on the node of its process, which
//! alone may write it.

use arsenal_cluster::{
    directory::{
        Scope,
        names::{NO_PROCESS, NameClass, NameEntry},
    },
    node::RuntimeExt as _,
    process::{AnyJson, ProcessName},
};
use arsenal_core::prelude::*;
use arsenal_runtime::node::is_scope_of_supervisor;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::list::RegisteredName;

/// A change of a name.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum NameChange {
    /// Removes the name from its actor.
    Unregister,
    /// Sets the value.
    SetValue(AnyJson),
}

/// A name and its change.
pub(super) struct Request {
    pub(super) scope: Scope,
    pub(super) name: ProcessName,
    pub(super) change: NameChange,
}

/// Changes a name on the node that has it.
pub(super) async fn at_holder(
    context: &NodeContext,
    Request { scope, name, change }: Request,
) -> Result<RegisteredName, OperationError> {
    let names = context.runtime()?.directory().names();
    let Some((process, _)) = names.first(&scope, &name) else {
        return Err(nobody(&name));
    };
    call_change_registry(context, process.node, scope, name, change).await
}

/// The dry run of [`at_holder`], which judges by this node's copy of the names. Returns the node of the holder.
pub(super) fn rehearse_at_holder(
    context: &NodeContext,
    request: &Request,
) -> Result<Vec<NodeName>, OperationError> {
    let Request { scope, name, change } = request;
    let names = context.runtime()?.directory().names();
    let (holder, _) = names.first(scope, name).ok_or_else(|| nobody(name))?;
    if let Some(entry) = names.find(scope, name).iter().find(|entry| entry.process == holder) {
        check_change(entry, scope, change)?;
    }
    Ok(vec![holder.node])
}

/// Refuses a change of a name that clients may not make.
fn check_change(
    entry: &NameEntry,
    scope: &Scope,
    change: &NameChange,
) -> Result<(), OperationError> {
    if entry.process.local == NO_PROCESS || is_scope_of_supervisor(scope) {
        let detail = format!("the names in the scope `{scope}` belong to the supervisor");
        return Err(OperationError::forbidden(detail));
    }
    if matches!(change, NameChange::Unregister) && entry.class == NameClass::Local {
        let detail = format!(
            "actor `{}` got this name when it was started, and keeps it until it stops",
            entry.process
        );
        return Err(OperationError::conflict(detail)
            .suggest("stop the actor, or start it without the name"));
    }
    Ok(())
}

fn nobody(name: &ProcessName) -> OperationError {
    OperationError::not_found(format!("no actor has the name `{name}`"))
}

/// Changes a registered name of an actor on one node.
///
/// Used between nodes.
#[operation(
    post,
    "/api/v1/cluster/nodes/{node}/registered-names",
    tag = "registry",
    target = node(node),
    partition = any,
    internal,
    call
)]
pub async fn change_registry(
    context: NodeContext,
    /// The node of the actor.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The scope (namespace) of the name.
    scope: Scope,
    /// The name.
    name: ProcessName,
    /// The change.
    change: NameChange,
) -> Result<RegisteredName, OperationError> {
    let runtime = context.runtime()?;
    let names = runtime.directory().names();
    let own = |entry: &NameEntry| entry.process.node == *context.node();
    let entry = names.find(&scope, &name).into_iter().find(own).ok_or_else(|| nobody(&name))?;
    check_change(&entry, &scope, &change)?;
    match change {
        NameChange::SetValue(value) => {
            let value = Some(value.0.get().into());
            names
                .set_value(&scope, &name, value)
                .map_err(|error| OperationError::conflict(error.to_string()))?;
            let changed = names.find(&scope, &name).into_iter().find(own);
            changed.map(|entry| RegisteredName::shown(entry, runtime)).ok_or_else(|| nobody(&name))
        }
        NameChange::Unregister => {
            runtime.unregister_name(&scope, &name).await;
            Ok(RegisteredName::shown(entry, runtime))
        }
    }
}

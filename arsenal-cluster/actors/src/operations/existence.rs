//! Checks that a process exists before a cluster-wide list is filtered by it: an empty list would
//! not show that the process does not exist.

use arsenal_core::{
    context::NodeContext,
    error::OperationError,
    name::NodeName,
    process::{ProcessAddress, ProcessName},
};

use super::{failures::call_list_failures, find::call_find_processes};
use crate::process::{ProcessTable, open::ProcessFailure};

/// The number of failures to read: the search also finds longer names that contain the wanted one.
const FAILURES_READ: u32 = 20;

/// Returns an error if no process has this address. Each node of a fan-out checks this itself, so
/// that all of them return the error. Nodes that may have the process but do not answer are
/// reported by the list itself.
///
/// # Errors
///
/// `not_found` if no node has a process of this name, or the node does not belong to the cluster;
/// `gone` or `not_found` from the only node that could have the process.
pub async fn ensure_process_exists(
    context: &NodeContext,
    address: &ProcessAddress,
) -> Result<(), OperationError> {
    let table = ProcessTable::of(context)?;
    let here = context.node();
    match address {
        ProcessAddress::Name(name) => named_anywhere(context, table, name).await,
        ProcessAddress::Id(id) if id.node != *here => known_node(context, &id.node),
        ProcessAddress::NameOn(_, node) if node != here => known_node(context, node),
        ProcessAddress::Id(_) | ProcessAddress::NameOn(..) => table.locate(address).map(drop),
    }
}

/// The former name of [`ensure_process_exists`].
///
/// # Errors
///
/// The same.
#[deprecated(note = "renamed to `ensure_process_exists`")]
pub async fn refuse_nobody(
    context: &NodeContext,
    address: &ProcessAddress,
) -> Result<(), OperationError> {
    ensure_process_exists(context, address).await
}

async fn named_anywhere(
    context: &NodeContext,
    table: &ProcessTable,
    name: &ProcessName,
) -> Result<(), OperationError> {
    if !table.find_named(name).is_empty() {
        return Ok(());
    }
    let found = call_find_processes(context, name.clone()).await?;
    if found.data.is_empty() && found.failures.is_empty() {
        return Err(nobody_named(context, name).await);
    }
    Ok(())
}

fn known_node(context: &NodeContext, node: &NodeName) -> Result<(), OperationError> {
    if context.membership().member(node.as_str()).is_some() {
        return Ok(());
    }
    Err(OperationError::not_found(format!("no node `{node}` in this cluster")))
}

/// Returns the error for a name that no node has a process for. If the last process with this name
/// failed, the message includes the failure.
pub async fn nobody_named(context: &NodeContext, name: &ProcessName) -> OperationError {
    let nobody = format!("no actor is called `{name}`");
    let failures =
        call_list_failures(context, None, Some(name.to_string()), None, FAILURES_READ, None, false)
            .await;
    let rows = failures.map_or_default(|found| found.data.items);
    let last = rows.into_iter().find(|row| row.name.as_deref() == Some(name.as_str()));
    OperationError::not_found(match last {
        Some(ProcessFailure { pid, at, error, .. }) => {
            format!("{nobody}; the last one, `{pid}`, failed at {at}: {error}")
        }
        None => nobody,
    })
}

//! The requests that findings about sandboxes offer as next steps, with their arguments filled in.

use arsenal_core::{
    address::address, lean::CollectInserting as _, name::NodeName, process::SandboxId,
};
use arsenal_node::findings::NextOperation;
pub(super) use arsenal_node::findings::next::{list_processes_by, show_node};
use serde_json::json;

pub(super) fn show_sandbox(sandbox: &SandboxId) -> NextOperation {
    let path = &address("/cluster/sandboxes/{}", &[sandbox]);
    NextOperation::get("Show the sandbox", "sandbox.inspect", path)
}

/// Returns the operation that restarts the processes of a sandbox on one node, or on all.
pub(super) fn restart_sandbox(sandbox: &SandboxId, node: Option<&NodeName>) -> NextOperation {
    let path = &address("/cluster/sandboxes/{}/restart", &[sandbox]);
    let body = node.map(|node| (String::from("node"), json!(node))).into_iter().collect_inserting();
    NextOperation::new("Restart the actors", "sandbox.restart", "POST", path, Some(body))
}

pub(super) fn delete_sandbox(sandbox: &SandboxId) -> NextOperation {
    let path = &address("/cluster/sandboxes/{}", &[sandbox]);
    NextOperation::new("Delete the sandbox", "sandbox.delete", "DELETE", path, None)
}

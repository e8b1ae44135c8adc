//! The requests that findings about children offer as next steps, with their arguments filled in.

use arsenal_core::address::address;
use arsenal_node::findings::NextOperation;

pub(super) fn show_child(name: &str) -> NextOperation {
    let path = &address("/supervisor/children/{}", &[&name]);
    NextOperation::get("Show the child", "supervisor.inspect_child", path)
}

pub(super) fn restart_child(name: &str) -> NextOperation {
    let path = &address("/supervisor/children/{}/restart", &[&name]);
    NextOperation::new("Restart the child", "supervisor.restart_child", "POST", path, None)
}

pub(super) fn list_messages(actor_type: &str) -> NextOperation {
    let path = &address("/cluster/messages?type={}", &[&actor_type]);
    NextOperation::get("Show their messages", "process.messages", path)
}

pub(super) fn rebalance() -> NextOperation {
    let path = "/supervisor/rebalance";
    NextOperation::new("Move children to their nodes", "supervisor.rebalance", "POST", path, None)
}

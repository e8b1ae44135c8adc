//! Operations that show more or help, with their arguments filled in.

use arsenal_node::findings::{NextOperation, next::encoded};

pub(super) fn show_child(name: &str) -> NextOperation {
    let path = &format!("/supervisor/children/{}", encoded(name));
    NextOperation::get("Show the child", "supervisor.inspect_child", path)
}

pub(super) fn restart_child(name: &str) -> NextOperation {
    let path = &format!("/supervisor/children/{}/restart", encoded(name));
    NextOperation::new("Restart the child", "supervisor.restart_child", "POST", path, None)
}

pub(super) fn rebalance() -> NextOperation {
    let path = "/supervisor/rebalance";
    NextOperation::new("Move children to their nodes", "supervisor.rebalance", "POST", path, None)
}

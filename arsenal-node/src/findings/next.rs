//! Operations that show more or help, with their arguments filled in. A test of the operations
//! compares each with the operation that it names.

use arsenal_core::{address::address, name::NodeName};
use serde_json::{Map, Value};

use super::NextOperation;

impl NextOperation {
    #[doc(hidden)]
    pub fn new(
        label: &str,
        operation: &str,
        method: &str,
        path: &str,
        body: Option<Map<String, Value>>,
    ) -> Self {
        let (label, operation) = (label.to_owned(), operation.to_owned());
        Self { label, operation, method: method.to_owned(), path: format!("/api/v1{path}"), body }
    }

    #[doc(hidden)]
    pub fn get(label: &str, operation: &str, path: &str) -> Self {
        Self::new(label, operation, "GET", path, None)
    }
}

/// Returns the request for the first processes in this order.
pub fn list_processes_by(sort: &str) -> NextOperation {
    let path = &address("/cluster/processes?sort={}", &[&sort]);
    NextOperation::get("Show the first actors", "process.list", path)
}

/// Returns the request for the history of a series.
pub fn show_history(series: &str, node: Option<&NodeName>) -> NextOperation {
    let of = node.map_or_else(String::new, |node| address("&node={}", &[node]));
    let path = &(address("/health/history?series={}", &[&series]) + &of);
    NextOperation::get("Show its history", "health.history", path)
}

pub(super) fn show_operation(name: &str) -> NextOperation {
    NextOperation::get(
        "Show the operation",
        "operation.inspect",
        &address("/operations/{}", &[&name]),
    )
}

/// Returns the request for the details of a node.
pub fn show_node(node: &NodeName) -> NextOperation {
    NextOperation::get("Show the node", "node.inspect", &address("/cluster/nodes/{}", &[node]))
}

/// Returns the request for the state of a component.
pub fn show_tool(name: &str) -> NextOperation {
    NextOperation::get("Show the component", "tool.show", &address("/tools/{}", &[&name]))
}

pub(super) fn restart_tool(name: &str, node: &NodeName) -> NextOperation {
    let path = &address("/tools/{}/restart?node={}", &[&name, node]);
    NextOperation::new("Restart the component", "tool.restart", "POST", path, None)
}

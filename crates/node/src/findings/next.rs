//! The requests that findings offer as next steps, with their arguments filled in.
//!
//! The requests are written out by hand, because the operations live in a crate above this one. A
//! test there compares each request with the operation that it names.

use arsenal_core::{
    address::address, arguments::Arguments, name::NodeName, path_template, registry::Registry,
    spec::Location,
};
use serde_json::{Map, Value};

use super::NextOperation;

/// The operation that approves the proposal of a remedy.
pub const APPROVE: &str = "remedy.approve";

impl NextOperation {
    /// Turns an offer whose body holds all its arguments into a real request: each argument moves
    /// to the path, the query or the body, as the operation declares.
    ///
    /// # Errors
    ///
    /// Returns the reason why the offer cannot be sent, such as an unknown operation or invalid
    /// arguments.
    pub(super) fn complete(&mut self, registry: &Registry) -> Result<(), String> {
        let spec = registry.get(&self.operation).ok_or("there is no such operation")?;
        let mut arguments = self.body.take().ok_or("its arguments are not an object")?;
        let json = Value::from(arguments.clone()).to_string();
        (spec.check)(Arguments::Json(json.as_bytes()))
            .map_err(|invalid| format!("{:?}", invalid.violations()))?;

        let mut path = path_template::documented(spec.path);
        let mut query = Vec::new();
        for parameter in spec.parameters {
            let Some(value) = arguments.remove(parameter.name).filter(|value| !value.is_null())
            else {
                continue;
            };
            let name = parameter.name;
            match (parameter.location, value) {
                (Location::Path, value) => {
                    path = path.replace(&format!("{{{name}}}"), &encoded(&value));
                }
                (Location::Query, Value::Array(items)) => {
                    query.extend(items.iter().map(|item| format!("{name}={}", encoded(item))));
                }
                (Location::Query, value) => query.push(format!("{name}={}", encoded(&value))),
                (Location::Body, value) => {
                    self.body.get_or_insert_default().insert(name.to_owned(), value);
                }
                (Location::WholeBody, Value::Object(body)) => self.body = Some(body),
                _ => return Err(format!("a suggested step has no place for `{name}`")),
            }
        }
        spec.method.as_str().clone_into(&mut self.method);
        self.path = if query.is_empty() { path } else { format!("{path}?{}", query.join("&")) };
        Ok(())
    }

    /// Creates an offer. `path` is relative to `/api/v1`.
    #[doc(hidden)]
    pub fn new(
        label: &str,
        operation: &str,
        method: &str,
        path: &str,
        body: Option<Map<String, Value>>,
    ) -> Self {
        Self {
            label: label.to_owned(),
            operation: operation.to_owned(),
            method: method.to_owned(),
            path: format!("/api/v1{path}"),
            body,
        }
    }

    /// Creates an offer for a `GET` request. `path` is relative to `/api/v1`.
    #[doc(hidden)]
    pub fn get(label: &str, operation: &str, path: &str) -> Self {
        Self::new(label, operation, "GET", path, None)
    }
}

/// Returns an argument as percent-encoded text for a path or a query. A string loses its JSON
/// quotes.
fn encoded(value: &Value) -> String {
    let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    address("{}", &[&text])
}

/// Returns the request for the list of processes, sorted by the metric `sort`.
pub fn list_processes_by(sort: &str) -> NextOperation {
    let path = &address("/cluster/processes?sort={}", &[&sort]);
    let label = match sort {
        "busy" => "Show the busiest actors",
        "handling_time" => "Show the longest-running handlers",
        _ => "List the actors",
    };
    NextOperation::get(label, "process.list", path)
}

/// Returns the request for the history of a series, on one node or on all nodes.
pub fn show_history(series: &str, node: Option<&NodeName>) -> NextOperation {
    let node_filter = node.map_or_else(String::new, |node| address("&node={}", &[node]));
    let path = &(address("/health/history?series={}", &[&series]) + &node_filter);
    NextOperation::get("Show the measurement over time", "health.history", path)
}

/// Returns the request for the description of an operation.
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

/// Returns the request that restarts a component on one node.
pub(super) fn restart_tool(name: &str, node: &NodeName) -> NextOperation {
    let path = &address("/tools/{}/restart?node={}", &[&name, node]);
    NextOperation::new("Restart the component", "tool.restart", "POST", path, None)
}

//! Removes from a document what a program without a cluster neither sends nor needs.

use serde_json::{Map, Value};

use super::frame::control_ref;
use crate::headers::shown::{MODE, NODE, PARTIAL, STALE};

const HEADERS: [&str; 4] = [NODE, MODE, PARTIAL, STALE];

const PROBLEM_MEMBERS: [&str; 3] = ["cluster", "failures", "failures_omitted"];

/// Removes headers, targets and members of problems. Their components then lack references.
pub(super) fn strip(
    paths: &mut Value,
    components: &mut Map<String, Value>,
    problem: Option<&mut Value>,
) {
    for operation in members(Some(paths)).flat_map(|item| members(Some(item))) {
        if let Some(Value::Array(parameters)) = operation.get_mut("parameters") {
            parameters.retain(|parameter| *parameter != control_ref(MODE));
        }
        members(operation.get_mut("responses")).for_each(without_headers);
        remove(Some(operation), &["x-arsenal-target"]);
    }
    members(components.get_mut("responses")).for_each(without_headers);
    remove(problem.and_then(|problem| problem.get_mut("properties")), &PROBLEM_MEMBERS);
}

fn without_headers(response: &mut Value) {
    remove(response.get_mut("headers"), &HEADERS);
}

fn members(object: Option<&mut Value>) -> impl Iterator<Item = &mut Value> {
    object.and_then(Value::as_object_mut).into_iter().flat_map(Map::values_mut)
}

fn remove(object: Option<&mut Value>, names: &[&str]) {
    if let Some(members) = object.and_then(Value::as_object_mut) {
        members.retain(|name, _| !names.contains(&name.as_str()));
    }
}

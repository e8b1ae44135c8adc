//! Removes the ban on further fields from the bodies of operations that ignore unknown fields.
//!
//! A struct that derives `Parameters` has one schema for all operations, so it loses the ban also where it still applies. That
//! misleads no client that keeps to the fields of the schema.

use serde_json::{Map, Value};

use super::schemas::INPUT_DEFINITIONS;
use crate::schema::references_in;

/// The extension of an operation with `unknown = ignore`.
pub(super) const IGNORES_UNKNOWN: &str = "x-arsenal-ignores-unknown";

/// Changes the bodies of such operations in `paths`, and the definitions in `inputs` to which they lead.
pub(super) fn allow_unknown_fields(paths: &mut Value, inputs: &mut Map<String, Value>) {
    let items = paths.as_object_mut().into_iter().flat_map(Map::values_mut);
    let operations = items.filter_map(Value::as_object_mut).flat_map(Map::values_mut);
    let lenient = operations.filter(|operation| operation.get(IGNORES_UNKNOWN).is_some());
    let mut waiting: Vec<String> =
        lenient.filter_map(|operation| operation.get_mut("requestBody")).flat_map(allow).collect();
    let mut visited = Vec::new();
    while let Some(name) = waiting.pop() {
        if !visited.contains(&name) {
            waiting.extend(inputs.get_mut(&name).into_iter().flat_map(allow));
            visited.push(name);
        }
    }
}

/// Removes the ban from a value, and returns the names of the definitions to which the value refers.
fn allow(value: &mut Value) -> Vec<String> {
    remove_bans(value);
    let prefix = format!("#{INPUT_DEFINITIONS}/");
    let references = references_in(value).into_iter();
    references
        .filter_map(|reference| Some(reference.as_str().strip_prefix(&prefix)?.to_owned()))
        .collect()
}

fn remove_bans(value: &mut Value) {
    match value {
        Value::Object(members) => {
            members.retain(|key, member| key != "additionalProperties" || *member != false);
            members.values_mut().for_each(remove_bans);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_bans),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

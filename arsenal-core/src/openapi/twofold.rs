//! Types that are both read and written: one definition if both sides agree, otherwise `X` and
//! `XInput`. Many types differ, because an `Option` may be omitted in a request but is always
//! present in an answer.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value};

use super::{
    names::free,
    references::{Targets, rewrite},
    schemas::{DEFINITIONS, INPUT_DEFINITIONS},
};
use crate::lean::CollectInserting as _;

/// Chooses the name of each type that is read: the name of the written type if both are equal,
/// otherwise a name of its own.
pub(super) fn input_names(
    inputs: &Map<String, Value>,
    outputs: &Map<String, Value>,
) -> BTreeMap<String, String> {
    let differing = differing(inputs, outputs);
    let mut taken: BTreeSet<String> =
        inputs.keys().chain(outputs.keys()).cloned().collect_inserting();
    let mut names = BTreeMap::new();
    for name in inputs.keys() {
        let in_document = if differing.contains(name) {
            // A program may already have an `ItemInput` beside its `Item`.
            let wanted = [format!("{name}Input"), format!("{name}AsInput")];
            let unused = wanted.iter().find(|name| !taken.contains(*name));
            let chosen = unused.unwrap_or(&wanted[1]);
            free(chosen, |name| taken.contains(name))
        } else {
            name.clone()
        };
        taken.insert(in_document.clone());
        names.insert(name.clone(), in_document);
    }
    names
}

/// Returns all definitions of a document.
pub(super) fn merged(
    inputs: Map<String, Value>,
    mut outputs: Map<String, Value>,
    input_names: &BTreeMap<String, String>,
) -> Map<String, Value> {
    for (name, schema) in inputs {
        outputs.insert(input_names.get(&name).cloned().unwrap_or(name), schema);
    }
    outputs
}

/// Returns the names whose definitions differ, either directly or in a type that they refer to.
fn differing(inputs: &Map<String, Value>, outputs: &Map<String, Value>) -> BTreeSet<String> {
    let mut differing: BTreeSet<String> = BTreeSet::new();
    loop {
        let as_written = inputs.keys().filter(|name| !differing.contains(*name));
        let names = as_written.map(|name| (name.clone(), name.clone())).collect_inserting();
        let targets = Targets { from: INPUT_DEFINITIONS, to: DEFINITIONS, names: &names };
        let differs = |name: &String, input: &Value| {
            let mut input = input.clone();
            rewrite(&mut input, &[targets]);
            outputs.get(name).is_some_and(|output| *output != input)
        };
        let found: BTreeSet<String> = inputs
            .iter()
            .filter(|(name, input)| differs(name, input))
            .map(|(name, _)| name.clone())
            .collect_inserting();
        if found == differing {
            return differing;
        }
        differing.extend(found);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn object(value: &Value) -> Map<String, Value> {
        value.as_object().cloned().unwrap()
    }

    #[test]
    fn a_type_differs_also_by_what_it_refers_to() {
        let inputs = object(&json!({
            "A": { "type": "object" },
            "B": { "items": { "$ref": "#/components/inputs/A" } },
            "C": { "type": "string" },
            "D": { "items": { "$ref": "#/components/inputs/C" } },
        }));
        let outputs = object(&json!({
            "A": { "type": "object", "required": ["x"] },
            "B": { "items": { "$ref": "#/components/schemas/A" } },
            "C": { "type": "string" },
            "D": { "items": { "$ref": "#/components/schemas/C" } },
        }));
        let names = input_names(&inputs, &outputs);
        let mut all = Value::Object(merged(inputs, outputs, &names));
        rewrite(&mut all, &[Targets { from: INPUT_DEFINITIONS, to: DEFINITIONS, names: &names }]);
        assert_eq!(all["BInput"]["items"]["$ref"], "#/components/schemas/AInput");
        assert_eq!(all["B"]["items"]["$ref"], "#/components/schemas/A");
        assert_eq!(all["D"]["items"]["$ref"], "#/components/schemas/C");
        assert!(all.get("DInput").is_none());
    }

    #[test]
    fn the_name_of_what_is_read_is_free() {
        let inputs = object(&json!({ "A": { "minimum": 1 }, "AInput": { "minimum": 2 } }));
        let outputs = object(&json!({ "A": { "minimum": 3 } }));
        let names = input_names(&inputs, &outputs);
        assert_eq!((names["A"].as_str(), names["AInput"].as_str()), ("AAsInput", "AInput"));
    }
}

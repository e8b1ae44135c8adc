//! Checks for answers without a schema, about which the documents would say nothing, and for
//! mistakes in their columns.

use schemars::{Schema, SchemaGenerator};
use serde_json::{Map, Value};

use super::{columns, error::whence};
use crate::{
    answer::Gather,
    hiding::Secrets,
    openapi::{Contract, Schemas, written_schema},
    spec::{OperationSpec, Target},
};

type SchemaFn = fn(&mut SchemaGenerator) -> Schema;

/// Returns all problems with the schemas of a catalogue.
pub(super) fn problems(operations: &[&'static OperationSpec]) -> Vec<String> {
    let mut schemas = Schemas::new(Contract::Written);
    let answers = operations.iter().flat_map(|spec| answers_of(spec).map(move |f| (spec, f)));
    let described: Vec<_> = answers.map(|(spec, answer)| (spec, schemas.of(answer))).collect();
    let definitions = schemas.into_definitions();
    let mut problems: Vec<String> = (described.iter())
        .filter(|(_, schema)| says_nothing(schema, &definitions))
        .map(|(spec, _)| format!("{}: the schema of its answer allows anything", whence(spec)))
        .collect();
    let mut all = definitions.values().chain(described.iter().map(|(_, schema)| schema));
    if all.any(Secrets::are_in) {
        problems.extend(operations.iter().copied().filter_map(secret_in_answer));
    }
    let root = columns::root(definitions);
    for (spec, schema) in &described {
        let mistakes = columns::mistakes(schema, &root).into_iter();
        problems.extend(mistakes.map(|mistake| format!("{}: {mistake}", whence(spec))));
    }
    problems
}

/// Answers are encoded without a look at their schema, so nothing would hide the secret.
fn secret_in_answer(spec: &'static OperationSpec) -> Option<String> {
    answers_of(spec).find_map(|answer| Secrets::of(written_schema(answer)))?;
    Some(format!("{}: its answer has a secret field; return a type without it", whence(spec)))
}

/// Keywords that describe values, but do not restrict them.
const ANNOTATIONS: [&str; 8] = [
    "title",
    "description",
    "default",
    "examples",
    "deprecated",
    "readOnly",
    "writeOnly",
    "$schema",
];

fn says_nothing(schema: &Value, definitions: &Map<String, Value>) -> bool {
    let Some(keywords) = schema.as_object() else {
        return *schema == Value::Bool(true);
    };
    let mut restricting = keywords.iter().filter(|(name, _)| !ANNOTATIONS.contains(&name.as_str()));
    match (restricting.next(), restricting.next()) {
        (None, _) => true,
        (Some((key, Value::String(target))), None) if key == "$ref" => {
            target.rsplit('/').next().and_then(|name| definitions.get(name)).is_some_and(|schema| {
                schema.get("$ref").is_none() && says_nothing(schema, definitions)
            })
        }
        _ => false,
    }
}

/// Returns the schemas of one node's answer and of a gather function's result.
fn answers_of(spec: &'static OperationSpec) -> impl Iterator<Item = SchemaFn> {
    let gathered = match (spec.target, spec.gather) {
        (Target::AllNodes { .. }, Gather::With(gather)) => Some(gather.output),
        _ => None,
    };
    std::iter::once(spec.output).chain(gathered)
}

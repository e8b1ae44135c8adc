//! Checks for secrets in answers, and for mistakes in their columns.

use std::collections::BTreeSet;

use schemars::{Schema, SchemaGenerator};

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
    let answers =
        operations.iter().flat_map(|spec| answers_of(spec).map(move |answer| (spec, answer)));
    let described: Vec<_> = answers.map(|(spec, answer)| (spec, schemas.of(answer))).collect();
    let definitions = schemas.into_definitions();
    let mut problems = Vec::new();
    let mut all = definitions.values().chain(described.iter().map(|(_, schema)| schema));
    if all.any(Secrets::are_in) {
        problems.extend(operations.iter().copied().filter_map(secret_in_answer));
    }
    let root = columns::root(definitions);
    let mut checked = BTreeSet::new();
    for (spec, schema) in &described {
        let mistakes = columns::mistakes(schema, &root, &mut checked).into_iter();
        problems.extend(mistakes.map(|mistake| format!("{}: {mistake}", whence(spec))));
    }
    problems
}

/// Reports an operation whose answer has a secret field. Answers are encoded without a look at their schema, so nothing
/// would hide the secret.
fn secret_in_answer(spec: &'static OperationSpec) -> Option<String> {
    answers_of(spec).find_map(|answer| Secrets::of(written_schema(answer)))?;
    Some(format!("{}: its answer has a secret field; return a type without it", whence(spec)))
}

/// Returns the schemas of one node's answer and of a gather function's result.
fn answers_of(spec: &'static OperationSpec) -> impl Iterator<Item = SchemaFn> {
    let gathered = match (spec.target, spec.gather) {
        (Target::AllNodes { .. }, Gather::With(gather)) => Some(gather.output),
        _ => None,
    };
    std::iter::once(spec.output).chain(gathered)
}

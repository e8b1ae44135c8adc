//! Checks that each column of an answer is a field of its type.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use crate::{
    answer::COLUMNS_KEYWORD,
    schema::{Reference, SchemaView},
};

/// Returns the mistakes in the columns of the types that an answer contains. References point into `root`.
///
/// `checked` has the references of the types that are checked already. Many answers share their types, and each type is
/// checked and reported once.
pub(super) fn mistakes<'a>(
    answer: &'a Value,
    root: &'a Value,
    checked: &mut BTreeSet<&'a str>,
) -> Vec<String> {
    let mut mistakes = Vec::new();
    // Each part of the schema, with the name of the type to which the part belongs.
    let mut waiting = vec![("its answer", answer)];
    while let Some((type_name, part)) = waiting.pop() {
        if let Some(reference) = Reference::of(part)
            && checked.insert(reference.as_str())
            && let Some(target) = reference.target_in(root)
        {
            waiting.push((reference.escaped_name(), target));
        }
        if part.get(COLUMNS_KEYWORD).is_some() {
            mistakes.extend(unknown_columns(type_name, &SchemaView::new(part, root)));
        }
        let members = part.as_object().into_iter().flat_map(Map::values);
        let items = part.as_array().into_iter().flatten();
        waiting.extend(members.chain(items).map(|inner| (type_name, inner)));
    }
    mistakes
}

/// Returns a message for each column of a type that is not one of its fields.
fn unknown_columns(type_name: &str, schema: &SchemaView<'_>) -> Vec<String> {
    let mut messages = Vec::new();
    for column in schema.columns() {
        if !schema.allows(column.path) {
            messages.push(format!(
                "the column `{}` is not a field of {type_name}, which has {}",
                column.path,
                schema.names().join(", ")
            ));
        }
    }
    messages
}

/// Returns the value into which the references of answers point.
pub(super) fn root(definitions: Map<String, Value>) -> Value {
    let mut root = json!({ "components": { "schemas": {} } });
    if let Some(place) = root.pointer_mut("/components/schemas") {
        *place = definitions.into();
    }
    root
}

#[cfg(test)]
mod tests {
    use schemars::JsonSchema;

    use super::*;
    use crate::{
        answer::{Page, columns},
        openapi::{Contract, Schemas},
        samples::schema,
    };

    #[derive(JsonSchema)]
    #[schemars(transform = columns(["id", "Size=part.size", "titel", "id.low", "extra.any"]))]
    #[expect(dead_code, reason = "only its schema is used")]
    struct Row {
        id: u32,
        part: Option<Part>,
        extra: Value,
        rows: Vec<Self>,
    }

    #[derive(JsonSchema)]
    #[expect(dead_code, reason = "only its schema is used")]
    struct Part {
        size: u32,
    }

    #[test]
    fn a_column_that_its_type_lacks_is_found_however_deep() {
        let mut schemas = Schemas::new(Contract::Written);
        let answer = schemas.of(schema::<Page<Row>>);
        let root = root(schemas.into_definitions());
        let mistakes = mistakes(&answer, &root, &mut BTreeSet::new());
        let expected = ["titel", "id.low"].map(|path| {
            format!("the column `{path}` is not a field of Row, which has extra, id, part, rows")
        });
        assert_eq!(mistakes, expected);
    }
}

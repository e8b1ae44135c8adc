//! Checks that each column of an answer is a field of its type.

use serde_json::{Map, Value, json};

use crate::answer::Shown;

/// Returns the mistakes in the columns of the types that an answer contains.
pub(super) fn mistakes(answer: &Value, root: &Value) -> Vec<String> {
    let (mut mistakes, mut seen) = (Vec::new(), Vec::new());
    let mut waiting = vec![("its answer", answer)];
    while let Some((owner, value)) = waiting.pop() {
        if let Some(pointer) = value.get("$ref").and_then(Value::as_str)
            && !seen.contains(&pointer)
        {
            seen.push(pointer);
            let name = pointer.rsplit('/').next().unwrap_or(pointer);
            waiting.extend(root.pointer(pointer.trim_start_matches('#')).map(|it| (name, it)));
        }
        if value.get(Shown::COLUMNS).is_some() {
            let shown = Shown::new(value, root);
            let unknown = shown.columns().into_iter().filter(|it| !shown.allows(it.path));
            mistakes.extend(unknown.map(|column| {
                let (path, fields) = (column.path, shown.names().join(", "));
                format!("the column `{path}` is not a field of {owner}, which has {fields}")
            }));
        }
        let members = value.as_object().into_iter().flat_map(Map::values);
        let inner = members.chain(value.as_array().into_iter().flatten());
        waiting.extend(inner.map(|inner| (owner, inner)));
    }
    mistakes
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
        let found = mistakes(&answer, &root(schemas.into_definitions()));
        let expected = ["titel", "id.low"].map(|path| {
            format!("the column `{path}` is not a field of Row, which has extra, id, part, rows")
        });
        assert_eq!(found, expected);
    }
}

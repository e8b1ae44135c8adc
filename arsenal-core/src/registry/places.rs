//! Parameters whose types do not fit the part of the request that they are read from.

use super::error::whence;
use crate::{
    openapi::{Contract, Schemas},
    schema::SchemaNode,
    spec::{Location, OperationSpec, Parameter},
};

/// Returns all such problems in a catalogue.
pub(super) fn problems(operations: &[&'static OperationSpec]) -> Vec<String> {
    let each = operations.iter().flat_map(|spec| {
        let problems = spec.parameters.iter().filter_map(problem);
        problems.map(|problem| format!("{}: {problem}", whence(spec)))
    });
    each.collect()
}

fn problem(parameter: &Parameter) -> Option<String> {
    let place = match parameter.location {
        Location::Path => "the path",
        Location::Query => "the query",
        Location::Header => "a header",
        Location::Body | Location::WholeBody | Location::RawBody => return None,
    };
    let name = parameter.name;
    if parameter.location == Location::Path && (parameter.is_optional)() {
        return Some(format!(
            "its parameter `{name}` is in the path, where it is always present: its type cannot be \
             `Option`"
        ));
    }
    let mut schemas = Schemas::new(Contract::Read);
    let schema = schemas.of(parameter.schema);
    let definitions = schemas.into_definitions();
    let schema = SchemaNode::with_definitions(&schema, &definitions);
    if parameter.location == Location::Query && is_flat_object(schema) {
        return None;
    }
    is_object(schema, REFERENCES_MAX).then(|| {
        if parameter.location == Location::Query {
            return format!(
                "its parameter `{name}` cannot be read from the query: there, an object can hold \
                 only texts, numbers and lists of them, and cannot be in a list; take it from the body"
            );
        }
        format!(
            "its parameter `{name}` cannot be read from {place}: its type is an object and the \
             value there is text; flatten it (`#[param(flatten)]`) or take it from the body"
        )
    })
}

/// Returns true for a struct or a map, or an optional one, whose members are no objects.
fn is_flat_object(schema: SchemaNode<'_>) -> bool {
    let Some(object) = schema.inside_option().unwrap_or(schema).resolved() else { return false };
    let of_map = object.keyword("additionalProperties").map(|values| object.child(values));
    let mut members = object.properties().map(|(_, field)| field).chain(of_map);
    object.only_type() == Some("object") && !members.any(|member| is_object(member, REFERENCES_MAX))
}

/// Maximum depth to which references, options and lists are followed. Types that contain only
/// themselves would have no end.
const REFERENCES_MAX: usize = 8;

/// Returns true if all values of the schema are objects, optional objects or lists of objects.
fn is_object(schema: SchemaNode<'_>, depth: usize) -> bool {
    let Some(depth) = depth.checked_sub(1) else { return false };
    if schema.reference().is_some() {
        return schema.target().is_some_and(|target| is_object(target, depth));
    }
    if let Some(mut alternatives) = schema.alternatives() {
        alternatives.retain(|alternative| !alternative.is_null());
        return !alternatives.is_empty()
            && alternatives.into_iter().all(|alternative| is_object(alternative, depth));
    }
    match schema.only_type() {
        Some("object") => true,
        Some("array") => schema.items().is_some_and(|items| is_object(items, depth)),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use schemars::JsonSchema;

    use super::*;
    use crate::{
        name::NodeName,
        samples::{Item, parameter, schema},
    };

    #[derive(JsonSchema)]
    #[expect(dead_code, reason = "only its schema is used")]
    enum Word {
        /// Has a comment, so that schemars generates a choice.
        One,
        Two,
    }

    fn found<T: JsonSchema>(location: Location) -> Option<String> {
        problem(&Parameter { schema: schema::<T>, ..parameter("own", location) })
    }

    #[test]
    fn an_object_does_not_come_from_text() {
        let query = found::<BTreeMap<String, Item>>(Location::Query).unwrap();
        assert!(query.contains("`own` cannot be read from the query"), "{query}");
        assert!(found::<Item>(Location::Header).unwrap().contains("from a header"));
        assert!(found::<Vec<Item>>(Location::Query).is_some());
        assert!(found::<Vec<Item>>(Location::Path).unwrap().contains("from the path"));
        assert_eq!(found::<Item>(Location::Body), None);
    }

    #[test]
    fn what_is_read_from_text_is_let_through() {
        for problem in [
            found::<String>(Location::Path),
            found::<Option<BTreeMap<String, Vec<u8>>>>(Location::Query),
            found::<Option<u8>>(Location::Query),
            found::<Vec<Word>>(Location::Query),
            found::<Option<BTreeSet<Word>>>(Location::Header),
            found::<NodeName>(Location::Header),
        ] {
            assert_eq!(problem, None);
        }
    }

    #[test]
    fn what_is_in_the_path_is_not_optional_under_any_name() {
        let optional = Parameter { is_optional: || true, ..parameter("own", Location::Path) };
        assert!(problem(&optional).unwrap().contains("is always present"));
    }
}

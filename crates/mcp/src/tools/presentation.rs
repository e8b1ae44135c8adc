//! Applies the columns and units that the type of an answer declares: columns shorten a long answer, and units explain
//! its numbers. Pure.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::{
    answer::{COLUMNS_KEYWORD, Unit},
    schema::SchemaView,
};
use serde_json::Value;

/// Removes all fields but the columns from the items of lists. Returns a remark if any were removed.
pub(super) fn keep_columns(value: &mut Value, schema: &SchemaView<'_>) -> Option<String> {
    let mut removed = BTreeSet::new();
    narrow(value, schema, &mut removed);
    let names: Vec<String> = removed.iter().map(|name| format!("`{name}`")).collect();
    if names.is_empty() {
        return None;
    }
    let names = names.join(", ");
    Some(format!("shortened: the items of lists omit {names}. A shorter list has all fields"))
}

/// Removes the fields that are no columns from all lists in a value, and adds their names to `removed`.
fn narrow(value: &mut Value, schema: &SchemaView<'_>, removed: &mut BTreeSet<String>) {
    match value {
        Value::Array(items) => {
            let of_items = schema.items();
            let dispensable = fields_without_column(&of_items);
            for item in items {
                if let Value::Object(fields) = item {
                    for name in &dispensable {
                        if fields.remove(*name).is_some() {
                            removed.insert((*name).to_owned());
                        }
                    }
                }
                narrow_inner_objects(item, &of_items, removed);
                narrow(item, &of_items, removed);
            }
        }
        Value::Object(fields) => {
            for (name, field) in fields {
                if field.is_array() || field.is_object() {
                    narrow(field, &schema.field(name), removed);
                }
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Narrows the objects in an item of which the columns show only some fields, such as `counts` for `counts.handled`.
fn narrow_inner_objects(item: &mut Value, schema: &SchemaView<'_>, removed: &mut BTreeSet<String>) {
    let columns = schema.columns();
    for (name, inner) in item.as_object_mut().into_iter().flatten() {
        let below = columns.iter().filter_map(|column| {
            column.path.strip_prefix(name.as_str())?.strip_prefix('.')?.split('.').next()
        });
        let shown: Vec<&str> = below.collect();
        let Some(fields) = inner.as_object_mut().filter(|_| !shown.is_empty()) else { continue };
        fields.retain(|field, _| {
            let is_shown = shown.contains(&field.as_str());
            if !is_shown {
                removed.insert(format!("{name}.{field}"));
            }
            is_shown
        });
    }
}

/// Returns the fields of a type that no column shows. A type that names no columns needs all of its fields.
fn fields_without_column<'a>(schema: &SchemaView<'a>) -> Vec<&'a str> {
    let columns = schema.columns();
    if columns.is_empty() {
        return Vec::new();
    }
    let has_column =
        |name: &str| columns.iter().any(|column| column.path.split('.').next() == Some(name));
    let mut names = schema.names();
    names.retain(|name| !has_column(name));
    names
}

/// Relaxes a schema so that it also allows answers from which [`keep_columns`] has removed fields. Clients check
/// answers against the schema.
pub(super) fn allow_columns(schema: &mut Value) {
    if schema.to_string().contains(&format!("\"{COLUMNS_KEYWORD}\"")) {
        make_optional(schema);
    }
}

/// Makes all fields of a schema optional, at any depth.
fn make_optional(schema: &mut Value) {
    match schema {
        Value::Object(keywords) => {
            // A field can be called like a keyword, but its schema is no list.
            keywords.retain(|name, value| !(name == "required" && value.is_array()));
            // Without their required fields, several alternatives may match.
            if keywords.get("oneOf").is_some_and(Value::is_array) {
                let alternatives = keywords.remove("oneOf");
                keywords.extend(alternatives.map(|all| (String::from("anyOf"), all)));
            }
            keywords.values_mut().for_each(make_optional);
        }
        Value::Array(schemas) => schemas.iter_mut().for_each(make_optional),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Returns a remark on the units of the numbers in an answer, for the fields whose names do not imply their unit.
pub(super) fn units(value: &Value, schema: &SchemaView<'_>) -> Option<String> {
    let mut units = BTreeMap::new();
    find_units(value, "answer", schema, &mut units);
    let units: Vec<String> =
        units.iter().map(|(name, unit)| format!("`{name}` in {unit}")).collect();
    (!units.is_empty()).then(|| format!("units: {}", units.join(", ")))
}

/// Collects the declared units of all numbers in a value, by the name of their field. `name` is the field of the value.
fn find_units<'a>(
    value: &Value,
    name: &'a str,
    schema: &SchemaView<'a>,
    units: &mut BTreeMap<&'a str, &'static str>,
) {
    match value {
        Value::Number(_) => {
            let unit = schema.unit(name);
            if unit != Unit::implied_by(name) && unit != Unit::None {
                units.insert(name, unit.keyword());
            }
        }
        Value::Array(items) => {
            let of_items = schema.items();
            for item in items {
                // The unit of a list of numbers is declared on the list.
                let of_item = if item.is_number() { schema } else { &of_items };
                find_units(item, name, of_item, units);
            }
        }
        Value::Object(fields) => {
            let names = schema.names();
            for (key, field) in fields {
                // The keys of a map are data, so its values go by the name of the map.
                let name = names.iter().find(|declared| *declared == key).copied().unwrap_or(name);
                find_units(field, name, &schema.field(key), units);
            }
        }
        Value::Null | Value::Bool(_) | Value::String(_) => {}
    }
}

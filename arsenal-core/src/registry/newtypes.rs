//! Mistakes with newtypes that derive `Parameters`. The macro of an operation cannot see their keys, so they mark their schemas.

use serde_json::Value;

use crate::{
    openapi::{INVALID_PATTERN, SECRET_BY_TYPE},
    spec::{Location, Parameter},
};

/// Returns the problems of a parameter. `schemas` are its own schema and the definitions, without rules.
pub(super) fn problems(parameter: &Parameter, schemas: &[&Value]) -> Vec<String> {
    let name = parameter.name;
    let find = |mark: &str| schemas.iter().find_map(|schema| find_keyword(schema, mark));
    let invalid_pattern = find(INVALID_PATTERN).and_then(Value::as_str).map(|error| {
        format!("a pattern in the type of `{name}` is not a regular expression: {error}")
    });
    let is_declared = || schemas.first().is_some_and(|own| is_secret_by_key(own));
    let advice = match parameter.location {
        Location::Path => Some("take it from the body or a header"),
        Location::Query if !is_declared() => {
            Some("take it from the body or a header, or accept that with `#[param(query, secret)]`")
        }
        Location::Query
        | Location::Header
        | Location::Body
        | Location::WholeBody
        | Location::RawBody => None,
    };
    let exposed_secret = advice.filter(|_| find(SECRET_BY_TYPE).is_some()).map(|advice| {
        format!("the type of its parameter `{name}` is secret, but proxies log addresses; {advice}")
    });
    invalid_pattern.into_iter().chain(exposed_secret).collect()
}

/// Returns true if the parameter itself has the key `secret`.
fn is_secret_by_key(schema: &Value) -> bool {
    schema.get(crate::extensions::SECRET).is_some() && schema.get(SECRET_BY_TYPE).is_none()
}

fn find_keyword<'a>(schema: &'a Value, keyword: &str) -> Option<&'a Value> {
    let find_inside = |inner| find_keyword(inner, keyword);
    match schema {
        Value::Object(keywords) => {
            keywords.get(keyword).or_else(|| keywords.values().find_map(find_inside))
        }
        Value::Array(schemas) => schemas.iter().find_map(find_inside),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => None,
    }
}

//! The contract of an operation: all that its clients rely on, without prose. Pure.

use arsenal_core::{described::DescribedOperation, effect::Effect};
use serde_json::{Value, json};

/// The roles, from the lowest to the highest.
const ROLES: [&str; 3] = ["read", "operate", "admin"];

/// Returns the contract of an operation that was read from an OpenAPI document.
pub(crate) fn contract(operation: &DescribedOperation) -> Value {
    let method = operation.method.as_str();
    let routes: Vec<_> = operation.templates().map(|path| format!("{method} {path}")).collect();
    let object = operation.object();
    let responses = object.get("responses").and_then(Value::as_object);
    let success_status =
        responses.and_then(|responses| responses.keys().find(|status| status.starts_with('2')));
    let mut contract = json!({
        "routes": routes,
        "status": success_status,
        "access": operation.access.as_str(),
        "stream": operation.is_stream,
        "idempotent": operation.is_idempotent,
        "deprecated": operation.is_deprecated,
        "timeout_ms": object.get("x-arsenal-timeout-ms"),
        "limits": object.get("x-arsenal-limits"),
        "input": without_prose(input_with_locations(operation)),
        "output": without_prose(operation.result_schema().into()),
    });
    if let Value::Object(members) = &mut contract {
        members.extend(unusual_members(operation).map(|(name, value)| (name.to_owned(), value)));
    }
    contract
}

/// Returns the members that only some contracts have. The others stay equal to those that earlier releases have saved.
fn unusual_members(operation: &DescribedOperation) -> impl Iterator<Item = (&'static str, Value)> {
    let unless_empty = |items: Vec<String>| (!items.is_empty()).then(|| items.into());
    let credentials = operation.schemes.iter().map(|scheme| scheme.place.header_line("…"));
    let usual_effect = Effect::of(operation.method.as_str(), operation.access.as_str());
    let effect = Some(operation.effect()).filter(|effect| *effect != usual_effect);
    let members = [
        ("audience", operation.audience.as_str().map(Value::from)),
        ("credentials", unless_empty(credentials.collect())),
        ("scopes", unless_empty(operation.caller_scopes.clone())),
        ("effect", effect.map(|effect| effect.as_str().into())),
    ];
    // Arsenal's own operations are compared between releases, of which the earlier ones do not document these facts.
    let of_program = members.into_iter().filter(|_| !operation.is_built_in);
    of_program.filter_map(|(name, value)| Some((name, value?)))
}

/// Returns the schema of the parameters, in which each has the further keyword `in`. So a parameter that moves from the
/// query to the body is a difference, too.
fn input_with_locations(operation: &DescribedOperation) -> Value {
    let mut input = operation.input_schema();
    for (name, location) in operation.locations() {
        let parameter =
            input.get_mut("properties").and_then(|properties| properties.get_mut(&name));
        if let Some(Value::Object(parameter)) = parameter {
            parameter.insert(String::from("in"), json!(location.place()));
        }
    }
    input.into()
}

/// Removes the descriptions from a schema, so that a changed doc comment does not change a contract.
pub(super) fn without_prose(mut schema: Value) -> Value {
    remove_descriptions(&mut schema);
    schema
}

/// Removes the keyword `description` at any depth.
fn remove_descriptions(schema: &mut Value) {
    match schema {
        Value::Object(members) => {
            // A field may be called `description`, too. Its schema is not a text.
            members.retain(|key, member| key != "description" || !member.is_string());
            for (key, member) in members {
                // A default is data, whatever its fields are called.
                if key != "default" {
                    remove_descriptions(member);
                }
            }
        }
        Value::Array(schemas) => schemas.iter_mut().for_each(remove_descriptions),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Returns true if a difference at a path of a contract, outside of its schemas, can break a client that was written
/// for `from`. `from` and `to` are the values at that path in the two contracts; `None` for an absent value.
pub(super) fn breaks_clients(path: &str, from: Option<&Value>, to: Option<&Value>) -> bool {
    match path {
        // The whole operation is gone.
        "" => to.is_none(),
        "access" => role_rank(to) > role_rank(from),
        // An operation for the callers of the program is no longer one for operators.
        "audience" => to.is_none_or(|audience| audience != "public"),
        "scopes" => items(to).iter().any(|scope| !items(from).contains(scope)),
        "routes" | "credentials" => items(from).iter().any(|route| !items(to).contains(route)),
        // Clients may send an `Idempotency-Key`, which an operation that is not idempotent refuses.
        "idempotent" => from == Some(&Value::Bool(true)),
        "limits.body_bytes" => to.and_then(Value::as_u64) < from.and_then(Value::as_u64),
        "status" | "stream" => true,
        _ => false,
    }
}

/// Returns the position of a role in [`ROLES`].
fn role_rank(role: Option<&Value>) -> Option<usize> {
    let role = role?.as_str()?;
    ROLES.iter().position(|candidate| *candidate == role)
}

/// Returns the items of a list; none for any other value.
fn items(list: Option<&Value>) -> &[Value] {
    list.and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_break_if_fewer_callers_are_admitted() {
        let [public, callers] = [json!("public"), json!("callers")];
        assert!(breaks_clients("audience", Some(&public), Some(&callers)));
        assert!(breaks_clients("audience", Some(&public), None));
        assert!(!breaks_clients("audience", Some(&callers), Some(&public)));
        let [one, two] = [json!(["a"]), json!(["a", "b"])];
        assert!(breaks_clients("scopes", Some(&one), Some(&two)));
        assert!(breaks_clients("credentials", Some(&two), Some(&one)));
        assert!(!breaks_clients("credentials", Some(&one), Some(&two)));
    }
}

//! The arguments of a request without their secrets, as the audit and other records may show them.

use std::{
    collections::BTreeMap,
    ptr,
    sync::{Arc, Mutex, PoisonError},
};

use serde_json::{Map, Value};

use crate::{
    arguments::Arguments,
    context::NodeParts,
    extensions::HIDDEN,
    hiding::Secrets,
    openapi::input_schema,
    spec::{Location, OperationSpec},
};

/// A function that hides secrets in arguments whose schema allows any JSON, such as the arguments of a
/// blueprint.
///
/// The crate that knows the real schemas of such arguments submits the function to `inventory`.
#[derive(Debug)]
pub struct NestedSecrets(pub fn(&OperationSpec, &mut Value));

inventory::collect!(NestedSecrets);

/// Returns the arguments of a request, valid or not, as one object by the names of the parameters.
///
/// Secrets are `***`, and so are parts of a value that its schema does not describe. Unknown parameters, raw bodies and
/// bodies that are not JSON are left out. Values of the path and the query are texts. Needs no runtime.
pub fn arguments_without_secrets(
    _node: &NodeParts,
    spec: &'static OperationSpec,
    arguments: Arguments<'_>,
) -> Value {
    let mut redacted = Value::Object(arguments_outside_address(spec, arguments));
    let secrets = secrets_of(spec);
    secrets.hide(&mut redacted);
    for nested in inventory::iter::<NestedSecrets> {
        (nested.0)(spec, &mut redacted);
    }
    if let Value::Object(fields) = &mut redacted {
        // These are added after the hiding. In the address, a single text may stand for a list, which the schema of the
        // list does not describe.
        for parameter in spec.parameters {
            if matches!(parameter.location, Location::Path | Location::Query)
                && let Some(texts) = arguments.texts(parameter)
            {
                let shown =
                    if secrets.are_in_field(parameter.name) { HIDDEN.into() } else { texts };
                fields.insert(parameter.name.to_owned(), shown);
            }
        }
    }
    redacted
}

/// Returns the values of the operation's parameters by name, except for those in the path or the query of an
/// HTTP request.
fn arguments_outside_address(spec: &OperationSpec, arguments: Arguments<'_>) -> Map<String, Value> {
    let (Arguments::Http { body, .. } | Arguments::Json(body)) = arguments;
    let mut body: Option<Value> = serde_json::from_slice(body).ok();
    let mut values = Map::new();
    for parameter in spec.parameters {
        let value = match (arguments, parameter.location) {
            (_, Location::RawBody) | (Arguments::Http { .. }, Location::Path | Location::Query) => {
                None
            }
            // Arguments that are plain JSON are all members of one object, wherever HTTP would have them.
            (Arguments::Json(_), _) | (_, Location::Body) => {
                body.as_mut().and_then(|body| body.get_mut(parameter.name)).map(Value::take)
            }
            (_, Location::WholeBody) => body.take(),
            (_, Location::Header) => arguments.texts(parameter),
        };
        if let Some(value) = value {
            values.insert(parameter.name.to_owned(), value);
        }
    }
    values
}

/// Returns the places of the secrets in the input of an operation.
///
/// Building the schema costs more than many requests, so the result is cached by the address of the spec. The
/// cache has at most one entry for each operation of the program.
fn secrets_of(spec: &'static OperationSpec) -> Arc<Secrets> {
    static CACHE: Mutex<BTreeMap<usize, Arc<Secrets>>> = Mutex::new(BTreeMap::new());
    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    let entry = cache.entry(ptr::from_ref(spec).addr());
    Arc::clone(entry.or_insert_with(|| Arc::new(Secrets::new(input_schema(spec)))))
}

//! The arguments of a request, as a record of it may show them.

use std::{
    collections::BTreeMap,
    ptr,
    sync::{Arc, Mutex, PoisonError},
};

use serde_json::{Map, Value};

use crate::{
    arguments::Arguments,
    context::NodeParts,
    hiding::Secrets,
    lean::CollectInserting as _,
    openapi::input_schema,
    spec::{Location, OperationSpec, Parameter},
};

/// Hides secrets in those arguments of an operation for which its schema allows any JSON, such as the arguments of a
/// blueprint. The crate that knows their schemas submits it to `inventory`.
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
    let mut shown = Value::Object(given(spec, arguments));
    secrets_of(spec).hide(&mut shown);
    for nested in inventory::iter::<NestedSecrets> {
        (nested.0)(spec, &mut shown);
    }
    if let Value::Object(fields) = &mut shown {
        // No secret can be there, and one text may stand for a list.
        let in_address = |it: &&Parameter| matches!(it.location, Location::Path | Location::Query);
        let texts = spec.parameters.iter().filter(in_address);
        fields.extend(texts.filter_map(|it| Some((it.name.to_owned(), arguments.texts(it)?))));
    }
    shown
}

/// Returns the known arguments, except for those in the address of an HTTP request.
fn given(spec: &OperationSpec, arguments: Arguments<'_>) -> Map<String, Value> {
    let (Arguments::Http { body, .. } | Arguments::Json(body)) = arguments;
    let mut body: Option<Value> = serde_json::from_slice(body).ok();
    let each = spec.parameters.iter().filter_map(|parameter| {
        let value = match (arguments, parameter.location) {
            (_, Location::RawBody) | (Arguments::Http { .. }, Location::Path | Location::Query) => {
                None
            }
            (Arguments::Json(_), _) | (_, Location::Body) => {
                body.as_mut()?.get_mut(parameter.name).map(Value::take)
            }
            (_, Location::WholeBody) => body.take(),
            (_, Location::Header) => arguments.texts(parameter),
        };
        Some((parameter.name.to_owned(), value?))
    });
    each.collect_inserting()
}

/// Keeps one entry for each operation of the program, because a schema costs more than many requests.
fn secrets_of(spec: &'static OperationSpec) -> Arc<Secrets> {
    static KNOWN: Mutex<BTreeMap<usize, Arc<Secrets>>> = Mutex::new(BTreeMap::new());
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    let entry = known.entry(ptr::from_ref(spec).addr());
    Arc::clone(entry.or_insert_with(|| Arc::new(Secrets::new(input_schema(spec)))))
}

//! Hides the secrets in JSON that operations pass on: arguments of blueprints, records, and messages.

use std::{mem, sync::LazyLock};

use arsenal_core::{
    lean::{CollectInserting as _, from_json},
    openapi::parameters_schema,
    secret::{HIDDEN, NestedSecrets, Secrets},
    spec::{OperationSpec, Parameter},
};
use litemap::LiteMap;
use serde_json::{
    Map, Value,
    value::{RawValue, to_raw_value},
};

pub use crate::specs::secrets::{Hidden, shown_state};
use crate::{blueprint_catalogue::BlueprintCatalogue, specs::secrets::hide_in_message};

type OfBlueprint = (&'static [Parameter], Option<Secrets>);

static BLUEPRINTS: LazyLock<LiteMap<&str, OfBlueprint>> = LazyLock::new(|| {
    // With two blueprints of one name, no node starts.
    let all = BlueprintCatalogue::from_linked().unwrap_or_default();
    let of = |parameters| (parameters, Secrets::of(parameters_schema(parameters)));
    all.iter().map(|spec| (spec.name, of(spec.parameters))).collect_inserting()
});

inventory::submit! { NestedSecrets(hide_in_request) }

/// Hides the secret arguments of a blueprint.
///
/// Those that this program does not know may be secret in another one. They become one argument `***`, which every
/// blueprint refuses: under its own name, an argument that is not secret would take `***` for its value.
pub fn hide_arguments(blueprint: &str, arguments: &mut Map<String, Value>) {
    if arguments.is_empty() {
        return;
    }
    let (known, given) = (BLUEPRINTS.get(blueprint), arguments.len());
    let parameters = known.map(|(parameters, _)| *parameters).unwrap_or_default();
    arguments.retain(|name, _| parameters.iter().any(|parameter| parameter.name == name));
    if let Some((_, Some(secrets))) = known {
        let mut all = Value::Object(mem::take(arguments));
        secrets.hide(&mut all);
        *arguments = all.as_object_mut().map(mem::take).unwrap_or_default();
    }
    if arguments.len() < given {
        arguments.insert(HIDDEN.to_owned(), HIDDEN.into());
    }
}

/// Returns a record of the voters, valid or not, without the secret arguments of its blueprints.
pub fn shown_record(record: &RawValue) -> Box<RawValue> {
    let mut value = from_json(record.get()).unwrap_or_else(|_| HIDDEN.into());
    hide_all_arguments(&mut value, true);
    to_raw_value(&value).unwrap_or_default()
}

fn hide_in_request(spec: &OperationSpec, request: &mut Value) {
    let is_built_in = spec.is_built_in();
    hide_all_arguments(request, is_built_in);
    if !is_built_in {
        return;
    }
    if let Some(message) = request.get_mut("message") {
        hide_in_message(message);
    }
    // The records of a backup have no schema that would find a mistyped name.
    let records = request.get_mut("records").and_then(Value::as_array_mut).into_iter().flatten();
    for value in records.filter_map(|record| record.get_mut("value")) {
        *value = HIDDEN.into();
    }
}

/// Hides the `arguments` beside each `blueprint`. In a format of Arsenal, the blueprint may also be missing.
fn hide_all_arguments(value: &mut Value, is_built_in: bool) {
    let blueprint = value.get("blueprint").and_then(Value::as_str).map(str::to_owned);
    let blueprint = blueprint.or_else(|| is_built_in.then(String::new));
    if let Value::Array(items) = value {
        for item in items {
            hide_all_arguments(item, is_built_in);
        }
    }
    for (name, field) in value.as_object_mut().into_iter().flatten() {
        match (blueprint.as_ref().filter(|_| name == "arguments"), field) {
            (Some(blueprint), Value::Object(arguments)) => hide_arguments(blueprint, arguments),
            (Some(_), other) => *other = HIDDEN.into(),
            (None, other) => hide_all_arguments(other, is_built_in),
        }
    }
}

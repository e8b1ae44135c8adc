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

/// The parameters of a blueprint, with the places of their secrets.
struct BlueprintSecrets {
    parameters: &'static [Parameter],
    /// `None` if no parameter contains a secret.
    secrets: Option<Secrets>,
}

/// The blueprints of this program, by name.
static BLUEPRINTS: LazyLock<LiteMap<&str, BlueprintSecrets>> = LazyLock::new(|| {
    // The catalogue fails only for blueprints with which no node starts, such as two of one name.
    let catalogue = BlueprintCatalogue::from_linked().unwrap_or_default();
    let entries = catalogue.iter().map(|spec| {
        let secrets = Secrets::of(parameters_schema(spec.parameters));
        (spec.name, BlueprintSecrets { parameters: spec.parameters, secrets })
    });
    entries.collect_inserting()
});

inventory::submit! { NestedSecrets { hide: hide_in_request, members: members_with_secrets } }

/// Hides the secret arguments of a blueprint.
///
/// Arguments that this program does not know may be secret in another program. They are replaced by one
/// argument with the name `***`, which every blueprint refuses. If they kept their names, an argument that is
/// not secret would accept `***` as its value when the result is sent back.
pub fn hide_arguments(blueprint: &str, arguments: &mut Map<String, Value>) {
    if arguments.is_empty() {
        return;
    }
    let given_count = arguments.len();
    let blueprint = BLUEPRINTS.get(blueprint);
    let parameters = blueprint.map_or_default(|blueprint| blueprint.parameters);
    arguments.retain(|name, _| parameters.iter().any(|parameter| parameter.name == name));
    if let Some(BlueprintSecrets { secrets: Some(secrets), .. }) = blueprint {
        let mut object = Value::Object(mem::take(arguments));
        secrets.hide(&mut object);
        *arguments = object.as_object_mut().map_or_default(mem::take);
    }
    if arguments.len() < given_count {
        arguments.insert(HIDDEN.to_owned(), HIDDEN.into());
    }
}

/// Returns a record of the voters, valid or not, without the secret arguments of its blueprints.
pub fn shown_record(record: &RawValue) -> Box<RawValue> {
    let mut value = from_json(record.get()).unwrap_or_else(|_| HIDDEN.into());
    hide_all_arguments(&mut value, Format::Arsenal);
    to_raw_value(&value).unwrap_or_default()
}

/// The author of the format of a JSON value, which decides what a member `arguments` means.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Format {
    /// `arguments` always belong to a blueprint, even if the member `blueprint` is missing.
    Arsenal,
    /// `arguments` belong to a blueprint only beside a member `blueprint`.
    Program,
}

/// Returns the names of the members that [`hide_in_request`] may change.
fn members_with_secrets(spec: &OperationSpec) -> &'static [&'static str] {
    if spec.is_built_in() { &["arguments", "message", "records"] } else { &["arguments"] }
}

/// Hides the secrets in those arguments of a request for which the schema of the operation allows any JSON.
fn hide_in_request(spec: &OperationSpec, request: &mut Value) {
    let format = if spec.is_built_in() { Format::Arsenal } else { Format::Program };
    hide_all_arguments(request, format);
    if format == Format::Program {
        return;
    }
    if let Some(message) = request.get_mut("message") {
        hide_in_message(message);
    }
    // The records of a backup have no schema, so a secret under a mistyped name would not be found. Their values
    // are hidden as a whole.
    let records = request.get_mut("records").and_then(Value::as_array_mut).into_iter().flatten();
    for value in records.filter_map(|record| record.get_mut("value")) {
        *value = HIDDEN.into();
    }
}

/// Hides the secrets in each member `arguments` that belongs to a blueprint, at any depth.
fn hide_all_arguments(value: &mut Value, format: Format) {
    if let Value::Array(items) = value {
        for item in items {
            hide_all_arguments(item, format);
        }
        return;
    }
    let Value::Object(fields) = value else { return };
    let blueprint = match fields.get("blueprint") {
        Some(Value::String(name)) => Some(name.clone()),
        // No blueprint has the empty name, so all arguments count as unknown.
        _ if format == Format::Arsenal => Some(String::new()),
        _ => None,
    };
    for (name, field) in fields {
        match (&blueprint, field) {
            (Some(blueprint), Value::Object(arguments)) if name == "arguments" => {
                hide_arguments(blueprint, arguments);
            }
            (Some(_), malformed) if name == "arguments" => *malformed = HIDDEN.into(),
            (_, other) => hide_all_arguments(other, format),
        }
    }
}

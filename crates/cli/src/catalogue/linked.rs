//! Reads an operation that is linked into this program.

use arsenal_core::{
    duration::milliseconds,
    effect::Effect,
    openapi::{input_schema, output_schema},
    spec::{Location, OperationSpec},
};
use serde_json::{Map, Value};

use super::{
    answer::AnswerSchema,
    callers::Callers,
    operation::{BodyFormats, Details, Parameter, Place, with_duration_flags, with_flags},
    responses, schema,
};

/// Returns everything about the operation but its name and summary.
pub(super) fn details(spec: &'static OperationSpec) -> Details {
    let input = input_schema(spec);
    let none = Map::new();
    let object = |name: &str| input.get(name).and_then(Value::as_object).unwrap_or(&none);
    let properties = object("properties");
    let definitions = object("$defs");
    let supplement = spec.supplement();
    let formats = supplement.body_formats;
    let parameters = spec.parameters.iter().flat_map(|parameter| {
        let schema = properties.get(parameter.name).unwrap_or(&Value::Null);
        let is_required = parameter.is_required();
        let place = match parameter.location {
            Location::Path => Place::Path,
            Location::Query => Place::Query,
            Location::Header if parameter.is_cookie() => Place::Cookie,
            Location::Header => Place::Header,
            Location::Body => Place::Field,
            Location::RawBody => Place::Raw,
            Location::WholeBody if formats.upload => Place::Raw,
            Location::WholeBody => {
                return schema::of_body(schema, definitions, is_required);
            }
        };
        vec![Parameter {
            place,
            is_required,
            media_type: parameter.media_type.filter(|_| place == Place::Raw).map(str::to_owned),
            ..schema::parameter(parameter.name, schema, definitions)
        }]
    });
    let callers = Callers::linked(spec);
    with_duration_flags(Details {
        description: spec.description.to_owned(),
        method: spec.method.as_str().to_owned(),
        path: spec.path.to_owned(),
        aliases: spec.aliases.iter().map(|alias| (*alias).to_owned()).collect(),
        access: spec.access.as_str().to_owned(),
        timeout_ms: milliseconds(spec.timeout),
        body_limit: Some(spec.limits.body_bytes_max),
        is_built_in: spec.is_built_in(),
        is_stream: spec.is_stream(),
        is_idempotent: spec.is_idempotent,
        is_deprecated: spec.is_deprecated,
        is_long: spec.is_long(),
        has_cluster: None,
        answer: answer(spec),
        parameters: with_flags(parameters.collect(), &callers),
        callers,
        declared_effect: supplement.effect.map_or_default(Effect::as_str).to_owned(),
        body_formats: BodyFormats {
            json: formats.json,
            form: formats.form,
            multipart: formats.multipart,
        },
        responses: responses::linked(spec),
    })
}

/// Returns the schema of the operation's answer.
pub(super) fn answer(spec: &'static OperationSpec) -> AnswerSchema {
    let output = Value::Object(output_schema(spec));
    let none = Map::new();
    AnswerSchema::new(&output, output.get("$defs").and_then(Value::as_object).unwrap_or(&none))
}

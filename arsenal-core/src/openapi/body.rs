//! The request body of an operation.

use schemars::{Schema, SchemaGenerator, generate::Contract};
use serde_json::{Map, Value, json};

use super::{
    parameter,
    schemas::{IS_ENFORCED, Schemas, has_rules},
};
use crate::{
    extensions::UPLOAD_KEYWORD,
    lean::{inserted, json_object},
    media_types::{BYTES_MEDIA_TYPE, MULTIPART_MEDIA_TYPE},
    spec::{Location, OperationSpec, Parameter, Rule},
};

/// The description of a body whose fields are the parameters. Other programs recognise such a body by this text.
pub(crate) const FIELDS_DESCRIPTION: &str = "The arguments.";

/// Returns the request body object: one JSON object of fields, the single argument that is the
/// whole body, or bytes.
pub(super) fn request_body(spec: &'static OperationSpec, schemas: &mut Schemas) -> Value {
    let mut in_body = spec.parameters.iter().filter(|parameter| parameter.location.is_in_body());
    let is_required = in_body.clone().any(Parameter::is_required);
    let alone = in_body.find(|parameter| parameter.location != Location::Body);
    let formats = spec.supplement().body_formats;
    let (media_types, description, schema) = match alone {
        Some(raw) if raw.location == Location::RawBody || formats.upload => (
            vec![raw.media_type.unwrap_or(BYTES_MEDIA_TYPE)],
            parameter::description(raw),
            bytes(raw, formats.upload),
        ),
        Some(whole) => {
            let schema = schemas.of(|generator| parameter::property(whole, generator));
            (formats.media_types(), parameter::description(whole), schema)
        }
        None => {
            let fields = spec.parameters.iter().filter(|p| p.location == Location::Body);
            let schema = schemas.of(|generator| object(fields, |_| false, generator));
            (formats.media_types(), String::from(FIELDS_DESCRIPTION), schema)
        }
    };
    let content = media_types.into_iter().map(|media_type| {
        let mut schema = schema.clone();
        if media_type == MULTIPART_MEDIA_TYPE {
            files_as_parts(&mut schema);
        }
        (media_type, json!({ "schema": schema }))
    });
    json!({ "description": description, "required": is_required, "content": json_object(content) })
}

/// Replaces the schema of each file, which describes it as JSON, by that of a part with bytes.
fn files_as_parts(schema: &mut Value) {
    let Value::Object(keywords) = schema else { return };
    if keywords.contains_key(UPLOAD_KEYWORD) {
        keywords.retain(|keyword, _| !["properties", "required"].contains(&keyword.as_str()));
        keywords.insert(String::from("type"), "string".into());
        keywords.insert(String::from("format"), "binary".into());
    }
    keywords.values_mut().for_each(files_as_parts);
}

/// Returns the schema of an object with these fields and no others. `may_skip` is true for the names
/// that an answer can lack.
pub(crate) fn object(
    fields: impl Iterator<Item = &'static Parameter>,
    may_skip: fn(&str) -> bool,
    generator: &mut SchemaGenerator,
) -> Schema {
    let is_read = *generator.contract() == Contract::Deserialize;
    let mut properties = Map::new();
    let mut required = Vec::new();
    for field in fields {
        // An answer also contains the fields that a request may omit.
        let is_required = if is_read { field.is_required() } else { !may_skip(field.name) };
        if is_required {
            required.push(field.name);
        }
        let property = parameter::property(field, generator);
        properties.insert(field.name.to_owned(), property.to_value());
    }
    let mut keywords: Map<String, Value> = inserted([
        (String::from("type"), "object".into()),
        (String::from("properties"), Value::Object(properties)),
    ]);
    if is_read {
        keywords.insert(String::from("additionalProperties"), false.into());
    }
    if !has_rules(generator) {
        keywords.insert(IS_ENFORCED.to_owned(), true.into());
    }
    if !required.is_empty() {
        keywords.insert(String::from("required"), json!(required));
    }
    keywords.into()
}

/// Returns the schema of a raw body, whose length is counted in bytes.
fn bytes(parameter: &Parameter, is_upload: bool) -> Value {
    let mut schema = if is_upload {
        json!({ "type": "string", "format": "binary", UPLOAD_KEYWORD: true })
    } else {
        json!({ "type": "string", "format": "binary" })
    };
    for rule in parameter.rules {
        if let Rule::Length { min, max } = rule
            && let Some(keywords) = schema.as_object_mut()
        {
            let bounds = [("minLength", min), ("maxLength", max)];
            let bounds = bounds.into_iter().filter_map(|(name, bound)| Some((name, (*bound)?)));
            keywords.extend(bounds.map(|(name, bound)| (name.to_owned(), bound.into())));
        }
    }
    schema
}

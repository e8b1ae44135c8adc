//! The arguments and the answer of an operation as standalone schemas, with their definitions under `$defs`.

use schemars::{JsonSchema as _, SchemaGenerator};
use serde_json::{Map, Value, json};

use super::{Components, Definition, DescribedOperation, components::ComponentPath};
use crate::{
    answer::{EVENTS_MEDIA_TYPE, JSON_MEDIA_TYPE},
    extensions::UPLOAD_KEYWORD,
    openapi::{self, FIELDS_DESCRIPTION},
    request::Upload,
    schema::{SchemaNode, redirect_references},
    spec::Location,
};

/// A parameter of an operation of another program.
pub(super) struct DocumentedParameter {
    pub(super) name: String,
    /// The part of a request in which the value is sent.
    pub(super) location: Location,
    /// True for a cookie, whose location is the header.
    pub(super) is_cookie: bool,
    pub(super) is_required: bool,
    /// The schema of the value, whose references point to the components of the document.
    pub(super) schema: Value,
}

impl DescribedOperation {
    /// Returns all parameters as the schema of one object.
    ///
    /// A document does not name a parameter that is the whole body, so that parameter is called `body` unless the
    /// operation is linked.
    pub fn input_schema(&self) -> Map<String, Value> {
        let components = match &self.definition {
            Definition::Linked(spec) => return openapi::input_schema(spec),
            Definition::Documented { components, .. } => components,
        };
        let mut properties = Map::new();
        let mut required = Vec::new();
        for parameter in parameters(&self.object()) {
            if parameter.is_required {
                required.push(parameter.name.clone());
            }
            properties.insert(parameter.name, parameter.schema);
        }
        let schema = json!({
            "type": "object",
            "properties": properties,
            "required": required,
            "additionalProperties": false,
        });
        standalone(schema, components)
    }

    /// Returns the name of each parameter of an operation of another program, with the part of a request that has it.
    pub fn locations(&self) -> impl Iterator<Item = (String, Location)> {
        let parameters = parameters(&self.object());
        parameters.into_iter().map(|parameter| (parameter.name, parameter.location))
    }

    /// Returns the schema of the answer, of an event of a stream, or of the result of a long operation.
    pub fn result_schema(&self) -> Map<String, Value> {
        let components = match &self.definition {
            Definition::Linked(spec) if self.is_long => {
                return openapi::written_schema(spec.output);
            }
            Definition::Linked(spec) => return openapi::output_schema(spec),
            Definition::Documented { components, .. } => components,
        };
        let object = self.object();
        // A long operation answers with its run, which has the result as a field.
        let pointer = if self.is_long { "/schema/properties/result" } else { "/schema" };
        let mut schemas: Vec<&Value> = Vec::new();
        for (_, response) in successes(&object) {
            let contents = members(response.get("content"));
            let json = contents.filter(|(media_type, content)| is_json(media_type, content));
            for schema in json.filter_map(|(_, content)| content.pointer(pointer)) {
                if !schemas.contains(&schema) {
                    schemas.push(schema);
                }
            }
        }
        let schema = match schemas.as_slice() {
            [] => Value::Null,
            [only] => Value::clone(only),
            several => json!({ "anyOf": several }),
        };
        standalone(schema, components)
    }
}

/// Returns the statuses and the Response Objects of an Operation Object that are no errors.
pub(super) fn successes(operation: &Value) -> impl Iterator<Item = (u16, &Value)> {
    let responses = members(operation.get("responses"));
    let by_status =
        responses.filter_map(|(status, response)| Some((status.parse().ok()?, response)));
    by_status.filter(|(status, _)| (200..400).contains(status))
}

/// Returns true if a Media Type Object describes one JSON value, or the JSON of an event.
pub(super) fn is_json(media_type: &str, content: &Value) -> bool {
    [JSON_MEDIA_TYPE, EVENTS_MEDIA_TYPE].contains(&media_type) && !is_binary(content)
}

/// Returns true if a Media Type Object describes bytes.
fn is_binary(content: &Value) -> bool {
    content.pointer("/schema/format").is_some_and(|format| format == "binary")
}

/// Returns the media type in which the body of a request is sent, with its Media Type Object. JSON is preferred.
pub(super) fn body_content(request_body: &Value) -> Option<(&str, &Value)> {
    let contents = members(request_body.get("content"));
    let (media_type, content) =
        contents.min_by_key(|(media_type, _)| *media_type != JSON_MEDIA_TYPE)?;
    Some((media_type, content))
}

/// Returns all parameters in an Operation Object: those of path, query and headers, and then those of the body.
pub(super) fn parameters(operation: &Value) -> Vec<DocumentedParameter> {
    let listed = operation.get("parameters").and_then(Value::as_array).into_iter().flatten();
    let mut parameters: Vec<_> = listed.filter_map(listed_parameter).collect();
    if let Some(request_body) = operation.get("requestBody") {
        parameters.extend(body_parameters(request_body));
    }
    parameters
}

/// Reads a Parameter Object. Returns `None` for the headers of the framework, which are references.
fn listed_parameter(object: &Value) -> Option<DocumentedParameter> {
    let location = match object.get("in")?.as_str()? {
        "path" => Location::Path,
        "query" => Location::Query,
        _ => Location::Header,
    };
    let mut schema = object.get("schema")?.as_object().cloned().unwrap_or_default();
    if let Some(description) = object.get("description") {
        schema.insert(String::from("description"), description.clone());
    }
    Some(DocumentedParameter {
        name: object.get("name")?.as_str()?.to_owned(),
        location,
        is_cookie: object.get("in")? == "cookie",
        is_required: is_required(object),
        schema: schema.into(),
    })
}

/// Reads a Request Body Object: a parameter for each field, or one parameter for the whole body.
fn body_parameters(request_body: &Value) -> Vec<DocumentedParameter> {
    let Some((media_type, content)) = body_content(request_body) else { return Vec::new() };
    let mut schema = content.get("schema").cloned().unwrap_or_default();
    files_as_objects(&mut schema);
    let schema = &schema;
    // Only this fixed description tells a body of named parameters from a body that is one struct.
    if request_body.get("description").is_some_and(|text| text == FIELDS_DESCRIPTION) {
        let body = SchemaNode::new(schema, schema);
        let fields = body.properties().map(|(name, field)| DocumentedParameter {
            name: name.to_owned(),
            location: Location::Body,
            is_cookie: false,
            is_required: body.requires(name),
            schema: field.value().clone(),
        });
        return fields.collect();
    }
    let mut body = DocumentedParameter {
        name: String::from("body"),
        location: Location::WholeBody,
        is_cookie: false,
        is_required: is_required(request_body),
        schema: schema.clone(),
    };
    if schema.get(UPLOAD_KEYWORD).is_some() {
        body.location = Location::RawBody;
    } else if media_type != JSON_MEDIA_TYPE && is_binary(content) {
        body.location = Location::RawBody;
        body.schema = json!({ "type": "string", "contentMediaType": media_type });
    }
    vec![body]
}

/// Replaces the schema of each file, which describes its bytes, by that of the object which stands for a file in JSON.
fn files_as_objects(schema: &mut Value) {
    let Value::Object(keywords) = schema else { return };
    if !keywords.contains_key(UPLOAD_KEYWORD) {
        return keywords.values_mut().for_each(files_as_objects);
    }
    keywords.remove("format");
    if let Value::Object(of_file) = Upload::json_schema(&mut SchemaGenerator::default()).to_value()
    {
        keywords.extend(of_file);
    }
}

/// Returns true if a Parameter Object or a Request Body Object says that it is required.
fn is_required(object: &Value) -> bool {
    object.get("required") == Some(&Value::Bool(true))
}

/// Copies the components that a schema uses to its `$defs`, and points its references there.
fn standalone(mut schema: Value, components: &Components) -> Map<String, Value> {
    let mut definitions = Map::new();
    for (reference, component) in components.reached_from(&schema) {
        if let Some(path) = ComponentPath::parse(&reference) {
            definitions.insert(path.name.to_owned(), component);
        }
    }
    if let Some(keywords) = schema.as_object_mut()
        && !definitions.is_empty()
    {
        keywords.insert(String::from("$defs"), definitions.into());
    }
    redirect_references(&mut schema, &|reference| {
        let path = ComponentPath::parse(reference.as_str())?;
        Some(format!("#/$defs/{}", path.name))
    });
    if let Value::Object(keywords) = schema { keywords } else { Map::new() }
}

/// Returns the members of an object; none for any other value.
pub(super) fn members(object: Option<&Value>) -> impl Iterator<Item = (&String, &Value)> {
    object.and_then(Value::as_object).into_iter().flatten()
}

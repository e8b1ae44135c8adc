//! Turns named arguments into the HTTP request for an operation of another program. That program checks the values.

use bytes::Bytes;
use http::{
    Request,
    header::{ACCEPT, CONTENT_TYPE, COOKIE},
    request::Builder,
};
use serde_json::{Map, Value};

use super::{
    DescribedOperation,
    body::{EncodedBody, texts},
    schemas::{DocumentedParameter, body_content, parameters},
};
use crate::{
    address::{address, pinned_value},
    answer::JSON_MEDIA_TYPE,
    cookies,
    error::{ACCEPT_PROBLEMS, Code, OperationError, Violation},
    extensions::UPLOAD_KEYWORD,
    path_template,
    schema::SchemaView,
    spec::Location,
};

impl DescribedOperation {
    /// Returns the request for arguments as [`Self::input_schema`] describes them.
    ///
    /// # Errors
    ///
    /// A parameter of the path is missing, an argument is no parameter, or a value cannot be sent in its place.
    pub fn request(
        &self,
        mut arguments: Map<String, Value>,
    ) -> Result<Request<Bytes>, OperationError> {
        let object = self.object();
        let mut draft = RequestDraft::new(self);
        let mut violations = Vec::new();
        for parameter in parameters(&object) {
            let argument = arguments.remove(&parameter.name);
            match argument.filter(|value| can_be_sent(value, parameter.location)) {
                Some(value) => draft = draft.with(parameter, value),
                // Without this value there is no address, so the other program cannot report the mistake.
                None if parameter.location == Location::Path => {
                    violations.push(Violation::of_body(&parameter.name, "is required"));
                }
                None => {}
            }
        }
        let unknown = arguments.keys();
        violations.extend(unknown.map(|name| Violation::of_body(name, "is not a parameter")));
        if !violations.is_empty() {
            return Err(OperationError::invalid_input(violations));
        }
        let content = object.get("requestBody").and_then(body_content);
        draft.finish(content.map_or(JSON_MEDIA_TYPE, |(media_type, _)| media_type))
    }
}

/// Returns false for a value that stands for an absent argument in this part of a request.
fn can_be_sent(value: &Value, location: Location) -> bool {
    match location {
        // In a field of the body, null may mean something else than an absent field.
        Location::Body => true,
        Location::Path => !value.is_null() && *value != "",
        Location::Query | Location::Header | Location::WholeBody | Location::RawBody => {
            !value.is_null()
        }
    }
}

/// A request whose arguments are being put into their places.
struct RequestDraft<'a> {
    operation: &'a DescribedOperation,
    /// The method and the headers.
    head: Builder,
    /// The values of the path, by the names of their parameters.
    path_values: Map<String, Value>,
    /// The pairs `name=value` of the query, escaped.
    query: Vec<String>,
    /// The arguments that are fields of the body.
    body_fields: Map<String, Value>,
    /// The argument that is the whole body, with its parameter.
    whole_body: Option<(DocumentedParameter, Value)>,
}

impl<'a> RequestDraft<'a> {
    fn new(operation: &'a DescribedOperation) -> Self {
        let head = Request::builder().method(operation.method.as_str());
        Self {
            operation,
            head: head.header(ACCEPT, ACCEPT_PROBLEMS),
            path_values: Map::new(),
            query: Vec::new(),
            body_fields: Map::new(),
            whole_body: None,
        }
    }

    /// Puts a value into the place of its parameter.
    fn with(mut self, parameter: DocumentedParameter, value: Value) -> Self {
        let name = &parameter.name;
        match parameter.location {
            Location::Path => drop(self.path_values.insert(parameter.name, value)),
            Location::Query => {
                self.query.extend(texts(&value).iter().map(|text| address("{}={}", &[name, text])));
            }
            Location::Header if parameter.is_cookie => {
                let cookie = format!("{name}={}", cookies::encode(&texts(&value).join(",")));
                self.head = self.head.header(COOKIE, cookie);
            }
            Location::Header => self.head = self.head.header(name, texts(&value).join(",")),
            Location::Body => drop(self.body_fields.insert(parameter.name, value)),
            Location::WholeBody | Location::RawBody => self.whole_body = Some((parameter, value)),
        }
        self
    }

    /// Builds the request, whose body has this media type unless it is a file.
    fn finish(self, media_type: &str) -> Result<Request<Bytes>, OperationError> {
        let uri = format!("{}?{}", self.path(), self.query.join("&"));
        let body = self.body(media_type)?;
        let head = self.head.uri(uri);
        let request = match body {
            Some(body) => head.header(CONTENT_TYPE, body.media_type).body(body.bytes),
            None => head.body(Bytes::new()),
        };
        request.map_err(|error| {
            let detail = format!("the arguments cannot be sent: {error}");
            OperationError::new(Code::InvalidInput, detail)
        })
    }

    fn path(&self) -> String {
        let route = self.operation.routes().next().unwrap_or_default();
        path_template::fill(&route, |segment, name| {
            let text = self.path_values.get(name).map_or_default(texts).join(",");
            pinned_value(&text, segment, self.operation.is_built_in)
        })
    }

    /// Encodes the body; `None` if no argument belongs there.
    fn body(&self, media_type: &str) -> Result<Option<EncodedBody>, OperationError> {
        let input = Value::Object(self.operation.input_schema());
        let input = SchemaView::new(&input, &input);
        let body = match &self.whole_body {
            None if self.body_fields.is_empty() => return Ok(None),
            None => EncodedBody::of_fields(&self.body_fields, &input, media_type)?,
            Some((parameter, file)) if parameter.schema.get(UPLOAD_KEYWORD).is_some() => {
                EncodedBody::of_file(&parameter.name, file, media_type)?
            }
            Some((parameter, text)) if parameter.location == Location::RawBody => {
                EncodedBody::new(media_type, texts(text).concat())
            }
            Some((parameter, Value::Object(fields))) => {
                EncodedBody::of_fields(fields, &input.field(&parameter.name), media_type)?
            }
            Some((_, value)) => EncodedBody::new(media_type, value.to_string()),
        };
        Ok(Some(body))
    }
}

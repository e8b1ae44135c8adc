//! Turns named arguments into the HTTP request for an operation of another program, which checks their values.

use bytes::Bytes;
use http::{Request, header::CONTENT_TYPE};
use serde_json::{Map, Value};

use super::{
    Described,
    schemas::{Argument, arguments},
};
use crate::{
    address::{address, past_fixed_route},
    answer::JSON_MEDIA_TYPE,
    error::{Code, OperationError, Violation},
    spec::Location,
};

impl Described {
    /// Returns the request for arguments as [`Self::input_schema`] describes them.
    pub fn request(&self, mut given: Map<String, Value>) -> Result<Request<Bytes>, OperationError> {
        let mut request = Request::builder().method(self.method.as_str());
        let (mut path, mut query, mut fields) = (self.path.clone(), Vec::new(), Map::new());
        let (mut body, mut media_type, mut violations) =
            (None, JSON_MEDIA_TYPE.to_owned(), Vec::new());
        for Argument { name, location, schema, .. } in arguments(&self.object()) {
            let value =
                given.remove(&name).filter(|it| !it.is_null() || location == Location::Body);
            match (location, value) {
                (Location::Path, Some(value)) if value != "" => {
                    let segment = past_fixed_route(&address("{}", &[&texts(value).join(",")]));
                    path = path.replace(&format!("{{{name}}}"), &segment);
                }
                (Location::Path, _) => violations.push(Violation::of_body(&name, "is required")),
                (_, None) => {}
                (Location::Query, Some(value)) => {
                    query.extend(texts(value).iter().map(|it| address("{}={}", &[&name, it])));
                }
                (Location::Header, Some(value)) => {
                    request = request.header(name, texts(value).join(","));
                }
                (Location::Body, Some(value)) => drop(fields.insert(name, value)),
                (Location::WholeBody, Some(value)) => body = Some(value.to_string()),
                (Location::RawBody, Some(value)) => {
                    media_type = schema
                        .get("contentMediaType")
                        .cloned()
                        .map(texts)
                        .unwrap_or_default()
                        .concat();
                    body = Some(texts(value).concat());
                }
            }
        }
        violations.extend(given.keys().map(|name| Violation::of_body(name, "is not a parameter")));
        if !violations.is_empty() {
            return Err(OperationError::invalid_input(violations));
        }
        let body = body.or_else(|| (!fields.is_empty()).then(|| Value::Object(fields).to_string()));
        if body.is_some() {
            request = request.header(CONTENT_TYPE, media_type);
        }
        let request = request
            .uri(format!("{path}?{}", query.join("&")))
            .body(body.unwrap_or_default().into());
        request.map_err(|error| {
            OperationError::new(
                Code::InvalidInput,
                format!("the arguments cannot be sent: {error}"),
            )
        })
    }
}

/// Returns a value, or each item of a list, as an address or a header has it.
fn texts(value: Value) -> Vec<String> {
    let items = if let Value::Array(items) = value { items } else { vec![value] };
    items.iter().map(|it| it.as_str().map_or_else(|| it.to_string(), str::to_owned)).collect()
}

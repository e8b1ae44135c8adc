//! What the successes of an operation have beside JSON: statuses, headers, text and files.

use serde_json::Value;

use super::{
    Definition, DescribedOperation,
    schemas::{is_json, members, successes},
};
use crate::{
    answer::AnswerShape, openapi::written_schema, schema::SchemaView, spec::OperationSpec,
};

/// The successes of an operation whose answer is more than one JSON value, or less.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "independent properties, each named")]
pub struct TypedAnswer {
    /// The headers that any success declares, without cookies.
    pub headers: Vec<DescribedHeader>,
    /// True if a body may be JSON with the schema [`DescribedOperation::result_schema`].
    pub has_json: bool,
    /// True if a body may be text that the operation has in memory.
    pub has_text: bool,
    /// True if a body may be other bytes that the operation has in memory.
    pub has_bytes: bool,
    /// True if a body may be a file or a stream of any size.
    pub has_download: bool,
}

/// A header of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DescribedHeader {
    /// The name, in lower case.
    pub name: String,
    /// The doc comment.
    pub description: String,
    /// The JSON type of the value: `integer`, `number`, `boolean`, `array` for several lines, or else `string`.
    pub json_type: &'static str,
}

impl DescribedOperation {
    /// Describes the successes; `None` if the answer is plain JSON, a stream of events or a run.
    pub fn typed_answer(&self) -> Option<TypedAnswer> {
        match &self.definition {
            Definition::Linked(spec) => TypedAnswer::of_spec(spec),
            Definition::Documented { .. } if self.is_long || self.is_stream => None,
            Definition::Documented { .. } => TypedAnswer::of_object(&self.object()),
        }
    }
}

impl TypedAnswer {
    fn of_spec(spec: &OperationSpec) -> Option<Self> {
        let mut answer = Self::default();
        for response in spec.supplement().answer?.responses(spec.status) {
            match response.body {
                AnswerShape::Empty | AnswerShape::Cases(_) => {}
                AnswerShape::Json(_) => answer.has_json = true,
                AnswerShape::Content(media_type) => answer.add_content(media_type),
                AnswerShape::Download(_) => answer.has_download = true,
            }
            for header in response.headers {
                // A cookie has no schema.
                let Some(schema) = header.schema else { continue };
                answer.add_header(header.name, header.description, &written_schema(schema).into());
            }
        }
        Some(answer)
    }

    /// Reads the responses of an Operation Object.
    fn of_object(operation: &Value) -> Option<Self> {
        let mut answer = Self::default();
        let mut is_plain = successes(operation).count() <= 1;
        for (status, response) in successes(operation) {
            // `()` with the status 204 has no content, either.
            is_plain &= status == 204 || response.get("content").is_some();
            for (media_type, content) in members(response.get("content")) {
                if content.get("x-arsenal-download").is_some() {
                    answer.has_download = true;
                } else if is_json(media_type, content) {
                    answer.has_json = true;
                } else {
                    answer.add_content(media_type);
                }
            }
            // The headers of the framework are references, without a schema.
            for (name, header) in members(response.get("headers")) {
                let Some(schema) = header.get("schema") else { continue };
                is_plain = false;
                if !name.eq_ignore_ascii_case("set-cookie") {
                    let description = header.get("description").and_then(Value::as_str);
                    answer.add_header(name, description.unwrap_or_default(), schema);
                }
            }
        }
        is_plain &= !(answer.has_text || answer.has_bytes || answer.has_download);
        (!is_plain).then_some(answer)
    }

    fn add_content(&mut self, media_type: &str) {
        if media_type.starts_with("text/") {
            self.has_text = true;
        } else {
            self.has_bytes = true;
        }
    }

    /// Adds a header. If two successes declare it with different types, it counts as a text.
    fn add_header(&mut self, name: &str, description: &str, schema: &Value) {
        let mut types = SchemaView::new(schema, schema).types();
        types.retain(|name| *name != "null");
        let known = ["integer", "number", "boolean", "array"];
        let json_type = known.into_iter().find(|known| types == [*known]).unwrap_or("string");
        let name = name.to_ascii_lowercase();
        match self.headers.iter_mut().find(|header| header.name == name) {
            Some(header) if header.json_type != json_type => header.json_type = "string",
            Some(_) => {}
            None => {
                let description = description.to_owned();
                self.headers.push(DescribedHeader { name, description, json_type });
            }
        }
    }
}

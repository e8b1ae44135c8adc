//! Encodes arguments as the body that an operation of another program reads: JSON, a form, or a file. Pure.

use base64::Engine as _;
use bytes::Bytes;
use hmac_sha256::Hash;
use serde::Deserialize;
use serde_json::{Map, Value};

use crate::{
    address::address,
    error::{OperationError, Violation},
    extensions::UPLOAD_KEYWORD,
    lenient_base64::BASE64,
    media_types::{BYTES_MEDIA_TYPE, FORM_MEDIA_TYPE, MULTIPART_MEDIA_TYPE},
    schema::SchemaView,
};

/// The body of a request.
pub(super) struct EncodedBody {
    /// The value of the header `Content-Type`.
    pub(super) media_type: String,
    pub(super) bytes: Bytes,
}

/// A file, as JSON has it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FileArgument {
    name: Option<String>,
    content_type: Option<String>,
    /// The bytes, in base64.
    content: String,
}

impl EncodedBody {
    pub(super) fn new(media_type: &str, bytes: impl Into<Bytes>) -> Self {
        Self { media_type: media_type.to_owned(), bytes: bytes.into() }
    }

    /// Encodes the fields of an object with this schema.
    pub(super) fn of_fields(
        fields: &Map<String, Value>,
        schema: &SchemaView<'_>,
        media_type: &str,
    ) -> Result<Self, OperationError> {
        // A form has no way to say `null`.
        let given = fields.iter().filter(|(_, value)| !value.is_null());
        match media_type {
            FORM_MEDIA_TYPE => {
                let mut pairs = Vec::new();
                for (name, value) in given {
                    pairs.extend(texts(value).iter().map(|text| address("{}={}", &[name, text])));
                }
                Ok(Self::new(media_type, pairs.join("&")))
            }
            MULTIPART_MEDIA_TYPE => {
                let mut parts = Vec::new();
                for (name, value) in given {
                    parts.extend(parts_of(name, value, &schema.field(name))?);
                }
                Ok(Self::of_parts(&parts))
            }
            _ => Ok(Self::new(media_type, Value::Object(fields.clone()).to_string())),
        }
    }

    /// Decodes the argument with this name, which is a file. `media_type` applies unless the argument names another.
    pub(super) fn of_file(
        name: &str,
        file: &Value,
        media_type: &str,
    ) -> Result<Self, OperationError> {
        let file = FileArgument::read(name, file)?;
        Ok(Self::new(file.content_type.as_deref().unwrap_or(media_type), file.bytes(name)?))
    }

    /// Joins parts, each with its headers, to a body of the type `multipart/form-data`.
    fn of_parts(parts: &[Vec<u8>]) -> Self {
        // No part can contain its own digest. And a call that is repeated with an idempotency key has the same bytes.
        let mut digest = Hash::new();
        for part in parts {
            digest.update(part);
        }
        let start = *digest.finalize().first_chunk().expect("a digest has 32 bytes");
        let boundary = format!("{:032x}", u128::from_be_bytes(start));
        let mut bytes = Vec::new();
        for part in parts {
            bytes.extend_from_slice(format!("--{boundary}\r\n").as_bytes());
            bytes.extend_from_slice(part);
            bytes.extend_from_slice(b"\r\n");
        }
        bytes.extend_from_slice(format!("--{boundary}--\r\n").as_bytes());
        Self::new(&format!("{MULTIPART_MEDIA_TYPE}; boundary={boundary}"), bytes)
    }
}

/// Returns the part for a field, or one for each item of a list.
fn parts_of(
    name: &str,
    value: &Value,
    schema: &SchemaView<'_>,
) -> Result<Vec<Vec<u8>>, OperationError> {
    let disposition = format!("Content-Disposition: form-data; name=\"{}\"", in_part_header(name));
    let is_file = |schema: &SchemaView<'_>| schema.keyword(UPLOAD_KEYWORD).is_some();
    if !is_file(schema) && !is_file(&schema.items()) {
        let text_part = |text: String| format!("{disposition}\r\n\r\n{text}").into_bytes();
        return Ok(texts(value).into_iter().map(text_part).collect());
    }
    let file_part = |item: &Value| {
        let file = FileArgument::read(name, item)?;
        let file_name = in_part_header(file.name.as_deref().unwrap_or_default());
        let media_type = file.content_type.as_deref().unwrap_or(BYTES_MEDIA_TYPE);
        let media_type = media_type.replace(char::is_control, "");
        let head = format!(
            "{disposition}; filename=\"{file_name}\"\r\nContent-Type: {media_type}\r\n\r\n"
        );
        Ok([head.into_bytes(), file.bytes(name)?].concat())
    };
    items(value).iter().map(file_part).collect()
}

/// Returns a name as it stands between quotes in the header of a part. As in browsers, quotes are percent-encoded.
fn in_part_header(name: &str) -> String {
    name.replace(char::is_control, "").replace('"', "%22").replace('\\', "/")
}

impl FileArgument {
    /// Reads the value of the argument with this name.
    fn read(name: &str, value: &Value) -> Result<Self, OperationError> {
        Self::deserialize(value).map_err(|_other| {
            invalid(name, "must be a file, as an object with `content` in base64")
        })
    }

    /// Decodes the content of the argument with this name.
    fn bytes(&self, name: &str) -> Result<Vec<u8>, OperationError> {
        BASE64
            .decode(&self.content)
            .map_err(|_other| invalid(name, "has a `content` that is not base64"))
    }
}

fn invalid(name: &str, message: &str) -> OperationError {
    OperationError::invalid_input([Violation::of_body(name, message)])
}

/// Returns a value, or each item of a list, as it is written in an address, a header or a form: a text has no quotes.
pub(super) fn texts(value: &Value) -> Vec<String> {
    let text = |item: &Value| item.as_str().map_or_else(|| item.to_string(), str::to_owned);
    items(value).iter().map(text).collect()
}

/// Returns the items of a list, or any other value as the only item.
fn items(value: &Value) -> &[Value] {
    value.as_array().map_or_else(|| std::slice::from_ref(value), Vec::as_slice)
}

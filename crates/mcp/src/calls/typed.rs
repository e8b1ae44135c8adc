//! Reads the response of an operation whose type of answer has statuses, headers, cookies, text or files.

use arsenal_core::{
    answer::JSON_MEDIA_TYPE,
    described::{DescribedHeader, TypedAnswer},
    error::{Code, OperationError},
    media_types::{BYTES_MEDIA_TYPE, essence},
};
use axum::body::{Body, HttpBody as _, to_bytes};
use bytes::Bytes;
use http::{
    HeaderMap, HeaderValue,
    header::{ACCEPT_RANGES, CONTENT_DISPOSITION, CONTENT_LENGTH, CONTENT_TYPE, SET_COOKIE},
    response::Parts,
};
use percent_encoding::percent_decode_str;
use serde_json::{Map, Value};

use super::{SHOWN_BYTES_MAX, read_json};
use crate::{admission::is_too_long, problem::WholeProblem};

/// Maximum size of a file in a result. It is held in memory, and is a third larger in base64.
const FILE_BYTES_MAX: usize = 4 << 20;

/// The parts of a typed answer other than the JSON or the text of its body.
#[derive(Debug)]
pub(crate) struct TypedParts {
    pub(crate) status: u16,
    /// The values of the headers that the operation declares, by their names in lower case.
    pub(crate) headers: Map<String, Value>,
    pub(crate) cookies: Vec<SetCookie>,
    pub(crate) body: BodyKind,
}

/// A cookie that an answer sets.
#[derive(Debug)]
pub(crate) struct SetCookie {
    pub(crate) name: String,
    /// The value as clients send it back. It is empty if the cookie is removed.
    pub(crate) value: String,
}

/// The body of a typed answer.
#[derive(Debug)]
pub(crate) enum BodyKind {
    Absent,
    /// JSON or a short text, which is the value of the answer.
    Value,
    File(File),
}

/// A body that is given to the client as it is.
#[derive(Debug)]
pub(crate) struct File {
    /// The name under which the operation wants it saved.
    pub(crate) name: Option<String>,
    /// The media type, without parameters.
    pub(crate) media_type: String,
    pub(crate) bytes: Bytes,
}

/// Returns the value of a success, which is null unless the body is JSON or a short text, and its other parts.
pub(super) async fn read(
    declared: &TypedAnswer,
    head: &Parts,
    body: Body,
) -> Result<(Value, TypedParts), WholeProblem> {
    let (value, body) = read_body(declared, &head.headers, body).await?;
    let field =
        |header: &DescribedHeader| Some((header.name.clone(), field(header, &head.headers)?));
    let parts = TypedParts {
        status: head.status.as_u16(),
        headers: declared.headers.iter().filter_map(field).collect(),
        cookies: head.headers.get_all(SET_COOKIE).iter().filter_map(set_cookie).collect(),
        body,
    };
    Ok((value, parts))
}

async fn read_body(
    declared: &TypedAnswer,
    headers: &HeaderMap,
    body: Body,
) -> Result<(Value, BodyKind), WholeProblem> {
    let Some(content_type) = headers.get(CONTENT_TYPE) else {
        return Ok((Value::Null, BodyKind::Absent));
    };
    let media_type =
        essence(content_type.to_str().unwrap_or(BYTES_MEDIA_TYPE)).to_ascii_lowercase();
    // A file may have the media type of JSON or of a text, too.
    let is_download = declared.has_download
        && (headers.contains_key(CONTENT_DISPOSITION) || headers.contains_key(ACCEPT_RANGES));
    if declared.has_json && !is_download && media_type == JSON_MEDIA_TYPE {
        return Ok((read_json(body).await?, BodyKind::Value));
    }
    let bytes = read_file(headers, body).await?;
    if declared.has_text
        && !is_download
        && media_type.starts_with("text/")
        && let Ok(text) = str::from_utf8(&bytes).map(Value::from)
        && text.to_string().len() <= SHOWN_BYTES_MAX
    {
        return Ok((text, BodyKind::Value));
    }
    let name = headers.get(CONTENT_DISPOSITION).and_then(file_name);
    Ok((Value::Null, BodyKind::File(File { name, media_type, bytes })))
}

/// Reads a body of at most [`FILE_BYTES_MAX`]. Nothing is read of a body that is known to be larger.
async fn read_file(headers: &HeaderMap, body: Body) -> Result<Bytes, OperationError> {
    let too_large = |size: &str| {
        let most = FILE_BYTES_MAX >> 20;
        let detail = format!(
            "the operation ran, but its file has {size}, and a tool returns at most {most} MiB"
        );
        OperationError::new(Code::NotAcceptable, detail)
            .suggest("download the file over HTTP, or with the command of the operation")
    };
    let announced = headers.get(CONTENT_LENGTH).and_then(|value| value.to_str().ok()?.parse().ok());
    let length = announced.unwrap_or_else(|| body.size_hint().lower());
    if length > FILE_BYTES_MAX as u64 {
        return Err(too_large(&format!("{length} bytes")));
    }
    to_bytes(body, FILE_BYTES_MAX).await.map_err(|error| {
        if is_too_long(&error) {
            return too_large(&format!("more than {FILE_BYTES_MAX} bytes"));
        }
        OperationError::new(
            Code::Internal,
            "the operation ran, but the transfer of its file was interrupted",
        )
    })
}

/// Returns the value of a declared header, with its declared type; `None` if the response lacks the header.
fn field(declared: &DescribedHeader, headers: &HeaderMap) -> Option<Value> {
    let lines = headers.get_all(&declared.name).iter();
    let lines: Vec<_> = lines.map(|line| String::from_utf8_lossy(line.as_bytes())).collect();
    let first = lines.first()?;
    match declared.json_type {
        "array" => Some(lines.into()),
        "string" => Some(lines.join(", ").into()),
        _ => serde_json::from_str(first).ok(),
    }
}

fn set_cookie(line: &HeaderValue) -> Option<SetCookie> {
    let pair = line.to_str().ok()?.split(';').next()?;
    let (name, value) = pair.split_once('=')?;
    Some(SetCookie { name: name.to_owned(), value: value.to_owned() })
}

/// Returns the name in a header `Content-Disposition`, as `Download::attachment` writes it.
fn file_name(disposition: &HeaderValue) -> Option<String> {
    let (_, after_quote) = disposition.to_str().ok()?.split_once("filename=\"")?;
    let (plain, rest) = after_quote.split_once('"')?;
    Some(match rest.split_once("filename*=UTF-8''") {
        Some((_, exact)) => percent_decode_str(exact).decode_utf8_lossy().into_owned(),
        None => plain.to_owned(),
    })
}

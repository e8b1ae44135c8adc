//! The types that an operation can return, and the description of their responses.
//!
//! Any type that serde writes is an answer: JSON, with the status of the operation. The types of this module's neighbours
//! and those that derive `Answer` say more: statuses, headers, cookies and other bodies.

use http::{HeaderMap, HeaderValue, header::CONTENT_TYPE};
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::Serialize;

use super::{HttpReply, Payload, Reply};
use crate::error::OperationError;

/// A type that an operation can return.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be returned by an operation",
    label = "not an answer type",
    note = "an answer type implements `serde::Serialize` and `schemars::JsonSchema`",
    note = "for statuses, headers, cookies and files, it derives `Answer`, or is a type of `arsenal::answer` such as `Redirect`",
    note = "the responses of web frameworks are no answers, and JSON needs no wrapper"
)]
pub trait IntoReply: Sized + Send + 'static {
    /// The responses that a value may become.
    const SHAPE: &'static AnswerShape;

    /// Encodes the value.
    fn into_reply(self) -> Result<Reply, OperationError>;
}

#[diagnostic::do_not_recommend]
impl<T: Serialize + JsonSchema + Send + 'static> IntoReply for T {
    const SHAPE: &'static AnswerShape = &AnswerShape::Json(SchemaGenerator::subschema_for::<T>);

    #[inline]
    fn into_reply(self) -> Result<Reply, OperationError> {
        Reply::json(&self)
    }
}

/// A function that returns the schema of a type.
pub type SchemaFn = fn(&mut SchemaGenerator) -> Schema;

/// The responses of a type of answer.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum AnswerShape {
    /// No body.
    Empty,
    /// JSON with this schema.
    Json(SchemaFn),
    /// Text or bytes in memory, of this media type.
    Content(&'static str),
    /// A [`Download`](super::Download), of this media type if it is fixed.
    Download(Option<&'static str>),
    /// One of several cases, each of which adds to the shape of its body.
    Cases(&'static [AnswerCase]),
}

/// A variant of an enum that derives `Answer`, or such a struct.
#[derive(Clone, Copy, Debug)]
pub struct AnswerCase {
    /// The status; `None` for that of the body, or else of the operation.
    pub status: Option<u16>,
    /// The doc comment.
    pub description: &'static str,
    /// The headers and the cookies.
    pub headers: &'static [AnswerHeader],
    /// The shape of the body.
    pub body: &'static AnswerShape,
}

/// A header or a cookie of an answer.
#[derive(Clone, Copy, Debug)]
pub struct AnswerHeader {
    /// The name of the header or of the cookie.
    pub name: &'static str,
    /// The doc comment.
    pub description: &'static str,
    /// The schema of the value of a header; `None` for a cookie.
    pub schema: Option<SchemaFn>,
    /// True if every response of the case has it.
    pub is_required: bool,
}

/// One response that an answer may become, with everything that the cases around it add.
#[derive(Clone, Debug)]
pub struct PossibleResponse {
    /// The status.
    pub status: u16,
    /// The doc comment of the outermost case that has one.
    pub description: &'static str,
    /// The headers and the cookies.
    pub headers: Vec<AnswerHeader>,
    /// The body, which is never [`AnswerShape::Cases`].
    pub body: AnswerShape,
}

impl AnswerShape {
    /// Returns true for plain JSON.
    pub const fn is_json(&self) -> bool {
        matches!(self, Self::Json(_))
    }

    /// Returns true if a response may be a [`Download`](super::Download), which can neither be kept nor sent to another node.
    pub const fn has_download(&self) -> bool {
        let mut cases = match self {
            Self::Cases(cases) => *cases,
            Self::Download(_) => return true,
            Self::Empty | Self::Json(_) | Self::Content(_) => return false,
        };
        while let [case, rest @ ..] = cases {
            if case.body.has_download() {
                return true;
            }
            cases = rest;
        }
        false
    }

    /// Returns all responses. `status` is that of the operation, which applies where no case has a status.
    pub fn responses(&self, status: u16) -> Vec<PossibleResponse> {
        let Self::Cases(cases) = self else {
            let only =
                PossibleResponse { status, description: "", headers: Vec::new(), body: *self };
            return vec![only];
        };
        let mut responses = Vec::new();
        for case in *cases {
            for mut response in case.body.responses(status) {
                response.status = case.status.unwrap_or(response.status);
                response.headers.extend(case.headers);
                if !case.description.is_empty() {
                    response.description = case.description;
                }
                responses.push(response);
            }
        }
        responses
    }

    /// Returns the schema of the JSON that the responses have. A response without JSON counts as `null`.
    pub fn json_schema(&self, generator: &mut SchemaGenerator) -> Schema {
        let mut schemas = Vec::new();
        for response in self.responses(0) {
            let schema = match response.body {
                Self::Json(schema) => schema(generator),
                Self::Empty | Self::Content(_) | Self::Download(_) | Self::Cases(_) => {
                    generator.subschema_for::<()>()
                }
            };
            if !schemas.contains(&schema) {
                schemas.push(schema);
            }
        }
        match <[Schema; 1]>::try_from(schemas) {
            Ok([only]) => only,
            Err(several) => schemars::json_schema!({ "anyOf": several }),
        }
    }
}

/// The body of a case with `content_type`.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be a body with a `content_type`",
    label = "neither text nor bytes",
    note = "such a body is a `String`, a `Vec<u8>`, `bytes::Bytes` or a `Download`; leave `content_type` out for JSON"
)]
pub trait RawContent: Sized {
    /// True for a [`Download`](super::Download).
    const IS_DOWNLOAD: bool = false;

    /// Returns the reply with this body, whose header `Content-Type` the caller sets.
    fn into_content(self, media_type: &str) -> Result<Reply, OperationError>;

    /// Returns the reply with this body and its `Content-Type`.
    fn into_reply_of(self, media_type: &'static str) -> Result<Reply, OperationError> {
        raw_reply(self, media_type)
    }
}

macro_rules! contents_in_memory {
    ($($content:ty),*) => { $(
        impl RawContent for $content {
            fn into_content(self, _: &str) -> Result<Reply, OperationError> {
                Ok(HttpReply::new(HeaderMap::new(), Payload::Bytes(self.into())).into())
            }
        }
    )* };
}

contents_in_memory!(String, &'static str, Vec<u8>, bytes::Bytes);

/// Returns the shape of a body with a fixed media type.
pub const fn raw_shape(is_download: bool, media_type: &'static str) -> AnswerShape {
    if is_download {
        AnswerShape::Download(Some(media_type))
    } else {
        AnswerShape::Content(media_type)
    }
}

/// Encodes a body with a fixed media type. Text without a named encoding is declared as UTF-8, which browsers do not assume.
pub fn raw_reply<T: RawContent>(
    body: T,
    media_type: &'static str,
) -> Result<Reply, OperationError> {
    let mut reply = HttpReply::of(body.into_content(media_type)?)?;
    let needs_charset = media_type.starts_with("text/") && !media_type.contains(';');
    let value =
        if needs_charset { format!("{media_type}; charset=utf-8") } else { media_type.to_owned() };
    let value =
        HeaderValue::try_from(value).map_err(|error| OperationError::internal().because(error))?;
    reply.headers.insert(CONTENT_TYPE, value);
    Ok(reply.into())
}

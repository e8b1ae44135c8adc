//! The shape in which a program sends the errors of its operations, if its contract has no problem documents.

use std::{
    fmt,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::Arc,
};

use bytes::Bytes;
use http::{HeaderMap, HeaderValue, header::CONTENT_TYPE};

use super::OperationError;
use crate::answer::{AnswerShape, HttpReply, IntoReply, JSON_MEDIA_TYPE, Payload};

/// The status and the body that a client gets for an error. The body is any answer but a download: JSON, `Empty`, `Text`, or a
/// type that derives `Answer`.
#[derive(Clone, Debug)]
pub struct ErrorResponse<Body> {
    status: u16,
    body: Body,
}

impl<Body> ErrorResponse<Body> {
    /// Creates a response. In place of a status outside of 400 to 599, the client gets that of the error.
    pub const fn new(status: u16, body: Body) -> Self {
        Self { status, body }
    }
}

impl OperationError {
    /// In the function that shapes errors, returns the name of the operation that the request was for, such as `user.update`.
    /// Returns `None` everywhere else, and for a request that was for none of the operations of this process.
    pub fn operation(&self) -> Option<&str> {
        self.0.operation
    }
}

/// The function that gives all errors of the program's operations their shape. A node finds it among its services.
#[derive(Clone)]
pub struct ErrorFormat {
    shape: Arc<ShapeFn>,
    /// The bodies that the function may return.
    pub(crate) bodies: &'static AnswerShape,
}

type ShapeFn = dyn Fn(&OperationError) -> Option<ShapedError> + Send + Sync;

/// An error as it is sent.
pub(crate) struct ShapedError {
    pub(crate) status: u16,
    /// The headers of the body, with its media type.
    pub(crate) headers: HeaderMap,
    pub(crate) body: Bytes,
}

impl ShapedError {
    /// Returns `None` for a download.
    fn new(status: u16, reply: HttpReply) -> Option<Self> {
        let HttpReply { mut headers, payload, .. } = reply;
        let body = match payload {
            Payload::Empty => Bytes::new(),
            Payload::Bytes(bytes) => bytes,
            Payload::Json(json) => {
                headers.insert(CONTENT_TYPE, HeaderValue::from_static(JSON_MEDIA_TYPE));
                json
            }
            Payload::Seekable { .. } | Payload::Stream(_) => return None,
        };
        Some(Self { status, headers, body })
    }
}

impl ErrorFormat {
    /// Wraps the function.
    ///
    /// It is also called with a sample of each kind of error, to learn the statuses for the OpenAPI document. So it should
    /// depend on nothing but its argument.
    pub fn new<Body: IntoReply>(
        shape: impl Fn(&OperationError) -> ErrorResponse<Body> + Send + Sync + 'static,
    ) -> Self {
        let shape = move |error: &OperationError| {
            let ErrorResponse { status, body } = shape(error);
            let status = if (400..600).contains(&status) { status } else { error.status() };
            ShapedError::new(status, body.into_reply().and_then(HttpReply::of).ok()?)
        };
        Self { shape: Arc::new(shape), bodies: Body::SHAPE }
    }

    /// Returns the response for an error; `None` if the function of the program has failed. The client
    /// then gets the problem document.
    pub(crate) fn apply(
        &self,
        error: &OperationError,
        operation: Option<&'static str>,
    ) -> Option<ShapedError> {
        let mut error = OperationError(error.0.clone());
        error.0.operation = operation;
        let shaped = catch_unwind(AssertUnwindSafe(|| (self.shape)(&error))).ok().flatten();
        if shaped.is_none() {
            tracing::error!(code = %error.code(), "the function that shapes errors has failed");
        }
        shaped
    }
}

impl fmt::Debug for ErrorFormat {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("ErrorFormat").finish_non_exhaustive()
    }
}

//! The shape in which a program sends the errors of its operations, if its contract has no problem documents.

use std::{
    fmt,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::Arc,
};

use schemars::{JsonSchema, SchemaGenerator};
use serde::Serialize;

use super::OperationError;
use crate::answer::SchemaFn;

/// The status and the JSON body that a client gets for an error.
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

/// The function that gives all errors of the program's operations their shape. A node finds it among its services.
#[derive(Clone)]
pub struct ErrorFormat {
    shape: Arc<ShapeFn>,
    /// The schema of the body.
    pub(crate) schema: SchemaFn,
}

type ShapeFn = dyn Fn(&OperationError) -> serde_json::Result<ErrorResponse<Vec<u8>>> + Send + Sync;

impl ErrorFormat {
    /// Wraps the function.
    ///
    /// It is also called with a sample of each kind of error, to learn the statuses for the OpenAPI document. So it should
    /// depend on nothing but its argument.
    pub fn new<Body: Serialize + JsonSchema>(
        shape: impl Fn(&OperationError) -> ErrorResponse<Body> + Send + Sync + 'static,
    ) -> Self {
        let shape = move |error: &OperationError| {
            let ErrorResponse { status, body } = shape(error);
            Ok(ErrorResponse::new(status, serde_json::to_vec(&body)?))
        };
        Self { shape: Arc::new(shape), schema: SchemaGenerator::subschema_for::<Body> }
    }

    /// Returns the status and the encoded body for an error; `None` if the function of the program has failed. The client
    /// then gets the problem document.
    pub(crate) fn apply(&self, error: &OperationError) -> Option<(u16, Vec<u8>)> {
        let outcome = catch_unwind(AssertUnwindSafe(|| (self.shape)(error)));
        let Ok(Ok(ErrorResponse { status, body })) = outcome else {
            tracing::error!(code = %error.code(), "the function that shapes errors has failed");
            return None;
        };
        Some((if (400..600).contains(&status) { status } else { error.status() }, body))
    }
}

impl fmt::Debug for ErrorFormat {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("ErrorFormat").finish_non_exhaustive()
    }
}

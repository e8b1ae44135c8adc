//! The errors of the routes, as answers.

use axum::{
    Json,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use serde_json::json;

use crate::error::ConduitError;

/// A status, and the reason for it.
pub(crate) struct Refusal(pub(crate) StatusCode, pub(crate) String);

impl From<ConduitError> for Refusal {
    fn from(error: ConduitError) -> Self {
        let status = match error {
            ConduitError::WrongCredentials { .. } => StatusCode::UNAUTHORIZED,
            ConduitError::NotTheAuthor { .. } => StatusCode::FORBIDDEN,
            ConduitError::NotFound { .. } => StatusCode::NOT_FOUND,
            ConduitError::Taken { .. } => StatusCode::CONFLICT,
            ConduitError::Other(_) => StatusCode::INTERNAL_SERVER_ERROR,
        };
        Self(status, error.to_string())
    }
}

impl IntoResponse for Refusal {
    fn into_response(self) -> Response {
        let Self(status, reason) = self;
        (status, Json(json!({ "errors": { "body": [reason] } }))).into_response()
    }
}

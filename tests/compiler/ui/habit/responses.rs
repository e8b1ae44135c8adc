use arsenal_core::prelude::*;

// Stand-ins for the types of axum.
pub struct HeaderMap;
pub struct Multipart;
pub struct Redirect;
pub struct StatusCode;
pub struct Json<T>(T);
pub struct State<T>(T);

/// Answers.
#[operation(get, "/a")]
async fn redirect() -> Result<Redirect, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/b")]
async fn json() -> Result<Json<u8>, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/c")]
async fn status() -> Result<(StatusCode, String), OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/d")]
async fn opaque() -> Result<impl Send, OperationError> {
    Ok(())
}

fn main() {}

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
async fn headers(_headers: HeaderMap) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/b")]
async fn parts(_parts: Multipart) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/c")]
async fn body(_body: Json<u8>) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/d")]
async fn state(_state: State<u8>) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/e")]
async fn pattern(Json(_body): Json<u8>) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

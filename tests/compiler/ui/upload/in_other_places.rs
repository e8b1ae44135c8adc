use arsenal_core::{prelude::*, request::Upload};

/// Answers.
#[operation(get, "/a")]
async fn in_query(_photo: Upload) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/b")]
async fn in_header(#[param(header)] _photo: Upload) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/c")]
async fn several(#[param(body)] _photos: Vec<Upload>) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

use arsenal_core::{prelude::*, request::Upload};

/// Answers.
#[operation(post, "/a", target = any)]
async fn elsewhere(#[param(body)] _photo: Upload) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/b", idempotent)]
async fn replayed(#[param(body)] _photo: Upload) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

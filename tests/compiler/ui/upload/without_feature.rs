use arsenal_core::{prelude::*, request::Upload};

/// Answers.
#[operation(post, "/a")]
async fn add(_photo: Upload) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

use arsenal_core::{answer::*, prelude::*};

/// Answers.
#[operation(post, "/a", idempotent)]
async fn replayed() -> Result<Download, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/b", target = any)]
async fn elsewhere() -> Result<Download, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

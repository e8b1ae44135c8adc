use arsenal_core::prelude::*;

/// Answers.
#[operation(post, "/a", access = public, rate = "3/m")]
async fn unshared() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/b", rate = "3/m per address")]
async fn closed() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/c", access = public, rate = "3/m per user")]
async fn misspelled() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

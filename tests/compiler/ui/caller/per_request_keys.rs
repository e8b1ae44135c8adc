use arsenal_core::prelude::*;

/// Answers.
#[operation(post, "/a")]
async fn with_keys(#[per_request(commit)] _count: u8) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/b")]
async fn borrowed(#[per_request] _count: &mut u8) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

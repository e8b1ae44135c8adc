use arsenal_core::prelude::*;

struct Transaction;

/// Answers.
#[operation(post, "/a")]
async fn add(#[per_request] _transaction: Transaction) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

use arsenal_core::prelude::*;

struct User;

/// Answers.
#[operation(get, "/a")]
async fn show(#[caller] _me: User) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

use arsenal_core::prelude::*;

/// Answers.
#[operation(get, "/a")]
async fn login(#[param(secret)] _password: String) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

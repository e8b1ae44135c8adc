use arsenal_core::prelude::*;

#[derive(Parameters)]
struct Email(String);

/// Answers.
#[operation(get, "/a")]
async fn show(#[param(range(min = 1))] _email: Email) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

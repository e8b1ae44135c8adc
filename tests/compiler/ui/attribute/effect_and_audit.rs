use arsenal_core::prelude::*;

/// Answers.
#[operation(post, "/a", effect = read)]
async fn misspelled() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/b", access = read, effect = changes)]
async fn too_open() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/c", audit = no)]
async fn no_bool() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/d", access = anonymous)]
async fn anonymous() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

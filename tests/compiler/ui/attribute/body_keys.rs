use arsenal_core::prelude::*;

/// Answers.
#[operation(post, "/a", accepts(xml))]
async fn unknown(_name: String) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/b", accepts = form)]
async fn assigned(_name: String) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/c", accepts(form))]
async fn no_body(_name: String) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/d", unknown = allow)]
async fn lenient() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(post, "/e", rename_all = "camelcase")]
async fn misspelled() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

use arsenal_core::prelude::*;

/// Answers.
#[operation(get, "/a/{*rest}/b")]
#[allow(unused_variables)]
async fn in_the_middle(rest: String) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/b/*rest")]
#[allow(unused_variables)]
async fn without_braces(rest: String) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/c/{name}.{kind}")]
#[allow(unused_variables)]
async fn two(name: String, kind: String) -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/d//e")]
#[allow(unused_variables)]
async fn empty() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

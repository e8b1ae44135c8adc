use arsenal_core::prelude::*;

/// Answers.
#[operation(get, "/a", name = "ShowPet")]
async fn foreign_name() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/b", openapi(operation_id = "ShowPet"))]
async fn unknown() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/c", openapi(errors(200)))]
async fn success() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/d", id = "ShowPet")]
async fn outside() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

/// Answers.
#[operation(get, "/e", status = 302)]
async fn redirect() -> Result<u8, OperationError> {
    Err(OperationError::internal())
}

fn main() {}

use arsenal_core::prelude::*;

/// Reads.
#[operation(get, "/api/v1/items", until = "2.0")]
async fn read() -> Result<u32, OperationError> {
    Ok(1)
}

/// Reads in another way.
#[operation(get, "/api/v1/items", since = "2.0")]
async fn read_otherwise() -> Result<u32, OperationError> {
    Ok(1)
}

/// Reads again.
#[operation(get, "/api/v1/items", since = "2.0")]
async fn read_again() -> Result<u32, OperationError> {
    Ok(1)
}

fn main() {}

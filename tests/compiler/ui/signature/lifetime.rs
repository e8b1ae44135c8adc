use arsenal_core::prelude::*;

/// Lists.
#[operation(get, "/items")]
async fn list<'a>() -> Result<u32, OperationError> {
    Ok(1)
}

fn main() {}

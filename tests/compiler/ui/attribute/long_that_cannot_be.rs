use arsenal_core::prelude::*;

/// Imports.
#[operation(get, "/imports", long, status = 200, target = all_nodes)]
async fn import() -> Result<u32, OperationError> {
    Ok(1)
}

fn main() {}

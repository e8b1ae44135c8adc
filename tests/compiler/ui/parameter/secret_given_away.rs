use arsenal_core::prelude::*;

/// Checks.
#[operation(post, "/keys/{key}")]
async fn check(
    #[param(secret)] key: u32,
    #[param(secret, default = 1, example = 2)] code: u32,
) -> Result<u32, OperationError> {
    Ok(key + code)
}

fn main() {}

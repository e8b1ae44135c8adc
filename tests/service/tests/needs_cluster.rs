//! An operation that needs a cluster keeps a program without one from starting.

use arsenal_core::prelude::*;

/// Counts on all nodes.
#[operation(get, "/api/v1/counts", name = "count.list", target = all_nodes)]
async fn count() -> Result<u32, OperationError> {
    Ok(1)
}

#[tokio::test]
async fn the_error_names_the_operation_and_the_feature() {
    let error = arsenal_service::Program::new().router().await.unwrap_err().to_string();
    assert!(
        error.contains("`count.list` at ") && error.contains("the feature `cluster`"),
        "{error}"
    );
}

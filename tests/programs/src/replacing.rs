//! An operation of the program that has the name of a built-in one, which findings offer.

use arsenal::prelude::*;

/// Traces an order on its way through the factory.
#[operation(post, "/api/v1/orders/trace", name = "process.trace")]
async fn trace() -> Result<String, OperationError> {
    Ok(String::from("on its way"))
}

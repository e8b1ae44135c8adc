//! An operation that another service calls, with a signature of its own.

use arsenal_core::prelude::*;
use axum::body::Bytes;

/// Takes the note of a delivery. Its signature is the length of its exact bytes.
#[operation(post, "/deliveries", name = "paper.deliver", access = public)]
async fn deliver(
    #[param(header, secret)] authorization: String,
    #[param(body)] note: Bytes,
) -> Result<(), OperationError> {
    if authorization != format!("Signature {}", note.len()) {
        return Err(OperationError::forbidden("the signature is wrong"));
    }
    Ok(())
}

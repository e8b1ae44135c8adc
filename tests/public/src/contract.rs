//! What a foreign contract prescribes beside the operations.

use arsenal_core::{
    error::{Code, ErrorResponse, OperationError},
    openapi::DocumentHead,
};
use schemars::JsonSchema;
use serde::Serialize;

/// Returns the head of the document.
pub fn head() -> DocumentHead {
    DocumentHead::new()
        .title("Gallery")
        .description("Pictures and albums.")
        .license("MIT", "")
        .tag("Accounts and sessions", "Signing in.")
}

/// An error, as the contract has it.
#[derive(Serialize, JsonSchema)]
#[expect(clippy::struct_field_names, reason = "the contract names the fields")]
struct Fault {
    /// The kind of the error.
    fault: String,
    /// Each field that breaks a rule, with that rule.
    fields: Vec<String>,
    /// The number of albums that a member may have.
    allowed: Option<u32>,
}

/// Gives an error the shape of the contract, which has 400 for invalid input, except in a search.
pub fn shape_error(error: &OperationError) -> ErrorResponse<impl Serialize + JsonSchema + use<>> {
    let status = match (error.code(), error.operation()) {
        (Code::InvalidInput, Some("album.search")) => 422,
        (Code::InvalidInput, _) => 400,
        _ => error.status(),
    };
    let fields = error
        .broken_rules()
        .map(|broken| format!("{} {:?}", broken.field(), broken.kind))
        .collect();
    ErrorResponse::new(
        status,
        Fault { fault: error.code().to_string(), fields, allowed: error.field("allowed") },
    )
}

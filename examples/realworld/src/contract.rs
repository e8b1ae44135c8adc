//! The parts of the contract that belong to no single operation: the head of the document, and the shape of errors.

use std::collections::BTreeMap;

use arsenal::{
    DocumentHead, OperationError,
    error::{BrokenRule, ErrorResponse, RuleKind},
};
use schemars::JsonSchema;
use serde::Serialize;

/// The subject of an error that is about no single field or resource.
const WHOLE_REQUEST: &str = "request";

/// Returns the head of the OpenAPI document.
pub(crate) fn head() -> DocumentHead {
    DocumentHead::new()
        .title("RealWorld Conduit API")
        .version("2.0.0")
        .description("Write articles, comment on them, and follow their authors.")
        .contact("RealWorld", "https://realworld-docs.netlify.app/")
        .license("MIT License", "https://opensource.org/licenses/MIT")
        .base_path("/api")
}

/// The body of each error.
#[derive(Serialize, JsonSchema)]
pub(crate) struct GenericErrorModel {
    /// The complaints about each field or resource.
    errors: BTreeMap<String, Vec<String>>,
}

/// Words an error as the contract does. Arsenal calls this for its own errors, too.
pub(crate) fn shape_error(error: &OperationError) -> ErrorResponse<GenericErrorModel> {
    let mut complaints: Vec<Complaint> = error.broken_rules().map(Complaint::of_rule).collect();
    if complaints.is_empty() {
        complaints.push(Complaint::of_error(error));
    }
    let mut errors = BTreeMap::<String, Vec<String>>::new();
    for Complaint { subject, text } in complaints {
        errors.entry(subject).or_default().push(text);
    }
    ErrorResponse::new(error.status(), GenericErrorModel { errors })
}

/// A sentence in two parts, such as "title" and "can't be blank".
struct Complaint {
    subject: String,
    text: String,
}

impl Complaint {
    fn of_rule(broken: BrokenRule<'_>) -> Self {
        let field = broken.field();
        let subject = if field.is_empty() { WHOLE_REQUEST } else { &field };
        let text = if broken.is_empty || broken.kind == RuleKind::Required {
            "can't be blank"
        } else if broken.kind == RuleKind::Pattern {
            "is invalid"
        } else {
            &broken.violation.message
        };
        Self { subject: subject.to_owned(), text: text.to_owned() }
    }

    fn of_error(error: &OperationError) -> Self {
        let subject: Option<String> = error.field("subject");
        let (subject, text) = match (error.status(), subject.as_deref()) {
            (401, None) => ("token", "is missing"),
            (401, Some(subject)) => (subject, "invalid"),
            (403, Some(subject)) => (subject, "forbidden"),
            (404, Some(subject)) => (subject, "not found"),
            (409, Some(subject)) => (subject, "has already been taken"),
            _ => (WHOLE_REQUEST, error.detail()),
        };
        Self { subject: subject.to_owned(), text: text.to_owned() }
    }
}

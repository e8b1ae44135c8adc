//! The RFC 9457 problem document of an error, for clients and other nodes.

use std::{iter, mem};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::{Breach, Code, Course, Failure, OperationError, Parts, Violation};
use crate::membership::Quorum;

/// The media type of a problem document.
pub const PROBLEM_MEDIA_TYPE: &str = "application/problem+json";

/// The header `Accept` of a client that reads problem documents. A program whose errors have another shape sends such a client
/// problem documents, too.
pub const ACCEPT_PROBLEMS: &str = "*/*, application/problem+json";

/// A problem document (RFC 9457) with the members that Arsenal adds.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Problem {
    /// A URI that names the kind of problem: `urn:arsenal:problem:<code>`.
    #[serde(rename = "type")]
    pub kind: String,
    /// A readable name for the kind of problem. It is the same for every occurrence.
    pub title: String,
    /// The HTTP status.
    pub status: u16,
    /// A readable description of this occurrence.
    pub detail: String,
    /// The kind of problem, for programs.
    pub code: String,
    /// The id of the request, as in the header `Arsenal-Request-Id`.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub request_id: String,
    /// Every value that broke a rule.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub violations: Vec<Violation>,
    /// The nodes on which the call failed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub failures: Vec<Failure>,
    /// Number of failed nodes that are not listed.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub failures_omitted: usize,
    /// The state of the cluster that caused the problem.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cluster: Option<Quorum>,
    /// A suggested next step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub suggestion: Option<String>,
}

/// A problem document as it is sent: with the rules of its violations and the fields of its error, for which the released
/// [`Problem`] has no place.
#[derive(Serialize, Deserialize)]
pub(crate) struct ProblemDocument {
    /// Its violations are empty: they are in the next field.
    #[serde(flatten)]
    pub(crate) problem: Problem,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    violations: Vec<ViolationWithRule>,
    #[serde(flatten)]
    fields: Map<String, Value>,
}

#[derive(Serialize, Deserialize)]
struct ViolationWithRule {
    #[serde(flatten)]
    violation: Violation,
    #[serde(flatten)]
    breach: Breach,
}

/// A problem that is sent to another node.
#[derive(Serialize, Deserialize)]
pub(crate) struct SentProblem {
    #[serde(flatten)]
    document: ProblemDocument,
    #[serde(default, skip_serializing_if = "Course::is_plain")]
    course: Course,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
fn is_zero(count: &usize) -> bool {
    *count == 0
}

impl OperationError {
    /// Returns the document that a client reads, without the private source.
    pub fn to_problem(&self, request_id: &str) -> Problem {
        let Parts {
            code, detail, violations, failures, failures_omitted, quorum, suggestion, ..
        } = &*self.0;
        Problem {
            kind: format!("urn:arsenal:problem:{code}"),
            title: title(code.as_str()),
            status: code.status(),
            detail: detail.clone(),
            code: code.as_str().to_owned(),
            request_id: request_id.to_owned(),
            violations: violations.clone(),
            failures: failures.clone(),
            failures_omitted: *failures_omitted,
            cluster: quorum.clone(),
            suggestion: suggestion.clone(),
        }
    }

    /// Returns [`Self::to_problem`] with the rules and the fields.
    pub(crate) fn to_document(&self, request_id: &str) -> ProblemDocument {
        let mut problem = self.to_problem(request_id);
        let breaches = self.0.breaches.iter().cloned().chain(iter::repeat_with(Breach::default));
        let violations = mem::take(&mut problem.violations).into_iter().zip(breaches);
        let violations =
            violations.map(|(violation, breach)| ViolationWithRule { violation, breach });
        ProblemDocument { problem, violations: violations.collect(), fields: self.0.fields.clone() }
    }
}

/// Converts the problem that another node returned.
impl From<Problem> for OperationError {
    fn from(problem: Problem) -> Self {
        let mut error = Self::new(Code::from_parts(&problem.code, problem.status), problem.detail);
        error.0.violations = problem.violations;
        error.0.failures = problem.failures;
        error.0.failures_omitted = problem.failures_omitted;
        error.0.quorum = problem.cluster;
        error.0.suggestion = problem.suggestion;
        error
    }
}

impl From<&OperationError> for SentProblem {
    fn from(error: &OperationError) -> Self {
        Self { document: error.to_document(""), course: error.0.course }
    }
}

impl SentProblem {
    pub(crate) fn into_error(self) -> OperationError {
        let ProblemDocument { problem, violations, fields } = self.document;
        let mut error = OperationError::from(problem);
        for ViolationWithRule { violation, breach } in violations {
            error.0.violations.push(violation);
            error.0.breaches.push(breach);
        }
        error.0.fields = fields;
        error.0.course = self.course;
        error
    }
}

/// Returns the title of a code: `node_unavailable` becomes `Node unavailable`.
fn title(code: &str) -> String {
    let words = code.rsplit('.').next().unwrap_or(code).replace('_', " ");
    let mut letters = words.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_private_reason_is_not_sent() {
        let error = OperationError::internal().because("password is hunter2");
        let text = serde_json::to_string(&error.to_problem("r1")).unwrap();
        assert!(!text.contains("hunter2"), "{text}");
        assert!(text.contains(r#""title":"Internal""#), "{text}");
    }

    #[test]
    fn an_error_survives_the_way_to_another_node() {
        let error =
            OperationError::new(Code::custom("shop.sold_out", 409), "none left").suggest("later");
        let back = OperationError::from(error.to_problem(""));
        assert_eq!((back.code(), back.status(), back.detail()), (error.code(), 409, "none left"));
    }
}

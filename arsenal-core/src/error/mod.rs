//! All errors of operations, as one type that every surface shows in the same way.

mod cases;
mod chain;
mod code;
mod course;
mod failure;
mod fields;
mod foreign;
mod format;
mod problem;
mod rule;
mod violation;

use std::{error::Error, fmt, sync::Arc};

pub use arsenal_macros::OperationError;
pub use cases::ErrorCases;
#[doc(hidden)]
pub use cases::{CodeBuffer, OwnError, count_cases, join_cases, own_error};
#[doc(hidden)]
pub use chain::ErrorChain;
pub use code::Code;
pub(crate) use code::FRAMEWORK_CODES;
pub(crate) use course::Course;
pub use failure::Failure;
pub(crate) use failure::{call_error_code, keep_listed};
#[doc(hidden)]
pub use fields::{ErrorField, FieldSpec, fields_schema};
pub use format::{ErrorFormat, ErrorResponse};
pub use problem::{ACCEPT_PROBLEMS, PROBLEM_MEDIA_TYPE, Problem};
pub(crate) use problem::{ProblemDocument, SentProblem};
pub(crate) use rule::Breach;
pub use rule::{BrokenRule, RuleKind};
pub use violation::{InvalidInput, Violation, ViolationPlace};

use serde_json::{Map, Value};

use crate::membership::Quorum;

/// The error of an operation.
///
/// Clients read `detail`. The source, set with [`OperationError::because`], is only logged. On
/// every surface the error becomes an RFC 9457 problem document; see [`Problem`].
pub struct OperationError(Box<Parts>);

/// Boxed, so that `Result<T, OperationError>` is small.
#[derive(Clone)]
struct Parts {
    code: Code,
    detail: String,
    violations: Vec<Violation>,
    /// The rule of each violation, by its position. The list is shorter if the last rules are unknown.
    breaches: Vec<Breach>,
    fields: Map<String, Value>,
    failures: Vec<Failure>,
    failures_omitted: usize,
    quorum: Option<Quorum>,
    suggestion: Option<String>,
    course: Course,
    /// Set only in the copy that an [`ErrorFormat`] gets.
    operation: Option<&'static str>,
    source: Option<Arc<dyn Error + Send + Sync>>,
}

impl OperationError {
    /// Creates an error with a code of the framework and a text for the client.
    pub fn new(code: Code, detail: impl Into<String>) -> Self {
        Self(Box::new(Parts {
            code,
            detail: detail.into(),
            violations: Vec::new(),
            breaches: Vec::new(),
            fields: Map::new(),
            failures: Vec::new(),
            failures_omitted: 0,
            quorum: None,
            suggestion: None,
            course: Course::default(),
            operation: None,
            source: None,
        }))
    }

    /// Creates a `not_found` error: the requested resource does not exist.
    pub fn not_found(detail: impl Into<String>) -> Self {
        Self::new(Code::NotFound, detail)
    }

    /// Creates a `conflict` error: the state of the resource does not allow the request.
    pub fn conflict(detail: impl Into<String>) -> Self {
        Self::new(Code::Conflict, detail)
    }

    /// Creates an `unauthenticated` error: credentials are missing, unknown or have expired.
    pub fn unauthenticated(detail: impl Into<String>) -> Self {
        Self::new(Code::Unauthenticated, detail)
    }

    /// Creates a `forbidden` error: the caller may not do this.
    pub fn forbidden(detail: impl Into<String>) -> Self {
        Self::new(Code::Forbidden, detail)
    }

    /// Creates an `internal` error. Add the reason with [`OperationError::because`]: it is only
    /// logged.
    pub fn internal() -> Self {
        Self::new(Code::Internal, "the operation failed; the reason is in the log of the server")
    }

    /// Creates an `invalid_input` error, for rules that only the operation itself can check.
    /// Violations beyond those that an answer lists are only counted.
    pub fn invalid_input(violations: impl IntoIterator<Item = Violation>) -> Self {
        InvalidInput::first_of(&mut violations.into_iter()).into()
    }

    /// Adds the private reason, which is logged and never sent.
    #[must_use]
    pub fn because(mut self, source: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        self.0.source = Some(Arc::from(source.into()));
        self
    }

    /// Removes the private reason once it is logged, for code that only forwards the error.
    #[must_use]
    pub(crate) fn without_source(mut self) -> Self {
        self.0.source = None;
        self
    }

    /// Adds a next step for the client.
    #[must_use]
    pub fn suggest(mut self, suggestion: impl Into<String>) -> Self {
        self.0.suggestion = Some(suggestion.into());
        self
    }

    /// Adds the state of the cluster that caused the error.
    #[must_use]
    pub fn with_quorum(mut self, quorum: Quorum) -> Self {
        self.0.quorum = Some(quorum);
        self
    }

    /// Adds the state of the cluster if the cluster caused the error and the state is not set yet.
    pub(crate) fn in_cluster(mut self, quorum: &Quorum) -> Self {
        let is_of_cluster = matches!(
            self.0.code,
            Code::NodeUnavailable
                | Code::NodeRequired
                | Code::DistributedTimeout
                | Code::DistributedExit
        );
        if is_of_cluster && self.0.quorum.is_none() {
            self.0.quorum = Some(quorum.clone());
        }
        self
    }

    /// Adds the failures of the nodes. Lists at most
    /// [`FAILURES_LISTED_MAX`](crate::limits::FAILURES_LISTED_MAX) and counts the rest.
    #[must_use]
    pub fn with_failures(mut self, mut failures: Vec<Failure>) -> Self {
        self.0.failures_omitted = keep_listed(&mut failures);
        self.0.failures = failures;
        self
    }

    /// Returns the code that programs match on.
    pub fn code(&self) -> &Code {
        &self.0.code
    }

    /// Returns the HTTP status of the code.
    pub fn status(&self) -> u16 {
        self.0.code.status()
    }

    /// Returns the text that the client reads.
    pub fn detail(&self) -> &str {
        &self.0.detail
    }

    /// Returns the values that broke a rule.
    pub fn violations(&self) -> &[Violation] {
        &self.0.violations
    }

    /// Returns the violations, each with the rule that it breaks.
    pub fn broken_rules(&self) -> impl Iterator<Item = BrokenRule<'_>> {
        self.0.violations.iter().enumerate().map(|(position, violation)| {
            let breach = self.0.breaches.get(position);
            let kind = breach.map_or(RuleKind::Other, |breach| breach.rule);
            let limit = breach.and_then(|breach| breach.limit.as_ref());
            let is_empty = breach.is_some_and(|breach| breach.is_empty);
            BrokenRule { violation, kind, limit, is_empty }
        })
    }

    /// Names the violations in a body by their fields, in place of the argument `whole_body`, which only the function knows.
    pub(crate) fn without_argument_name(mut self, whole_body: &str) -> Self {
        let is_in_body = |violation: &&mut Violation| {
            violation.place == ViolationPlace::Body && violation.name == whole_body
        };
        for violation in self.0.violations.iter_mut().filter(is_in_body) {
            let first_step = violation.pointer.split('/').nth(1).unwrap_or_default();
            violation.name = first_step.replace("~1", "/").replace("~0", "~");
        }
        self
    }

    /// Returns the failures of the nodes.
    pub fn failures(&self) -> &[Failure] {
        &self.0.failures
    }
}

impl From<InvalidInput> for OperationError {
    fn from(invalid: InvalidInput) -> Self {
        let code = if invalid.is_malformed() { Code::Malformed } else { Code::InvalidInput };
        let mut error = Self::new(code, invalid.to_string());
        (error.0.violations, error.0.breaches) = invalid.into_parts();
        error
    }
}

impl fmt::Display for OperationError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", self.0.code, self.0.detail)
    }
}

impl fmt::Debug for OperationError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("OperationError")
            .field("code", &self.0.code)
            .field("detail", &self.0.detail)
            .field("violations", &self.0.violations)
            .field("failures", &self.0.failures)
            .field("source", &self.0.source)
            .finish_non_exhaustive()
    }
}

impl Error for OperationError {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        self.0.source.as_deref().map(|source| source as _)
    }
}

//! Values that broke a rule: all of them in one answer.

use std::fmt;

use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::Breach;
use crate::limits::VIOLATIONS_LISTED_MAX;

/// The location of a value in a request.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum ViolationPlace {
    /// A segment of the path.
    Path,
    /// The query.
    Query,
    /// A header.
    Header,
    /// The body.
    Body,
}

/// One value that broke a rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = describe_rule)]
pub struct Violation {
    /// The location of the value.
    #[serde(rename = "in")]
    pub place: ViolationPlace,
    /// The parameter or field; empty for the body as a whole.
    pub name: String,
    /// JSON pointer (RFC 6901) to the value inside of the body; empty elsewhere.
    pub pointer: String,
    /// Description of the violation.
    pub message: String,
}

/// Adds the members that a violation has in a problem document only.
fn describe_rule(schema: &mut Schema) {
    let Some(Value::Object(properties)) = schema.get_mut("properties") else { return };
    let rule = "The rule that the value breaks: `required`, `type`, `unknown`, `duplicate`, \
                `minimum`, `maximum`, `min_length`, `max_length` or `pattern`. Absent for a rule \
                that the operation checks in its own code.";
    let limit = "The limit of the range or the length that the value violates.";
    properties.insert(String::from("rule"), json!({ "type": "string", "description": rule }));
    properties.insert(String::from("limit"), json!({ "type": "number", "description": limit }));
    let empty = "True if a value that breaks `min_length` is empty.";
    properties.insert(String::from("empty"), json!({ "type": "boolean", "description": empty }));
}

impl Violation {
    /// Creates the violation of a value as a whole: its pointer is empty.
    pub fn of(place: ViolationPlace, name: impl Into<String>, message: impl Into<String>) -> Self {
        Self { place, name: name.into(), pointer: String::new(), message: message.into() }
    }

    /// Creates the violation of a parameter in the body.
    pub fn of_body(name: &str, message: impl Into<String>) -> Self {
        let pointer = format!("/{name}");
        Self { pointer, ..Self::of(ViolationPlace::Body, name, message) }
    }
}

/// The violations of a request whose values do not fit the operation. The operation did not run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidInput {
    violations: Vec<Violation>,
    /// The rule of each violation, by its position; empty if the rules are unknown.
    breaches: Vec<Breach>,
    total: usize,
    is_malformed: bool,
}

impl InvalidInput {
    /// Keeps the first [`VIOLATIONS_LISTED_MAX`] violations and their total number.
    pub fn new(violations: Vec<Violation>) -> Self {
        let total = violations.len();
        Self::counted(violations, total)
    }

    /// As `new`, without keeping all violations first: a large body can have millions.
    pub(super) fn first_of(violations: &mut dyn Iterator<Item = Violation>) -> Self {
        let listed: Vec<Violation> = violations.take(VIOLATIONS_LISTED_MAX).collect();
        let unlisted = if listed.len() == VIOLATIONS_LISTED_MAX { violations.count() } else { 0 };
        let total = listed.len() + unlisted;
        Self::counted(listed, total)
    }

    /// As `new`, for a list that does not contain all violations: `total` is the number of all.
    pub(crate) fn counted(mut violations: Vec<Violation>, total: usize) -> Self {
        violations.truncate(VIOLATIONS_LISTED_MAX);
        Self { violations, breaches: Vec::new(), total, is_malformed: false }
    }

    /// As `counted`, for violations whose rules are known.
    pub(crate) fn with_rules(
        broken: impl Iterator<Item = (Violation, Breach)>,
        total: usize,
    ) -> Self {
        let (violations, breaches) = broken.take(VIOLATIONS_LISTED_MAX).unzip();
        Self { violations, breaches, total, is_malformed: false }
    }

    /// Creates the error for a body that is not JSON.
    pub fn malformed(message: impl Into<String>) -> Self {
        let violation = Violation::of(ViolationPlace::Body, "", message);
        Self { violations: vec![violation], breaches: Vec::new(), total: 1, is_malformed: true }
    }

    /// True if the body could not be parsed.
    pub fn is_malformed(&self) -> bool {
        self.is_malformed
    }

    /// Returns the values that broke a rule.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    pub(super) fn into_parts(self) -> (Vec<Violation>, Vec<Breach>) {
        (self.violations, self.breaches)
    }
}

impl fmt::Display for InvalidInput {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.total {
            _ if self.is_malformed => formatter.write_str("the body is not valid JSON"),
            1 => formatter.write_str("1 invalid parameter"),
            total => write!(formatter, "{total} invalid parameters"),
        }
    }
}

impl std::error::Error for InvalidInput {}

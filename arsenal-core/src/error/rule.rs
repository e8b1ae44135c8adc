//! The rule that a violation breaks, for programs that word or translate violations themselves.
//!
//! [`Violation`] is released and cannot grow, so an error keeps the rules in a list beside its violations.

use serde::{Deserialize, Serialize};
use serde_json::Number;

use super::Violation;
use crate::spec::{self, Rule};

/// The kind of rule that a value breaks. Problem documents have it as the member `rule` of a violation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum RuleKind {
    /// The value is missing.
    Required,
    /// The value is not of its type: text for a number, `null`, no date, or no known variant.
    Type,
    /// The operation has no field or parameter with this name.
    Unknown,
    /// The value is given more than once.
    Duplicate,
    /// The number is below the limit.
    Minimum,
    /// The number is above the limit.
    Maximum,
    /// The text, list or file is shorter than the limit.
    MinLength,
    /// The text, list or file is longer than the limit.
    MaxLength,
    /// The text does not match the pattern.
    Pattern,
    /// A rule that the operation has checked itself.
    #[default]
    #[serde(other)]
    Other,
}

/// A violation with its rule: an item of [`OperationError::broken_rules`](super::OperationError::broken_rules).
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct BrokenRule<'a> {
    /// The place of the value, and the message in English.
    pub violation: &'a Violation,
    /// The kind of the rule.
    pub kind: RuleKind,
    /// The bound that the value is beyond, for the rules of a range or a length.
    pub limit: Option<&'a Number>,
    /// True if a value that is too short has no content at all. Many contracts word that as they word a missing value.
    pub is_empty: bool,
}

impl BrokenRule<'_> {
    /// Returns the name of the innermost field, as the client has written it: `email` for `/user/email`, and `tags` for
    /// `/article/tags/0`. It is empty for the body as a whole.
    pub fn field(&self) -> String {
        let is_position = |step: &&str| step.bytes().all(|byte| byte.is_ascii_digit());
        match self.violation.pointer.rsplit('/').find(|step| !is_position(step)) {
            Some(step) => step.replace("~1", "/").replace("~0", "~"),
            None => self.violation.name.clone(),
        }
    }
}

/// The members that a violation has in a problem document, beside those of [`Violation`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Breach {
    #[serde(default, skip_serializing_if = "is_other")]
    pub(super) rule: RuleKind,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) limit: Option<Number>,
    #[serde(default, rename = "empty", skip_serializing_if = "std::ops::Not::not")]
    pub(super) is_empty: bool,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
fn is_other(kind: &RuleKind) -> bool {
    *kind == RuleKind::Other
}

impl Breach {
    /// Describes a value that breaks a rule. `obeys` tests that value, and so finds out which bound it is beyond.
    pub(crate) fn of(rule: &Rule, obeys: &dyn Fn(&Rule) -> bool) -> Self {
        let number = |bound: Option<spec::Number>| match bound? {
            spec::Number::Integer(integer) => Number::from_i128(integer),
            spec::Number::Float(float) => Number::from_f64(float),
        };
        let (rule, limit) = match *rule {
            Rule::Range { min, max } if obeys(&Rule::Range { min, max: None }) => {
                (RuleKind::Maximum, number(max))
            }
            Rule::Range { min, .. } => (RuleKind::Minimum, number(min)),
            Rule::Length { min, max } if obeys(&Rule::Length { min, max: None }) => {
                (RuleKind::MaxLength, max.map(Number::from))
            }
            Rule::Length { min, .. } => (RuleKind::MinLength, min.map(Number::from)),
            Rule::Pattern(_) => (RuleKind::Pattern, None),
            Rule::Items(_) => (RuleKind::Other, None),
        };
        let is_empty =
            rule == RuleKind::MinLength && !obeys(&Rule::Length { min: Some(1), max: None });
        Self { rule, limit, is_empty }
    }
}

impl From<RuleKind> for Breach {
    fn from(rule: RuleKind) -> Self {
        Self { rule, ..Self::default() }
    }
}

//! The public form of findings.

use std::collections::BTreeMap;

use arsenal_core::{
    answer::{Unit, columns},
    health::{HealthStatus, PROCESSES_NAMED_MAX},
    name::NodeName,
    process::ProcessId,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Number, Value};

use super::{FindingCode, RecentChange, WaitStack};

// These marks are among the `numbers` of a finding, which earlier releases keep when they store or pass on an alert.
const MAY_BE_HEALTHY: &str = "may_be_healthy";
const IS_EFFECT: &str = "is_effect";

/// The current problems, and the scope of the check.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[expect(clippy::struct_field_names, reason = "the list is what the path is called")]
#[non_exhaustive]
pub struct Findings {
    /// Problems, the worst first; empty if there are none.
    pub findings: Vec<Finding>,
    /// Scope of the check.
    #[schemars(transform = Unit::None)]
    pub looked_at: LookedAt,
    /// Time of the check (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub at: String,
}

/// The scope of a check for problems.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LookedAt {
    /// Number of nodes that answered.
    pub nodes: usize,
    /// Number of actors on these nodes.
    pub processes: usize,
    /// Number of sandboxes that these nodes own.
    pub sandboxes: usize,
    /// Nodes that did not answer. The problems of their actors are not known.
    pub missing: Vec<NodeName>,
    /// Number of further findings, which are not listed because there are too many.
    #[serde(default, skip_serializing_if = "is_none")]
    pub unlisted: usize,
    /// The things that could not be checked, and how to change that.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub not_judged: Vec<NotJudged>,
}

/// Something that cannot be checked for problems, because it is not measured.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["summary", "advice"]))]
pub struct NotJudged {
    /// The kind of thing: `actors`, `mailboxes`, `runtime` or `detectors`.
    pub what: String,
    /// Number of such things; 0 if none was seen at all.
    pub count: usize,
    /// A short description of what is not checked.
    pub summary: String,
    /// The step that would let Arsenal check it.
    pub advice: String,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde calls it so")]
const fn is_none(number: &usize) -> bool {
    *number == 0
}

/// A problem.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["level", "summary", "nodes", "Age=since", "id"]))]
#[non_exhaustive]
pub struct Finding {
    /// The id of the finding, which stays the same while the problem lasts.
    pub id: String,
    /// Kind of the problem.
    pub code: FindingCode,
    /// The name of the program's detector that found the problem, if `code` is `custom`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detector: Option<String>,
    /// Severity of the problem.
    pub level: FindingLevel,
    /// Short description of the problem.
    pub summary: String,
    /// Affected nodes.
    pub nodes: Vec<NodeName>,
    /// Start of the problem, as far as known (RFC 3339).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Unit::Time)]
    pub since: Option<String>,
    /// Evidence of the problem, as text.
    pub evidence: String,
    /// Evidence of the problem, in numbers.
    pub numbers: BTreeMap<String, Number>,
    /// The key of the entry in `numbers` that is best shown as a chart.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub measure: Option<String>,
    /// Consequence of the problem, in one sentence.
    pub meaning: String,
    /// Recommended action.
    pub advice: String,
    /// Affected actors, at most ten.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub processes: Vec<ProcessId>,
    /// Rust type of the affected actors, without its modules.
    #[serde(rename = "type", default, skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<String>,
    /// The source line at which the first affected handler, or one run of the affected operation, waits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stack: Option<WaitStack>,
    /// The experiment that has probably caused the problem.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub experiment: Option<String>,
    /// At most five changes from the ten minutes before the problem began: new versions and settings first, then the
    /// latest changes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<RecentChange>,
    /// Suggested next steps: operations that show more or repair the problem, the best first.
    pub next: Vec<NextOperation>,
}

/// The severity of a finding.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum FindingLevel {
    /// Something does not work.
    Critical,
    /// An operator should look at the problem.
    Warning,
}

/// A suggested next step: an operation that shows more or repairs a problem, ready to be sent.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct NextOperation {
    /// Short description of the operation.
    pub label: String,
    /// The name of the operation.
    pub operation: String,
    /// The HTTP method.
    pub method: String,
    /// The path with its query.
    pub path: String,
    /// The request body; absent if the operation needs none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub body: Option<Map<String, Value>>,
}

impl Findings {
    /// Returns the result of a check at this time (RFC 3339).
    #[doc(hidden)]
    pub const fn new(findings: Vec<Finding>, looked_at: LookedAt, at: String) -> Self {
        Self { findings, looked_at, at }
    }
}

impl FindingLevel {
    /// Returns the level of a finding about something with this health status.
    #[doc(hidden)]
    pub const fn of(status: Option<HealthStatus>) -> Self {
        match status {
            Some(HealthStatus::Critical) => Self::Critical,
            Some(HealthStatus::Ok | HealthStatus::Warning) | None => Self::Warning,
        }
    }

    /// Returns the level as it appears in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Critical => "critical",
            Self::Warning => "warning",
        }
    }
}

impl Finding {
    /// Returns the evidence and then another text, as sentences. A program's own detector may leave either empty.
    #[doc(hidden)]
    pub fn evidence_and(&self, text: &str) -> String {
        let separator = if self.evidence.is_empty() || text.is_empty() { "" } else { ". " };
        format!("{}{separator}{text}", self.evidence)
    }

    /// Returns a finding about this subject, without a description.
    #[doc(hidden)]
    pub fn new(code: FindingCode, level: FindingLevel, subject: &str) -> Self {
        let id = if subject.is_empty() {
            code.as_str().to_owned()
        } else {
            format!("{}:{subject}", code.as_str())
        };
        Self {
            id,
            code,
            detector: None,
            level,
            summary: String::new(),
            nodes: Vec::new(),
            since: None,
            evidence: String::new(),
            numbers: BTreeMap::new(),
            measure: None,
            meaning: String::new(),
            advice: String::new(),
            processes: Vec::new(),
            actor_type: None,
            stack: None,
            experiment: None,
            changes: Vec::new(),
            next: Vec::new(),
        }
    }

    /// Returns the requests that approve the proposals of remedies.
    #[doc(hidden)]
    pub fn proposals(&self) -> impl Iterator<Item = &NextOperation> {
        self.next.iter().filter(|next| next.operation == super::next::APPROVE)
    }

    /// Returns true if the symptom may also be that of healthy work, which would end by itself.
    pub fn may_be_healthy(&self) -> bool {
        self.numbers.contains_key(MAY_BE_HEALTHY)
    }

    /// Says that [`Self::may_be_healthy`] holds.
    #[doc(hidden)]
    pub fn mark_as_maybe_healthy(&mut self) {
        self.number(MAY_BE_HEALTHY, 1);
    }

    /// Says that the cause is probably elsewhere, which puts the finding after the others of its level.
    #[doc(hidden)]
    pub fn mark_as_effect(&mut self) {
        self.number(IS_EFFECT, 1);
    }

    pub(super) fn is_effect(&self) -> bool {
        self.numbers.contains_key(IS_EFFECT)
    }

    /// Returns the part of the id after the code, such as the name of an operation.
    #[doc(hidden)]
    pub fn subject(&self) -> &str {
        self.id.split_once(':').map_or("", |(_, subject)| subject)
    }

    /// Returns a whole number of the evidence; zero if it is absent.
    #[doc(hidden)]
    pub fn count(&self, name: &str) -> u64 {
        self.numbers.get(name).and_then(Number::as_u64).unwrap_or_default()
    }

    /// Appends a sentence to the evidence.
    #[doc(hidden)]
    pub fn add_evidence(&mut self, sentence: &str) {
        self.evidence = format!("{}. {sentence}", self.evidence.trim_end_matches('.'));
    }

    /// Adds processes, up to the maximum number that a finding names.
    #[doc(hidden)]
    pub fn name_processes(&mut self, processes: &[ProcessId]) {
        let room = PROCESSES_NAMED_MAX.saturating_sub(self.processes.len());
        self.processes.extend(processes.iter().take(room).cloned());
    }

    /// Adds a number with a fraction, to two digits.
    #[doc(hidden)]
    pub fn float(&mut self, name: &str, number: f64) {
        let number = Number::from_f64((number * 100.0).round() / 100.0);
        self.numbers.extend(number.map(|number| (name.to_owned(), number)));
    }

    /// Adds a number.
    #[doc(hidden)]
    pub fn number(&mut self, name: &str, number: impl Into<Number>) {
        self.numbers.insert(name.to_owned(), number.into());
    }
}

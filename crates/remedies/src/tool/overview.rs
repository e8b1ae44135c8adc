//! Shows rules to callers: with their recent results, and with their secrets hidden.

use arsenal_core::{
    answer::columns, arguments::Arguments, context::NodeContext, error::OperationError,
    secret::arguments_without_secrets,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::{Remedies, RemedyPause, rights::obstacle_of_rule};
use crate::{
    attempt::RemedyOutcome,
    ledger::{HOUR_MS, Ledger, LedgerEntry, PER_HOUR_MAX},
    rule::{RemedyRule, RemedyStep, StoredRule},
};

/// The time that the counts of a rule cover, in ms: the week for which ended alerts are kept, too.
const COUNTED_PERIOD_MS: i64 = 7 * 24 * HOUR_MS;

/// The text that stands for a secret.
const HIDDEN: &str = "***";

/// All rules, with the state that they share.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct RemedyOverview {
    /// The pause of all remedies; absent if they are not paused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paused: Option<RemedyPause>,
    /// The reason why this node can neither act nor record decisions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
    /// Maximum number of attempts of all rules in an hour.
    pub attempts_per_hour: usize,
    /// Number of attempts that the hourly limit still allows.
    pub attempts_left: usize,
    /// The rules, sorted by name.
    pub rules: Vec<RemedyRow>,
}

/// A rule, with the results of the last seven days.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "name", "Mode=rule.mode", "would_have", "proposals", "attempts", "helped", "exhausted", "blocked", "summary", "author",
]))]
pub struct RemedyRow {
    /// The name of the rule.
    pub name: String,
    /// The condition and the steps, on a single line.
    pub summary: String,
    /// The rule, with secrets hidden.
    pub rule: RemedyRule,
    /// The caller with whose rights the rule acts; absent for a built-in rule without changes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub author: Option<String>,
    /// The reason why the rule cannot be used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
    /// Number of times that the rule would have acted, but only observed.
    pub would_have: usize,
    /// Number of proposals.
    pub proposals: usize,
    /// Number of attempts.
    pub attempts: usize,
    /// Number of attempts that have helped.
    pub helped: usize,
    /// The targets on which the rule has given up.
    pub exhausted: Vec<String>,
}

impl Remedies {
    /// Returns all rules, the pause and the hourly budget.
    pub fn overview(&self, context: &NodeContext) -> RemedyOverview {
        let ledger = self.store.ledger();
        let rules = self.store.rules(context.registry());
        let rows =
            rules.into_iter().map(|(name, stored)| self.to_row(context, name, stored, &ledger));
        RemedyOverview {
            paused: self.store.pause(),
            blocked: self.site.obstacle(),
            attempts_per_hour: PER_HOUR_MAX,
            attempts_left: ledger.remaining_this_hour(self.now_ms(), LedgerEntry::is_attempt),
            rules: rows.collect(),
        }
    }

    /// Returns the rule with this name, with its results.
    pub fn row(&self, context: &NodeContext, name: &str) -> Result<RemedyRow, OperationError> {
        let stored = self.stored_rule(context, name)?;
        Ok(self.to_row(context, name.to_owned(), stored, &self.store.ledger()))
    }

    /// Adds the results from the ledger, the stored entries of all rules, to a rule, and hides the secrets of the rule.
    fn to_row(
        &self,
        context: &NodeContext,
        name: String,
        stored: StoredRule,
        ledger: &Ledger,
    ) -> RemedyRow {
        let entries = || ledger.newest_first().filter(|entry| entry.attempt.rule == name);
        let counted_since_ms = self.now_ms() - COUNTED_PERIOD_MS;
        let count_recent = |is_counted: fn(&LedgerEntry) -> bool| {
            let recent = entries().filter(|entry| entry.attempt.created_at_ms >= counted_since_ms);
            recent.filter(|entry| is_counted(entry)).count()
        };
        let exhausted_targets = entries()
            .filter(|entry| entry.attempt.exhausted.is_some())
            .map(|entry| entry.attempt.target.clone())
            .collect();
        RemedyRow {
            blocked: obstacle_of_rule(&stored, context),
            would_have: count_recent(|entry| entry.attempt.outcome == RemedyOutcome::WouldHave),
            proposals: count_recent(|entry| entry.attempt.outcome.is_proposal()),
            attempts: count_recent(LedgerEntry::is_attempt),
            helped: count_recent(|entry| entry.attempt.outcome == RemedyOutcome::Helped),
            exhausted: exhausted_targets,
            summary: summarize(&stored.rule),
            author: stored.author.map(|author| author.name),
            rule: without_secrets(stored.rule, context),
            name,
        }
    }
}

/// Returns a line such as `stuck_handler of Worker: process.restart`.
fn summarize(rule: &RemedyRule) -> String {
    let kind = rule.when.detector.as_deref().unwrap_or_else(|| rule.when.code.as_str());
    let operations: Vec<&str> = rule.steps.iter().map(|step| step.call.as_str()).collect();
    let operations = operations.join(", ");
    match &rule.when.actor_type {
        Some(actor_type) => format!("{kind} of {actor_type}: {operations}"),
        None => format!("{kind}: {operations}"),
    }
}

/// Returns a rule in whose steps and `undo` all secrets are hidden.
pub(super) fn without_secrets(mut rule: RemedyRule, context: &NodeContext) -> RemedyRule {
    for step in rule.steps.iter_mut().chain(rule.undo.as_mut()) {
        hide_secrets(step, context);
    }
    rule
}

/// Hides the arguments of a step that its operation declares as secret.
fn hide_secrets(step: &mut RemedyStep, context: &NodeContext) {
    let json = json!(step.arguments).to_string();
    let redacted_arguments = match step.spec(context.registry()) {
        Some(spec) => {
            arguments_without_secrets(context.parts(), spec, Arguments::Json(json.as_bytes()))
        }
        None => Value::Null,
    };
    for (name, value) in step.arguments.as_mut().into_iter().flatten() {
        match redacted_arguments.get(name) {
            // The program does not know this operation or parameter, so the value may be a secret.
            None => *value = Value::from(HIDDEN),
            Some(redacted) if redacted.to_string().contains(HIDDEN) => *value = redacted.clone(),
            // The value has no secret. The original stays, because redaction turns all values of a path or a query into
            // strings.
            Some(_) => {}
        }
    }
}

//! The changes that `remedy.update` makes to a rule. A value that a change does not name stays.

use std::borrow::Cow;

use arsenal_core::{
    Parameters,
    decode::{Inspect, Inspection},
};
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::Deserialize;
use serde_json::value::RawValue;

use super::{RemedyBudget, RemedyGuard, RemedyMode, RemedyRule};

/// Changes of a rule. A value that is absent stays unchanged.
#[derive(Clone, Debug, Parameters)]
pub struct RemedyChange {
    /// The action that the rule takes when a step is due: none, a record, a proposal, or the call itself.
    pub mode: Option<RemedyMode>,
    /// The time for which a finding must have lasted before the rule acts, in seconds.
    #[param(range(max = 86_400))]
    pub after_s: Option<u32>,
    /// The time for which the finding must stay away before a call counts as having helped, in seconds.
    #[param(range(min = 1, max = 86_400))]
    pub proof_s: Option<u32>,
    /// The limits on the attempts for each target. A limit that is left out keeps its current value, and is not reset
    /// to its default.
    pub budget: Option<RemedyBudgetChange>,
    /// The guards to switch off. A guard holds the rule back, for example during an upgrade.
    #[param(length(max = 2))]
    pub unguarded: Option<Vec<RemedyGuard>>,
    /// The names of the experiments whose findings the rule acts on.
    #[param(length(max = 20))]
    pub experiments: Option<Vec<String>>,
}

impl RemedyChange {
    /// Returns the rule with these changes.
    pub(crate) fn apply_to(self, rule: RemedyRule) -> RemedyRule {
        RemedyRule {
            mode: self.mode.unwrap_or(rule.mode),
            after_s: self.after_s.unwrap_or(rule.after_s),
            proof_s: self.proof_s.unwrap_or(rule.proof_s),
            budget: self.budget.map_or(rule.budget, |change| change.apply_to(rule.budget)),
            unguarded: self.unguarded.unwrap_or(rule.unguarded),
            experiments: self.experiments.unwrap_or(rule.experiments),
            ..rule
        }
    }
}

/// Changes of some limits of a [`RemedyBudget`].
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(transparent)]
pub struct RemedyBudgetChange(RemedyLimits);

/// The limits that a change names. The ranges are the ranges of [`RemedyBudget`].
#[derive(Clone, Copy, Debug, Parameters)]
struct RemedyLimits {
    /// Maximum number of attempts in a row.
    #[param(range(min = 1, max = 10))]
    attempts: Option<u32>,
    /// The time without the finding after which the count of attempts starts again from zero, in seconds.
    #[param(range(min = 60, max = 86_400))]
    period_s: Option<u32>,
    /// The pause after the first attempt, in seconds.
    #[param(range(max = 3600))]
    pause_s: Option<u32>,
}

impl RemedyBudgetChange {
    /// Returns the budget with these changes.
    fn apply_to(self, budget: RemedyBudget) -> RemedyBudget {
        let Self(limits) = self;
        RemedyBudget {
            attempts: limits.attempts.unwrap_or(budget.attempts),
            period_s: limits.period_s.unwrap_or(budget.period_s),
            pause_s: limits.pause_s.unwrap_or(budget.pause_s),
        }
    }
}

/// The schema is the schema of a whole budget, in which every limit is optional, too. Released clients
/// have one type for both.
impl JsonSchema for RemedyBudgetChange {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        Cow::Borrowed("RemedyBudgetChange")
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        generator.subschema_for::<RemedyBudget>()
    }
}

/// Reports all invalid limits of a request at once.
impl Inspect for RemedyBudgetChange {
    fn inspect(json: &RawValue, inspection: &mut Inspection) {
        RemedyLimits::inspect(json, inspection);
    }
}

#[cfg(test)]
mod tests {
    use arsenal_core::{decode, spec::Parameter};
    use serde_json::json;

    use super::*;

    #[test]
    fn an_update_keeps_the_limits_that_it_does_not_name() {
        let budget = RemedyBudget { attempts: 5, period_s: 86_400, pause_s: 600 };
        let rule = json!({ "when": { "code": "deadlock" }, "steps": [], "budget": budget });
        let rule: RemedyRule = serde_json::from_value(rule).unwrap();
        for (limits, expected) in [
            (json!({ "attempts": 2 }), RemedyBudget { attempts: 2, ..budget }),
            (json!({ "pause_s": 0 }), RemedyBudget { pause_s: 0, ..budget }),
            (json!({ "period_s": 60, "pause_s": null }), RemedyBudget { period_s: 60, ..budget }),
            (json!({}), budget),
            (json!(null), budget),
        ] {
            let change: RemedyChange = serde_json::from_value(json!({ "budget": limits })).unwrap();
            assert_eq!(change.apply_to(rule.clone()).budget, expected, "{limits}");
        }
    }

    #[test]
    fn a_change_allows_the_same_limits_as_a_budget() {
        let rules_of = |parameters: &[Parameter]| -> Vec<String> {
            parameters.iter().map(|limit| format!("{} {:?}", limit.name, limit.rules)).collect()
        };
        assert_eq!(
            rules_of(<RemedyLimits as decode::Parameters>::PARAMETERS),
            rules_of(<RemedyBudget as decode::Parameters>::PARAMETERS)
        );
    }
}

//! `GET /api/v1/health/remedy-attempts`

use arsenal_core::prelude::*;
use arsenal_remedies::{Remedies, RemedyAttempt};

/// Lists what remedies did, proposed or would have done, newest first.
#[operation(get, "/api/v1/health/remedy-attempts", name = "remedy.history", without_cluster)]
pub async fn history(
    context: NodeContext,
    /// Lists only the entries of this rule. The name must belong to an existing rule, or appear in
    /// the history.
    #[param(length(max = 64))]
    rule: Option<String>,
    /// Maximum number of entries.
    #[param(range(min = 1, max = 1000), default = 50)]
    limit: usize,
) -> Result<Vec<RemedyAttempt>, OperationError> {
    let is_wanted =
        |attempt: &RemedyAttempt| rule.as_ref().is_none_or(|rule| attempt.rule == *rule);
    let remedies = Remedies::of(&context)?;
    let attempts = remedies.history(limit, is_wanted);
    // An empty list for a misspelt name would say that the rule has never acted. A deleted rule keeps its entries.
    if let Some(name) = &rule
        && attempts.is_empty()
    {
        remedies.look_up(|| remedies.row(&context, name)).await?;
    }
    Ok(attempts)
}

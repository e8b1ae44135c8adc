//! `/api/v1/cluster/logs/levels`

use std::time::Duration;

use arsenal_actors::{
    logs::{LogLevel, RaisedLevel},
    process::ProcessTable,
};
use arsenal_core::{error::Violation, prelude::*};

/// The longest time for which a level is raised.
const RAISED_FOR_MAX: Duration = Duration::from_secs(3_600);

/// Raises the log level of one actor or actor type for a while.
///
/// The additional lines appear only in `log.search` and `log.follow`. The program's own log output
/// does not change.
#[operation(
    put,
    "/api/v1/cluster/logs/levels",
    name = "log.raise",
    target = all_nodes,
    gather = of_all_nodes,
    partition = any,
    without_cluster,
)]
async fn raise_level(
    context: NodeContext,
    /// Raises the level for the actors of a matching type: a substring, or the whole name with `*`
    /// as wildcard.
    #[param(name = "type", length(min = 1, max = 256), example = "Cart")]
    actor_type: Option<String>,
    /// Raises the level for one actor: its id, or its whole name with `*` as wildcard.
    #[param(length(min = 1, max = 512))]
    actor: Option<String>,
    /// The most verbose level to keep.
    #[param(default = LogLevel::Debug)]
    level: LogLevel,
    /// Time until the level returns to normal, at most `1h`.
    #[param(length(max = 16), default = String::from("10m"))]
    duration: String,
) -> Result<Vec<RaisedLevel>, OperationError> {
    let time = check(actor_type.is_some() || actor.is_some(), &duration)?;
    let raising = ProcessTable::of(&context)?
        .run_blocking(move |table| table.raise_log_level(actor_type, actor, level, time));
    Ok(vec![raising.await??])
}

/// Lists the log levels that are raised.
#[operation(
    get,
    "/api/v1/cluster/logs/levels",
    name = "log.levels",
    target = all_nodes,
    gather = of_all_nodes,
    without_cluster,
)]
async fn list_levels(context: NodeContext) -> Result<Vec<RaisedLevel>, OperationError> {
    Ok(ProcessTable::of(&context)?.raised_log_levels())
}

/// Resets all raised log levels, and lists those that were reset.
#[operation(
    delete,
    "/api/v1/cluster/logs/levels",
    name = "log.reset",
    effect = changes,
    target = all_nodes,
    gather = of_all_nodes,
    partition = any,
    without_cluster,
)]
async fn reset_levels(context: NodeContext) -> Result<Vec<RaisedLevel>, OperationError> {
    Ok(ProcessTable::of(&context)?.reset_log_levels())
}

/// Returns the duration, if the arguments are valid.
fn check(has_actors: bool, duration: &str) -> Result<Duration, OperationError> {
    let time = arsenal_core::time_text::parse_duration(duration)
        .filter(|time| (Duration::from_secs(1)..=RAISED_FOR_MAX).contains(time));
    let violations = [
        (!has_actors).then(|| Violation::of_body("type", "is required, unless `actor` is given")),
        time.is_none()
            .then(|| Violation::of_body("duration", "must be a duration from `1s` to `1h`")),
    ];
    time.filter(|_| has_actors)
        .ok_or_else(|| OperationError::invalid_input(violations.into_iter().flatten()))
}

fn of_all_nodes(answers: Vec<NodeAnswer<Vec<RaisedLevel>>>) -> Vec<RaisedLevel> {
    answers.into_iter().flat_map(|of_node| of_node.answer).collect()
}

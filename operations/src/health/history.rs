//! `GET /api/v1/health/history`

use arsenal_core::{
    error::{Violation, ViolationPlace},
    prelude::*,
};
use arsenal_node::{
    Node,
    health::{self as open, Aggregate, Range, Series, read_time_or_age},
};

use super::history_shares::call_history_of_node;

pub use crate::health::released::{MeasurementHistory, SeriesHistory, history};

/// The time range if a request has none, in seconds.
const LAST: u32 = 15 * 60;

/// Shows the history of measurements.
///
/// Samples of the last 15 minutes are kept for each second, those of the last six hours in steps of
/// ten seconds, and those of the last seven days in steps of a minute. While no client is watching
/// and nothing is wrong, a node takes a sample only every ten seconds.
#[operation(
    get,
    "/api/v1/health/history",
    name = "health.history",
    timeout = "5s",
    without_cluster
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub(crate) async fn show_history(
    context: NodeContext,
    /// The name of a series to show. May be repeated. `health.metrics` shows the available series.
    #[param(length(max = 32))]
    series: Option<Vec<Series>>,
    /// The start of the range, such as `2h` or `2027-01-05 09:30`. By default, 15 minutes before
    /// its end.
    #[param(length(max = 40), example = "2026-11-24T09:00:00Z")]
    from: Option<String>,
    /// The end of the range, such as `1h` or `2027-01-05 10:30`. By default, now.
    #[param(length(max = 40), example = "2026-11-24T10:00:00Z")]
    to: Option<String>,
    /// Maximum number of points in each series.
    #[param(range(min = 1, max = 1000), default = 300)]
    points: u32,
    /// The function that combines the samples of one step into one point.
    #[param(default = Aggregate::Mean)]
    aggregate: Aggregate,
    /// Only this node.
    node: Option<NodeName>,
) -> Result<open::MeasurementHistory, OperationError> {
    let now_ms = Node::of(&context)?.clock().millis();
    let now = second(now_ms);
    let to = read_second("to", to.as_deref(), now_ms)?.unwrap_or(now).min(now);
    let from =
        read_second("from", from.as_deref(), now_ms)?.unwrap_or_else(|| to.saturating_sub(LAST));
    if from > to {
        let message = "must not be after the end of the range";
        return Err(OperationError::invalid_input([Violation::of(
            ViolationPlace::Query,
            "from",
            message,
        )]));
    }
    let series =
        series.filter(|series| !series.is_empty()).unwrap_or_else(|| vec![Series::CpuPercent]);
    let range = Range::of(from, to, points, now);
    let Range { from, step, steps } = range;
    let told =
        call_history_of_node(&context, node, series.clone(), aggregate, from, step, steps).await?;
    let missing = told.failures.into_iter().map(|failure| failure.node).collect();
    Ok(open::MeasurementHistory::merged(&series, &range, &told.data, missing))
}

/// Returns a time in seconds since 1970. A time beyond the range of the history, such as the year 9999 for
/// "no end", becomes the nearest time within that range.
fn second(ms: i64) -> u32 {
    u32::try_from(ms.max(0) / 1000).unwrap_or(u32::MAX)
}

fn read_second(
    name: &'static str,
    text: Option<&str>,
    now_ms: i64,
) -> Result<Option<u32>, OperationError> {
    text.map(|text| read_time_or_age(name, text, now_ms).map(second)).transpose()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_in_the_far_future_is_not_read_as_1970() {
        assert_eq!(read_second("to", Some("9999-12-31"), 0).unwrap(), Some(u32::MAX));
    }
}

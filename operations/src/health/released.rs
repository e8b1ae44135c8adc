//! The released functions of alerts, measurements and thresholds: see [`crate::released`].

use arsenal_core::{
    answer::Stream,
    frozen::{each, optional},
    prelude::*,
};
#[doc(inline)]
pub use arsenal_node::released::{Alerts, MeasurementHistory, SeriesHistory};
use arsenal_node::{
    health::{self as open, Aggregate, NodeHistory},
    released::{Alert, FindingCode, Series, Silence, ThresholdName, ThresholdRow},
};

use crate::{
    health::{self, alerts, history_shares, silences, thresholds},
    released::each_event,
};

/// Runs the operation `alert.list`.
pub async fn list_alerts(context: NodeContext, ended: u32) -> Result<Alerts, OperationError> {
    alerts::list::list(context, ended).await.map(Into::into)
}

/// Runs the operation `alert.acknowledge`.
pub async fn acknowledge_alert(
    context: NodeContext,
    alert: String,
    note: Option<String>,
) -> Result<Alert, OperationError> {
    alerts::acknowledge::acknowledge(context, alert, note).await.map(Into::into)
}

/// Runs the operation `alert.watch`.
pub async fn watch_alerts(
    context: NodeContext,
    include_firing: bool,
) -> Result<impl Stream<Item = Result<Event<Alert>, OperationError>>, OperationError> {
    alerts::events::watch(context, include_firing).await.map(each_event)
}

/// Runs the operation `silence.create`.
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn create_silence(
    context: NodeContext,
    alert: Option<String>,
    code: Option<FindingCode>,
    node: Option<NodeName>,
    minutes: u32,
    reason: Option<String>,
) -> Result<Silence, OperationError> {
    silences::create::create(context, alert, optional(code), node, minutes, reason)
        .await
        .map(Into::into)
}

/// Runs the operation `silence.delete`.
pub async fn delete_silence(
    context: NodeContext,
    silence: String,
) -> Result<Silence, OperationError> {
    silences::delete::delete(context, silence).await.map(Into::into)
}

/// Runs the operation `silence.list`. Silences for kinds of findings that came after the release
/// are left out: converted to `Custom`, they would seem to cover other alerts.
pub async fn list_silences(context: NodeContext) -> Result<Vec<Silence>, OperationError> {
    let mut silences = silences::list::list(context).await?;
    let is_released =
        |code: arsenal_node::findings::FindingCode| code == FindingCode::from(code).into();
    silences.retain(|silence| silence.code.is_none_or(is_released));
    Ok(each(silences))
}

/// Runs the operation `health.history`.
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn history(
    context: NodeContext,
    series: Option<Vec<Series>>,
    from: Option<String>,
    to: Option<String>,
    points: u32,
    aggregate: Aggregate,
    node: Option<NodeName>,
) -> Result<MeasurementHistory, OperationError> {
    let series = series.map(each);
    health::history::show_history(context, series, from, to, points, aggregate, node)
        .await
        .map(Into::into)
}

/// Runs the operation `health.share_history` on this node.
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn share_history(
    context: NodeContext,
    node: Option<NodeName>,
    series: Vec<Series>,
    aggregate: Aggregate,
    from: u32,
    step: u32,
    steps: u32,
) -> Result<NodeHistory, OperationError> {
    history_shares::history_of_node(context, node, each(series), aggregate, from, step, steps).await
}

/// Calls the operation `health.share_history` on all nodes, as a request would.
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn call_share_history(
    context: &NodeContext,
    node: Option<NodeName>,
    series: Vec<Series>,
    aggregate: Aggregate,
    from: u32,
    step: u32,
    steps: u32,
) -> Result<FanOut<std::collections::BTreeMap<NodeName, NodeHistory>>, OperationError> {
    history_shares::call_history_of_node(context, node, each(series), aggregate, from, step, steps)
        .await
}

/// Runs the operation `threshold.list`.
pub async fn list_thresholds(context: NodeContext) -> Result<Vec<ThresholdRow>, OperationError> {
    let mut rows = thresholds::list::list(context).await?;
    rows.retain(|row| row.actor_type.is_none());
    Ok(each(rows))
}

/// Runs the operation `threshold.set`.
pub async fn set_threshold(
    context: NodeContext,
    name: ThresholdName,
    warning: u64,
    critical: u64,
) -> Result<ThresholdRow, OperationError> {
    thresholds::set::set(context, name.into(), None, warning, critical).await.map(released_row)
}

/// Runs the operation `threshold.reset`.
pub async fn reset_threshold(
    context: NodeContext,
    name: ThresholdName,
) -> Result<ThresholdRow, OperationError> {
    thresholds::reset::reset(context, name.into(), None).await.map(released_row)
}

/// Converts the row of a threshold that was requested by a released name.
fn released_row(row: open::ThresholdRow) -> ThresholdRow {
    row.try_into().expect("the row has the released name that was asked for")
}

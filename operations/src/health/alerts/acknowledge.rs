//! `POST /api/v1/health/alerts/{alert}/acknowledge`

use arsenal_core::prelude::*;
use arsenal_node::alerts::{Alert, Alerts, call_share_alerts};

pub use crate::health::released::acknowledge_alert;

/// Acknowledges an alert, to show that somebody is handling it.
///
/// No further notifications about the alert are sent until it ends.
#[operation(
    post,
    "/api/v1/health/alerts/{alert}/acknowledge",
    name = "alert.acknowledge",
    idempotent,
    rehearse = rehearse,
    without_cluster
)]
pub(crate) async fn acknowledge(
    context: NodeContext,
    /// The id of the alert.
    #[param(length(max = 300))]
    alert: String,
    /// A note that others see with the alert.
    #[param(length(max = 1000))]
    note: Option<String>,
) -> Result<Alert, OperationError> {
    let by = context.principal().name().to_owned();
    let alert = Alerts::of(&context)?.acknowledge_alert(&alert, by, note)?;
    // A node that does not answer learns of it with the next change of the alert.
    let _told =
        call_share_alerts(&context, context.node().clone(), None, vec![alert.to_json()]).await;
    Ok(alert)
}

/// The dry run of [`acknowledge`].
async fn rehearse(
    context: NodeContext,
    alert: String,
    _note: Option<String>,
) -> Result<Vec<NodeName>, OperationError> {
    if !Alerts::of(&context)?.firing().iter().any(|firing| firing.id == alert) {
        let error = OperationError::not_found(format!("no alert `{alert}` is firing"));
        return Err(error.suggest("`alert.list` lists the alerts that are firing"));
    }
    Ok(vec![context.node().clone()])
}

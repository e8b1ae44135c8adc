//! `POST /api/v1/health/alerts/test`

use std::sync::Arc;

use arsenal_core::{answer::Shortfall, prelude::*};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::{Notifier, TargetKind, sending::Post, webhook};

/// The result of a test notification.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub(crate) struct Delivery {
    /// The receiver, without the secret parts of its address. Receivers on one host are numbered.
    pub(crate) target: String,
    /// The reason why the receiver did not accept the notification; absent if it did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Shortfall::Failed)]
    pub(crate) error: Option<String>,
}

/// Sends a test notification to each receiver of alerts.
///
/// The receivers are those of the settings `alert-webhook` and `alertmanager` on the node that answers. Alertmanager gets an
/// empty list, which it accepts and shows nowhere.
#[operation(
    post,
    "/api/v1/health/alerts/test",
    tag = "alert",
    access = admin,
    timeout = "60s",
    rehearse = rehearse,
    without_cluster
)]
pub(crate) async fn test_alerts(context: NodeContext) -> Result<Vec<Delivery>, OperationError> {
    let notifier = context.service::<Arc<Notifier>>().ok_or_else(|| no_receivers(&context))?;
    let mut deliveries = Vec::new();
    let labels = notifier.labels(context.parts());
    for target in &notifier.targets.list {
        let id = format!("test-{}", context.request_id());
        let post = match target.kind {
            TargetKind::Webhook => {
                let kind = if context.registry().is_standalone() { "program" } else { "node" };
                let text = format!("Test: {kind} {} can notify you of alerts.", context.node());
                let body = webhook::addressed(json!({ "type": "test" }), &text, &labels);
                Post::signed(target, id, body, notifier.targets.key.as_ref())
            }
            TargetKind::Alertmanager => Post::plain(target, String::from("[]")),
        };
        let sent = notifier.sender.send(post).await;
        deliveries.push(Delivery {
            target: target.to_string(),
            error: sent.err().map(|failure| failure.to_string()),
        });
    }
    Ok(deliveries)
}

/// The dry run of [`test_alerts`].
async fn rehearse(context: NodeContext) -> Result<Vec<NodeName>, OperationError> {
    context.service::<Arc<Notifier>>().ok_or_else(|| no_receivers(&context))?;
    Ok(vec![context.node().clone()])
}

/// Returns the refusal of a node that has no receivers of alerts.
fn no_receivers(context: &NodeContext) -> OperationError {
    if context.registry().is_standalone() {
        let error = OperationError::conflict("this program has no receiver for alerts");
        return error.suggest("start it with ARSENAL_ALERT_WEBHOOK or ARSENAL_ALERTMANAGER");
    }
    let error = OperationError::conflict("this node has no receiver for alerts");
    error.suggest("start it with --alert-webhook or --alertmanager")
}

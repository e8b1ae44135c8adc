//! `POST /api/v1/health/silences`

use arsenal_core::{
    authorize::{Action, permit},
    error::Violation,
    prelude::*,
};
use arsenal_node::{
    alerts::{Alerts, Silence},
    findings::{ClusterClock, FindingCode},
};

pub use crate::health::released::create_silence;

/// Silences alerts for a while, for example during a planned restart.
///
/// Silenced alerts are still listed, but no notifications are sent about them. Without `alert`,
/// `code` and `node`, all alerts are silenced; for that, a named token needs the role `admin` or
/// the scope `silence.all`.
#[operation(
    post,
    "/api/v1/health/silences",
    name = "silence.create",
    partition = voters,
    status = 201,
    timeout = "10s",
    idempotent,
    rehearse = rehearse,
    without_cluster
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub(crate) async fn create(
    context: NodeContext,
    /// Only the alert with this id.
    #[param(length(max = Silence::ALERT_MAX))]
    alert: Option<String>,
    /// Only alerts with this finding code.
    code: Option<FindingCode>,
    /// Only alerts that concern this node.
    node: Option<NodeName>,
    /// Time until the silence ends (at most 30 days), in minutes.
    #[param(range(min = 1, max = Silence::MINUTES_MAX), default = 60)]
    minutes: u32,
    /// The reason for the silence, which others see with it.
    #[param(length(max = Silence::REASON_MAX))]
    reason: Option<String>,
) -> Result<Silence, OperationError> {
    check_subject(&context, alert.as_deref(), code, node.as_ref())?;
    let alerts = Alerts::of(&context)?;
    let now_ms = ClusterClock::of(&context)?.deadline_base_ms(&context).await;
    let by = context.principal().name().to_owned();
    let mut silence = Silence::new(by, now_ms + i64::from(minutes) * 60_000);
    silence.alert = alert;
    silence.code = code;
    silence.node = node;
    silence.reason = reason;
    alerts.silence(silence, context.time_left() / 2).await
}

/// The dry run of [`create`].
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
async fn rehearse(
    context: NodeContext,
    alert: Option<String>,
    code: Option<FindingCode>,
    node: Option<NodeName>,
    _minutes: u32,
    _reason: Option<String>,
) -> Result<Vec<NodeName>, OperationError> {
    check_subject(&context, alert.as_deref(), code, node.as_ref())?;
    Ok(vec![context.node().clone()])
}

/// Checks that the caller may silence these alerts, and that the alert and the node can exist.
fn check_subject(
    context: &NodeContext,
    alert: Option<&str>,
    code: Option<FindingCode>,
    node: Option<&NodeName>,
) -> Result<(), OperationError> {
    if alert.is_none() && code.is_none() && node.is_none() {
        permit(Action::SilenceAll, context.principal())?;
    }
    alert.map(check_alert).transpose()?;
    let view = context.membership();
    if let Some(node) = node
        && view.member(node.as_str()).is_none()
    {
        let names: Vec<NodeName> = view.members.iter().map(|member| member.name.clone()).collect();
        let message = format!("no node `{node}`; the nodes are {}", NodeName::listed(&names));
        return Err(OperationError::invalid_input([Violation::of_body("node", message)]));
    }
    Ok(())
}

/// Checks that an alert can have this id. It need not fire yet: a silence often comes before the work that causes it.
fn check_alert(id: &str) -> Result<(), OperationError> {
    let code = id.split_once(':').map_or(id, |(code, _)| code);
    if serde_json::from_value::<FindingCode>(code.into()).is_ok() {
        return Ok(());
    }
    let message = "is not the id of an alert, which begins with its code, as in `node_down:c`";
    let error = OperationError::invalid_input([Violation::of_body("alert", message)]);
    Err(error.suggest("`alert.list` lists the alerts with their ids"))
}

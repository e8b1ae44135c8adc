//! The link from a notification to the proposal of a remedy.

use arsenal_node::alerts::Alert;

/// Returns the number of the newest proposal for an alert; `None` if the alert has ended or has no
/// proposal.
pub(super) fn newest(alert: &Alert) -> Option<u64> {
    let approval = alert.finding.proposals().last().filter(|_| alert.is_firing)?;
    // The request that approves a proposal ends in `/NUMBER/approve`.
    approval.path.rsplit('/').nth(1)?.parse().ok()
}

/// Returns the link to the dashboard's page of that proposal. Chat programs open links by
/// themselves, so the link only shows the button and approves nothing.
pub(super) fn link(alert: &Alert, dashboard: &str) -> Option<String> {
    Some(format!("{dashboard}/#/now?proposal={}", newest(alert)?))
}

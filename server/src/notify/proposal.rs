//! The link from a notification to the proposal of a remedy.

use arsenal_node::alerts::Alert;

/// Returns the number of the newest proposal for an alert that fires.
pub(super) fn newest(alert: &Alert) -> Option<u64> {
    let approval = alert.finding.proposals().last().filter(|_| alert.is_firing)?;
    approval.path.rsplit('/').nth(1)?.parse().ok()
}

/// Returns its page. Chat programs open links by themselves, so the page only has the button.
pub(super) fn link(alert: &Alert, dashboard: &str) -> Option<String> {
    Some(format!("{dashboard}/#/now?proposal={}", newest(alert)?))
}

//! The link from a notification to the proposal of a remedy.

use arsenal_cluster::alerts::Alert;

/// Returns the page of the newest proposal. Chat programs open links by themselves, so the page only has the button.
pub(super) fn link(alert: &Alert, dashboard: &str) -> Option<String> {
    let approval = alert.finding.proposals().last().filter(|_| alert.is_firing)?;
    let id: u64 = approval.path.rsplit('/').nth(1)?.parse().ok()?;
    Some(format!("{dashboard}/#/now?proposal={id}"))
}

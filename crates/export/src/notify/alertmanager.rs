//! The requests to Alertmanager, in the form of its API, version 2. Pure.
//!
//! Its rules:
//! * Labels alone identify an alert, and the last request for them counts. So only the newest alert
//!   of each set of labels is posted, and every node may post it, as replicas of Prometheus do.
//! * An alert ends at `endsAt`. So one that lasts is repeated, with an end in the future.
//! * An alert with another label is another alert. So if the level rises, or the cluster gets a
//!   name, the alert with the former labels is ended.
//! * New annotations page nobody. So an alert that is named after a node is posted once for each
//!   of its nodes.
//! * An alert that ends before it starts is refused.

use std::{collections::BTreeMap, time::Duration};

use arsenal_core::{
    lean::{CollectInserting as _, SharedSort as _},
    name::NodeName,
};
use arsenal_node::{
    alerts::{Alert, Silence},
    health::time_of,
};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::labels::{ACTOR_TYPE, EXPERIMENT, FURTHER_NODE, Labels, OF_ALERT};
use super::proposal;

/// The interval at which alerts that last are repeated.
pub(super) const REPEAT_EVERY: Duration = Duration::from_secs(60);

/// The time after which Alertmanager ends an alert that it no longer hears of, in ms: some repetitions may be lost.
const ENDS_AFTER_MS: i64 = 4 * 60_000;

/// The alerts that one Alertmanager has taken from this node.
#[derive(Debug, Default)]
pub(super) struct Ledger {
    alerts: BTreeMap<Labels, Alert>,
    posted_at: Option<Instant>,
    /// True if alerts get the type of their actors as a label, and not only as an annotation.
    labels_types: bool,
}

impl Ledger {
    pub(super) fn new(labels_types: bool) -> Self {
        Self { labels_types, ..Self::default() }
    }

    /// Returns the body of the next request if one is due, and the ledger after its success.
    pub(super) fn due(
        &self,
        alerts: &[Alert],
        (common, dashboard): (&Labels, &str),
        now_ms: i64,
        now: Instant,
    ) -> Option<(String, Self)> {
        let alerts = newest(alerts, common, self.labels_types, now_ms);
        let is_known = |labels, alert| self.alerts.get(labels).map(version) == Some(version(alert));
        let mut is_due = false;
        let mut list = Vec::new();
        for (labels, alert) in &alerts {
            let is_news = !is_known(labels, alert);
            is_due |= is_news;
            // An end is not repeated: another node may know that the alert has come back.
            if is_news || alert.is_firing {
                list.push(posted(
                    labels,
                    alert,
                    alert.ended_at_ms.map_or(now_ms + ENDS_AFTER_MS, |ended| ended.min(now_ms)),
                    links(alert, dashboard),
                ));
            }
        }
        for (labels, alert) in &self.alerts {
            if alert.is_firing && !alerts.contains_key(labels) {
                is_due = true;
                list.push(posted(labels, alert, now_ms, Annotations::new()));
            }
        }
        is_due |= self.posted_at.is_none_or(|posted_at| now >= posted_at + REPEAT_EVERY);
        (is_due && !list.is_empty()).then(|| {
            (Value::from(list).to_string(), Self { alerts, posted_at: Some(now), ..*self })
        })
    }
}

/// Returns true if Alertmanager is to know of an alert. One that ended long ago has ended there by
/// itself.
pub(super) fn is_current(alert: &Alert, now_ms: i64) -> bool {
    alert.silenced_by.is_none()
        && alert.ended_at_ms.is_none_or(|ended_at_ms| now_ms - ended_at_ms < ENDS_AFTER_MS)
}

/// Returns the newest alert of each set of labels.
fn newest(
    alerts: &[Alert],
    common: &Labels,
    labels_types: bool,
    now_ms: i64,
) -> BTreeMap<Labels, Alert> {
    let mut current: Vec<&Alert> = alerts.iter().filter(|one| is_current(one, now_ms)).collect();
    current.shared_sort_by_key(|alert| version(alert));
    let mut newest = BTreeMap::new();
    for alert in current {
        let common = &mut common.clone();
        if let Some(actor_type) = alert.finding.actor_type.clone().filter(|_| labels_types) {
            common.entry(ACTOR_TYPE.to_owned()).or_insert(actor_type);
        }
        // An alert of its own, because a new annotation notifies nobody.
        if let Some(proposal) = proposal::newest(alert) {
            let own = [alert_name("remedy_proposed"), format!("{}#{proposal}", alert.id)];
            let own = OF_ALERT.map(str::to_owned).into_iter().zip(own);
            newest.insert(
                labels(alert, common).into_iter().chain(own).collect_inserting(),
                alert.clone(),
            );
        }
        let Some(named) = alert.named_node() else {
            newest.insert(labels(alert, common), alert.clone());
            continue;
        };
        for node in &alert.finding.nodes {
            let mut labels = labels(alert, common);
            labels.extend((node != named).then(|| (FURTHER_NODE.to_owned(), node.to_string())));
            newest.insert(labels, alert.clone());
        }
    }
    newest
}

/// Takes the silenced nodes out of an alert that is posted for each of its nodes.
pub(super) fn omit_silenced_nodes(alert: &mut Alert, silences: &[Silence], now_ms: i64) {
    if alert.named_node().is_some() {
        let covering = silences.iter().filter(|silence| silence.covers(alert, now_ms));
        let silenced: Vec<_> = covering.filter_map(|silence| silence.node.as_ref()).collect();
        alert.finding.nodes.retain(|node| !silenced.contains(&node));
    }
}

/// Orders the states of alerts with the same labels. One that fires is the newest, whatever the
/// clocks show.
const fn version(alert: &Alert) -> (bool, i64) {
    (alert.is_firing, alert.changed_at_ms)
}

/// Returns the labels of an alert. Everything that may change while it lasts is an annotation, except
/// for its level: routes need it.
fn labels(alert: &Alert, common: &Labels) -> Labels {
    let code = alert.finding.code.as_str();
    let level = alert.finding.level.as_str();
    let own = [alert_name(code), alert.id.clone(), level.to_owned()];
    // An alert that outlasts its experiment loses the label, and so takes the usual route.
    let experiment = alert.finding.experiment.clone().map(|name| (EXPERIMENT.to_owned(), name));
    experiment
        .into_iter()
        .chain(common.clone())
        .chain(OF_ALERT.map(str::to_owned).into_iter().zip(own))
        .collect_inserting()
}

/// The texts of an alert that do not identify it, by their names.
type Annotations = BTreeMap<&'static str, String>;

/// Returns the links of an alert. `dashboard` is empty if its address is unknown.
fn links(alert: &Alert, dashboard: &str) -> Annotations {
    let mut links = Annotations::new();
    if !dashboard.is_empty() {
        links.insert("dashboard_url", format!("{dashboard}/#/now"));
    }
    if let Some(link) = proposal::link(alert, dashboard) {
        links.insert("proposal_url", link);
    }
    links
}

fn posted(labels: &Labels, alert: &Alert, ends_at_ms: i64, links: Annotations) -> Value {
    let finding = &alert.finding;
    let time = |ms: i64| time_of(u32::try_from(ms / 1000).unwrap_or_default());
    let mut annotations = BTreeMap::from([
        ("summary", finding.summary.clone()),
        ("description", finding.evidence_and(&finding.meaning)),
        ("help", finding.advice.clone()),
        ("nodes", NodeName::listed(&finding.nodes)),
    ]);
    annotations.extend(finding.actor_type.clone().map(|name| (ACTOR_TYPE, name)));
    annotations.extend(links);
    json!({
        "labels": labels,
        "annotations": annotations,
        // It may have been raised by a node whose clock is ahead.
        "startsAt": time(alert.fired_at_ms.min(ends_at_ms)),
        "endsAt": time(ends_at_ms),
    })
}

/// Returns the name of the alert for a kind of finding: `ArsenalLinkCut` for `link_cut`.
fn alert_name(code: &str) -> String {
    let mut name = String::from("Arsenal");
    for word in code.split('_') {
        let mut letters = word.chars();
        name.extend(letters.next().map(|first| first.to_ascii_uppercase()));
        name.push_str(letters.as_str());
    }
    name
}

#[cfg(test)]
#[path = "alertmanager_tests.rs"]
mod tests;

//! The notifications that a webhook gets, and their bodies. Pure.

use std::collections::BTreeMap;

use arsenal_core::lean::SharedSort as _;
use arsenal_node::{alerts::Alert, findings::FindingLevel, health::time_of};
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use serde_json::{Value, json};

use super::{
    labels::{CLUSTER, Labels, PROGRAM},
    proposal,
};

/// The characters of an alert's id that an id of a notification must not have: a header takes no line breaks, and a full
/// stop separates the id from what else is signed. With `%` unchanged, the names `a.b` and `a%2Eb` would share an id.
const ESCAPED: &AsciiSet = &CONTROLS.add(b'.').add(b'%');

/// The changes that one webhook has taken from this node: the last one of each alert, by its id and its begin.
#[derive(Debug, Default)]
pub(super) struct Delivered(BTreeMap<(String, i64), i64>);

impl Delivered {
    /// Returns the alerts whose last change the webhook is still to get, in the order of these changes.
    pub(super) fn due<'a>(&self, alerts: &'a [Alert]) -> Vec<&'a Alert> {
        let told = |alert: &Alert| alert.notified_at_ms.max(self.0.get(&key(alert)).copied());
        // After the notice that an alert has come back, its earlier end would read as "all is well".
        let is_overtaken = |ended: &Alert| {
            let mut same = alerts.iter().filter(|alert| alert.id == ended.id);
            !ended.is_firing
                && same
                    .any(|alert| alert.fired_at_ms > ended.changed_at_ms && told(alert).is_some())
        };
        let due = alerts.iter().filter(|alert| is_news(alert, told(alert)) && !is_overtaken(alert));
        let mut due: Vec<&Alert> = due.collect();
        due.shared_sort_by_key(|alert| alert.changed_at_ms);
        due
    }

    /// Records that the webhook has taken the last change of an alert.
    pub(super) fn insert(&mut self, alert: &Alert) {
        self.0.insert(key(alert), alert.changed_at_ms);
    }

    /// Forgets all alerts but these.
    pub(super) fn retain(&mut self, alerts: &[Alert]) {
        self.0.retain(|known, _| alerts.iter().any(|alert| key(alert) == *known));
    }
}

fn key(alert: &Alert) -> (String, i64) {
    (alert.id.clone(), alert.fired_at_ms)
}

/// Returns true if a receiver is to be notified of the last change of an alert. `told` is the last
/// change that the receiver knows. A receiver that never heard of the alert is not notified of its
/// end.
pub(super) fn is_news(alert: &Alert, told: Option<i64>) -> bool {
    let is_told = told.map_or(!alert.is_firing, |told| told >= alert.changed_at_ms);
    let is_handled = alert.is_firing && alert.acknowledged.is_some();
    !is_told && !is_handled && alert.silenced_by.is_none()
}

/// Returns the id of a notification. A repeated one has the same id.
pub(super) fn id(alert: &Alert) -> String {
    let alert_id = utf8_percent_encode(&alert.id, ESCAPED);
    format!("{alert_id}-{}-{}", alert.fired_at_ms, alert.changed_at_ms)
}

/// Returns the body: the kind of the event, the alert, and a text for chat programs.
pub(super) fn body(alert: &Alert, labels: &Labels, dashboard: &str) -> String {
    let kind = match (alert.is_firing, alert.changed_at_ms == alert.fired_at_ms) {
        (true, true) => "alert.fired",
        (true, false) => "alert.changed",
        (false, _) => "alert.ended",
    };
    let at = u32::try_from(alert.changed_at_ms / 1000).unwrap_or_default();
    let mut event = json!({ "type": kind, "timestamp": time_of(at), "data": alert });
    let mut text = text(alert);
    if let Some((link, members)) = proposal::link(alert, dashboard).zip(event.as_object_mut()) {
        text = format!("{text} A remedy waits for approval: {link}");
        members.insert(String::from("proposal_url"), link.into());
    }
    addressed(event, &text, labels)
}

/// Returns the body of an event with its text and its origin.
pub(super) fn addressed(event: Value, text: &str, labels: &Labels) -> String {
    let Value::Object(mut body) = event else { return event.to_string() };
    let name = labels.get(CLUSTER).or_else(|| labels.get(PROGRAM));
    let sender = name.map_or_default(|name| format!("[{name}] "));
    // Names that users chose must not become links or mentions: these are the three escapes of Slack.
    let text = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    body.insert(String::from("text"), json!(sender + &text));
    if !labels.is_empty() {
        body.insert(String::from("labels"), json!(labels));
    }
    Value::Object(body).to_string()
}

fn text(alert: &Alert) -> String {
    let finding = &alert.finding;
    if !alert.is_firing {
        return format!("Over: {}", finding.summary);
    }
    let level = match finding.level {
        FindingLevel::Critical => "Critical",
        FindingLevel::Warning => "Warning",
    };
    format!("{level}: {}. {}", finding.summary, finding.evidence_and(&finding.advice))
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;
    use crate::notify::{labels::common, samples::alert};

    fn sent(alert: &Alert, labels: &Labels) -> Value {
        serde_json::from_str(&body(alert, labels, "")).unwrap()
    }

    #[test]
    fn names_do_not_become_markup() {
        let mut ended = alert(1, Some(2));
        ended.finding.summary = String::from("<https://example.org|see> & <!channel>");
        let body = sent(&ended, &Labels::new());
        assert_eq!(body["text"], "Over: &lt;https://example.org|see&gt; &amp; &lt;!channel&gt;");
        assert_eq!(body["data"]["finding"]["summary"], ended.finding.summary);
        assert!(body.get("labels").is_none(), "{body}");
    }

    #[test]
    fn a_finding_without_evidence_leaves_no_empty_sentence() {
        let mut firing = alert(1, None);
        firing.finding.advice = String::from("Start it.");
        assert_eq!(text(&firing), "Critical: Node c is down. Start it.");
        firing.finding.evidence = String::from("It is silent");
        assert_eq!(text(&firing), "Critical: Node c is down. It is silent. Start it.");
    }

    #[test]
    fn a_notification_says_where_it_comes_from() {
        let labels = common(&[("team".into(), "shop".into())].into(), "prod".parse().ok());
        let body = sent(&alert(1, Some(2)), &labels);
        assert_eq!(body["text"], "[prod] Over: Node c is down");
        assert_eq!(body["labels"], json!({ "cluster": "prod", "team": "shop" }));
    }

    #[test]
    fn an_end_never_follows_the_return_of_its_alert() {
        let mut ended = alert(10, Some(50));
        ended.notified_at_ms = Some(10_000);
        let alerts = [alert(60, None), ended];
        let mut delivered = Delivered::default();
        assert_eq!(delivered.due(&alerts), [&alerts[1], &alerts[0]]);
        // The webhook refuses the first request, and takes the second one.
        delivered.insert(&alerts[0]);
        assert_matches!(delivered.due(&alerts)[..], []);
    }
}

//! The requests that Alertmanager gets while alerts come and go.

use arsenal_node::findings::FindingLevel;

use super::*;
use crate::notify::{labels::common, samples::alert};

/// An Alertmanager that takes every request.
struct Manager {
    ledger: Ledger,
    common: Labels,
    began: Instant,
}

impl Manager {
    fn new() -> Self {
        Self { ledger: Ledger::default(), common: Labels::new(), began: Instant::now() }
    }

    fn posted(&mut self, alerts: &[Alert], second: u32) -> Vec<Value> {
        let now = self.began + Duration::from_secs(second.into());
        let due = self.ledger.due(alerts, (&self.common, ""), i64::from(second) * 1000, now);
        let Some((body, ledger)) = due else { return Vec::new() };
        self.ledger = ledger;
        serde_json::from_str(&body).unwrap()
    }

    /// Returns the level, the start and the end of each posted alert, in minutes and seconds.
    fn times(&mut self, alerts: &[Alert], second: u32) -> Vec<String> {
        let line = |posted_alert: &Value| {
            let time =
                |key: &str| posted_alert[key].as_str().unwrap().replace("1970-01-01T00:", "");
            let level = posted_alert["labels"]["severity"].as_str().unwrap();
            format!("{level} {} {}", time("startsAt"), time("endsAt")).replace('Z', "")
        };
        self.posted(alerts, second).iter().map(line).collect()
    }
}

#[test]
fn an_alert_that_comes_back_is_not_hidden_by_its_earlier_end() {
    let mut manager = Manager::new();
    let ended = alert(10, Some(50));
    let again = alert(60, None);
    assert_eq!(manager.times(&[alert(10, None)], 10), ["critical 00:10 04:10"]);
    assert_eq!(manager.times(std::slice::from_ref(&ended), 50), ["critical 00:10 00:50"]);
    assert_eq!(manager.times(&[again, ended.clone()], 60), ["critical 01:00 05:00"]);
    assert_eq!(manager.times(&[alert(60, Some(90)), ended], 90), ["critical 01:00 01:30"]);
}

#[test]
fn an_alert_that_lasts_is_repeated_and_an_end_is_not() {
    let mut manager = Manager::new();
    let mut notified = [alert(0, None)];
    notified[0].notified_at_ms = Some(0);
    let seconds = (0..200).filter(|second| !manager.posted(&notified, *second).is_empty());
    assert_eq!(seconds.collect::<Vec<_>>(), [0, 60, 120, 180]);
    let ended = [alert(0, Some(200))];
    let seconds = (200..600).filter(|second| !manager.posted(&ended, *second).is_empty());
    assert_eq!(seconds.collect::<Vec<_>>(), [200]);
}

/// Returns an alert that has concerned `a` and `c`, and now concerns these nodes.
fn spread(id: &str, nodes: &[&str]) -> Alert {
    let mut alert = alert(10, None);
    id.clone_into(&mut alert.id);
    alert.concerned = ["a", "c"].map(|node| node.parse().unwrap()).into();
    alert.finding.nodes = nodes.iter().map(|node| node.parse().unwrap()).collect();
    alert
}

#[test]
fn each_node_of_an_alert_that_is_named_after_one_fires_and_ends_by_itself() {
    let mut manager = Manager::new();
    let posted = manager.posted(&[spread("node_down:c", &["a", "c"])], 10);
    let further: Vec<_> =
        posted.iter().map(|posted_alert| posted_alert["labels"][FURTHER_NODE].as_str()).collect();
    assert_eq!(further, [Some("a"), None]);
    let recovered = manager.times(&[spread("node_down:c", &["a"])], 50);
    assert_eq!(recovered, ["critical 00:10 04:50", "critical 00:10 00:50"]);
    let again = manager.times(&[spread("node_down:c", &["a", "c"])], 55);
    assert_eq!(again, ["critical 00:10 04:55"; 2]);
    for id in ["partition", "crash_loop:Worker", "link_cut:a-c"] {
        assert_eq!(Manager::new().posted(&[spread(id, &["a", "c"])], 10).len(), 1, "{id}");
    }
}

#[test]
fn a_silenced_node_is_not_posted_with_the_others() {
    let silence = json!({ "node": "a", "until_ms": 20_000, "by": "ada" });
    let silences = [serde_json::from_value(silence).unwrap()];
    let posted = [19, 20].map(|second| {
        let mut alert = spread("node_down:c", &["a", "c"]);
        omit_silenced_nodes(&mut alert, &silences, i64::from(second) * 1000);
        Manager::new().posted(&[alert], second).len()
    });
    assert_eq!(posted, [1, 2]);
}

#[test]
fn the_former_labels_end_when_the_level_rises_or_a_silence_begins() {
    let mut manager = Manager::new();
    let mut warning = alert(10, None);
    warning.finding.level = FindingLevel::Warning;
    assert_eq!(manager.times(&[warning], 10), ["warning 00:10 04:10"]);
    let risen = manager.times(&[alert(10, None)], 20);
    assert_eq!(risen, ["critical 00:10 04:20", "warning 00:10 00:20"]);
    let mut silenced = alert(10, None);
    silenced.silenced_by = Some(String::from("1"));
    assert_eq!(manager.times(&[silenced], 30), ["critical 00:10 00:30"]);
}

#[test]
fn an_alert_never_ends_before_it_starts() {
    assert_eq!(Manager::new().times(&[alert(600, None)], 0), ["critical 04:00 04:00"]);
}

#[test]
fn only_a_name_or_a_setting_adds_labels() {
    let mut manager = Manager::new();
    let mut labels =
        json!({ "alertname": "ArsenalNodeDown", "finding": "node_down:c", "severity": "critical" });
    assert_eq!(manager.posted(&[alert(0, None)], 0)[0]["labels"], labels);
    manager.common = common(&[("team".into(), "shop".into())].into(), "prod".parse().ok());
    labels["team"] = json!("shop");
    labels["cluster"] = json!("prod");
    assert_eq!(manager.posted(&[alert(0, None)], 1)[0]["labels"], labels);
}

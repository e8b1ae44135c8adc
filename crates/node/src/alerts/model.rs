//! Alerts, as operations show them and as nodes tell them each other.

use std::collections::BTreeSet;

use arsenal_core::{
    answer::{Unit, columns},
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::findings::{Finding, FindingCode};

/// A finding that has lasted long enough to notify people.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "id", "Level=finding.level", "Summary=finding.summary", "Age=since", "Silence=silenced_by",
    "Acknowledged=acknowledged.by",
]))]
#[non_exhaustive]
pub struct Alert {
    /// The id of the alert, which is the id of its finding. An alert that fires again has the same id.
    pub id: String,
    /// True while the finding lasts, and for a short time after it has ended.
    pub is_firing: bool,
    /// The time at which the finding was first seen (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub since: String,
    /// The time at which the finding became an alert, in ms since 1970.
    pub fired_at_ms: i64,
    /// The time at which the alert ended, in ms since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended_at_ms: Option<i64>,
    /// The finding as it was last seen, with the worst level that it has had.
    pub finding: Finding,
    /// All nodes that the alert has affected so far.
    #[serde(default)]
    pub concerned: BTreeSet<NodeName>,
    /// The acknowledgement; present if somebody is taking care of the alert.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub acknowledged: Option<Acknowledgement>,
    /// The id of the silence that suppresses the notifications of the alert.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub silenced_by: Option<String>,
    /// The node that raised the alert.
    pub raised_by: NodeName,
    /// The time of the last change, in ms since 1970.
    pub changed_at_ms: i64,
    /// The time of the last change for which notifications were sent, in ms since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notified_at_ms: Option<i64>,
}

impl Alert {
    /// Returns the node that the alert is named after, such as `c` of `node_down:c`. It may have recovered.
    pub fn named_node(&self) -> Option<&NodeName> {
        self.named_after().map(|(node, _)| node)
    }

    /// Returns the alert as the JSON that nodes send each other. A receiver skips the alerts that
    /// only a later release understands.
    #[doc(hidden)]
    pub fn to_json(&self) -> serde_json::Value {
        serde_json::to_value(self).expect("an alert has only text keys")
    }

    pub(super) fn named_after(&self) -> Option<(&NodeName, [&str; 2])> {
        named_after(&self.id, self.concerned.iter().chain(&self.finding.nodes))
    }
}

/// Splits an id that is named after one of these nodes into that node and the kind of its finding: `disk_short:c.soon`
/// into `c`, and `disk_short` with `.soon`.
pub(crate) fn named_after<'a>(
    id: &'a str,
    nodes: impl IntoIterator<Item = &'a NodeName>,
) -> Option<(&'a NodeName, [&'a str; 2])> {
    let (code, subject) = id.split_once(':')?;
    nodes.into_iter().find_map(|node| {
        let rest = subject.strip_prefix(node.as_str())?;
        (rest.is_empty() || rest.starts_with('.')).then_some((node, [code, rest]))
    })
}

/// The current and the earlier alerts.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Alerts")]
#[non_exhaustive]
pub struct AlertList {
    /// The alerts that are firing, the worst first.
    pub firing: Vec<Alert>,
    /// The alerts that have ended, the latest first.
    pub ended: Vec<Alert>,
}

impl AlertList {
    /// Creates the list.
    #[doc(hidden)]
    pub const fn new(firing: Vec<Alert>, ended: Vec<Alert>) -> Self {
        Self { firing, ended }
    }
}

/// A note that somebody is taking care of an alert.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Acknowledgement {
    /// The caller who acknowledged the alert.
    pub by: String,
    /// The time of the acknowledgement, in ms since 1970.
    #[schemars(transform = Unit::EpochMilliseconds)]
    pub at_ms: i64,
    /// A note for other operators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// A silence, which suppresses the notifications of matching alerts for a while.
// The voters keep it as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["id", "Ends=until_ms", "alert", "code", "node", "by", "reason"]))]
#[non_exhaustive]
pub struct Silence {
    /// The id of the silence.
    #[serde(default)]
    pub id: String,
    /// Silences only the alert with this id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub alert: Option<String>,
    /// Silences only alerts with this finding code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub code: Option<FindingCode>,
    /// Silences only alerts that affect this node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeName>,
    /// The time at which the silence ends, in ms since 1970.
    #[schemars(transform = Unit::EpochMilliseconds)]
    pub until_ms: i64,
    /// The caller who created the silence.
    pub by: String,
    /// The reason for the silence, for other operators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

impl Silence {
    /// Returns a silence of all alerts, which has no id yet.
    #[doc(hidden)]
    pub const fn new(by: String, until_ms: i64) -> Self {
        Self { id: String::new(), alert: None, code: None, node: None, until_ms, by, reason: None }
    }

    /// Returns true if the silence suppresses the notifications of an alert at this time.
    pub fn covers(&self, alert: &Alert, now_ms: i64) -> bool {
        now_ms < self.until_ms
            && self.alert.as_ref().is_none_or(|id| *id == alert.id)
            && self.code.is_none_or(|code| code == alert.finding.code)
            && self.node.as_ref().is_none_or(|node| alert.finding.nodes.contains(node))
    }
}

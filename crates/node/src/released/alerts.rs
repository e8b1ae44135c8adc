//! Alerts and silences, as they were released.

use std::collections::BTreeSet;

use arsenal_core::{
    frozen,
    frozen::{each, optional},
    name::NodeName,
};

use super::{Finding, FindingCode};
use crate::alerts::{self as open, Acknowledgement, named_after};

frozen! {
    /// The current and the earlier alerts.
    #[derive(Clone, Debug)]
    pub struct Alerts for open::AlertList {
        /// The alerts that are firing, the worst first.
        pub firing: Vec<Alert> => each,
        /// The alerts that have ended, the latest first.
        pub ended: Vec<Alert> => each,
    }
}

frozen! {
    /// A finding that has lasted long enough to notify people.
    #[derive(Clone, Debug, PartialEq)]
    pub struct Alert for open::Alert {
        /// The id of the alert, which is the id of its finding. An alert that fires again has the same id.
        pub id: String,
        /// True while the finding lasts, and for a short time after it has ended.
        pub is_firing: bool,
        /// The time at which the finding was first seen (RFC 3339).
        pub since: String,
        /// The time at which the finding became an alert, in ms since 1970.
        pub fired_at_ms: i64,
        /// The time at which the alert ended, in ms since 1970.
        pub ended_at_ms: Option<i64>,
        /// The finding as it was last seen, with the worst level that it has had.
        pub finding: Finding,
        /// All nodes that the alert has affected so far.
        pub concerned: BTreeSet<NodeName>,
        /// The acknowledgement; present if somebody is taking care of the alert.
        pub acknowledged: Option<Acknowledgement>,
        /// The id of the silence that suppresses the notifications of the alert.
        pub silenced_by: Option<String>,
        /// The node that raised it.
        pub raised_by: NodeName,
        /// The time of the last change, in ms since 1970.
        pub changed_at_ms: i64,
        /// The time of the last change for which notifications were sent, in ms since 1970.
        pub notified_at_ms: Option<i64>,
    }
}

impl Alert {
    /// Returns the node that the alert is named after, such as `c` of `node_down:c`. It may have recovered.
    pub fn named_node(&self) -> Option<&NodeName> {
        let nodes = self.concerned.iter().chain(&self.finding.nodes);
        named_after(&self.id, nodes).map(|(node, _)| node)
    }
}

frozen! {
    /// A silence, which suppresses the notifications of matching alerts for a while.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct Silence for open::Silence {
        /// Identifier.
        pub id: String,
        /// Only this alert.
        pub alert: Option<String>,
        /// Only alerts of this kind.
        pub code: Option<FindingCode> => optional,
        /// Silences only alerts that affect this node.
        pub node: Option<NodeName>,
        /// The time at which the silence ends, in ms since 1970.
        pub until_ms: i64,
        /// The caller.
        pub by: String,
        /// The reason, for others.
        pub reason: Option<String>,
    }
}

impl Silence {
    /// Maximum number of characters of `alert`.
    pub const ALERT_MAX: usize = open::Silence::ALERT_MAX;

    /// Maximum number of characters of `reason`.
    pub const REASON_MAX: usize = open::Silence::REASON_MAX;

    /// Maximum duration, in minutes: 30 days.
    pub const MINUTES_MAX: u32 = open::Silence::MINUTES_MAX;

    /// Returns true if nobody is to be notified of an alert at this time.
    pub fn covers(&self, alert: &Alert, now_ms: i64) -> bool {
        open::Silence::from(self.clone()).covers(&alert.clone().into(), now_ms)
    }
}

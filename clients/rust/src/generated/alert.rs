//! The operations `alert.*` and their types.

use super::*;

impl Client {
    /// Acknowledges an alert, to show that somebody is handling it.
    ///
    /// No further notifications about the alert are sent until it ends.
    ///
    /// `POST /api/v1/health/alerts/{alert}/acknowledge`
    #[inline]
    pub fn alert_acknowledge(
        &self,
        alert: impl Display,
        body: &AlertAcknowledgeBody,
    ) -> Call<Alert> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/health/alerts/{alert}/acknowledge")
                .path("alert", alert)
                .json_of(body),
        )
    }

    /// Lists the alerts: findings that have lasted.
    ///
    /// There is one alert for each finding, whichever node raised it. The threshold `alert_after_s`
    /// sets how long a finding must last to become an alert. The threshold `alert_ends_after_s`
    /// sets how long the finding must be gone before its alert ends.
    ///
    /// `GET /api/v1/health/alerts`
    #[inline]
    pub fn alert_list(&self, query: &AlertListQuery) -> Call<Alerts> {
        Call::json(self, Request::get("/api/v1/health/alerts").query_of(query))
    }

    /// Sends a test notification to each receiver of alerts.
    ///
    /// The receivers are those of the settings `alert-webhook` and `alertmanager` on the node that
    /// answers. Alertmanager gets an empty list, which it accepts and shows nowhere.
    ///
    /// `POST /api/v1/health/alerts/test`
    #[inline]
    pub fn alert_test(&self) -> Call<Vec<Delivery>> {
        Call::json(self, Request::new(Method::POST, "/api/v1/health/alerts/test"))
    }

    /// Streams alerts when they are raised, change or end.
    ///
    /// An event has the whole alert, and its id is the time of the change in ms since 1970. A
    /// client that reconnects with the last id receives all later changes.
    ///
    /// The data of each event is `Alert`: see [`Event::read`](crate::Event::read).
    ///
    /// `GET /api/v1/health/alerts/events`
    #[inline]
    pub fn alert_watch(&self, query: &AlertWatchQuery) -> Call<Events> {
        Call::events(self, Request::get("/api/v1/health/alerts/events").query_of(query))
    }
}

/// The body of [`Client::alert_acknowledge`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AlertAcknowledgeBody {
    /// A note that others see with the alert.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// The query of [`Client::alert_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AlertListQuery {
    /// Maximum number of ended alerts to list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended: Option<u32>,
}

/// The query of [`Client::alert_watch`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AlertWatchQuery {
    /// Sends the alerts that are firing first. Ignored if the request has a `Last-Event-ID`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub include_firing: Option<bool>,
}

/// A note that somebody is taking care of an alert.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Acknowledgement {
    /// The time of the acknowledgement, in ms since 1970.
    pub at_ms: i64,
    /// The caller who acknowledged the alert.
    pub by: String,
    /// A note for other operators.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// A finding that has lasted long enough to notify people.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Alert {
    /// The acknowledgement; present if somebody is taking care of the alert.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub acknowledged: Option<Acknowledgement>,
    /// The time of the last change, in ms since 1970.
    pub changed_at_ms: i64,
    /// All nodes that the alert has affected so far.
    #[serde(default)]
    pub concerned: Vec<String>,
    /// The time at which the alert ended, in ms since 1970.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended_at_ms: Option<i64>,
    /// The finding as it was last seen, with the worst level that it has had.
    pub finding: Finding,
    /// The time at which the finding became an alert, in ms since 1970.
    pub fired_at_ms: i64,
    /// The id of the alert, which is the id of its finding. An alert that fires again has the same
    /// id.
    pub id: String,
    /// True while the finding lasts, and for a short time after it has ended.
    pub is_firing: bool,
    /// The time of the last change for which notifications were sent, in ms since 1970.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notified_at_ms: Option<i64>,
    /// The node that raised the alert.
    pub raised_by: String,
    /// The id of the silence that suppresses the notifications of the alert.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub silenced_by: Option<String>,
    /// The time at which the finding was first seen (RFC 3339).
    pub since: String,
}

/// The current and the earlier alerts.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Alerts {
    /// The alerts that have ended, the latest first.
    pub ended: Vec<Alert>,
    /// The alerts that are firing, the worst first.
    pub firing: Vec<Alert>,
}

/// The result of a test notification.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Delivery {
    /// The reason why the receiver did not accept the notification; absent if it did.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The receiver, without the secret parts of its address. Receivers on one host are numbered.
    pub target: String,
}

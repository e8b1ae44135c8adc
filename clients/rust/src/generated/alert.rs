//! The operations `alert.*` and their types.

use super::*;

impl Client {
    /// Tells others that somebody takes care of an alert.
    ///
    /// Nobody is notified of it any more until it ends.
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
    /// There is one alert for each finding, whichever node raised it. The thresholds
    /// `alert_after_s` and `alert_ends_after_s` say how long a finding has to last, and to be gone.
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
    /// A note for others.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// The query of [`Client::alert_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AlertListQuery {
    /// Maximum number of ended alerts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended: Option<u32>,
}

/// The query of [`Client::alert_watch`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct AlertWatchQuery {
    /// Starts with the alerts that fire now, if the request has no `Last-Event-ID`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub include_firing: Option<bool>,
}

/// Somebody takes care of an alert.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Acknowledgement {
    /// The time, in ms since 1970.
    pub at_ms: i64,
    /// The caller.
    pub by: String,
    /// A note for others.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// A finding that has lasted.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Alert {
    /// Set if somebody takes care of it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub acknowledged: Option<Acknowledgement>,
    /// The time of the last change, in ms since 1970.
    pub changed_at_ms: i64,
    /// All nodes that it has concerned so far.
    #[serde(default)]
    pub concerned: Vec<String>,
    /// The time at which the alert ended, in ms since 1970.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended_at_ms: Option<i64>,
    /// The finding, as it was seen last, with the worst level that it has had.
    pub finding: Finding,
    /// The time at which it became an alert, in ms since 1970.
    pub fired_at_ms: i64,
    /// Identifier: that of the finding. An alert that comes again has the same one.
    pub id: String,
    /// True as long as the finding lasts, and a little longer.
    pub is_firing: bool,
    /// The last change that others were notified of.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notified_at_ms: Option<i64>,
    /// The node that raised it.
    pub raised_by: String,
    /// The silence because of which nobody is notified.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub silenced_by: Option<String>,
    /// The time at which the finding was first seen (RFC 3339).
    pub since: String,
}

/// The current and the earlier alerts.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Alerts {
    /// Alerts that have ended, the last one first.
    pub ended: Vec<Alert>,
    /// The alerts that fire, the worst first.
    pub firing: Vec<Alert>,
}

/// The result of a test notification.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Delivery {
    /// The reason for which it did not take the notification; absent if it did.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The receiver, without the secret parts of its address. Receivers on one host are numbered.
    pub target: String,
}

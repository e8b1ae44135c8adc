//! The systems that are notified of alerts.

use std::{collections::BTreeMap, fmt};

use http::Uri;

use super::SigningKey;
use crate::outgoing::below;

/// The path at which Alertmanager takes alerts.
const ALERTS: &str = "/api/v2/alerts";

/// The systems that are notified of alerts, the key for webhooks, and the labels of all alerts.
#[derive(Clone, Debug, Default)]
pub(crate) struct Targets {
    pub(crate) list: Vec<Target>,
    pub(crate) key: Option<SigningKey>,
    pub(crate) labels: BTreeMap<String, String>,
    /// The address of the dashboard.
    pub(crate) dashboard: String,
}

/// A system that is notified of alerts. Its address may contain a secret, so it is never logged as a whole.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Target {
    pub(crate) kind: TargetKind,
    pub(crate) url: Uri,
    /// The position of the target among the targets of its kind, from 1. Set only if another target
    /// has the same host and port.
    number: Option<usize>,
}

/// The form of the notifications.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TargetKind {
    /// One request for each change of an alert.
    Webhook,
    /// The alerts that last, in the form of Alertmanager.
    Alertmanager,
}

impl Target {
    /// Reads an address.
    ///
    /// # Errors
    ///
    /// The text is no address with a scheme and a host.
    pub(crate) fn parse(kind: TargetKind, text: &str) -> Result<Self, String> {
        let url: Uri = text.parse().map_err(|error| format!("is not an address: {error}"))?;
        match (url.scheme_str(), url.host()) {
            (Some("http" | "https"), Some(host)) if !host.contains(',') => {
                Ok(Self { kind, url, number: None })
            }
            _ => Err(String::from(
                "is not an address with http:// or https://, such as https://hooks.example.org/arsenal",
            )),
        }
    }

    /// Numbers the targets that only the secret parts of their addresses would tell apart.
    pub(crate) fn numbered(mut targets: Vec<Self>) -> Vec<Self> {
        let shown: Vec<(TargetKind, String)> =
            targets.iter().map(|target| (target.kind, target.to_string())).collect();
        for (index, target) in targets.iter_mut().enumerate() {
            let own = target.to_string();
            if shown.iter().filter(|(_, other)| *other == own).count() > 1 {
                let so_far = shown.iter().take(index + 1).filter(|(kind, _)| *kind == target.kind);
                target.number = Some(so_far.count());
            }
        }
        targets
    }

    /// Returns the address for requests.
    pub(super) fn endpoint(&self) -> String {
        match self.kind {
            TargetKind::Webhook => self.url.to_string(),
            TargetKind::Alertmanager => below(&self.url, &[ALERTS, "/api/v2"], ALERTS),
        }
    }
}

impl fmt::Display for Target {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let scheme = self.url.scheme_str().unwrap_or_default();
        write!(formatter, "{scheme}://{}", self.url.host().unwrap_or_default())?;
        self.url.port().map_or(Ok(()), |port| write!(formatter, ":{port}"))?;
        let kind = match self.kind {
            TargetKind::Webhook => "webhook",
            TargetKind::Alertmanager => "Alertmanager",
        };
        self.number.map_or(Ok(()), |number| write!(formatter, " ({kind} {number})"))
    }
}

impl fmt::Debug for Target {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:?}({self}/…)", self.kind)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_keeps_its_secret() {
        let hook =
            Target::parse(TargetKind::Webhook, "https://u:p@hooks.example:8443/T0/secret?a=b");
        let hook = hook.unwrap();
        assert_eq!(format!("{hook}"), "https://hooks.example:8443");
        assert!(
            !format!("{hook:?}").contains("secret") && hook.endpoint().contains("/T0/secret?a=b")
        );
        let manager = Target::parse(TargetKind::Alertmanager, "http://10.0.0.5:9093/am/").unwrap();
        assert_eq!(manager.endpoint(), "http://10.0.0.5:9093/am/api/v2/alerts");
        for wrong in ["hooks.example", "ftp://a", "http://", "a b"] {
            assert!(Target::parse(TargetKind::Webhook, wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn receivers_on_one_host_are_numbered_in_the_order_of_their_flag() {
        let hooks =
            ["http://a/x", "http://b/x", "http://a/y"].map(|url| (TargetKind::Webhook, url));
        let all = hooks.into_iter().chain([(TargetKind::Alertmanager, "http://a")]);
        let all =
            Target::numbered(all.map(|(kind, url)| Target::parse(kind, url).unwrap()).collect());
        assert_eq!(
            all.iter().map(Target::to_string).collect::<Vec<_>>(),
            [
                "http://a (webhook 1)",
                "http://b",
                "http://a (webhook 3)",
                "http://a (Alertmanager 1)"
            ]
        );
    }

    #[test]
    fn the_address_of_alertmanager_may_be_that_of_its_api_or_its_page() {
        let endpoint =
            |text: &str| Target::parse(TargetKind::Alertmanager, text).unwrap().endpoint();
        for end in ["", "/api/v2", "/api/v2/alerts", "/api/v2/alerts/", "/#/alerts"] {
            assert_eq!(endpoint(&format!("http://am:9093{end}")), "http://am:9093/api/v2/alerts");
        }
        assert_eq!(endpoint("https://u:p@am/x?org=1"), "https://u:p@am/x/api/v2/alerts?org=1");
    }
}

//! The systems that are notified of alerts.

use std::{collections::BTreeMap, path::PathBuf};

use arsenal_core::lean::CollectInserting as _;
use arsenal_service::{
    config::public_url,
    settings::{
        Setting, Settings,
        values::{PATH, path},
    },
};

use super::{Target, TargetKind, parse_label};

/// The settings of notifications.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AlertConfig {
    /// The webhooks and the Alertmanagers.
    pub(crate) targets: Vec<Target>,
    /// The file with the secret that webhooks are signed with.
    pub(crate) secret: Option<PathBuf>,
    /// The labels that all alerts get.
    pub(crate) labels: BTreeMap<String, String>,
    /// The address of the dashboard in links.
    pub(crate) link_url: Option<String>,
}

impl AlertConfig {
    /// The flags that [`Self::of`] reads.
    pub const FLAGS: &[Setting] = &[
        Setting::repeated(
            "alert-webhook",
            "URL",
            "URL of a webhook that gets a request for each alert of the cluster; may be given \
             several times. Set it on all nodes, because any of them may become the node that \
             sends the alerts",
        ),
        Setting::one(
            "alert-secret-file",
            "FILE",
            "File with the secret that signs the requests to alert webhooks [default: not signed]",
        ),
        Setting::repeated(
            "alertmanager",
            "URL",
            "Address of an Alertmanager that gets the alerts, such as `http://10.0.0.5:9093`; may \
             be given several times. Set it on all nodes: each of them posts the alerts",
        ),
        Setting::list(
            "alert-label",
            "KEY=VALUE",
            "Label to add to all alerts in Alertmanager and webhooks, such as team=shop; may be \
             given several times, or as a list separated by commas. Set the same labels on all \
             nodes",
        ),
        Setting::one(
            "alert-link-url",
            "URL",
            "Address at which people reach the dashboard, for the links in notifications; by \
             default the HTTP address of the node",
        ),
    ];

    /// Returns the number of webhooks and Alertmanagers.
    pub const fn receiver_count(&self) -> usize {
        self.targets.len()
    }

    /// Reads the settings, and records their mistakes in `settings`.
    pub fn of(settings: &mut Settings) -> Self {
        let kinds =
            [("alert-webhook", TargetKind::Webhook), ("alertmanager", TargetKind::Alertmanager)];
        let targets = kinds.into_iter().flat_map(|(key, kind)| {
            settings.list_split(key, addresses, |text| Target::parse(kind, text))
        });
        Self {
            targets: Target::numbered(targets.collect()),
            secret: settings.one("alert-secret-file", PATH, path),
            labels: settings
                .list_explained("alert-label", parse_label)
                .into_iter()
                .collect_inserting(),
            link_url: settings.one(
                "alert-link-url",
                "an address that begins with http:// or https://",
                public_url,
            ),
        }
    }
}

/// Splits a list of addresses. An address may contain commas, so only a comma before a scheme
/// separates two of them.
fn addresses(text: &str) -> Vec<String> {
    let has_scheme = |piece: &str| {
        let scheme = piece.trim_start().split_once("://");
        scheme.is_some_and(|(scheme, _)| scheme.chars().all(|letter| letter.is_ascii_alphabetic()))
    };
    let pieces: Vec<&str> = text.split(',').collect();
    let addresses = pieces.chunk_by(|_, next| !has_scheme(next)).map(|pieces| pieces.join(","));
    let is_separator = |letter: char| letter == ',' || letter.is_whitespace();
    addresses.map(|address| address.trim_matches(is_separator).to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use arsenal_service::{
        config::SETTINGS,
        settings::{ConfigError, Flags, Table},
    };

    use super::*;

    fn load(variable: &str, value: &str) -> Result<AlertConfig, ConfigError> {
        let environment = |name: &str| (name == variable).then(|| value.to_owned());
        let mut settings =
            Settings::read(Table(&[AlertConfig::FLAGS, SETTINGS]), Flags::default(), environment)?;
        let config = AlertConfig::of(&mut settings);
        settings.finish().map(|()| config)
    }

    #[test]
    fn an_address_may_contain_commas() {
        let urls = |variable, value: &str| {
            let targets = load(variable, value).unwrap().targets;
            targets.iter().map(|target| target.url.to_string()).collect::<Vec<_>>()
        };
        let both = ["http://a/x?tags=a,b", "https://b/y?c,next=http://d"];
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, format!("alert-webhook = {both:?}")).unwrap();
        let config = file.path().display().to_string();
        assert_eq!(urls("ARSENAL_CONFIG", &config), both);
        let list = both.join(", ") + ",";
        assert_eq!(urls("ARSENAL_ALERTMANAGER", &list), both);
        for wrong in ["http://a,b.example", "http://a/x,ftp://b", ","] {
            assert!(load("ARSENAL_ALERT_WEBHOOK", wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn labels_are_those_that_alertmanager_takes() {
        let labels = |text| load("ARSENAL_ALERT_LABEL", text).map(|config| config.labels);
        let taken = labels("team=shop, run_book = https://wiki/a?b=c").unwrap();
        assert_eq!((&*taken["team"], &*taken["run_book"]), ("shop", "https://wiki/a?b=c"));
        for (wrong, why) in [
            ("team", "is not a label"),
            ("team=", "is not a label"),
            ("my-team=a", "is not a label"),
            ("1st=a", "is not a label"),
            ("severity=page", "Arsenal sets"),
            ("cluster=a", "--cluster-name"),
        ] {
            let error = labels(wrong).unwrap_err().to_string();
            assert!(error.contains(why), "{error}");
        }
    }
}

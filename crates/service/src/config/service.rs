//! The settings of the HTTP server, its tokens, its log and its data folder.

use std::{
    collections::BTreeMap,
    net::{Ipv4Addr, SocketAddr, SocketAddrV4},
    path::PathBuf,
    str::FromStr as _,
};

use arsenal_access::audit::AuditSettings;
use arsenal_core::lean::CollectInserting as _;

use super::{HttpConfig, TokenFiles, audit};
use crate::{
    folders,
    logs::{LogFilter, LogFormat, LogSettings},
    settings::{
        ConfigError, INSECURE_BIND, Settings,
        values::{PATH, address, path, switch},
    },
};

/// The default address of the HTTP server, which only this machine can reach.
const HTTP_DEFAULT: SocketAddr = SocketAddr::V4(SocketAddrV4::new(Ipv4Addr::LOCALHOST, 4000));

/// The configuration that every program has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceConfig {
    /// The address of the HTTP server.
    pub http: SocketAddr,
    /// The HTTP settings: names, trusted clients and limits.
    pub http_rules: HttpConfig,
    /// The files with tokens outside of the data directory.
    pub tokens: TokenFiles,
    /// The folder for data that must survive a restart.
    pub data_dir: PathBuf,
    /// True if a setting names `data_dir`, or asks for an audit. Otherwise a program without a cluster stores only its
    /// token in that folder.
    pub keeps_data: bool,
    /// The settings of the audit; `None` if the audit is off.
    pub audit: Option<AuditSettings>,
    /// The settings of single sign-on; `None` without an identity provider.
    #[cfg(feature = "sso")]
    pub sso: Option<arsenal_sso::SsoSettings>,
    /// True if addresses other than loopback are allowed without encryption.
    pub is_insecure_bind: bool,
    /// The settings of the log.
    pub log: LogSettings,
    /// The settings of other clusters, such as `eu.servers=https://eu.example`. `arsenal-fleet` parses them.
    pub clusters: Vec<String>,
}

impl ServiceConfig {
    /// Parses the configuration of a program that has no further settings, and reports all mistakes at once. `name` is
    /// the name of the default data folder.
    pub fn load(mut settings: Settings, name: &str) -> Result<Self, ConfigError> {
        let config = Self::of(&mut settings, name);
        settings.finish()?;
        config
    }

    /// Parses all values. Each invalid value is recorded in `settings` and replaced by its default.
    pub fn of(settings: &mut Settings, name: &str) -> Result<Self, ConfigError> {
        if !cfg!(feature = "sso") && settings.has("oidc-issuer") {
            settings.refuse(format!(
                "{}: this program lacks the feature `sso`",
                settings.spelled("oidc-issuer")
            ));
        }
        let audit = audit::parse(settings);
        let config = Self {
            keeps_data: settings.has("data-dir") || (settings.has("audit") && audit.is_some()),
            audit,
            #[cfg(feature = "sso")]
            sso: super::sso::parse(settings),
            http: settings.one_explained("http", address).unwrap_or(HTTP_DEFAULT),
            is_insecure_bind: switch(settings, INSECURE_BIND),
            http_rules: HttpConfig::parse(settings),
            log: log(settings),
            clusters: settings
                .list_split("clusters", split_cluster_entries, |entry| Ok(entry.to_owned())),
            tokens: TokenFiles::parse(settings),
            data_dir: match settings.one("data-dir", PATH, path) {
                Some(folder) => folder,
                None => folders::default_for(name)?,
            },
        };
        if !config.is_insecure_bind
            && let Some(exposure) = config.exposure()
        {
            exposure.refuse(settings);
        }
        Ok(config)
    }

    /// Returns the HTTP address if other machines reach it without encryption.
    pub fn exposure(&self) -> Option<Exposure> {
        let is_encrypted = self.http_rules.certificate.is_some();
        let remedy = if cfg!(feature = "tls") {
            "--http-cert and --http-key"
        } else {
            "--http-cert and --http-key (feature `tls`)"
        };
        Exposure::of("http", self.http, is_encrypted, remedy)
    }

    /// Returns the settings that are compared between nodes and clusters, to find those that differ. They are safe to
    /// show: no secrets, paths or addresses.
    pub fn compared(&self) -> BTreeMap<String, String> {
        let audit = match self.audit {
            None => "off",
            Some(audit) if audit.is_strict => "strict",
            Some(_) => "on",
        };
        let compared = [
            ("audit", audit.to_owned()),
            ("http-cert", self.http_rules.certificate.is_some().to_string()),
            ("http-connections", self.http_rules.connections_max.to_string()),
            ("http-idle", format!("{:?}", self.http_rules.idle_max)),
            ("insecure-bind", self.is_insecure_bind.to_string()),
            ("log", self.log.filter.to_string()),
            ("log-format", self.log.format.name().to_owned()),
            ("no-local-reads", self.http_rules.refuses_local_reads.to_string()),
            #[cfg(feature = "sso")]
            ("oidc-issuer", self.sso.is_some().to_string()),
        ];
        compared.into_iter().map(|(key, value)| (key.to_owned(), value)).collect_inserting()
    }

    /// Returns `http` or `https`.
    pub const fn scheme(&self) -> &'static str {
        if self.http_rules.certificate.is_some() { "https" } else { "http" }
    }

    /// Applies the settings that a running program can change. Returns true if nothing else has
    /// changed.
    pub fn take_over(&mut self, new: &Self) -> bool {
        self.log.filter = new.log.filter.clone();
        self.clusters.clone_from(&new.clusters);
        self.tokens = new.tokens.clone();
        self == new
    }
}

/// An address that other machines reach without encryption.
#[derive(Clone, Copy, Debug)]
pub struct Exposure {
    /// The key of the setting with the address.
    key: &'static str,
    address: SocketAddr,
    /// The flags that turn on encryption for the address.
    remedy: &'static str,
}

impl Exposure {
    /// Returns `None` if the address is encrypted, or can only be reached from this machine.
    pub fn of(
        key: &'static str,
        address: SocketAddr,
        is_encrypted: bool,
        remedy: &'static str,
    ) -> Option<Self> {
        (!is_encrypted && !address.ip().is_loopback()).then_some(Self { key, address, remedy })
    }

    /// Records the exposure as a mistake, so that the program does not start.
    pub fn refuse(self, settings: &mut Settings) {
        let Self { key, address, remedy } = self;
        let spelled = settings.spelled(key);
        let advice = settings
            .advice(&format!("set {remedy} or, if the network is trusted, add --insecure-bind"));
        settings.refuse(format!(
            "{spelled}: {address} is not a loopback address, and its traffic is not encrypted; {advice}"
        ));
    }

    /// Logs a warning about an exposure that `--insecure-bind` has allowed.
    pub fn warn(self) {
        let Self { key, address, .. } = self;
        tracing::warn!(
            "--{key} {address}: reachable from other machines, not encrypted (--insecure-bind)"
        );
    }
}

/// Splits the entries of `--clusters`. Commas do not separate entries, because a value may be a list of servers.
fn split_cluster_entries(text: &str) -> Vec<String> {
    text.split([';', '\n']).map(|entry| entry.trim().to_owned()).collect()
}

/// Parses the settings of the log.
fn log(settings: &mut Settings) -> LogSettings {
    let filter = settings.one_explained("log", |text| {
        let example = "such as info or info,my_crate=debug";
        LogFilter::from_str(text)
            .map_err(|reason| format!("`{text}` is not a log filter, {example}: {reason}"))
    });
    LogSettings {
        filter: filter.unwrap_or_default(),
        format: settings.one("log-format", "text or json", LogFormat::parse).unwrap_or_default(),
        file: settings.one("log-file", PATH, path),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::samples::{flags, load};

    #[test]
    fn a_running_program_takes_over_its_tokens_and_the_filter_of_its_log() {
        let mut running = load(flags(), &[]).unwrap();
        let changed = [("ARSENAL_LOG", "debug"), ("ARSENAL_ACCEPT_TOKEN_FILE", "/new")];
        assert!(running.take_over(&load(flags(), &changed).unwrap()));
        assert_eq!(running.tokens.accepted, Some("/new".into()));
        let other = load(flags(), &[("ARSENAL_HTTP", "127.0.0.1:1")]).unwrap();
        assert!(!running.take_over(&other) && running.http == HTTP_DEFAULT);
    }
}

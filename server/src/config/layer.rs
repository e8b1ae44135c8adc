//! A source of settings (flags, environment or file), before parsing.

use std::{collections::BTreeMap, path::PathBuf};

use super::{ConfigError, ServeFlags, voters::VOTERS};

/// The settings that every source supports, by the name of their long flag.
pub(super) const KEYS: [&str; 43] = [
    "name",
    "listen",
    "advertise",
    "http",
    "join",
    "discover",
    "dns-server",
    "observer",
    "zone",
    "label",
    "allow-faults",
    "sandbox-program",
    "max-actors",
    VOTERS,
    "simulate",
    "secret-file",
    "accept-secret-file",
    "token-file",
    "cluster-cert",
    "cluster-key",
    "cluster-ca",
    "data-dir",
    "log",
    "log-format",
    "log-file",
    "accept-token-file",
    "read-token-file",
    "http-name",
    "http-trust",
    "http-origin",
    "no-local-reads",
    "http-connections",
    "http-idle",
    "http-cert",
    "http-key",
    "probes",
    "alert-webhook",
    "alert-secret-file",
    "alertmanager",
    "alert-label",
    "cluster-name",
    "otlp",
    INSECURE_BIND,
];

/// The only setting that the environment cannot set. Exposing a node must be a visible decision,
/// not an inherited variable.
pub(super) const INSECURE_BIND: &str = "insecure-bind";

/// Raw values by key. A repeated flag or a list in the file has several values.
#[derive(Debug)]
pub(super) struct Layer {
    pub(super) origin: Origin,
    pub(super) values: BTreeMap<&'static str, Vec<String>>,
}

/// The source of a value.
#[derive(Debug)]
pub(super) enum Origin {
    Flag,
    Environment,
    File(PathBuf),
}

impl Origin {
    /// Returns the key as the user wrote it.
    pub(super) fn spell(&self, key: &str) -> String {
        match self {
            Self::Flag => format!("--{key}"),
            Self::Environment => variable(key),
            Self::File(path) => format!("`{key}` in {}", path.display()),
        }
    }
}

/// Returns the environment variable of a key: `http` is `ARSENAL_HTTP`.
pub(super) fn variable(key: &str) -> String {
    format!("ARSENAL_{}", key.to_uppercase().replace('-', "_"))
}

impl Layer {
    pub(super) fn from_flags(flags: ServeFlags) -> Self {
        let texts = [
            ("name", flags.name),
            ("cluster-name", flags.cluster_name),
            ("listen", flags.listen),
            ("advertise", flags.advertise),
            ("http", flags.http),
            ("simulate", flags.simulate),
            ("dns-server", flags.dns_server),
            ("observer", flags.observer.then(|| String::from("true"))),
            ("zone", flags.zone),
            ("allow-faults", flags.allow_faults.then(|| String::from("true"))),
            ("secret-file", flags.secret_file),
            ("accept-secret-file", flags.accept_secret_file),
            ("token-file", flags.token_file),
            ("cluster-cert", flags.cluster_cert),
            ("cluster-key", flags.cluster_key),
            ("cluster-ca", flags.cluster_ca),
            ("data-dir", flags.data_dir),
            ("log", flags.log),
            ("log-format", flags.log_format),
            ("log-file", flags.log_file),
            ("accept-token-file", flags.accept_token_file),
            ("read-token-file", flags.read_token_file),
            ("no-local-reads", flags.no_local_reads.then(|| String::from("true"))),
            ("http-connections", flags.http_connections),
            ("http-idle", flags.http_idle),
            ("max-actors", flags.max_actors),
            ("http-cert", flags.http_cert),
            ("http-key", flags.http_key),
            ("probes", flags.probes),
            ("alert-secret-file", flags.alert_secret_file),
            ("otlp", flags.otlp),
            (INSECURE_BIND, flags.insecure_bind.then(|| String::from("true"))),
        ];
        let lists = [
            ("join", flags.join),
            ("label", flags.label),
            ("sandbox-program", flags.sandbox_program),
            ("discover", flags.discover),
            ("http-name", flags.http_name),
            ("http-trust", flags.http_trust),
            ("http-origin", flags.http_origin),
            ("alert-webhook", flags.alert_webhook),
            ("alertmanager", flags.alertmanager),
            ("alert-label", flags.alert_label),
            (VOTERS, flags.voters),
        ];
        let texts = texts.into_iter().filter_map(|(key, text)| Some((key, vec![text?])));
        let lists = lists.into_iter().filter(|(_, list)| !list.is_empty());
        Self { origin: Origin::Flag, values: texts.chain(lists).collect() }
    }

    /// Reads the environment. Empty variables count as not set, except for the voter list: an empty
    /// list there is a mistake, not an absent setting.
    pub(super) fn from_environment(
        read: impl Fn(&str) -> Option<String>,
    ) -> Result<Self, ConfigError> {
        let mut values = BTreeMap::new();
        for key in KEYS {
            let is_set = |text: &String| !text.is_empty() || key == VOTERS;
            let Some(text) = read(&variable(key)).filter(is_set) else { continue };
            if key == INSECURE_BIND {
                let variable = variable(key);
                return Err(ConfigError::new(format!(
                    "{variable} is not allowed: use --insecure-bind, or `insecure-bind = true` in \
                     the file",
                )));
            }
            values.insert(key, vec![text]);
        }
        Ok(Self { origin: Origin::Environment, values })
    }
}

//! A source of settings (flags, environment or file), before parsing.

use std::{collections::BTreeMap, path::PathBuf};

use super::{ConfigError, Flags, Table};

/// The setting that names the configuration file.
pub const CONFIG: &str = "config";

/// The only setting that the environment cannot set. Exposing a node must be a visible decision,
/// not an inherited variable.
pub const INSECURE_BIND: &str = "insecure-bind";

/// The unparsed values of one source, by key. A repeated flag or a list in the file has several values.
#[derive(Debug)]
pub(super) struct Layer {
    pub(super) source: LayerSource,
    pub(super) values: BTreeMap<&'static str, Vec<String>>,
    /// The keys whose values are the items of a list in the file. The user has separated those values already.
    pub(super) lists: Vec<&'static str>,
}

/// The place from which the values of a layer come.
#[derive(Debug)]
pub(super) enum LayerSource {
    /// The command line.
    Flag,
    /// The `ARSENAL_*` variables.
    Environment,
    /// The configuration file at this path.
    File(PathBuf),
}

impl LayerSource {
    /// Returns a key as the user writes it in this source, for errors.
    pub(super) fn spell(&self, key: &str) -> String {
        match self {
            Self::Flag => format!("--{key}"),
            Self::Environment => variable(key),
            Self::File(path) => format!("`{key}` in {}", path.display()),
        }
    }
}

/// Returns the environment variable of a key: `http` is `ARSENAL_HTTP`.
pub fn variable(key: &str) -> String {
    format!("ARSENAL_{}", key.to_uppercase().replace('-', "_"))
}

impl Layer {
    /// Creates the layer of the command line.
    pub(super) fn from_flags(flags: Flags) -> Self {
        Self { source: LayerSource::Flag, values: flags.0, lists: Vec::new() }
    }

    /// Reads the environment. Empty variables count as not set.
    pub(super) fn from_environment(
        table: Table,
        read: impl Fn(&str) -> Option<String>,
    ) -> Result<Self, ConfigError> {
        let mut values = BTreeMap::new();
        for setting in table.settings() {
            let key = setting.key;
            let is_set = |text: &String| !text.is_empty() || setting.may_be_empty;
            let Some(text) = read(&variable(key)).filter(is_set) else { continue };
            if key == INSECURE_BIND {
                let variable = variable(key);
                return Err(ConfigError::new(format!(
                    "{variable} is not allowed: use --insecure-bind, or `insecure-bind = true` in \
                     the file that ARSENAL_CONFIG names",
                )));
            }
            values.insert(key, vec![text]);
        }
        Ok(Self { source: LayerSource::Environment, values, lists: Vec::new() })
    }
}

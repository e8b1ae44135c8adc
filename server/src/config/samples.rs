//! Sources of settings for the tests of this folder.

use arsenal_service::settings::Flags;

use super::{ConfigError, ServeConfig};

/// Loads the configuration from flags and environment variables.
pub(super) fn load(flags: Flags, environment: &[(&str, &str)]) -> Result<ServeConfig, ConfigError> {
    ServeConfig::load(flags, |name| {
        environment.iter().find(|pair| pair.0 == name).map(|pair| pair.1.to_owned())
    })
}

/// Returns flags with a data directory, so that no user folder is needed.
pub(super) fn flags() -> Flags {
    Flags::default().with("data-dir", "/d")
}

/// Creates a configuration file with this text.
pub(super) fn file(text: &str) -> tempfile::NamedTempFile {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), text).unwrap();
    file
}

//! The configuration of `arsenal serve`. Flags take precedence over `ARSENAL_*` variables, the
//! configuration file and defaults, in this order.

mod combinations;
// The manual also has the settings of single sign-on. Clippy knows a test module only by a plain `cfg(test)`.
#[cfg(test)]
#[cfg(feature = "sso")]
mod configuration_tests;
mod credential_files;
mod discover;
mod flags;
#[cfg(test)]
mod samples;
mod serve;
mod settings;
mod values;
mod voters;

pub(crate) use arsenal_service::settings::ConfigError;
pub(crate) use credential_files::{CertificateFiles, CredentialFiles};
pub(crate) use discover::Discover;
pub(crate) use flags::ServeFlags;
pub(crate) use settings::{ServeConfig, TABLE};

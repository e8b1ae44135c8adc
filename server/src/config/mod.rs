//! The configuration of `arsenal serve`. Flags take precedence over `ARSENAL_*` variables, the
//! configuration file and defaults, in this order.

mod alerts;
mod combinations;
#[cfg(test)]
mod configuration_tests;
mod credential_files;
mod discover;
mod error;
mod file;
mod flags;
pub(crate) mod folders;
mod http;
mod layer;
#[cfg(test)]
mod samples;
mod serve;
mod settings;
mod values;
mod voters;

pub(crate) use alerts::AlertConfig;
pub(crate) use credential_files::{CertificateFiles, CredentialFiles};
pub(crate) use discover::Discover;
pub(crate) use error::ConfigError;
pub(crate) use flags::ServeFlags;
pub(crate) use http::HttpConfig;
#[cfg(all(test, feature = "sandboxes", feature = "simulation"))]
pub(crate) use http::{CONNECTIONS_DEFAULT, IDLE_DEFAULT};
pub(crate) use serve::ServeConfig;

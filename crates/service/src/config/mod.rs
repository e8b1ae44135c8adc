//! The configuration that every program has, merged from all sources and validated.
//!
//! [`TABLE`] declares the settings. Each of the other files parses the settings of one topic.

mod audit;
mod http;
#[cfg(feature = "sso")]
mod role_rules;
#[cfg(test)]
mod samples;
mod service;
#[cfg(feature = "sso")]
mod sso;
mod table;
mod tokens;

pub use self::http::{CONNECTIONS_DEFAULT, HttpConfig, IDLE_DEFAULT};
pub use http::public_url;
pub use service::{Exposure, ServiceConfig};
pub use table::{
    ALLOW_FAULTS, ALWAYS_PROFILE, CLUSTERS, SETTINGS, TABLE, THRESHOLDS, always_profiles,
};
pub use tokens::{TokenFiles, unusable};

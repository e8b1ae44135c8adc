//! Settings by name. Flags take precedence over `ARSENAL_*` variables, the configuration file and
//! defaults, in this order.
//!
//! A [`Table`] describes the settings once, for all three sources and the help. The table needs no clap, which would
//! add a twentieth to the time of the first build of a program that has no other commands.

#[cfg(feature = "cli")]
mod arguments;
mod error;
mod file;
mod flags;
mod layer;
mod lookup;
mod own;
mod table;
pub mod values;

pub use error::ConfigError;
pub use flags::Flags;
pub use layer::{CONFIG, INSECURE_BIND, variable};
pub use lookup::Settings;
pub use own::{DeclaredSettings, OwnSettings, SettingValues, Variables};
pub use table::{Setting, Table};

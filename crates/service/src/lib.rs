//! **A program that serves operations**: settings, log, tokens, probes, signals and an orderly stop. It is the
//! smallest of Arsenal's three sizes (service, actors and cluster), and the part of `arsenal serve` that knows no
//! cluster.
//!
//! Its items are public for the other crates of Arsenal. Programs may rely on those that `arsenal` re-exports.

pub mod clock;
mod command_line;
pub mod config;
pub mod equipment;
mod error;
pub mod exit;
mod expiry;
mod files_open;
pub mod folders;
pub mod guard;
pub mod guest;
pub mod listed_origins;
pub mod logs;
#[cfg(all(feature = "cli", feature = "mcp"))]
pub mod mcp;
mod metrics;
mod operations;
mod program;
pub mod reload;
mod replaced;
pub mod server;
mod service_manager;
pub mod settings;
pub mod signals;
pub mod standalone;
mod state;
pub mod tasks;

pub use arsenal_http::middleware::{HttpLayer, OwnRoutes};
pub use axum;
pub use equipment::Setup;
pub use error::StartError;
pub use program::{Program, run};
pub use replaced::{warn_of_replaced_operations, warnings_of_replaced_operations};
pub use tasks::{Task, TaskOutcome};

arsenal_core::own_crate!(built_ins);

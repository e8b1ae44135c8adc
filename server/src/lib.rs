//! The `arsenal` program as a library. A program with additional operations needs only three lines.

mod certs;
mod command_line;
mod config;
mod credentials;
mod data_dir;
mod dev;
mod discovery;
#[cfg(test)]
#[cfg(any(feature = "sso", all(feature = "demo", feature = "sandboxes", feature = "simulation")))]
mod docs_tables;
mod embedding;
mod equipment;
#[cfg_attr(not(feature = "fleet"), path = "fleet_absent.rs")]
mod fleet;
mod known_peers;
mod lifeline;
#[cfg(all(test, feature = "demo", feature = "sandboxes", feature = "simulation"))]
mod limits_tests;
#[cfg(feature = "simulation")]
mod mode;
#[cfg(not(feature = "simulation"))]
#[path = "mode/absent.rs"]
mod mode;
mod notices;
#[cfg(all(test, feature = "demo", feature = "sandboxes", feature = "simulation"))]
mod operations_tests;
mod outages;
mod program;
mod routes;
mod run;
#[cfg(feature = "sandboxes")]
mod sandboxes;
#[cfg(feature = "search")]
mod search;
#[cfg(all(feature = "simulation", feature = "supervisor"))]
mod testing;

/// The messages of the demo workload, for operations that use its actors.
#[cfg(feature = "demo")]
pub mod demo {
    pub use crate::dev::workload::{
        CounterMessage, FragileMessage, StuckMessage, TickerMessage, TreeMessage,
    };
}

use std::process::ExitCode;

pub use arsenal_cluster::node::NodeBuilder;
#[cfg(feature = "search")]
pub use arsenal_search::repeatable;
pub use arsenal_service::logs::LOG_FILTER;
pub use embedding::{Embedded, Embedding, EmbeddingError};
pub use program::Program;
#[cfg(all(feature = "simulation", feature = "supervisor"))]
pub use testing::TestCluster;

arsenal_core::own_crate!(built_ins);

arsenal_core::operations!(arsenal_operations);

/// Runs the `arsenal` program with every operation that is linked into the calling program. Parses
/// the command line, and returns the exit code when the node or the development cluster has ended.
///
/// ```no_run
/// fn main() -> std::process::ExitCode {
///     arsenal_server::run()
/// }
/// ```
///
/// To configure the nodes beyond their settings, use [`Program`].
pub fn run() -> ExitCode {
    Program::new().run()
}

/// In a test: runs an experiment with so many seeds, and panics unless it passes.
///
/// ```no_run
/// arsenal_server::search("experiments/lost-node.toml", 20);
/// ```
///
/// A program with states or components uses [`Program::search`].
#[cfg(feature = "search")]
#[track_caller]
pub fn search(file: impl AsRef<std::path::Path>, seeds: u64) {
    Program::new().search(file, seeds);
}

/// The programs of released manuals, which compile unchanged with every later release.
#[cfg(doctest)]
#[doc = include_str!("../../tests/released/816309b.md")]
#[doc = include_str!("../../tests/released/ef02e2c.md")]
#[doc = include_str!("../../tests/released/af27b3e.md")]
struct ReleasedPrograms;

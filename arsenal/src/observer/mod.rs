//! **Arsenal as a guest in a ractor program**: dashboard, findings, alerts, history, tools for agents and the program's
//! own operations, without a cluster.
//!
//! Arsenal has a thread and a runtime of its own here, so it answers while the runtime of the program is blocked. It
//! installs no logger, and handles a signal only to reload other clusters.

mod assembly;
mod config;
#[cfg(feature = "fleet")]
mod fleet;
mod host;
mod observing;
mod scheduling_delay;
mod serving;
#[cfg(feature = "remedies")]
mod site;
mod start;
mod unused;

pub use observing::Observing;
pub use start::{Observer, observe};

arsenal_core::operations!(arsenal_operations);

//! **The HTTP server of a node**: connections with their limits, the access rules, sign-in and probes, around any routes.
//! The crate knows neither actors nor clusters, and has no C code without the feature `tls`.
//!
//! The items are public for the other crates of Arsenal. Programs may rely on the items that `arsenal` re-exports.

pub mod connections;
pub mod middleware;
pub mod probes;
#[cfg(feature = "tls")]
pub mod providers;
pub mod sessions;
mod stall;
pub mod thread_apart;

arsenal_core::own_crate!();

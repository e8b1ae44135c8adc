//! **The runtime of an Arsenal node.**
//!
//! [`node::Node`] owns everything that one member of a cluster needs. Operations reach it through
//! [`node::RuntimeExt`].
//!
//! This crate contains the node, its sandboxes and its simulations. The layers below them are separate
//! crates, which are re-exported here: `arsenal-actors` (counters, messages, traces, blueprints, the table
//! of processes), `arsenal-network` (frames, calls and streams) and `arsenal-membership` (members, gossip,
//! discovery, partitions). Only these crates may use the items that are hidden from their documentation.

extern crate self as arsenal_cluster;

#[doc(hidden)]
#[path = "private.rs"]
pub mod __private;
pub mod activity;
pub mod alerts;
pub mod component;
pub mod faults;
pub mod findings;
pub mod handle;
pub mod health;
mod memory;
pub mod message;
pub mod node;
pub mod prelude;
pub mod process;
mod resources;
#[cfg(test)]
mod samples;
pub mod sandbox;
pub mod simulation;
pub mod supervisor;
#[cfg(test)]
#[path = "../actors/src/test_log.rs"]
mod test_log;
pub mod voters;

pub use arsenal_actors::{blueprint, blueprint_catalogue, child_start, instrument, trace};
pub use arsenal_core::clock::WallClock;
pub use arsenal_directory::{self as directory};
pub use arsenal_membership::{
    self as membership, connections, discovery, distribution, partitions, resolution, topology,
};
pub use arsenal_network::{self as network, endpoint, uptime::Uptime};

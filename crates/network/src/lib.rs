//! The transport of a node: frames over paths to peers, and datagrams for gossip.
//!
//! The code of a node depends only on [`Network`]. [`ractor`] implements it over real sockets, and
//! [`sim`] between simulated nodes.

mod attempt;
mod cluster_name;
mod control_message;
mod dial_targets;
mod dialler;
mod dialling;
pub mod endpoint;
mod faulty;
mod hello;
#[doc(hidden)]
pub mod log_throttle;
mod name_claims;
mod paths;
mod peer;
pub mod ractor;
mod refusals;
pub mod seal;
mod seam;
pub mod sim;
mod steps;
#[doc(hidden)]
pub mod ticks;
#[doc(hidden)]
pub mod unplugged;
pub mod uptime;

pub use attempt::{Attempt, DialError};
pub use cluster_name::{ClusterName, InvalidClusterName};
#[doc(hidden)]
pub use faulty::Direction;
pub use faulty::{CutChange, CutLink, FaultyNetwork};
pub use peer::{InvalidPeerId, Peer, PeerId, WantedPeer};
pub use refusals::{DroppedDatagrams, Refusals, RefusedConnections};
pub use seal::{DatagramKey, DatagramKeys};
pub use seam::{DATAGRAM_BYTES_MAX, Down, FRAME_BYTES_MAX, Network, SendError, Sink};

arsenal_core::own_crate!(built_ins);

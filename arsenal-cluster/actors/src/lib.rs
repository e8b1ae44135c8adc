//! **ractor actors that can be observed**: counters, typed messages, traces, blueprints, and the table of
//! the processes of a node.
//!
//! A program that only wants its actors counted depends on this crate alone. It needs no network, and
//! `arsenal-cluster` re-exports all of it.
//!
//! Without the default feature `ractor`, the crate has the table of processes and the traces, for the actors
//! of any library.

#![cfg_attr(
    not(feature = "ractor"),
    allow(dead_code, reason = "the wrappers of actors are the only writers of records")
)]

extern crate self as arsenal_actors;

#[cfg(feature = "ractor")]
#[doc(hidden)]
#[path = "private.rs"]
pub mod __private;
#[cfg(feature = "ractor")]
pub mod blueprint;
#[cfg(feature = "ractor")]
pub mod blueprint_catalogue;
#[cfg(feature = "ractor")]
pub mod child_start;
#[doc(hidden)]
pub mod frame_budget;
#[cfg(feature = "ractor")]
pub mod instrument;
#[cfg(feature = "ractor")]
pub mod message;
#[cfg(feature = "operations")]
#[doc(hidden)]
pub mod operations;
#[cfg(feature = "ractor")]
pub mod prelude;
pub mod process;
#[doc(hidden)]
pub mod recording;
#[doc(hidden)]
pub mod specs;
#[cfg(test)]
#[expect(dead_code, reason = "arsenal-cluster shares this file and uses the rest")]
mod test_log;
pub mod trace;

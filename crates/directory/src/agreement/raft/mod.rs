//! The agreement of the voters by the Raft library.

mod calls;
mod config;
mod content;
pub(super) mod format;
#[cfg(test)]
mod format_tests;
#[cfg(any(test, fuzzing))]
mod fuzz;
mod log;
mod machine;
mod type_config;

pub(super) use calls::{MESSAGE_BYTES, Peers};
pub(super) use config::config;
pub(super) use content::{FIRST_INDEX, copy_of, first_content};
pub(super) use log::Log;
pub(super) use machine::Machine;
pub use type_config::VoterId;
pub(super) use type_config::{Raft, Snapshot, Types};

use std::io;

use serde::{Deserialize, Serialize};

/// Encodes a value of ours for the disk or for a voter.
pub(super) fn encode(value: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(value).expect("no type here has an unknown length")
}

pub(super) fn decode<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> io::Result<T> {
    // The errors of postcard are bare names, such as `Pop`.
    postcard::from_bytes(bytes)
        .map_err(|error| io::Error::other(format!("a record is cut off or damaged ({error})")))
}

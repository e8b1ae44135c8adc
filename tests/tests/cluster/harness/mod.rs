//! Shared by all tests here: real processes, an HTTP client, and waiting with a time limit.

mod answer;
mod client;
mod cluster;
mod command;
mod dev;
#[cfg(feature = "heavy")]
mod document;
mod events;
mod process;
mod receiver;
mod sandbox;
mod tab;
mod wait;

pub(crate) use answer::{Answer, violations};
pub(crate) use client::{Client, Request};
pub(crate) use cluster::Cluster;
pub(crate) use command::command;
pub(crate) use dev::Dev;
#[cfg(feature = "heavy")]
pub(crate) use document::assert_documented;
pub(crate) use events::{Event, Events};
pub(crate) use process::{PROGRAM, Process, is_running, send};
pub(crate) use receiver::Receiver;
pub(crate) use sandbox::{
    SANDBOXES, assert_deletion_is_unfinished, counters, counters_by_node, create_counters,
    post_counters, until_counters, until_counters_excusing,
};
pub(crate) use tab::Tab;
pub(crate) use wait::{measured, stays, until};

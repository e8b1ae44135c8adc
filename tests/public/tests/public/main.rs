//! A program for the public, as a real process.

#![expect(clippy::disallowed_methods, reason = "a test waits in real time")]

mod agents;
mod answers;
mod arguments;
mod callers;
mod commands;
mod document;
mod errors;
mod in_process;
mod matrix;
mod other_origins;
mod server;
mod uploads;

//! `arsenal new`: writes an operation with its test, or a whole program.

mod app;
mod changes;
mod command;
mod error;
mod grammar;
mod library;
mod manifest;
mod module;
mod name;
mod operation;
mod package_name;
mod source;
mod template;
mod workspace;

pub use command::{AppFlags, HttpMethod, NewCommand, OperationFlags, run, run_with_features};
pub(crate) use command::{features, with_features};
pub use error::NewError;

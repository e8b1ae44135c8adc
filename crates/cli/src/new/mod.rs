//! `arsenal new`: writes an operation with its test, or a whole program, or adds Arsenal to a program with actors.

mod actor_experiment;
mod app;
mod changes;
mod code;
mod command;
mod error;
mod experiment;
mod grammar;
mod library;
mod linking;
mod manifest;
mod members;
mod module;
mod name;
mod observer;
mod operation;
mod package_name;
mod size;
mod source;
mod template;
mod workspace;

pub use command::{
    AppFlags, HttpMethod, NewCommand, ObserverFlags, OperationFlags, add_observer, run,
    run_with_features,
};
pub(crate) use command::{features, with_features};
pub use error::NewError;
pub(crate) use experiment::{ExperimentFlags, add_experiment};

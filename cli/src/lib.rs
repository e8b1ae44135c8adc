//! **The command line of a cluster.**
//!
//! [`run`] adds a command for each operation to the commands of a program. Operations come from the
//! program itself and from the server that it asks, so one program works with every cluster.

mod catalogue;
mod commands;
mod error;
mod harmless;
mod help;
mod manual;
pub mod new;
mod output;
mod program;
pub mod settings;
mod shell;
pub mod top;
mod waiting;

pub use error::{Exit, Failure};
pub use program::{is_ours, run};

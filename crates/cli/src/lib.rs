//! **The command line of a program with operations.**
//!
//! [`run`] adds a command for each operation to the commands of a program. Operations come from the
//! program itself and from the server that it asks, so one program works with every server.
//!
//! The commands `top` and `new` need the feature `cluster`, and a program that has the command `dev`.

mod catalogue;
mod commands;
mod durations;
mod error;
#[doc(hidden)]
pub mod experiments;
mod harmless;
mod help;
mod losses;
mod manual;
#[cfg(feature = "cluster")]
pub mod new;
mod offer;
mod output;
mod program;
mod program_name;
mod refusal;
mod saved;
pub mod settings;
mod shell;
#[cfg(feature = "cluster")]
pub mod top;
#[cfg(test)]
mod vocabulary_tests;
mod waiting;
mod wrapping;

#[doc(hidden)]
pub use commands::with_examples;
#[doc(hidden)]
pub use durations::parsed as duration_of_flag;
pub use error::{Exit, Failure};
#[doc(hidden)]
pub use help::standalone;
pub use program::{is_ours, run};

arsenal_core::own_crate!();

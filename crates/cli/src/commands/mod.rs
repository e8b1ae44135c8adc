//! The commands of the program that work with a server.

mod api;
mod arguments;
mod batches;
mod blame;
mod body;
mod call;
mod checks;
#[cfg(feature = "cluster")]
pub(crate) mod cluster;
mod completion;
mod confirm;
mod connect;
mod contexts;
mod download;
mod empty_keys;
mod exact;
mod examples;
mod experiment;
mod file;
mod flags;
pub(crate) mod guess;
mod issued;
mod lines;
pub(crate) mod login;
mod long;
mod long_list;
mod nulls;
mod pages;
mod parameters;
mod paste;
mod receive;
mod report;
mod run;
mod secrets;
mod several;
mod size;
mod stream;
mod tree;
mod upload;
mod values;
mod whole;

pub(crate) use api::{ApiFlags, run as run_api};
pub(crate) use blame::{asks_for_token, message};
use clap::Subcommand;
pub(crate) use connect::note_other_servers;
pub(crate) use contexts::{ContextCommand, run as run_context};
pub use examples::with_examples;
pub use lines::Document;
pub(crate) use parameters::{flag, id as argument_id};
pub(crate) use paste::shell_quoted;
pub(crate) use run::run as run_operation;
pub(crate) use size::exceeds_server;
pub(crate) use tree::{groups, kebab};
pub(crate) use whole::{
    Parsed, chosen, describing_client, is_own, other_cluster, parse, parse_or_guess, reordered,
    server_flags, typed_operation, whole, with_own, words_after_program,
};

/// The commands that are not operations.
#[derive(Debug, Subcommand)]
pub(crate) enum OwnCommand {
    /// Saves servers under names, and chooses the one to use
    #[command(subcommand)]
    Context(ContextCommand),
    /// Sends any HTTP request, with your credentials
    Api(ApiFlags),
    /// Prints the script that completes commands in a shell
    Completions {
        /// bash, zsh, fish, elvish or powershell
        shell: String,
    },
    /// Prints the manual page, with all commands
    Man,
}

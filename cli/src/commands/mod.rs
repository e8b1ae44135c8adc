//! The commands of the program that work with a cluster.

mod api;
mod arguments;
mod batches;
mod blame;
mod completion;
mod confirm;
mod contexts;
mod flags;
mod pages;
mod run;
mod stream;
mod tree;
mod values;
mod whole;

pub(crate) use api::{ApiFlags, run as run_api};
pub(crate) use blame::message;
use clap::Subcommand;
pub(crate) use contexts::{ContextCommand, run as run_context};
pub(crate) use run::run as run_operation;
pub(crate) use tree::{flag, groups, kebab};
pub(crate) use whole::{chosen, reordered, server_flags, whole, with_own};

use crate::{new::NewCommand, settings::ServerFlags, top::TopOptions};

/// The commands that are not operations.
#[derive(Debug, Subcommand)]
pub(crate) enum OwnCommand {
    /// Shows the cluster live in the terminal: problems, nodes, busy and stuck processes
    Top {
        #[command(flatten)]
        options: TopOptions,
        #[command(flatten)]
        server: ServerFlags,
    },
    /// Writes a new program, or a new operation with its test
    #[command(subcommand)]
    New(NewCommand),
    /// Names clusters, and chooses the one that commands use
    #[command(subcommand)]
    Context(ContextCommand),
    /// Sends any request, with the credentials of the command line
    Api(ApiFlags),
    /// Prints the script that completes commands in a shell
    Completions {
        /// bash, zsh, fish, elvish or powershell
        shell: String,
    },
    /// Prints the manual page, with all operations
    Man,
}

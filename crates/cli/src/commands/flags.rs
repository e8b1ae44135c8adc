//! The flags that every operation has.

use std::{path::PathBuf, time::Duration};

use clap::Args;

use crate::{
    durations,
    output::OutputFlags,
    settings::{CallerFlags, ServerFlags},
};

/// The flags that every operation has.
#[derive(Clone, Debug, Default, Args)]
pub(crate) struct CommonFlags {
    #[command(flatten)]
    pub(crate) request: RequestFlags,
    #[command(flatten)]
    pub(crate) output: OutputFlags,
    #[command(flatten)]
    pub(crate) answer: AnswerFlags,
    #[command(flatten)]
    pub(crate) caller: CallerFlags,
    #[command(flatten)]
    pub(crate) server: ServerFlags,
}

/// The options of a request.
#[derive(Clone, Debug, Default, Args)]
#[command(next_help_heading = "Request")]
#[expect(clippy::struct_excessive_bools, reason = "independent flags")]
pub(crate) struct RequestFlags {
    /// Sends the request to this node
    #[arg(long, value_name = "NODE")]
    pub(crate) node: Option<String>,
    /// Asks another cluster of the fleet
    #[arg(long, value_name = "NAME")]
    pub(crate) cluster: Option<String>,
    /// Reads from all contexts side by side; `--context eu,us` chooses some
    #[arg(long)]
    pub(crate) all_contexts: bool,
    /// Stops waiting after this time, such as 500ms or 10s
    #[arg(long, value_name = "DURATION", value_parser = durations::parsed)]
    pub(crate) timeout: Option<Duration>,
    /// Checks the request, without running it
    #[arg(long)]
    pub(crate) dry_run: bool,
    /// Runs the command without asking first
    #[arg(short, long)]
    pub(crate) yes: bool,
    /// Takes the values from a file (JSON, YAML or TOML); `-` reads standard input
    #[arg(short, long, value_name = "FILE")]
    pub(crate) file: Option<PathBuf>,
    /// Takes a text from a file, or asks for it without echo; NAME may be a path such as arguments.password
    #[arg(long, value_name = "NAME[=FILE]")]
    pub(crate) secret: Vec<String>,
    /// Sends null for a field, which clears it in a partial update; NAME may be a path such as user.bio
    #[arg(long, value_name = "NAME")]
    pub(crate) null: Vec<String>,
    /// Leaves out the items of the list that the server refuses, and names them
    #[arg(long)]
    pub(crate) skip_invalid: bool,
    /// Asks for all pages of a list
    #[arg(long)]
    pub(crate) all: bool,
    /// Prints the run of a long operation at once, and does not wait for its result
    #[arg(long)]
    pub(crate) no_wait: bool,
    /// Repeats the request, every two seconds or as often as given
    #[arg(short, long, value_name = "DURATION", num_args = 0..=1, require_equals = true, default_missing_value = "2s", value_parser = durations::parsed)]
    pub(crate) watch: Option<Duration>,
    /// Repeats a change safely: a request with the same key runs once
    #[arg(long, value_name = "KEY")]
    pub(crate) idempotency_key: Option<String>,
}

/// The treatment of the parts of an answer that are not JSON.
#[derive(Clone, Debug, Default, Args)]
#[command(next_help_heading = "Answer")]
pub(crate) struct AnswerFlags {
    /// Saves the answer as this file, or in this folder; `-` writes it to standard output [default for a file: its own name]
    #[arg(long, value_name = "PATH")]
    pub(crate) save: Option<PathBuf>,
    /// Replaces a file that exists
    #[arg(long)]
    pub(crate) overwrite: bool,
    /// Prints the status, the headers and the cookies of the answer together with its body
    #[arg(long)]
    pub(crate) include: bool,
    /// Does not keep the credential of the answer for later commands
    #[arg(long)]
    pub(crate) no_keep: bool,
}

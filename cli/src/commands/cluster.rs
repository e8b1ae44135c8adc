//! The commands that only a program with a cluster has.

use std::{io, path::Path};

use clap::{ArgMatches, FromArgMatches as _, Subcommand};
use tokio::runtime::Runtime;

use crate::{
    error::{Exit, Failure},
    new::{self, NewCommand},
    settings::ServerFlags,
    top::{self, TopOptions},
};

/// The commands that only a program with a cluster has.
#[derive(Debug, Subcommand)]
pub(crate) enum ClusterCommand {
    /// Shows the cluster live in the terminal: problems, nodes, busy and stuck processes
    Top {
        #[command(flatten)]
        options: TopOptions,
        #[command(flatten)]
        server: ServerFlags,
    },
    /// Writes a new program, or a new operation with its test
    #[command(subcommand, mut_subcommand("app", new::with_features))]
    New(NewCommand),
}

/// Runs the command that was chosen; `None` if it is none of these.
pub(crate) fn run(matches: &ArgMatches, runtime: &Runtime) -> Option<Result<(), Failure>> {
    Some(match ClusterCommand::from_arg_matches(matches).ok()? {
        ClusterCommand::Top { options, server } => {
            runtime.block_on(async { top::run(server.client()?, options).await.map_err(of_top) })
        }
        ClusterCommand::New(command) => {
            let features =
                matches.subcommand().map(|(_, new)| new::features(new)).unwrap_or_default();
            let done =
                new::run_with_features(&command, &features, Path::new("."), &mut io::stdout());
            done.map_err(|error| {
                let exit = if error.exit_code() == 2 { Exit::Usage } else { Exit::Failed };
                Failure::new(exit, error.to_string())
            })
        }
    })
}

fn of_top(error: anyhow::Error) -> Failure {
    match error.downcast::<arsenal_client::Error>() {
        Ok(error) => error.into(),
        Err(error) => Failure::failed(format!("{error:#}")),
    }
}

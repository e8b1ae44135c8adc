//! The commands that only a program with a cluster has: `top` and `new`.

use std::{io, path::Path};

use clap::{ArgMatches, FromArgMatches as _, Subcommand};
use tokio::runtime::Runtime;

use super::connect::note_other_servers;
use crate::{
    error::{Exit, Failure},
    new::{self, ExperimentFlags, NewCommand, ObserverFlags},
    settings::ServerFlags,
    top::{self, TopOptions},
};

/// The commands that only a program with a cluster has.
#[derive(Debug, Subcommand)]
pub(crate) enum ClusterCommand {
    /// Shows findings, actors and nodes live in the terminal
    Top {
        #[command(flatten)]
        options: TopOptions,
        /// Shows another cluster of the fleet
        #[arg(long, value_name = "NAME", help_heading = "Server")]
        cluster: Option<String>,
        #[command(flatten)]
        server: ServerFlags,
    },
    /// Writes a new program, or adds Arsenal to a ractor program
    #[command(subcommand, mut_subcommand("app", new::with_features))]
    New(New),
}

/// The commands below `new`. Programs match on all variants of [`NewCommand`], so it gets no more.
#[derive(Debug, Subcommand)]
pub(crate) enum New {
    #[command(flatten)]
    Create(NewCommand),
    /// Adds a dashboard for its actors to the ractor program in this folder
    ///
    /// Each actor outside of tests gets the attribute `observed`. Libraries get the light crate `arsenal-actors`.
    /// Programs that link the actors get `arsenal`, and the line that starts it if they have `#[tokio::main]`. In a
    /// workspace, the command changes all crates below the folder.
    Observer(ObserverFlags),
    /// Writes a chaos experiment, with its schema for editors and its test
    ///
    /// These names give ready ones: lost-node, partition, slow-link, rolling-restart, full-disk and kill-actors. Any other
    /// name gives one with random faults, or kill-actors in a crate that observes actors without a cluster.
    Experiment(ExperimentFlags),
}

/// Runs the command that the user chose; `None` if that is no [`ClusterCommand`].
pub(crate) fn run(matches: &ArgMatches, runtime: &Runtime) -> Option<Result<(), Failure>> {
    let outcome = match ClusterCommand::from_arg_matches(matches).ok()? {
        ClusterCommand::Top { options, cluster, server } => runtime.block_on(async {
            let place = server.place()?;
            note_other_servers(&place);
            let mut client = server.client_at(&place)?;
            if let Some(cluster) = &cluster {
                client = client.with_cluster(cluster);
            }
            let token_note = server.empty_token_note();
            top::run_with_token_note(client, options, token_note).await.map_err(failure_of_top)
        }),
        ClusterCommand::New(command) => run_new(command, matches),
    };
    Some(outcome)
}

/// Runs a command below `new` in the current folder.
fn run_new(command: New, matches: &ArgMatches) -> Result<(), Failure> {
    let features = matches.subcommand().map_or_default(|(_, new)| new::features(new));
    let folder = Path::new(".");
    let output = &mut io::stdout();
    let outcome = match command {
        New::Create(command) => new::run_with_features(&command, &features, folder, output),
        New::Observer(flags) => new::add_observer(&flags, folder, output),
        New::Experiment(flags) => new::add_experiment(&flags, folder, output),
    };
    outcome.map_err(|error| {
        let exit = if error.exit_code() == 2 { Exit::Usage } else { Exit::Failed };
        Failure::new(exit, error.to_string())
    })
}

/// Converts an error of `top`. An error of the client keeps its own exit code.
fn failure_of_top(error: anyhow::Error) -> Failure {
    match error.downcast::<arsenal_client::Error>() {
        Ok(error) => error.into(),
        Err(error) => Failure::failed(format!("{error:#}")),
    }
}

//! The command line with its subcommands, such as `arsenal dev` and `arsenal serve`.

use std::{env, ffi::OsString, io::Write as _, process::ExitCode, sync::Arc, time::Duration};

use clap::{CommandFactory as _, FromArgMatches as _, Parser, Subcommand};

use crate::{
    certs::{self, CertsCommand},
    config::{ConfigError, ServeConfig, ServeFlags},
    dev::{self, DevFlags},
    equipment::{Equipment, Title},
    logs::Log,
    mcp::{self, McpFlags},
    run::{self, StartError},
};

/// Monitors and controls a cluster of ractor actors over HTTP.
#[derive(Debug, Parser)]
pub(crate) struct CommandLine {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Runs a cluster of several node processes on this machine, with a demo workload
    ///
    /// Prints the HTTP address of each node, and commands to try. The nodes are ordinary `arsenal
    /// serve` processes. They end with this process, except for nodes that you restart yourself.
    Dev(DevFlags),

    /// Runs one node
    ///
    /// Settings come from flags, then environment variables (`--http` is `ARSENAL_HTTP`), then the
    /// configuration file (TOML, its keys are the names of the flags), then defaults. At its first
    /// start, the node creates a token for HTTP clients. If it does not join other nodes, it also
    /// creates the secret of the cluster.
    Serve(Box<ServeFlags>),

    /// Creates certificates to encrypt the connections between nodes
    #[command(subcommand)]
    Certs(CertsCommand),

    /// Offers the operations of a cluster to agents (MCP) over standard input and output
    Mcp(McpFlags),
}

impl CommandLine {
    /// Describes the commands that run in the program itself.
    pub(crate) fn program(Title { name, version }: Title) -> clap::Command {
        Self::command().name(name).version(version)
    }

    /// Parses the arguments of the program. The first argument is the program's name.
    ///
    /// # Errors
    /// Returns an error if the arguments are invalid, and for `--help` and `--version`.
    pub(crate) fn read(
        mut command: clap::Command,
        arguments: impl IntoIterator<Item = OsString>,
    ) -> Result<Self, clap::Error> {
        let matches = command.try_get_matches_from_mut(arguments)?;
        Self::from_arg_matches(&matches).map_err(|error| error.format(&mut command))
    }

    /// Runs the command and prints errors to standard error. The exit code is 2 if the command line
    /// or the configuration is invalid, and 1 for other failures.
    pub(crate) fn execute(self, title: Title, equipment: Equipment) -> ExitCode {
        let done = match self.command {
            None => return Self::parse_from([title.name, "dev"]).execute(title, equipment),
            Some(Command::Dev(flags)) => on_runtime(dev::run(flags)),
            Some(Command::Certs(command)) => certs::run(command),
            Some(Command::Serve(flags)) => serve(*flags, equipment),
            Some(Command::Mcp(flags)) => on_runtime(mcp::run(flags)),
        };
        match done {
            Ok(()) => ExitCode::SUCCESS,
            Err(StartError::Config(error)) => fail(title, &error.to_string(), 2),
            Err(StartError::Failed(error)) => fail(title, &format!("{error:#}"), 1),
        }
    }
}

fn serve(flags: ServeFlags, equipment: Equipment) -> Result<(), StartError> {
    let read = move || ServeConfig::load(flags.clone(), |name| env::var(name).ok());
    let config = read()?;
    let log = Log::start(config.name.as_str(), &config.log)
        .map_err(|error| ConfigError::new(format!("{error:#}")))?;
    on_runtime(run::serve(config, Arc::new(read), log, equipment))
}

/// Time to wait for blocking file operations when the program ends.
const FILES_MAX: Duration = Duration::from_secs(1);

fn on_runtime(work: impl Future<Output = Result<(), StartError>>) -> Result<(), StartError> {
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .enable_all()
        .build()
        .map_err(anyhow::Error::new)?;
    let done = runtime.block_on(work);
    // Reading a file from a network file system may never finish.
    runtime.shutdown_timeout(FILES_MAX);
    done
}

/// Prints an error. If standard error is closed, the message is lost.
fn fail(title: Title, message: &str, code: u8) -> ExitCode {
    let mut stderr = std::io::stderr().lock();
    for line in message.lines() {
        drop(writeln!(stderr, "{}: {line}", title.name));
    }
    ExitCode::from(code)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHOP: Title = Title { name: "shop", version: "2.1.0" };

    fn said(arguments: &[&str]) -> String {
        let program = CommandLine::program(SHOP);
        CommandLine::read(program, arguments.iter().map(OsString::from)).unwrap_err().to_string()
    }

    #[test]
    fn a_program_tells_its_own_name_and_version() {
        assert_eq!(said(&["/usr/bin/other", "--version"]), "shop 2.1.0\n");
        let help = said(&["shop", "--help"]);
        assert!(help.contains("Usage: shop "), "{help}");
        assert!(said(&["shop", "sevre"]).contains("unrecognized subcommand 'sevre'"));
    }
}

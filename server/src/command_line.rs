//! The command line with its subcommands, such as `arsenal dev` and `arsenal serve`.

use std::{ffi::OsString, process::ExitCode};

use arsenal_service::{
    equipment::{Planned, Title},
    exit::{exit_code, on_runtime},
    mcp::{self, McpFlags},
    settings::OwnSettings,
};
use clap::{CommandFactory as _, FromArgMatches as _, Parser, Subcommand};

use crate::{
    certs::{self, CertsCommand},
    config::ServeFlags,
    dev::{self, DevFlags},
    equipment::Equipment,
    run,
};

/// Monitors and controls ractor actors over HTTP.
#[derive(Debug, Parser)]
pub(crate) struct CommandLine {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Runs a demo cluster on this machine
    ///
    /// Starts several nodes with a demo workload. Prints the HTTP address of each node, and
    /// commands to try. The nodes are ordinary `arsenal serve` processes. They end with this
    /// process, except for nodes that you restart yourself.
    Dev(DevFlags),

    /// Runs one node
    ///
    /// Settings come from flags, then environment variables (`--http` is `ARSENAL_HTTP`), then the
    /// configuration file (TOML, its keys are the names of the flags), then defaults. At its first
    /// start, the node creates a token for HTTP clients. If it does not join other nodes, it also
    /// creates the secret of the cluster.
    Serve(ServeFlags),

    /// Creates certificates that encrypt the connections between nodes
    #[command(subcommand)]
    Certs(CertsCommand),

    /// Serves the operations to AI agents (MCP) on standard input and output
    Mcp(McpFlags),
}

impl CommandLine {
    /// Describes the commands that run in the program itself.
    pub(crate) fn program(Title { name, version }: Title, own: &OwnSettings) -> clap::Command {
        let program = arsenal_cli::with_examples(Self::command().name(name).version(version));
        if own.is_empty() {
            return program;
        }
        let with_own_flags = |command: clap::Command| {
            command.next_help_heading("Settings of the program").args(own.own_table.arguments())
        };
        program.mut_subcommand("dev", with_own_flags).mut_subcommand("serve", with_own_flags)
    }

    /// Parses the arguments of the program. The first argument is the program's name.
    ///
    /// # Errors
    /// Returns an error if the arguments are invalid, and for `--help` and `--version`.
    pub(crate) fn read(
        mut command: clap::Command,
        own: &OwnSettings,
        arguments: impl IntoIterator<Item = OsString>,
    ) -> Result<Self, clap::Error> {
        let matches = command.try_get_matches_from_mut(arguments)?;
        let mut line =
            Self::from_arg_matches(&matches).map_err(|error| error.format(&mut command))?;
        match (&mut line.command, matches.subcommand()) {
            (Some(Command::Dev(flags)), Some((_, given))) => {
                flags.own = own.own_table.matched(given);
            }
            (Some(Command::Serve(flags)), Some((_, given))) => flags.0 = own.table.matched(given),
            _ => {}
        }
        Ok(line)
    }

    /// Runs the command and prints errors to standard error. The exit code is 2 if the command line
    /// or the configuration is invalid, and 1 for other failures.
    pub(crate) fn execute(
        self,
        title: Title,
        own: OwnSettings,
        program: (Planned, Equipment),
    ) -> ExitCode {
        let done = match self.command {
            None => return Self::parse_from([title.name, "dev"]).execute(title, own, program),
            Some(Command::Dev(flags)) => on_runtime(dev::run(flags, own)),
            Some(Command::Certs(command)) => certs::run(command),
            Some(Command::Serve(flags)) => run::serve(flags.0, own, program),
            Some(Command::Mcp(flags)) => on_runtime(mcp::run(flags)),
        };
        exit_code(title.name, done)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHOP: Title = Title { name: "shop", version: "2.1.0" };

    fn said(arguments: &[&str]) -> String {
        let own = Planned::default().settings.beside(crate::config::TABLE);
        let program = CommandLine::program(SHOP, &own);
        CommandLine::read(program, &own, arguments.iter().map(OsString::from))
            .unwrap_err()
            .to_string()
    }

    #[test]
    fn a_program_tells_its_own_name_and_version() {
        assert_eq!(said(&["/usr/bin/other", "--version"]), "shop 2.1.0\n");
        let help = said(&["shop", "--help"]);
        assert!(help.contains("Usage: shop "), "{help}");
        assert!(said(&["shop", "sevre"]).contains("unrecognized subcommand 'sevre'"));
    }
}

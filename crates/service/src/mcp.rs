//! The command `mcp`, which an AI agent starts as a child process. It offers the operations of a server as tools of the
//! Model Context Protocol, over standard input and output.

use std::io::{self, Write as _};

use arsenal_cli::settings::{Place, ServerFlags};
use arsenal_mcp::{Profile, StdioServer, serve_stdio_with_headers};
use clap::{ArgMatches, Args, Command, FromArgMatches as _};
use http::{HeaderMap, HeaderName, HeaderValue};

use crate::{StartError, exit::on_runtime, settings::ConfigError};

/// The server and the tools that an agent gets.
#[derive(Clone, Debug, Args)]
pub struct McpFlags {
    /// Tags whose operations each become a separate tool, separated by commas
    #[arg(long, value_name = "GROUPS", value_delimiter = ',')]
    tags: Vec<String>,
    /// Offers only operations that need at most this role
    #[arg(long, value_name = "ROLE", value_parser = ["read", "operate", "admin"])]
    access: Option<String>,
    #[command(flatten)]
    server: ServerFlags,
}

/// Returns the definition of the command `mcp` for a program without a cluster, which has no simulated cluster
/// for `--simulated` to select.
pub(crate) fn command() -> Command {
    McpFlags::augment_args(Command::new("mcp"))
        .mut_arg("simulated", |flag| flag.hide(true))
        .about("Serves the operations to AI agents (MCP) on standard input and output")
}

/// Runs the command `mcp`, given the parsed command line of the whole program.
pub(crate) fn run_matched(program: &ArgMatches) -> Result<(), StartError> {
    let matches = program.subcommand().map_or(program, |(_, matches)| matches);
    let flags =
        McpFlags::from_arg_matches(matches).map_err(|error| ConfigError::new(error.to_string()))?;
    on_runtime(run(flags))
}

/// Serves an agent until it closes standard input.
pub async fn run(flags: McpFlags) -> Result<(), StartError> {
    let place = flags.server.place().map_err(|error| ConfigError::new(error.to_string()))?;
    let Place { server, token, authorities, .. } = place;
    // If the variable for the token is set but empty, the agent gets only the server's refusals, which cannot name that
    // cause. So the note goes to standard error, which MCP clients keep in their logs.
    if let Some(note) = flags.server.empty_token_note() {
        drop(writeln!(io::stderr().lock(), "{note}"));
    }
    let credentials = caller_headers(&flags.server).await?;
    let settings = StdioServer {
        server,
        token,
        authorities,
        mode: flags
            .server
            .simulated
            .map(|is_simulated| if is_simulated { "simulated" } else { "cluster" }),
        profile: Profile { tags: flags.tags, access: flags.access },
    };
    let serving = serve_stdio_with_headers(settings, credentials);
    serving.await.map_err(|error| StartError::Failed(error.into()))
}

/// Returns the headers with which the commands call the server as a user of its program.
async fn caller_headers(server: &ServerFlags) -> Result<HeaderMap, ConfigError> {
    let lines =
        server.caller_headers().await.map_err(|error| ConfigError::new(error.to_string()))?;
    let mut headers = HeaderMap::new();
    for (name, value) in lines {
        let header = HeaderName::try_from(&name).ok().zip(HeaderValue::try_from(value).ok());
        let invalid =
            || ConfigError::new(format!("the credential cannot be sent in the header `{name}`"));
        let (name, value) = header.ok_or_else(invalid)?;
        headers.insert(name, value);
    }
    Ok(headers)
}

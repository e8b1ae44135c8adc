//! `context`: the servers that a user has named.

use std::{ffi::OsStr, path::PathBuf};

use arsenal_client::address;
use clap::Subcommand;
use clap_complete::{ArgValueCompleter, CompletionCandidate};

use crate::{
    error::Failure,
    harmless::plain,
    output::say,
    settings::{Context, Contexts, KeptCredentials, ServerFlags, Servers, contexts_file, expanded},
};

/// Saves servers under names, and chooses the one to use
#[derive(Clone, Debug, Subcommand)]
pub(crate) enum ContextCommand {
    /// Lists the saved servers and the programs on this machine; a star marks the current one
    #[command(visible_alias = "ls")]
    List,
    /// Shows which server commands ask now, and with which credentials
    Show(ServerFlags),
    /// Names a server, or changes its settings
    Set {
        /// The name of the context, such as prod
        name: String,
        /// The address of a server or of a proxy, such as shop.example:443
        #[arg(long, value_name = "URL")]
        server: Option<String>,
        /// A file with the token
        #[arg(long, value_name = "FILE")]
        token_file: Option<PathBuf>,
        /// A file with certificates of authorities (PEM) that are trusted, too
        #[arg(long, value_name = "FILE")]
        ca_file: Option<PathBuf>,
    },
    /// Uses a server for all commands without `--context` or `--server`
    Use {
        /// The name; without it, commands ask a server on this machine again
        #[arg(add = ArgValueCompleter::new(names))]
        name: Option<String>,
    },
    /// Forgets a server
    #[command(visible_alias = "rm")]
    Remove {
        /// The name of the context
        #[arg(add = ArgValueCompleter::new(saved_names))]
        name: String,
    },
}

/// Completes the name of a saved or a running server.
fn names(typed: &OsStr) -> Vec<CompletionCandidate> {
    completions(Servers::read().unwrap_or_default().names().into_iter(), typed)
}

/// Completes the name of a saved server.
fn saved_names(typed: &OsStr) -> Vec<CompletionCandidate> {
    completions(Contexts::read().unwrap_or_default().contexts.into_keys(), typed)
}

/// Returns the names that begin with what was typed.
fn completions(names: impl Iterator<Item = String>, typed: &OsStr) -> Vec<CompletionCandidate> {
    let typed = typed.to_string_lossy();
    names.filter(|name| name.starts_with(&*typed)).map(CompletionCandidate::new).collect()
}

/// Runs the command, and returns its result.
///
/// # Errors
///
/// The file cannot be read or written, or a context does not exist.
pub(crate) fn run(command: ContextCommand) -> Result<String, Failure> {
    match command {
        ContextCommand::List => return Ok(listed(&Servers::read()?)),
        ContextCommand::Show(flags) => return shown(&flags),
        ContextCommand::Set { name, server, token_file, ca_file } => {
            // The address is checked now, not at the first command.
            let server = server.map(|server| address(&server)).transpose()?;
            let given = (server, absolute(token_file)?, absolute(ca_file)?);
            Contexts::change(|contexts| set(contexts, &name, given))?;
            say(format_args!("`{name}` is saved; `context use {name}` makes it the current one"));
        }
        ContextCommand::Use { name } => make_current(name.as_deref())?,
        ContextCommand::Remove { name } => Contexts::change(|contexts| {
            contexts.named(&name)?;
            contexts.contexts.remove(&name);
            contexts.current = contexts.current.take().filter(|current| *current != name);
            Ok(())
        })?,
    }
    Ok(String::new())
}

/// Chooses the context of all following commands, or none.
fn make_current(name: Option<&str>) -> Result<(), Failure> {
    Contexts::change(|contexts| {
        if let Some(name) = name {
            Servers::read()?.named(name)?;
        }
        contexts.current = name.map(str::to_owned);
        Ok(())
    })?;
    match name {
        Some(name) => say(format_args!("`{name}` is now the current context")),
        None => say(format_args!("no context is current; commands ask a server on this machine")),
    }
    Ok(())
}

/// Changes the settings that are given, and keeps the others.
fn set(
    contexts: &mut Contexts,
    name: &str,
    (server, token_file, ca_file): (Option<String>, Option<PathBuf>, Option<PathBuf>),
) -> Result<(), Failure> {
    let known = contexts.contexts.get(name).cloned();
    if known.is_none() && server.is_none() {
        return Err(Failure::usage(format!("`{name}` is new, so it needs --server")));
    }
    let known = known.unwrap_or_default();
    let context = Context {
        server: server.unwrap_or(known.server),
        token_file: token_file.or(known.token_file),
        ca_file: ca_file.or(known.ca_file),
    };
    contexts.contexts.insert(name.to_owned(), context);
    Ok(())
}

fn listed(servers: &Servers) -> String {
    let row = |name: &str, place: &str| {
        let mark = if servers.saved.current.as_deref() == Some(name) { '*' } else { ' ' };
        format!("{mark} {name}  {place}\n")
    };
    let saved = servers.saved.contexts.iter().map(|(name, context)| row(name, &context.server));
    let running = servers.running.iter().map(|node| {
        row(&servers.name_of(node), &format!("{}  (runs on this machine)", node.url()))
    });
    saved.chain(running).collect()
}

fn shown(flags: &ServerFlags) -> Result<String, Failure> {
    let place = flags.place()?;
    let token = match (&place.token, flags.empty_token_note()) {
        (Some(_), _) => String::from("yes"),
        (None, Some(note)) => format!("no: {note}"),
        (None, None) => String::from("no; reading may work without one"),
    };
    let kept = KeptCredentials::read(&place.server)?.scheme_names().join(", ");
    let caller =
        if kept.is_empty() { kept } else { format!("caller    signed in by {}\n", plain(&kept)) };
    let file = contexts_file()?;
    Ok(format!(
        "server    {} ({})\ntoken     {token}\n{caller}contexts  {}\n",
        place.server,
        place.source,
        file.display()
    ))
}

/// Makes a path independent of the folder in which a command runs.
fn absolute(file: Option<PathBuf>) -> Result<Option<PathBuf>, Failure> {
    let absolute = file.map(|file| std::path::absolute(expanded(&file))).transpose();
    absolute.map_err(|error| Failure::failed(error.to_string()))
}

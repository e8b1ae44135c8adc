//! Asks before an operation removes something, changes the cluster, or loses the state of an actor.

use std::io::{self, IsTerminal as _, Write as _};

use arsenal_core::effect::Effect;

use super::call::Call;
use crate::{
    catalogue::Place,
    error::Failure,
    losses::loss_by,
    output::{Tree, cell, say},
};

/// Returns true if a call runs only after [`confirm`].
pub(super) fn is_to_be_confirmed(call: &Call<'_>) -> bool {
    // A script that was started in a terminal has that as its input, but usually reads the output of the command itself.
    let is_at_terminal = io::stdin().is_terminal() && io::stdout().is_terminal();
    call.details.effect() == Effect::Destroys
        || (is_at_terminal && loss_by(call.operation).is_some())
}

/// Asks the user to confirm a call, unless `--yes` is given.
///
/// A dry run comes before the question: it finds mistakes, and names the nodes. `dry_run` is its answer if
/// it has already run.
///
/// # Errors
///
/// The user does not confirm, or there is nobody to ask.
pub(super) async fn confirm(call: &Call<'_>, dry_run: Option<Tree>) -> Result<(), Failure> {
    if call.flags.request.yes {
        return Ok(());
    }
    if !io::stdin().is_terminal() {
        let name = &call.operation.command;
        let subject = if call.details.has_cluster == Some(true) { "cluster" } else { "server" };
        let effect = if call.details.callers.audience.is_open() {
            String::from("it removes something")
        } else {
            format!("it removes something or changes the {subject}")
        };
        let hint = format!("{effect}; confirm it with --yes");
        let alternative = gentler_way(call).map_or_default(|way| format!("\n{way}"));
        return Err(Failure::usage(format!("`{name}` was not run: {hint}{alternative}")));
    }
    let dry_run = match dry_run {
        Some(dry_run) => dry_run,
        // A dry run would send all files once more, and use up those that come through a pipe.
        None if call.upload.is_some() => Tree::Null,
        None => call.client.call::<Tree>(&call.request.clone().dry_run()).await?.value,
    };
    say(format_args!("{}", call.paste.catalogue.with_commands_in(&call.operation.summary)));
    if let Some(warning) = loss_by(call.operation) {
        say(format_args!("{warning}"));
    }
    if let Some(way) = gentler_way(call) {
        say(format_args!("{way}"));
    }
    drop(write!(io::stderr().lock(), "{}", question(call, &dry_run)));
    let answer = read_line().await.trim().to_ascii_lowercase();
    if answer == "y" || answer == "yes" { Ok(()) } else { Err(Failure::failed("not run")) }
}

/// Returns a sentence that names a harmless command which the user may have meant.
fn gentler_way(call: &Call<'_>) -> Option<&'static str> {
    // In Kubernetes, a drained node stays in its cluster.
    let is_leaving = call.operation.name == "node.drain" && call.operation.is_built_in();
    is_leaving.then_some("To keep the node and only move its children, use `supervisor drain`.")
}

/// Returns the question, which names the request and the nodes and the cluster on which it would run.
fn question(call: &Call<'_>, dry_run: &Tree) -> String {
    let planned = dry_run.get("nodes").and_then(Tree::items).unwrap_or_default();
    let nodes: Vec<String> =
        planned.iter().filter_map(|entry| entry.get("node")).map(cell).collect();
    let names_nodes = !call.details.is_served_alone() && !nodes.is_empty();
    let on_nodes = if names_nodes { format!(" on {}", nodes.join(", ")) } else { String::new() };
    let in_cluster = call.client.cluster().map_or_default(|name| format!(" in cluster {name}"));
    let method = &call.details.method;
    let server = call.client.server();
    let mut path = call.request.path_and_query();
    let mut parameters = call.details.parameters.iter();
    if parameters.any(|parameter| parameter.is_secret && parameter.place == Place::Query) {
        path.truncate(path.find('?').unwrap_or(path.len()));
    }
    format!("{method} {server}{path}{on_nodes}{in_cluster}. Run it? [y/N] ")
}

/// Reads a line from standard input. Returns an empty text if that fails, which counts as "no".
async fn read_line() -> String {
    // The read blocks another thread, so that Ctrl-C can end the program meanwhile.
    let reading = tokio::task::spawn_blocking(|| {
        let mut line = String::new();
        io::stdin().read_line(&mut line).map(|_| line)
    });
    reading.await.ok().and_then(Result::ok).unwrap_or_default()
}

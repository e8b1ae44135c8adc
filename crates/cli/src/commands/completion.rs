//! Completions that come from the cluster: names of nodes, ids of processes, and so on.

use std::{ffi::OsStr, time::Duration};

use arsenal_client::{Client, Request};
use clap::{Arg, ValueHint};
use clap_complete::{ArgValueCompleter, CompletionCandidate};

use super::{connect::Route, server_flags};
use crate::{
    catalogue::{Cache, Catalogue, Parameter},
    output::{Tree, listed},
    settings::CallerFlags,
    shell::typed_words,
};

/// A shell waits for completions, so they come quickly or not at all.
const WAIT_MAX: Duration = Duration::from_millis(300);

const OFFERED_MAX: usize = 200;

/// Adds live values to an argument whose parameter says where they come from.
pub(crate) fn offering(arg: Arg, parameter: &Parameter) -> Arg {
    if parameter.kind.has_files() {
        return arg.value_hint(ValueHint::FilePath);
    }
    let Some(source) = parameter.values.clone() else { return arg };
    arg.add(ArgValueCompleter::new(move |typed: &OsStr| values(&source, &typed.to_string_lossy())))
}

/// Returns the values that begin with what was typed. Failures offer nothing: a completion has no
/// place for messages.
fn values(source: &str, typed: &str) -> Vec<CompletionCandidate> {
    let Some((client, path)) = source_of_values(source) else { return Vec::new() };
    if path.contains('{') {
        return Vec::new();
    }
    let Ok(runtime) = tokio::runtime::Builder::new_current_thread().enable_all().build() else {
        return Vec::new();
    };
    let answer = runtime.block_on(asked(&client, path)).unwrap_or(Tree::Null);
    let rows = listed(&answer);
    let found = rows.iter().filter_map(candidate).filter(|(value, _)| value.starts_with(typed));
    found
        .take(OFFERED_MAX)
        .map(|(value, hint)| CompletionCandidate::new(value).help(hint.map(Into::into)))
        .collect()
}

/// Returns the path of the operation that lists values, and a client with the credentials for that operation.
fn source_of_values(name: &str) -> Option<(Client, String)> {
    let server = server_flags(&typed_words());
    let place = server.place().ok()?;
    let catalogue = Catalogue::linked().overlaid(Cache::of(&place.server).known());
    let details = catalogue.get(name)?.details();
    let caller = CallerFlags::default().read().ok()?;
    let route = Route { server: &server, caller: &caller, cluster: None };
    Some((route.connect(place, &details.callers).ok()?.client, details.path.clone()))
}

async fn asked(client: &Client, path: String) -> Option<Tree> {
    let request = Request::get(path).timeout(WAIT_MAX);
    tokio::time::timeout(WAIT_MAX, client.call(&request))
        .await
        .ok()?
        .ok()
        .map(|answer| answer.value)
}

/// Returns the value of a row and what distinguishes it.
fn candidate(row: &Tree) -> Option<(String, Option<String>)> {
    if let Some(text) = row.text() {
        return Some((text.to_owned(), None));
    }
    let text = |name: &&str| row.get(name).and_then(Tree::text).map(str::to_owned);
    let value = ["id", "pid", "name"].iter().find_map(&text)?;
    let about = ["name", "type", "summary", "status"].iter().filter_map(text);
    let about: Vec<String> = about.filter(|about| *about != value).collect();
    Some((value, Some(about.join(" ")).filter(|about| !about.is_empty())))
}

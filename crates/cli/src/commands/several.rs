//! Sends one request to the servers of several contexts, and shows the answers side by side.
//!
//! Each context has an outcome of its own, as each node of a fan-out has.

use std::{collections::BTreeSet, time::UNIX_EPOCH};

use arsenal_client::About;
use futures_util::future::join_all;

use super::{
    call::Call,
    connect::{Connection, Route},
    flags::CommonFlags,
    pages,
    report::shortfall,
};
use crate::{
    catalogue::{Callers, Details, Operation, now},
    error::{Exit, Failure},
    output::{Reading, Screen, Tree, say, write},
    settings::{CallerFlags, CallerSettings, Servers},
};

/// Returns the names of the contexts that `--context a,b` or `--all-contexts` chooses; `None` if the flags
/// choose a single context.
pub(super) fn contexts(named: Option<&str>, is_all: bool) -> Result<Option<Vec<String>>, Failure> {
    if !is_all && named.is_none_or(|names| !names.contains(',')) {
        return Ok(None);
    }
    let servers = Servers::read()?;
    let mut names: Vec<String> = match named {
        Some(_) if is_all => return Err(Failure::usage("use either --context or --all-contexts")),
        // The name of a context may itself contain a comma.
        Some(name) if servers.saved.contexts.contains_key(name) => return Ok(None),
        Some(list) => list
            .split(',')
            .map(str::trim)
            .filter(|name| !name.is_empty())
            .map(str::to_owned)
            .collect(),
        None => servers.saved.contexts.keys().cloned().collect(),
    };
    // An unknown name is refused before any request is sent.
    for name in &names {
        servers.named(name)?;
    }
    let mut seen = BTreeSet::new();
    names.retain(|name| seen.insert(name.clone()));
    if names.is_empty() {
        return Err(Failure::usage("there is no context; `context set` adds one"));
    }
    Ok(Some(names))
}

/// Refuses the operations and flags that are possible with only one server at a time.
pub(super) fn check(
    operation: &Operation,
    details: &Details,
    flags: &CommonFlags,
) -> Result<(), Failure> {
    if !details.is_repeatable() {
        return Err(Failure::usage(format!(
            "`{}` takes one context at a time: it is no plain read",
            operation.command
        )));
    }
    let CommonFlags { request, server, .. } = flags;
    if server.server.is_some()
        || server.token_file.is_some()
        || request.node.is_some()
        || request.watch.is_some()
    {
        return Err(Failure::usage(
            "--server, --token-file, --node and --watch take one context at a time",
        ));
    }
    if flags.caller != CallerFlags::default() || flags.answer.save.is_some() {
        return Err(Failure::usage(
            "--credential-file, --scheme and --save take one context at a time",
        ));
    }
    Ok(())
}

/// The answer of the server of one context.
struct ContextAnswer<'a> {
    call: Call<'a>,
    answer: Tree,
    about: About,
}

/// A context whose request has failed, or whose answer reports unfinished work.
struct ContextFailure<'a> {
    context: &'a str,
    failure: Failure,
}

/// Sends a request to all contexts at once, and prints the answers. `call` builds the request for one server.
///
/// # Errors
///
/// Not every context has succeeded. The exit code says "partial" if at least one context has answered.
pub(super) async fn ask<'a>(
    contexts: Vec<String>,
    flags: &CommonFlags,
    callers: &Callers,
    call: impl Fn(Connection) -> Call<'a>,
) -> Result<(), Failure> {
    let outcomes =
        join_all(contexts.iter().map(|context| ask_context(context, flags, callers, &call))).await;
    let mut answers = Vec::new();
    let mut failures = Vec::new();
    // All calls are for one operation, so any of them has the schema and the flags for printing.
    let mut answered_call = None;
    for (context, outcome) in contexts.iter().zip(outcomes) {
        match outcome {
            Ok(ContextAnswer { call, answer, about }) => {
                say_what_is_missing(context, &answer, &about);
                if let Err(failure) = shortfall(&call, &answer, &call.schema, &about) {
                    failures.push(ContextFailure { context, failure });
                }
                answers.push((context.clone(), answer));
                answered_call = Some(call);
            }
            Err(failure) => failures.push(ContextFailure { context, failure }),
        }
    }
    if let Some(call) = &answered_call {
        print(call, answers, &failures)?;
    }
    let Some(first) = failures.first() else { return Ok(()) };
    let exit = if answered_call.is_some() { Exit::Partial } else { first.failure.exit };
    let lines: Vec<_> = failures
        .iter()
        .map(|ContextFailure { context, failure }| format!("  {context}  {failure}"))
        .collect();
    Err(Failure::new(exit, format!("not every context has succeeded\n{}", lines.join("\n"))))
}

/// Sends the request to the server of one context, with the credentials of that context.
async fn ask_context<'a>(
    context: &str,
    flags: &CommonFlags,
    callers: &Callers,
    call: &impl Fn(Connection) -> Call<'a>,
) -> Result<ContextAnswer<'a>, Failure> {
    let mut server = flags.server.clone();
    server.context = Some(context.to_owned());
    // As a token, a credential in the environment cannot be meant for all servers. Each gets the one that is kept for it.
    let caller = CallerSettings::default();
    let route =
        Route { server: &server, caller: &caller, cluster: flags.request.cluster.as_deref() };
    let call = call(route.connect(server.place_of_context()?, callers)?);
    let (answer, about) = call.send(&call.request).await?;
    Ok(ContextAnswer { call, answer: answer.unwrap_or(Tree::Null), about })
}

/// Says on standard error if the answer of a context is only a first page, or may be out of date.
fn say_what_is_missing(context: &str, answer: &Tree, about: &About) {
    if let Some((shown_count, _total)) = pages::cut(answer) {
        say(format_args!("{context}: only the first {shown_count} are shown"));
    }
    if about.is_stale {
        say(format_args!("{context}: node {} is cut off from the majority", about.node));
    }
}

/// Prints the answers in the form of a fan-out: `data` by the name of the context, and `failures`.
fn print(
    call: &Call<'_>,
    answers: Vec<(String, Tree)>,
    failures: &[ContextFailure<'_>],
) -> Result<(), Failure> {
    let object = |fields: [(&str, Tree); 2]| {
        Tree::Object(fields.map(|(name, value)| (name.to_owned(), value)).into())
    };
    let failures = failures.iter().map(|ContextFailure { context, failure }| {
        object([
            ("context", Tree::Text((*context).to_owned())),
            ("detail", Tree::Text(failure.to_string())),
        ])
    });
    let fan_out =
        object([("data", Tree::Object(answers)), ("failures", Tree::List(failures.collect()))]);
    let since_epoch = now().duration_since(UNIX_EPOCH).ok();
    let now_ms = since_epoch.and_then(|duration| i64::try_from(duration.as_millis()).ok());
    let command = |next: &Tree| call.paste.suggested(next);
    let reading = Reading {
        schema: call.schema.clone(),
        now_ms,
        is_alone: false,
        command: &command,
        origin: call.origin(),
    };
    let screen = Screen::of(&call.flags.output);
    let text = call.flags.output.side_by_side(&fan_out, &reading, &screen)?;
    if text.is_empty() {
        say(format_args!("nothing found"));
    }
    write(&text, &screen)
}

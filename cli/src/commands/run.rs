//! Runs one operation and prints its result.

use std::time::Duration;

use arsenal_client::{About, Client, Request};
use arsenal_core::effect::Effect;
use clap::{ArgMatches, FromArgMatches as _, parser::ValueSource};
use tokio::time::{sleep, timeout};

use super::{arguments, batches::Batches, confirm::confirm, flags::CommonFlags, pages, stream};
use crate::{
    catalogue::{Details, Operation},
    error::{Exit, Failure},
    output::{Format, Screen, Tree, is_empty, plain, say, write, write_bytes},
    waiting,
};

/// The shortest time between two requests of `--watch`.
const WATCH_MIN: Duration = Duration::from_millis(200);

/// The time that an answer may take beyond the time limit of its operation.
const PATIENCE: Duration = Duration::from_secs(3);

/// Clears a terminal.
const CLEAR: &str = "\u{1b}[H\u{1b}[2J";

/// A request for an operation.
pub(super) struct Call<'a> {
    pub(super) operation: &'a Operation,
    pub(super) details: &'a Details,
    pub(super) client: Client,
    pub(super) flags: CommonFlags,
    pub(super) request: Request,
}

/// Runs an operation.
///
/// # Errors
///
/// The reason for which there is no complete result.
pub(crate) async fn run(operation: &Operation, matches: &ArgMatches) -> Result<(), Failure> {
    let flags = CommonFlags::from_arg_matches(matches);
    let mut flags = flags.map_err(|error| Failure::usage(error.to_string()))?;
    if matches.value_source("output") != Some(ValueSource::CommandLine)
        && flags.output.drops_data()
        && operation.answers_with_document()
    {
        flags.output.output = Format::Json;
    }
    let details = operation.details();
    if operation.is_missing_there {
        let message = format!("this server has no operation `{}`", operation.name);
        return Err(Failure::new(Exit::NotFound, message));
    }
    refuse_useless(operation, &details, &flags)?;
    let (request, body) = arguments::request(&details, matches, &flags.request)?;
    let batches =
        body.as_ref().and_then(|it| Batches::of(&details, it, flags.request.skip_invalid));
    // Each batch gets a body of its own.
    let request = body.filter(|_| batches.is_none()).into_iter().fold(request, Request::json);
    let place = flags.server.place()?;
    if place.is_one_of_several {
        let server = &place.server;
        say(format_args!("several clusters run on this machine; this is {server} (--server)"));
    }
    let client = flags.server.client_at(&place)?;
    let client = match &flags.request.node {
        Some(node) => client_of_node(client, node).await?,
        None => client,
    };
    let call = Call { operation, details: &details, client, flags, request };
    if call.details.is_stream {
        return stream::print(&call).await;
    }
    if let Some(batches) = batches {
        return call.in_batches(batches).await;
    }
    if call.details.effect() == Effect::Destroys && !call.flags.request.dry_run {
        confirm(&call, None).await?;
    }
    match call.flags.request.watch {
        Some(interval) => call.watch(interval.max(WATCH_MIN)).await,
        None => call.once().await,
    }
}

/// Refuses flags that would be ignored.
fn refuse_useless(
    operation: &Operation,
    details: &Details,
    flags: &CommonFlags,
) -> Result<(), Failure> {
    let name = &operation.name;
    let is_repeatable = details.effect() == Effect::Reads && !details.is_stream;
    if flags.request.watch.is_some() && !is_repeatable {
        return Err(Failure::usage(format!("`{name}` cannot be repeated with --watch")));
    }
    if flags.request.file.is_some() && !details.has_body() {
        return Err(Failure::usage(format!("`{name}` takes no values from a file")));
    }
    if flags.request.skip_invalid && details.batched().is_none() {
        return Err(Failure::usage(format!("`{name}` has no list whose items can be skipped")));
    }
    Ok(())
}

/// Returns a client of a certain node, whose address another node knows.
async fn client_of_node(client: Client, node: &str) -> Result<Client, Failure> {
    let request = Request::get("/api/v1/cluster/nodes/{node}").path("node", node);
    let answer = client.call::<Tree>(&request).await?.value;
    let address = answer.get("http_address").or_else(|| answer.get("node")?.get("http_address"));
    let address = address.and_then(Tree::text).ok_or_else(|| {
        Failure::new(Exit::Unreachable, format!("node {node} publishes no HTTP address"))
    })?;
    // The address has no scheme. All nodes of a cluster have the same one.
    let scheme = client.server().split_once("://").map_or("http", |(scheme, _)| scheme);
    let url = format!("{scheme}://{address}");
    Ok(client.with_server(&url)?)
}

/// An answer as it is printed.
#[derive(PartialEq)]
pub(super) enum Body {
    Empty,
    Json(Tree),
    Other(Vec<u8>),
}

impl Call<'_> {
    async fn once(&self) -> Result<(), Failure> {
        let (answer, about) = self.send(&self.request).await?;
        self.finish(&answer, &about)
    }

    async fn in_batches(&self, mut batches: Batches<'_>) -> Result<(), Failure> {
        let (plan, about) = batches.check(self).await?;
        if self.flags.request.dry_run {
            return self.finish(&plan, &about);
        }
        if self.details.effect() == Effect::Destroys {
            confirm(self, Some(if let Body::Json(plan) = plan { plan } else { Tree::Null }))
                .await?;
        }
        let (answer, about) = batches.run(self).await?;
        self.finish(&answer, &about)
    }

    fn finish(&self, answer: &Body, about: &About) -> Result<(), Failure> {
        if *answer == Body::Empty {
            say(format_args!("{}: done", self.operation.name));
        }
        self.print(answer, "", &Screen::of(&self.flags.output))?;
        report(about, answer, self.details.parameter("cursor").is_some())
    }

    /// Repeats the request. In a terminal, the new result replaces the old one; elsewhere, only
    /// changes are printed.
    async fn watch(&self, interval: Duration) -> Result<(), Failure> {
        let screen = Screen::of(&self.flags.output);
        let screen = Screen { pager_above: None, is_repeated: true, ..screen };
        let clear = if screen.width.is_some() { CLEAR } else { "" };
        let mut last = None;
        loop {
            match self.send(&self.request).await {
                Ok((answer, _)) if last.as_ref() != Some(&answer) => {
                    self.print(&answer, clear, &screen)?;
                    last = Some(answer);
                }
                Ok(_) => {}
                // The node may be back at the next time.
                Err(failure) if failure.exit == Exit::Unreachable && last.is_some() => {
                    say(format_args!("{failure}"));
                }
                Err(failure) => return Err(failure),
            }
            sleep(interval).await;
        }
    }

    fn print(&self, answer: &Body, before: &str, screen: &Screen) -> Result<(), Failure> {
        match answer {
            Body::Empty => Ok(()),
            Body::Json(tree) => {
                write(&format!("{before}{}", self.flags.output.text(tree, screen)?), screen)
            }
            Body::Other(bytes) => write_bytes(bytes),
        }
    }

    /// Sends a request of this operation.
    pub(super) async fn send(&self, request: &Request) -> Result<(Body, About), Failure> {
        let usual = Duration::from_millis(self.details.timeout_ms);
        let limit = self.flags.request.timeout.unwrap_or(usual);
        let sent = waiting::shown(&self.operation.name, limit, self.client.bytes(request));
        // The server ends the operation at its time limit. If it does not say so, it hangs.
        let most = limit.max(usual) + PATIENCE;
        let answer = timeout(most, sent).await.map_err(|_elapsed| {
            let server = self.client.server();
            let message = format!("{server} did not answer within {} s", most.as_secs());
            Failure::new(Exit::Unreachable, message)
        })??;
        if answer.value.is_empty() {
            return Ok((Body::Empty, answer.about));
        }
        let media_type = answer.about.media_type.split(';').next().unwrap_or_default().trim();
        if !media_type.ends_with("json") {
            // A page of a proxy or of the dashboard must not be saved as a backup.
            if self.operation.answers_with_document() {
                let server = self.client.server();
                return Err(Failure::failed(format!(
                    "{server} answered with {media_type}, not JSON"
                )));
            }
            return Ok((Body::Other(answer.value.to_vec()), answer.about));
        }
        let tree = serde_json::from_slice(&answer.value)
            .map_err(|error| Failure::failed(format!("cannot read the answer: {error}")))?;
        let (tree, about) = if self.flags.request.all {
            pages::all(&self.client, request, tree, answer.about).await?
        } else {
            (tree, answer.about)
        };
        Ok((Body::Json(tree), about))
    }
}

/// Prints what the result does not contain on standard error.
fn report(about: &About, answer: &Body, has_pages: bool) -> Result<(), Failure> {
    if about.is_stale {
        let node = &about.node;
        say(format_args!("node {node} is cut off from the majority; this may be out of date"));
    }
    let Body::Json(tree) = answer else { return Ok(()) };
    if let Some((shown, total)) = pages::cut(tree) {
        let of = total.map(|total| format!(" of {total}")).unwrap_or_default();
        let hint = if has_pages { "; `--all` shows the rest" } else { "" };
        say(format_args!("{shown}{of} shown{hint}"));
    }
    if is_empty(tree) {
        say(format_args!("nothing found"));
    }
    if !about.is_partial {
        return Ok(());
    }
    let failures = tree.get("failures").and_then(Tree::items).unwrap_or_default();
    let lines = failures.iter().map(|failure| {
        let text = |name: &str| plain(failure.get(name).and_then(Tree::text).unwrap_or_default());
        format!("  node {}  {}", text("node"), text("detail"))
    });
    let lines = std::iter::once(String::from("some nodes did not answer")).chain(lines);
    Err(Failure::new(Exit::Partial, lines.collect::<Vec<_>>().join("\n")))
}

//! `arsenal top`: the cluster in a terminal, live, over the HTTP API of any of its nodes.
//!
//! [`update`] decides and [`draw`] draws; both are pure. [`life`] has the terminal, the clock and the
//! requests.

mod actions;
mod answers;
mod draw;
mod forest;
mod keys;
mod life;
mod link;
mod model;
mod query;
mod receive;
mod terminal;
#[cfg(test)]
mod tests;
mod text;
mod update;
mod words;

use std::{io::IsTerminal as _, time::Duration};

use arsenal_client::{Client, Error, Request};

use crate::durations;
use model::Model;
pub use model::Page;
use query::Filter;

/// The shortest time between two requests of the same kind.
const INTERVAL_MIN: Duration = Duration::from_millis(250);

/// The settings of the live view.
#[derive(Clone, Debug, clap::Args)]
pub struct TopOptions {
    /// The time between two updates, such as `500ms` or `2s`.
    #[arg(long, value_name = "DURATION", default_value = "1s", value_parser = interval)]
    pub interval: Duration,
    /// The first page.
    #[arg(long, value_enum, default_value_t)]
    pub page: Page,
    /// Only actors with this name; with a capital first letter, only those of this type.
    #[arg(long, value_name = "TEXT", default_value = "")]
    pub filter: String,
    /// Only actors on this node.
    #[arg(long, value_name = "NODE")]
    pub node: Option<String>,
    /// Prints the page once, as plain text. It is the default if the output is not a terminal.
    #[arg(long)]
    pub once: bool,
}

fn interval(text: &str) -> Result<Duration, String> {
    let interval = durations::parsed(text)?;
    if interval < INTERVAL_MIN {
        return Err(format!("the shortest is {}", humantime::format_duration(INTERVAL_MIN)));
    }
    Ok(interval)
}

/// Shows the cluster until the user quits.
///
/// # Errors
///
/// The server does not answer at the start, or the terminal cannot be used. A page that is printed once
/// is an error, too, if a part of it is missing.
pub async fn run(client: Client, options: TopOptions) -> anyhow::Result<()> {
    run_with_token_note(client, options, None).await
}

/// Shows the cluster as [`run`] does. `token_note` says why the client has no token, if there is a known reason.
pub(crate) async fn run_with_token_note(
    client: Client,
    options: TopOptions,
    token_note: Option<String>,
) -> anyhow::Result<()> {
    // A wrong address or a missing token is an error of the command, not a picture without data.
    let ask = async |path| {
        client.call::<serde_json::Value>(&Request::get(path).timeout(Duration::from_secs(5))).await
    };
    let is_alone = match ask("/api/v1/cluster/status").await {
        Err(Error::Problem(problem)) if problem.status == 404 => {
            ask("/api/v1/cluster/findings").await.map(|_| true)?
        }
        answer => answer.map(|_| false)?,
    };
    let node = options.node.map_or_default(|node| format!("@{node} "));
    let mut model = Model {
        interval: options.interval,
        page: options.page,
        filter: Filter(node + &options.filter),
        is_alone,
        token_note,
        cluster: client.cluster().map(str::to_owned),
        // Its mailboxes are not counted.
        sort: if is_alone { query::Sort::Busy } else { query::Sort::default() },
        ..Model::default()
    };
    anyhow::ensure!(
        model.pages().contains(&model.page),
        "the program has no cluster, and so no page {}",
        model.page.title()
    );
    if model.cluster.is_none() {
        // Earlier releases know no other clusters.
        let known = ask("/api/v1/clusters?wait_ms=0").await.ok();
        model.data.clusters =
            known.and_then(|answer| serde_json::from_value(answer.value).ok()).unwrap_or_default();
    }
    model.link.servers = vec![client.server().to_owned()];
    if options.once || !std::io::stdout().is_terminal() {
        return life::once(client, model).await;
    }
    life::live(client, model).await
}

/// Returns an event of the cluster as a line: its time, the node that has seen it, and a sentence. Returns `None` for a kind of
/// event that has no sentence.
pub(crate) fn event_line(event: serde_json::Value) -> Option<String> {
    let answers::Seen { at, node, change } = serde_json::from_value(event).ok()?;
    let (_level, sentence) = words::tell(&change);
    let kind_in_words = change.get("kind")?.as_str()?.replace('_', " ");
    (sentence != kind_in_words).then(|| format!("{at}  {node}  {sentence}"))
}

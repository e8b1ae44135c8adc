//! Uses a cluster through the client that progenitor generated: lists, creates, pages, deletes, and
//! reads a problem document. Needs `ARSENAL_URL` and `ARSENAL_TOKEN`; see clients/README.md.

use std::{
    collections::{BTreeMap, BTreeSet},
    env,
};

use anyhow::{Context as _, Result, bail, ensure};
use futures::TryStreamExt as _;
use reqwest::header::{AUTHORIZATION, HeaderMap};
use serde_json::Value;

#[allow(
    dead_code,
    mismatched_lifetime_syntaxes,
    unreachable_patterns,
    unused_imports,
    reason = "generated code: most of it is not used here, and ranges of statuses come first"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/client.rs"));
}

use generated::{ByteStream, Client, Error, types};

include!(concat!(env!("OUT_DIR"), "/reads.rs"));

/// A call of a read operation, with its parameters.
#[derive(serde::Deserialize)]
struct Call {
    operation: String,
    parameters: BTreeMap<String, Value>,
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let client = client(Some(&env::var("ARSENAL_TOKEN")?))?;

    let topology = client.cluster_topology().send().await?.into_inner();
    let names: Vec<&str> = topology.nodes.iter().map(|node| node.name.as_str()).collect();
    println!("nodes: {}", names.join(", "));
    ensure!(names.len() == 3, "expected three nodes");

    let sandbox = create(&client).await?;
    println!("created {} on {} nodes", *sandbox.id, sandbox.shares.len());
    let counters = all_counters(&client).await?;
    println!("{} counters on pages of two", counters.len());
    ensure!(counters.len() >= 4, "expected at least four counters");

    let deleted = client.sandbox_delete().id(sandbox.id.to_string()).send().await?.into_inner();
    println!("deleted the sandbox: {} processes ended", deleted.stopped);
    ensure!(deleted.stopped == 4, "expected the end of four processes");

    let again = client.sandbox_inspect().id(sandbox.id.to_string()).send().await;
    let problem = problem(again).await?;
    println!("after the deletion: {} {}, {}", problem.status, problem.code, problem.detail);
    ensure!(problem.status == 404 && problem.code == "not_found", "the sandbox still exists");

    let problem =
        self::problem(client_without_token()?.sandbox_delete().id("x").send().await).await?;
    println!("without a token: {} {}, {}", problem.status, problem.code, problem.detail);
    ensure!(problem.status == 401, "expected 401 without a token");
    read_all(&client).await
}

/// Calls every read operation, and lets the client parse the answers.
async fn read_all(client: &Client) -> Result<()> {
    let calls: Vec<Call> = serde_json::from_slice(&std::fs::read(env::var("ARSENAL_CALLS")?)?)?;
    let mut failed = 0;
    for Call { operation, parameters } in &calls {
        if let Err(error) = read(client, operation, parameters).await {
            println!("{operation}: {error:#}");
            failed += 1;
        }
    }
    println!("{} operations were parsed", calls.len() - failed);
    ensure!(failed == 0, "{failed} operations failed");
    Ok(())
}

fn client(token: Option<&str>) -> Result<Client> {
    let mut headers = HeaderMap::new();
    if let Some(token) = token {
        headers.insert(AUTHORIZATION, format!("Bearer {token}").parse()?);
    }
    let http = reqwest::Client::builder().default_headers(headers).build()?;
    Ok(Client::new_with_client(&env::var("ARSENAL_URL")?, http))
}

fn client_without_token() -> Result<Client> {
    client(None)
}

async fn create(client: &Client) -> Result<types::Sandbox> {
    let counters = types::ChildRequestInput::builder().blueprint("counter").count(4);
    let body = types::SandboxCreateBody::builder()
        .name("progenitor")
        .children(vec![types::ChildRequestInput::try_from(counters)?]);
    let answer = client.sandbox_create().body(body).send().await?;
    let mode = answer.headers().get("arsenal-mode").context("no header `Arsenal-Mode`")?;
    ensure!(mode == "cluster", "the answer came from {mode:?}");
    Ok(answer.into_inner())
}

async fn all_counters(client: &Client) -> Result<BTreeSet<String>> {
    let mut found = BTreeSet::new();
    let mut cursor = None;
    loop {
        let list = client.process_list().type_("Counter").limit(2u32);
        let list = if let Some(cursor) = cursor { list.cursor::<String>(cursor) } else { list };
        let page = list.send().await?.into_inner().data;
        ensure!(page.items.len() <= 2, "the page has more than two items");
        for process in page.items {
            ensure!(found.insert(process.pid.to_string()), "{} is listed twice", *process.pid);
        }
        cursor = page.next_cursor.map(|cursor| cursor.to_string());
        if cursor.is_none() {
            return Ok(found);
        }
    }
}

/// Returns the problem document of a rejected request.
async fn problem<T>(outcome: Result<T, Error<ByteStream>>) -> Result<types::Problem> {
    let refusal = match outcome {
        Ok(_) => bail!("the request was not rejected"),
        Err(Error::ErrorResponse(refusal)) => refusal,
        Err(other) => bail!("not a documented error: {other}"),
    };
    let chunks: Vec<_> = refusal.into_inner_stream().try_collect().await?;
    Ok(serde_json::from_slice(&chunks.concat())?)
}

//! `budget WORK COUNT` does one kind of work COUNT times, on one thread. Prints how often the
//! process allocated, and the bytes that nodes sent to each other. `budget.py` counts the
//! instructions. `budget anatomy 1000` lists the memory of an actor.

mod actors;
mod allocations;
#[cfg(feature = "call")]
mod calls;
mod guarded;
#[cfg(feature = "call")]
mod handles;
#[cfg(feature = "call")]
mod pair;
mod plain;
mod traced;

use std::{env, error::Error, time::Duration};

use arsenal_actors::with_waiting_times;
use arsenal_core::telemetry::finish_log;
use axum::http::Method;
use in_process::ask;
use tokio::runtime::Builder;

fn main() -> Result<(), Box<dyn Error>> {
    let words: Vec<String> = env::args().skip(1).collect();
    let [work, count] = words.as_slice() else { return Err("usage: budget WORK COUNT".into()) };
    let count: u32 = count.parse()?;
    if work == "tracing" {
        return traced::compare(count);
    }
    if work == "timed message" {
        tracing::dispatcher::set_global_default(with_waiting_times(in_process::log()))?;
    } else {
        in_process::start_log(!work.ends_with("by hand"));
    }
    // While time stands still, nothing runs but the work.
    let runtime = Builder::new_current_thread().enable_all().start_paused(true).build()?;
    let sent = runtime.block_on(async {
        match work.as_str() {
            "GET" | "POST" => requests(arsenal_http_bench::app()?, work, count).await?,
            "GET by hand" => requests(axum_http_bench::app(), "GET", count).await?,
            "POST by hand" => requests(axum_http_bench::app(), "POST", count).await?,
            "token file" => guarded::requests(Method::GET, 0, false, count).await?,
            "named token" => guarded::requests(Method::GET, 1, false, count).await?,
            "many tokens" => guarded::requests(Method::GET, 10_000, false, count).await?,
            "change" => guarded::requests(Method::POST, 0, false, count).await?,
            "audited change" => guarded::requests(Method::POST, 0, true, count).await?,
            #[cfg(feature = "call")]
            "call" => return calls::make(count).await,
            #[cfg(feature = "call")]
            "reference" | "handle" | "remote handle" | "entity" => {
                return handles::call(work, count).await;
            }
            "message" => actors::messages(count).await,
            "observed message" | "timed message" => plain::messages(count, true).await,
            "bare message" => plain::messages(count, false).await,
            "actor" => actors::lives(count).await,
            "row" => actors::rows(count).await?,
            "anatomy" | "anatomy of ractor" => actors::anatomy(count, work == "anatomy").await,
            other => return Err(format!("unknown work `{other}`").into()),
        }
        Ok::<_, Box<dyn Error>>(0)
    })?;
    // Another thread logs the changes. Without this, chance would decide how many of its lines are counted.
    finish_log(Duration::MAX);
    println!("{} {sent}", allocations::count());
    Ok(())
}

async fn requests(app: axum::Router, method: &str, count: u32) -> Result<(), Box<dyn Error>> {
    let method: Method = method.parse()?;
    for _ in 0..count {
        ask(&app, &method).await?;
    }
    Ok(())
}

//! The ends and the limits of long operations, on a paused clock.

use std::{future::pending, sync::Arc, time::Duration};

use arsenal_core::{
    context::{NodeParts, Services},
    hooks::{Hooks, Scope},
    limits::{RUN_KEPT, RUN_RESULT_BYTES_MAX, RUNS_KEPT_BYTES_MAX, RUNS_KEPT_MAX, RUNS_MAX},
    membership::{Alone, Mode},
    prelude::*,
    registry::Registry,
};
use serde_json::{Value, json};
use tokio::time::sleep;

/// Ends in the way that it is asked to.
#[operation(post, "/works", name = "work.do", long, timeout = "2h")]
async fn work(
    context: NodeContext,
    #[param(length(min = 1))] how: String,
    #[param(default = 0)] bytes: usize,
) -> Result<String, OperationError> {
    context.progress(1, 3);
    match how.as_str() {
        "fail" => return Err(OperationError::conflict("as asked")),
        "panic" => panic!("as asked"),
        "busy" => {
            while !context.is_cancelled() {
                std::hint::spin_loop();
            }
        }
        "deaf" => pending().await,
        "listen" => context.cancelled().await,
        _ => {}
    }
    Ok("x".repeat(bytes))
}

fn node_with(hooks: &Hooks) -> Arc<NodeParts> {
    let name: NodeName = "a".parse().unwrap();
    let (alone, registry) = (Arc::new(Alone::new(name.clone())), Registry::from_linked().unwrap());
    let node = NodeParts::new(name, alone, Arc::new(registry), Services::default(), Mode::Cluster);
    Arc::new(node.with_hooks(hooks).unwrap())
}

fn node() -> Arc<NodeParts> {
    node_with(&Hooks::default())
}

async fn call(node: &Arc<NodeParts>, name: &str, input: Value) -> Result<Value, OperationError> {
    node.own_context(Duration::from_mins(1)).invoke(name, &input).await
}

async fn start(node: &Arc<NodeParts>, how: &str, bytes: usize) -> Value {
    call(node, "work.do", json!({ "how": how, "bytes": bytes })).await.unwrap()["id"].clone()
}

async fn look(node: &Arc<NodeParts>, id: &Value) -> Result<Value, OperationError> {
    call(node, "operation.inspect_run", json!({ "id": id, "wait_ms": 1000 })).await
}

fn ending(run: &Value) -> String {
    format!("{} {} {}", run["state"], run["ran"], run["error"]["code"]).replace('"', "")
}

#[tokio::test(start_paused = true)]
async fn each_way_to_end_says_whether_the_function_ran() {
    let node = node();
    for (how, bytes, expected) in [
        ("return", 1, "succeeded yes null"),
        ("fail", 0, "failed yes conflict"),
        ("panic", 0, "failed yes internal"),
        ("return", RUN_RESULT_BYTES_MAX, "failed yes internal"),
        ("deaf", 0, "running null null"),
    ] {
        assert_eq!(ending(&look(&node, &start(&node, how, bytes).await).await.unwrap()), expected);
    }
    let id = start(&node, "deaf", 0).await;
    sleep(Duration::from_mins(119)).await;
    assert_eq!(look(&node, &id).await.unwrap()["progress"], json!({ "done": 1, "total": 3 }));
    sleep(Duration::from_mins(2)).await;
    assert_eq!(ending(&look(&node, &id).await.unwrap()), "failed unknown distributed_timeout");
}

#[tokio::test(start_paused = true)]
async fn a_cancelled_function_returns_what_it_has_or_is_dropped() {
    let node = node();
    for (how, expected, result) in [
        ("listen", "cancelled yes null", json!("xx")),
        ("deaf", "cancelled unknown null", Value::Null),
    ] {
        let id = json!({ "id": start(&node, how, 2).await });
        for _ in 0..2 {
            let run = call(&node, "operation.cancel_run", id.clone()).await.unwrap();
            assert_eq!((ending(&run).as_str(), &run["result"]), (expected, &result));
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_refused_request_leaves_no_run() {
    let refuse = async |_, _| Err(OperationError::forbidden("not today"));
    let node = node_with(&Hooks::new().before(Scope::operation("work.do"), refuse));
    for (how, status) in [("", 422), ("return", 403)] {
        assert_eq!(
            call(&node, "work.do", json!({ "how": how })).await.unwrap_err().status(),
            status
        );
    }
    assert_eq!(call(&node, "operation.list_runs", json!({})).await.unwrap()["total"], 0);
}

#[tokio::test(start_paused = true)]
async fn only_so_many_run_at_once_and_none_after_the_stop() {
    let node = node();
    let first = start(&node, "listen", 0).await;
    for _ in 1..RUNS_MAX {
        start(&node, "listen", 0).await;
    }
    let another = || call(&node, "work.do", json!({ "how": "listen" }));
    assert_eq!(another().await.unwrap_err().code().as_str(), "overloaded");
    call(&node, "operation.cancel_run", json!({ "id": first })).await.unwrap();
    another().await.unwrap();
    node.cancel_runs().await;
    let cancelled =
        call(&node, "operation.list_runs", json!({ "state": "cancelled" })).await.unwrap();
    assert_eq!(cancelled["total"], RUNS_MAX + 1);
    assert!(another().await.unwrap_err().detail().contains("shutting down"));
}

#[tokio::test(start_paused = true)]
async fn ended_runs_are_kept_within_bounds() {
    let large = RUN_RESULT_BYTES_MAX - 2;
    for (others, bytes, later) in [
        (0, 0, RUN_KEPT),
        (RUNS_KEPT_MAX, 0, Duration::from_secs(1)),
        (RUNS_KEPT_BYTES_MAX / RUN_RESULT_BYTES_MAX, large, Duration::from_secs(1)),
    ] {
        let node = node();
        let id = start(&node, "return", 0).await;
        assert_eq!(look(&node, &id).await.unwrap()["state"], "succeeded");
        for _ in 0..others {
            start(&node, "return", bytes).await;
        }
        sleep(later).await;
        assert_eq!(look(&node, &id).await.unwrap_err().status(), 410, "{others}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_function_that_never_waits_is_accepted_and_can_be_cancelled() {
    let node = node();
    // In a task, as a request is: a task that another one wakes stays on the thread of that one.
    let mut requests = tokio::task::JoinSet::new();
    requests.spawn(async move {
        let id = start(&node, "busy", 0).await;
        call(&node, "operation.cancel_run", json!({ "id": id })).await.unwrap()
    });
    assert_eq!(ending(&requests.join_next().await.unwrap().unwrap()), "cancelled yes null");
}

//! A long operation on node b, through the tools of node a.

use std::{process::Stdio, time::Duration};

use rmcp::{
    ClientHandler, RoleClient, ServiceExt as _,
    model::{
        CallToolRequest, CallToolRequestParams, ClientRequest, ProgressNotificationParam,
        ServerResult,
    },
    service::{NotificationContext, PeerRequestOptions, RequestHandle, RunningService},
};
use serde_json::{Value, json};
use tokio::{sync::watch, time::timeout};

use crate::{
    harness::{Client, Cluster, PROGRAM, until},
    mcp::over_http,
};

/// A client that keeps its notifications of progress.
struct Listener(watch::Sender<Vec<ProgressNotificationParam>>);

impl ClientHandler for Listener {
    async fn on_progress(
        &self,
        progress: ProgressNotificationParam,
        _: NotificationContext<RoleClient>,
    ) {
        self.0.send_modify(|all| all.push(progress));
    }
}

type Connected = RunningService<RoleClient, Listener>;

fn listener() -> Listener {
    Listener(watch::Sender::default())
}

/// Starts to count, and returns after the first progress.
async fn start(client: &Connected, steps: u64) -> RequestHandle<RoleClient> {
    let arguments = json!({ "node": "b", "steps": steps }).as_object().unwrap().clone();
    let request =
        CallToolRequest::new(CallToolRequestParams::new("slow_count").with_arguments(arguments));
    let options = PeerRequestOptions::no_options();
    let call = client
        .send_cancellable_request(ClientRequest::CallToolRequest(request), options)
        .await
        .unwrap();
    let is_progress = |one: &ProgressNotificationParam| {
        one.progress_token == call.progress_token && one.progress >= 1.0
    };
    let mut all = client.service().0.subscribe();
    let all =
        timeout(Duration::from_secs(30), all.wait_for(|all| all.iter().any(is_progress))).await;
    let progress = all.unwrap().unwrap().iter().find(|one| is_progress(one)).cloned().unwrap();
    assert_eq!(json!(progress.total), json!(f64::from(u32::try_from(steps).unwrap())));
    assert_eq!(progress.message.unwrap(), "counting on node b");
    call
}

async fn result(call: RequestHandle<RoleClient>) -> (bool, Value) {
    let ServerResult::CallToolResult(result) = call.await_response().await.unwrap() else {
        panic!("no result of a tool");
    };
    (result.is_error == Some(true), result.structured_content.unwrap())
}

fn until_runs(node: &Client, state: &str, count: u64) {
    until(&format!("{count} runs are {state}"), || {
        let path = format!("/api/v1/operations/runs?state={state}");
        let runs = node.request("GET", &path).with_token().send().ok(200);
        if runs["total"] == count { Ok(()) } else { Err(runs.to_string()) }
    });
}

async fn follow_cancel_and_lose(client: &Connected, cluster: &mut Cluster) {
    let counted = result(start(client, 60).await).await;
    assert_eq!(counted, (false, json!({ "answer": { "steps": 60 } })));

    start(client, 10_000).await.cancel(None).await.unwrap();
    until_runs(cluster.node("a"), "cancelled", 1);

    let call = start(client, 10_000).await;
    cluster.kill("b");
    let (is_error, lost) = result(call).await;
    assert!(is_error && lost["ran"] == "unknown", "{lost}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_run_is_followed_cancelled_and_lost_over_http() {
    let mut cluster = Cluster::start(2);
    let node = cluster.node("a");
    let client = listener().serve(over_http(node, "", Some(node.token()))).await.unwrap();
    follow_cancel_and_lose(&client, &mut cluster).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_run_is_followed_cancelled_and_lost_over_standard_input_and_output() {
    let mut cluster = Cluster::start(2);
    let node = cluster.node("a");
    let mut command = tokio::process::Command::new(PROGRAM);
    command.args(["mcp", "--server", node.address()]).env("ARSENAL_TOKEN", node.token());
    let mut bridge =
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true).spawn().unwrap();
    let transport = (bridge.stdout.take().unwrap(), bridge.stdin.take().unwrap());
    let client = listener().serve(transport).await.unwrap();
    follow_cancel_and_lose(&client, &mut cluster).await;

    // The node that follows the run dies, too.
    cluster.start_node("b");
    cluster.until_whole();
    let call = start(&client, 10_000).await;
    cluster.kill("a");
    let failed = call.await_response().await.unwrap_err().to_string();
    assert!(failed.contains("unknown whether the operation ran"), "{failed}");
}

/// The official clients for TypeScript and Python keep the first request open.
#[test]
fn a_notification_cancels_the_call_of_its_sender_only() {
    let cluster = Cluster::start(2);
    let node = cluster.node("a");
    let send = |session: &str, id: Option<u32>, method: &str, params: Value| {
        let mut message = json!({ "jsonrpc": "2.0", "method": method, "params": params });
        message.as_object_mut().unwrap().extend(id.map(|id| (String::from("id"), json!(id))));
        let request = node.request("POST", "/mcp").with_token().header("Mcp-Session-Id", session);
        request.header("Accept", "application/json, text/event-stream").json(&message).send()
    };
    let client = json!({ "name": "test", "version": "1" });
    let hello =
        json!({ "protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": client });
    let session =
        || send("", Some(0), "initialize", hello.clone()).header("mcp-session-id").to_owned();
    let sessions = [session(), session()];
    let count = json!({ "name": "slow_count", "arguments": { "node": "b", "steps": 10_000 } });
    std::thread::scope(|scope| {
        let calls = sessions
            .each_ref()
            .map(|session| scope.spawn(|| send(session, Some(1), "tools/call", count.clone())));
        let mut running = 2;
        for (session, call) in sessions.iter().zip(calls) {
            until_runs(node, "running", running);
            send(session, None, "notifications/cancelled", json!({ "requestId": 1 }));
            let answer = call.join().unwrap().json();
            assert_eq!(answer["result"]["structuredContent"]["code"], "cancelled", "{answer}");
            running -= 1;
        }
    });
}

//! The endpoint `/mcp` and `arsenal mcp`, as official clients use them.

use std::{env, process::Command};

use arsenal_test_support::skip;
use rmcp::{
    RoleClient, ServiceExt as _,
    model::{
        CallToolRequestParams, CallToolResult, GetPromptRequestParams, ProtocolVersion,
        ReadResourceRequestParams,
    },
    service::{ClientLifecycleMode, ClientServiceExt as _, RunningService},
    transport::{
        StreamableHttpClientTransport,
        streamable_http_client::{StreamableHttpClient, StreamableHttpClientTransportConfig},
    },
};
use serde_json::{Value, json};

use crate::harness::{Client, Cluster, PROGRAM, until};

/// Environment variable with the path of a Python that has the package `mcp`.
const PYTHON: &str = "ARSENAL_MCP_PYTHON";

/// Maximum size of the list of tools of the default profile.
const TOOLS_BYTES_MAX: usize = 40_000;

/// A connected client.
type Connected = RunningService<RoleClient, ()>;

async fn connect(node: &Client, query: &str, token: Option<&str>) -> Connected {
    let transport = over_http(node, query, token);
    ().serve(transport).await.unwrap()
}

pub(crate) fn over_http(
    node: &Client,
    query: &str,
    token: Option<&str>,
) -> StreamableHttpClientTransport<impl StreamableHttpClient + use<>> {
    let url = format!("http://{}/mcp{query}", node.address());
    let mut config = StreamableHttpClientTransportConfig::with_uri(url);
    config.auth_header = token.map(str::to_owned);
    StreamableHttpClientTransport::from_config(config)
}

async fn call(client: &Connected, tool: &'static str, arguments: Value) -> CallToolResult {
    let arguments = arguments.as_object().unwrap().clone();
    let request = CallToolRequestParams::new(tool).with_arguments(arguments);
    client.call_tool(request).await.unwrap()
}

/// Calls a tool that succeeds, and returns its answer.
async fn answer(client: &Connected, tool: &'static str, arguments: Value) -> Value {
    let result = call(client, tool, arguments).await;
    assert_ne!(result.is_error, Some(true), "{result:?}");
    result.structured_content.unwrap()["answer"].take()
}

/// Calls a tool that fails, and returns the problem.
async fn problem(client: &Connected, tool: &'static str, arguments: Value) -> Value {
    let result = call(client, tool, arguments).await;
    assert_eq!(result.is_error, Some(true), "{result:?}");
    result.structured_content.unwrap()
}

#[tokio::test]
async fn a_few_tools_are_enough_for_all_operations() {
    let cluster = Cluster::start(1);
    let client = connect(cluster.node("a"), "", None).await;
    let tools = client.list_all_tools().await.unwrap();
    let names: Vec<_> = tools.iter().map(|tool| &*tool.name).collect();
    let general =
        ["diagnose", "search_operations", "describe_operation", "read_operation", "call_operation"];
    assert_eq!(names[..5], general);
    assert!(names.contains(&"note_note"), "an operation of the program: {names:?}");
    let is_built_in = |name: &&str| name.starts_with("process_");
    assert!(!names.iter().any(is_built_in), "a built-in operation: {names:?}");
    let size = serde_json::to_vec(&tools).unwrap().len();
    assert!(size <= TOOLS_BYTES_MAX, "{size} bytes");

    let found = answer(&client, "search_operations", json!({ "text": "restart process" })).await;
    assert!(found.to_string().contains("process.restart"), "{found}");
    let described = json!({ "operation": "process.list" });
    let described = answer(&client, "describe_operation", described).await;
    assert_eq!(described["arguments"]["properties"]["limit"]["type"], "integer", "{described}");

    let client = connect(cluster.node("a"), "?tags=node,process&access=read", None).await;
    let tools = client.list_all_tools().await.unwrap();
    let names: Vec<_> = tools.iter().map(|tool| &*tool.name).collect();
    assert!(names.contains(&"process_list") && names.contains(&"node_inspect"), "{names:?}");
    assert!(!names.contains(&"process_stop") && !names.contains(&"call_operation"), "{names:?}");
    let failed = ().serve(over_http(cluster.node("a"), "?tags=proces", None)).await.unwrap_err();
    assert!(failed.to_string().contains("did you mean `process`?"), "{failed}");
}

#[tokio::test]
async fn a_killed_node_is_diagnosed_and_its_next_steps_can_be_called() {
    let mut cluster = Cluster::start(3);
    cluster.kill("c");
    cluster.until_seen("a", "c", &["down"]);
    until("a decides with b alone", || {
        let status = cluster.node("a").get("/api/v1/cluster/status").ok(200);
        let verdict = &status["quorum"]["verdict"];
        if verdict == "majority" { Ok(()) } else { Err(verdict.to_string()) }
    });
    // Clients of the newest version send no `initialize`.
    let transport = over_http(cluster.node("a"), "", None);
    let modern =
        ClientLifecycleMode::Discover { preferred_versions: vec![ProtocolVersion::V_2026_07_28] };
    let client = ().serve_with_lifecycle(transport, modern).await.unwrap();
    let diagnosis = answer(&client, "diagnose", json!({})).await;
    assert_eq!(diagnosis["verdict"], "majority", "{diagnosis}");
    let down = &diagnosis["findings"][0];
    assert_eq!((&down["code"], &down["nodes"]), (&json!("node_down"), &json!(["c"])), "{down}");
    for step in diagnosis["findings"]
        .as_array()
        .unwrap()
        .iter()
        .flat_map(|one| one["next"].as_array().unwrap())
    {
        let arguments = json!({
            "operation": step["operation"], "arguments": step["arguments"], "dry_run": true,
        });
        let result = call(&client, "call_operation", arguments).await;
        let outcome = result.structured_content.unwrap();
        assert_ne!(outcome["code"], "invalid_input", "{step}: {outcome}");
    }
}

#[tokio::test]
async fn operations_run_with_the_role_of_the_caller() {
    let cluster = Cluster::start(1);
    let node = cluster.node("a");
    let run = |operation: &str, arguments: Value| json!({ "operation": operation, "arguments": arguments });
    let reader = connect(node, "", None).await;
    let rows = answer(&reader, "read_operation", run("process.list", json!({ "limit": 2 }))).await;
    assert!(rows["data"]["items"].is_array(), "{rows}");
    let wrong = run("process.list", json!({ "limit": "many" }));
    let wrong = problem(&reader, "read_operation", wrong).await;
    assert_eq!((&wrong["code"], &wrong["status"]), (&json!("invalid_input"), &json!(422)));
    assert_eq!(wrong["violations"][0]["name"], "limit", "{wrong}");
    let stop = run("process.stop", json!({ "pid": "a.1.1" }));
    let refused = problem(&reader, "read_operation", stop.clone()).await;
    assert!(refused["violations"].to_string().contains("use `call_operation`"), "{refused}");
    let refused = problem(&reader, "call_operation", stop).await;
    assert_eq!(refused["code"], "unauthenticated", "{refused}");

    let operator = connect(node, "", Some(node.token())).await;
    let start = json!({ "blueprint": "counter", "name": "made-by-a-tool" });
    let started = answer(&operator, "call_operation", run("process.start", start)).await;
    // Some clients send every value as a text.
    let one = answer(&reader, "read_operation", run("process.list", json!({ "limit": "1" }))).await;
    assert_eq!(one["data"]["items"].as_array().unwrap().len(), 1, "{one}");
    let add = json!({ "pid": started["pid"], "message": r#"{"add":1}"# });
    answer(&operator, "call_operation", run("process.message", add)).await;
    let stop = run("process.stop", json!({ "pid": started["pid"] }));
    answer(&operator, "call_operation", stop).await;
    let path = format!("/api/v1/processes/{}", started["pid"].as_str().unwrap());
    until("the change is logged with its path", || {
        let log = cluster.process("a").output();
        let is_it = |line: &str| line.contains("process.stop") && line.contains(&path);
        if log.lines().any(is_it) { Ok(()) } else { Err(log) }
    });
}

#[tokio::test]
async fn tools_reach_the_simulated_cluster() {
    let cluster = Cluster::start(1);
    let node = cluster.node("a");
    let client = connect(node, "", Some(node.token())).await;
    let create = json!({ "operation": "simulation.create", "arguments": { "node_count": 3 } });
    answer(&client, "call_operation", create).await;
    let count = async |mode: Value| {
        let arguments = json!({ "operation": "cluster.topology", "mode": mode });
        let topology = answer(&client, "read_operation", arguments).await;
        topology["nodes"].as_array().unwrap().len()
    };
    assert_eq!((count(json!("simulated")).await, count(Value::Null).await), (3, 1));
    let choose =
        |mode: &str| json!({ "operation": "cluster.set_mode", "arguments": { "mode": mode } });
    answer(&client, "call_operation", choose("simulated")).await;
    assert_eq!(count(Value::Null).await, 3);
    answer(&client, "call_operation", choose("cluster")).await;
    assert_eq!(count(Value::Null).await, 1);
}

#[tokio::test]
async fn a_stream_returns_the_events_of_a_short_time() {
    let cluster = Cluster::start(1);
    let client = connect(cluster.node("a"), "", None).await;
    let stream = json!({ "operation": "cluster.events" });
    let result = call(&client, "read_operation", stream).await.structured_content.unwrap();
    assert!(result["answer"]["events"].is_array(), "{result}");
    assert!(result["notes"].to_string().contains("the stream continues"), "{result}");
}

#[tokio::test]
async fn resources_and_prompts_are_there() {
    let cluster = Cluster::start(1);
    let client = connect(cluster.node("a"), "", None).await;
    let uris = client.list_all_resources().await.unwrap().into_iter().map(|one| one.uri);
    for uri in uris.chain([String::from("arsenal://operations/process.list")]) {
        let read = client.read_resource(ReadResourceRequestParams::new(&*uri)).await.unwrap();
        assert_eq!(read.contents.len(), 1, "{uri}");
    }
    // Prompts name only operations that exist.
    for prompt in client.list_all_prompts().await.unwrap() {
        let arguments = json!({ "node": "a" }).as_object().unwrap().clone();
        let request = GetPromptRequestParams::new(prompt.name).with_arguments(arguments);
        let text = serde_json::to_string(&client.get_prompt(request).await.unwrap()).unwrap();
        let named = text.split('`').skip(1).step_by(2).filter(|name| name.contains('.'));
        for name in named {
            answer(&client, "describe_operation", json!({ "operation": name })).await;
        }
    }
}

#[tokio::test]
async fn a_program_on_standard_input_and_output_serves_the_same() {
    let mut cluster = Cluster::start(1);
    let node = cluster.node("a");
    let mut command = tokio::process::Command::new(PROGRAM);
    command.args(["mcp", "--server", node.address()]).env("ARSENAL_TOKEN", node.token());
    command.stdin(std::process::Stdio::piped()).stdout(std::process::Stdio::piped());
    let mut bridge = command.kill_on_drop(true).spawn().unwrap();
    let transport = (bridge.stdout.take().unwrap(), bridge.stdin.take().unwrap());
    let client = ().serve(transport).await.unwrap();
    let direct = connect(cluster.node("a"), "", None).await;
    let tools = client.list_all_tools().await.unwrap();
    assert_eq!(tools, direct.list_all_tools().await.unwrap());
    assert_eq!(answer(&client, "diagnose", json!({})).await["node"], "a");

    cluster.kill("a");
    let request = || CallToolRequestParams::new("diagnose");
    let failed = client.call_tool(request()).await.unwrap_err();
    assert!(failed.to_string().contains("cannot reach the server"), "{failed}");
    cluster.start_node("a");
    cluster.until_whole();
    assert_eq!(answer(&client, "diagnose", json!({})).await["node"], "a");
    client.cancel().await.unwrap();
    let ended = bridge.wait().await.unwrap();
    assert!(ended.success(), "{ended}");
}

/// Lists the tools and runs one, with the official client for Python.
const SCRIPT: &str = r#"
import asyncio, json, sys
from mcp import Client

async def main():
    async with Client(sys.argv[1]) as client:
        tools = [tool.name for tool in (await client.list_tools()).tools]
        good = await client.call_tool("diagnose", {})
        bad = await client.call_tool("read_operation", {"operation": "process.lost"})
        print(json.dumps({"tools": tools, "answer": good.structured_content,
                          "is_error": bad.is_error, "text": bad.content[0].text}))

asyncio.run(main())
"#;

#[test]
fn the_official_client_for_python_understands_it() {
    let Ok(python) = env::var(PYTHON) else {
        skip("the official MCP client", &format!("a Python with `mcp` in {PYTHON}"));
        return;
    };
    let cluster = Cluster::start(1);
    let url = format!("http://{}/mcp", cluster.node("a").address());
    let seen = until("the script has run", || {
        let output = Command::new(&python).args(["-c", SCRIPT, &url]).output().unwrap();
        let errors = String::from_utf8_lossy(&output.stderr).into_owned();
        serde_json::from_slice::<Value>(&output.stdout).map_err(|_unread| errors)
    });
    assert_eq!(seen["tools"][0], "diagnose");
    assert_eq!(seen["answer"]["answer"]["node"], "a", "{seen}");
    assert_eq!(seen["is_error"], true);
    assert!(seen["text"].as_str().unwrap().contains("process.list"), "{seen}");
}

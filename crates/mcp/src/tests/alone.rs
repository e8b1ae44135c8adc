//! Tests a program without a cluster, with a long operation and a type that names its columns.

use std::time::Duration;

use arsenal_core::answer::{Unit, columns};
use schemars::JsonSchema;
use serde::Serialize;
use tokio::time::sleep;

use super::*;
use crate::{calls::Waiter, prompts, resources};

/// A file.
#[derive(Serialize, JsonSchema)]
#[schemars(transform = columns(["name", "Bytes=size"]))]
struct File {
    /// The name.
    name: String,
    /// The size.
    #[schemars(transform = Unit::Bytes)]
    size: u32,
    /// The time that reading takes.
    read_ms: u32,
    /// The content.
    content: String,
}

/// Lists files.
#[operation(get, "/api/v1/files", name = "file.list")]
async fn files(count: u32) -> Result<Vec<File>, OperationError> {
    let file =
        |size: u32| File { name: size.to_string(), size, read_ms: 1, content: "x".repeat(1000) };
    Ok((0..count).map(file).collect())
}

/// Copies files for some time.
#[operation(post, "/api/v1/copies", name = "file.copy", long, idempotent)]
async fn copy(seconds: u64) -> Result<u64, OperationError> {
    sleep(Duration::from_secs(seconds)).await;
    if seconds == 0 { Err(OperationError::conflict("the disk is full")) } else { Ok(seconds) }
}

/// Lists zones.
#[operation(get, "/api/v1/zones", name = "zone.list")]
async fn zones() -> Result<Vec<String>, OperationError> {
    Ok(Vec::new())
}

struct Program {
    catalogue: Catalogue,
    profile: CheckedProfile,
    caller: Caller,
}

impl Program {
    fn with(tags: &[&str]) -> Self {
        let node = node_with(tags);
        let mut catalogue = Catalogue::new(&node.registry);
        catalogue.has_cluster = false;
        let profile = CheckedProfile::read("", &catalogue).unwrap();
        Self { catalogue, profile, caller: Caller::new(router(node), &head(Role::Admin)) }
    }

    fn toolbox(&self) -> Toolbox<'_> {
        Toolbox { catalogue: &self.catalogue, profile: &self.profile }
    }

    async fn call(&self, tool: &str, arguments: Value) -> Value {
        let arguments = arguments.as_object().unwrap().clone();
        let result = tools::call(self.toolbox(), &self.caller, tool, &arguments.into()).await;
        result.unwrap().structured_content.unwrap()
    }
}

#[tokio::test]
async fn nothing_of_a_cluster_is_offered() {
    let names = |program: &Program| -> Vec<String> {
        program.toolbox().list().into_iter().map(|tool| tool.name.into_owned()).collect()
    };
    let runs = ["operation_cancel_run", "operation_inspect_run", "operation_list_runs"];
    assert_eq!(names(&Program::with(&["file"])), [&["file_copy", "file_list"][..], &runs].concat());

    let with_stream = Program::with(&["file", "greeting", "number"]);
    assert_eq!(names(&with_stream)[0], "search_operations");
    let dry = json!({ "operation": "file.copy", "arguments": { "seconds": 1 }, "dry_run": true });
    let plan = with_stream.call("call_operation", dry).await;
    assert_eq!(plan["answer"], json!({ "operation": "file.copy" }));
    let catalogue = &with_stream.catalogue;
    let all =
        json!([with_stream.toolbox().list(), resources::list(catalogue), prompts::list(catalogue)]);
    let all = all.to_string();
    for word in ["cluster", "node", "process", "diagnose"] {
        assert!(!all.contains(word), "{word}: {all}");
    }
}

#[tokio::test]
async fn the_tools_of_the_program_come_before_built_in_ones() {
    let tools = Program::with(&["file", "zone"]).toolbox().list();
    let names: Vec<&str> = tools.iter().map(|tool| &*tool.name).collect();
    assert_eq!(names[..4], ["file_copy", "file_list", "zone_list", "operation_cancel_run"]);
}

#[tokio::test]
async fn a_long_list_loses_fields_before_it_loses_items() {
    let program = Program::with(&["file"]);
    let short = program.call("file_list", json!({ "count": 2 })).await;
    assert_eq!(short["answer"][1]["read_ms"], 1);
    assert_eq!(short["notes"], json!(["units: `size` in bytes"]));

    let long = program.call("file_list", json!({ "count": 500 })).await;
    assert_eq!(long["answer"][499], json!({ "name": "499", "size": 499 }));
    assert!(
        long["notes"][0].as_str().unwrap().contains("omit `content`, `read_ms`"),
        "{}",
        long["notes"]
    );
    let schema = json!(program.toolbox().list()[1].output_schema).to_string();
    assert!(schema.contains("read_ms") && !schema.contains("required"), "{schema}");
}

#[tokio::test(start_paused = true)]
async fn a_run_is_followed_for_as_long_as_clients_wait() {
    let program = Program::with(&["file"]);
    assert_eq!(program.call("file_copy", json!({ "seconds": 45 })).await, json!({ "answer": 45 }));
    let failed = program.call("file_copy", json!({ "seconds": 0 })).await;
    assert_eq!((&failed["detail"], &failed["ran"]), (&json!("the disk is full"), &json!("yes")));
    // Some clients check errors against the schema of results, too.
    let schema = json!(program.toolbox().list()[0].output_schema);
    assert!(
        schema["properties"].as_object().unwrap().keys().all(|name| failed.get(name).is_none())
    );

    let unfinished = program.call("file_copy", json!({ "seconds": 70 })).await;
    assert_eq!(unfinished["run"]["state"], "running", "{unfinished}");
    let note = unfinished["notes"][0].as_str().unwrap();
    assert!(note.contains("Call `operation_inspect_run` with {"), "{note}");
    let arguments = &note[note.find('{').unwrap()..=note.find('}').unwrap()];
    let run = program.call("operation_inspect_run", arguments.parse().unwrap()).await;
    assert_eq!(run["answer"]["result"], 70, "{run}");
}

#[tokio::test(start_paused = true)]
async fn a_client_that_leaves_cancels_its_run_unless_it_has_a_key() {
    for (key, state) in [(None, "cancelled"), (Some("once"), "running")] {
        let mut program = Program::with(&["file"]);
        program.caller.waiter = Waiter::new(sleep(Duration::from_secs(2)), None).into();
        let arguments = json!({ "seconds": 40 });
        let call =
            json!({ "operation": "file.copy", "arguments": arguments, "idempotency_key": key });
        program.call("call_operation", call).await;
        program.caller.waiter = Waiter::default().into();
        let runs = program.call("operation_list_runs", json!({})).await;
        assert_eq!(runs["answer"]["items"][0]["state"], state, "{runs}");
    }
}

//! Definitions of the tools that work for all operations.

use std::sync::Arc;

use arsenal_core::lean::CollectInserting as _;
use rmcp::model::{Tool, ToolAnnotations};
use serde_json::{Map, Value, json};

use super::{
    Toolbox,
    results::{output_schema, with_run},
};
use crate::{catalogue::Catalogue, echo::NAME_CHARS_MAX};

pub(super) const DIAGNOSE: &str = "diagnose";
pub(super) const SEARCH: &str = "search_operations";
pub(super) const DESCRIBE: &str = "describe_operation";
pub(super) const READ: &str = "read_operation";
pub(super) const CALL: &str = "call_operation";

/// Returns true if a general tool has this name.
pub(super) fn is_name(name: &str) -> bool {
    [DIAGNOSE, SEARCH, DESCRIBE, READ, CALL].contains(&name)
}

/// Returns the general tools, in the order in which clients need them.
pub(super) fn tools(Toolbox { catalogue, profile }: Toolbox<'_>) -> Vec<Tool> {
    let mut tools = all(catalogue);
    tools.retain(|tool| tool.name != CALL || !profile.is_read_only());
    tools
}

/// Returns the general tools of a program, whatever the profile.
pub(super) fn all(catalogue: &Catalogue) -> Vec<Tool> {
    let has_cluster = catalogue.has_cluster;
    let others = [search(has_cluster), describe(), read(has_cluster), call(has_cluster)];
    let has_findings = has_cluster || catalogue.has_built_in("cluster.findings");
    let all = has_findings.then(diagnose).into_iter().chain(others);
    if catalogue.reads_other_clusters() { all.map(with_cluster).collect() } else { all.collect() }
}

fn with_cluster(mut tool: Tool) -> Tool {
    if let Some(Value::Object(properties)) =
        Arc::make_mut(&mut tool.input_schema).get_mut("properties")
    {
        let about = "The name of another cluster of the fleet, as `diagnose` shows it.";
        properties
            .insert(String::from("cluster"), json!({ "type": "string", "description": about }));
    }
    tool
}

fn diagnose() -> Tool {
    reading(
        DIAGNOSE,
        "Diagnose the cluster",
        "Call this first. Shows whether the cluster works: the quorum verdict, and all problems, \
         the worst first, each with its evidence, its meaning and the next operations. Run these \
         with `read_operation` or `call_operation`. An empty list of findings means that no \
         problem was found on the nodes in `looked_at`. If there are several clusters, all of \
         them are covered: pass the `cluster` of a finding to its next operations.",
        json!({}),
        &json!({
            "type": "object",
            "properties": {
                "verdict": { "type": "string" },
                "advice": { "type": "string" },
                "findings": { "type": "array", "items": { "type": "object" } },
                "looked_at": { "type": "object" },
            },
        }),
    )
}

fn search(has_cluster: bool) -> Tool {
    let description = if has_cluster {
        "Finds operations of the cluster by words, such as `restart actor`. There are operations \
         for nodes, actors, supervisors, health, alerts, traces, sandboxes and simulations, and \
         those of the program itself."
    } else {
        "Finds operations of the program by words."
    };
    let text = |about: &str| json!({ "type": "string", "maxLength": NAME_CHARS_MAX, "description": about });
    reading(
        SEARCH,
        "Search operations",
        description,
        json!({
            "text": text("Words to search for; empty for all operations."),
            "tag": text("Only operations whose names have this part before the dot."),
        }),
        &json!({ "type": "array", "items": { "type": "object" } }),
    )
}

fn describe() -> Tool {
    reading(
        DESCRIBE,
        "Describe an operation",
        "Shows an operation with the JSON Schemas of its arguments and its answer.",
        json!({ "operation": name() }),
        &json!({ "type": "object" }),
    )
}

fn read(has_cluster: bool) -> Tool {
    let mut properties = invocation(has_cluster);
    let after_event = json!({
        "type": "string",
        "description": "For a stream: the id of the event after which to continue.",
    });
    properties.insert(String::from("after_event"), after_event);
    let all_fields = json!({ "type": "boolean", "description": "Keeps all fields of long lists." });
    properties.insert(String::from("all_fields"), all_fields);
    reading(
        READ,
        "Run an operation that only reads",
        "Runs an operation that changes nothing. For a stream, it returns the events of a few seconds.",
        properties.into(),
        &json!({}),
    )
}

fn call(has_cluster: bool) -> Tool {
    let mut properties = invocation(has_cluster);
    let dry_run =
        json!({ "type": "boolean", "description": "Only check the call, and run nothing." });
    properties.insert(String::from("dry_run"), dry_run);
    let key = json!({
        "type": "string",
        "description": "Any text. If a call with the same key is repeated, it runs only once. \
                        Only for operations that are `idempotent` with a key.",
    });
    properties.insert(String::from("idempotency_key"), key);
    let description = "Runs any operation, including one that changes or removes something. Use \
                       `read_operation` for operations that only read.";
    let hints = ToolAnnotations::new().read_only(false).destructive(true).idempotent(false);
    tool(CALL, description, properties.into(), &json!({}))
        .with_raw_output_schema(with_run(output_schema(&Map::new())))
        .with_title("Run any operation")
        .with_annotations(hints.open_world(false))
}

fn name() -> Value {
    json!({ "type": "string", "description": "The name of the operation, as `search_operations` shows it." })
}

/// Returns the parameters of both tools that run operations.
fn invocation(has_cluster: bool) -> Map<String, Value> {
    let arguments = json!({
        "type": "object",
        "description": "The arguments by name, as `describe_operation` shows them.",
    });
    let mode = json!({
        "type": "string",
        "description": "The cluster that runs the operation: `cluster`, `simulated`, or `simulated; \
                        node=NAME`. By default, the one that the node currently addresses.",
    });
    let parameters = [("operation", name()), ("arguments", arguments)].into_iter();
    let parameters = parameters.chain(has_cluster.then_some(("mode", mode)));
    parameters.map(|(name, schema)| (name.to_owned(), schema)).collect_inserting()
}

fn reading(
    name: &'static str,
    title: &str,
    description: &'static str,
    properties: Value,
    answer: &Value,
) -> Tool {
    let hints = ToolAnnotations::new().read_only(true).destructive(false).idempotent(true);
    let tool = tool(name, description, properties, answer);
    tool.with_title(title).with_annotations(hints.open_world(false))
}

fn tool(name: &'static str, description: &'static str, properties: Value, answer: &Value) -> Tool {
    let is_needed = properties.get("operation").is_some();
    let mut schema = Map::new();
    schema.insert(String::from("type"), json!("object"));
    schema.insert(String::from("properties"), properties);
    if is_needed {
        schema.insert(String::from("required"), json!(["operation"]));
    }
    let answer = answer.as_object().cloned().unwrap_or_default();
    Tool::new(name, description, Arc::new(schema)).with_raw_output_schema(output_schema(&answer))
}

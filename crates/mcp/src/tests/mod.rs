//! Tests tools with a program of its own, on a node without a cluster.

mod alone;
mod limits;
mod outsiders;

use std::sync::Arc;

use arsenal_core::{
    answer::Stream,
    context::{NodeParts, Services},
    http::router,
    membership::{Alone, Mode},
    prelude::*,
    principal::{Principal, Role},
    registry::Registry,
};
use futures_util::stream;
use http::{Request, request::Parts};
use rmcp::model::CallToolResult;
use serde_json::{Value, json};

use crate::{
    calls::Caller,
    catalogue::Catalogue,
    profile::{CheckedProfile, Profile},
    tools::{self, Toolbox},
};

/// Greets somebody.
#[operation(get, "/api/v1/greetings/{name}", name = "greeting.show")]
async fn greeting(
    _: NodeContext,
    /// The name of the person.
    #[param(length(min = 2))]
    name: String,
) -> Result<String, OperationError> {
    Ok(format!("Hello, {name}!"))
}

/// Forgets somebody.
#[operation(delete, "/api/v1/greetings/{name}", name = "greeting.forget")]
async fn forget(
    _: NodeContext,
    name: String,
    /// The reasons. May be repeated.
    reasons: Option<Vec<String>>,
) -> Result<String, OperationError> {
    Ok(format!("{name}: {}", reasons.unwrap_or_default().join(", ")))
}

/// Lists many numbers.
#[operation(get, "/api/v1/numbers/all", name = "number.all")]
async fn all(
    _: NodeContext,
    #[param(default = 20_000)] count: u32,
) -> Result<Vec<u32>, OperationError> {
    Ok((0..count).collect())
}

/// Counts.
#[operation(get, "/api/v1/numbers", name = "number.watch", stream)]
async fn numbers(
    _: NodeContext,
    /// The length of each event.
    #[param(default = 1)]
    length: usize,
) -> Result<impl Stream<Item = Result<Event<String>, OperationError>>, OperationError> {
    let event = move |number: u32| Ok(Event::new(number, number.to_string().repeat(length)));
    Ok(stream::iter((1..=3).map(event)))
}

fn node() -> Arc<NodeParts> {
    node_with(&["greeting", "number"])
}

fn node_with(tags: &[&str]) -> Arc<NodeParts> {
    let name: NodeName = "a".parse().unwrap();
    let specs = Registry::linked().filter(|spec| tags.contains(&spec.tag)).collect();
    let registry = Arc::new(Registry::from_specs(specs).unwrap());
    let cluster = Arc::new(Alone::new(name.clone()));
    Arc::new(NodeParts::new(name, cluster, registry, Services::default(), Mode::Cluster))
}

fn head(role: Role) -> Parts {
    let (mut request, ()) = Request::new(()).into_parts();
    request.extensions.insert(Principal::new("tester", role));
    request
}

async fn call_as(role: Role, query: &str, tool: &str, arguments: Value) -> CallToolResult {
    let node = node();
    let catalogue = Catalogue::new(&node.registry);
    let profile = CheckedProfile::read(query, &catalogue).unwrap();
    let caller = Caller::new(router(node), &head(role));
    let arguments = arguments.as_object().unwrap().clone().into();
    tools::call(Toolbox { catalogue: &catalogue, profile: &profile }, &caller, tool, &arguments)
        .await
        .unwrap()
}

async fn call(tool: &str, arguments: Value) -> Value {
    call_as(Role::Admin, "", tool, arguments).await.structured_content.unwrap()
}

fn names(query: &str) -> Vec<String> {
    let catalogue = Catalogue::new(&node().registry);
    let profile = CheckedProfile::read(query, &catalogue).unwrap();
    Toolbox { catalogue: &catalogue, profile: &profile }
        .list()
        .into_iter()
        .map(|tool| tool.name.into_owned())
        .collect()
}

#[test]
fn a_profile_chooses_tools_by_tag_and_role() {
    let own = ["greeting_forget", "greeting_show", "number_all", "number_watch"];
    assert_eq!(names("")[5..], own);
    assert_eq!(names("tags=number")[5..], own[2..]);
    assert_eq!(names("access=read")[4..], own[1..], "without `call_operation`");
    let profile = Profile { tags: vec![String::from("number")], access: Some("read".into()) };
    assert_eq!(names(&profile.query())[4..], own[2..]);
    let catalogue = Catalogue::new(&node().registry);
    for (query, expected) in [
        ("tags=greetin", "unknown tag `greetin`: did you mean `greeting`?"),
        ("tag=number", "unknown parameter `tag`: `tags` and `access` are known"),
        ("access=all", "`access=all` is not `read`, `operate` or `admin`"),
    ] {
        let error = CheckedProfile::read(query, &catalogue).unwrap_err();
        assert_eq!(error.to_string(), expected);
    }
}

#[test]
fn hints_follow_the_effect() {
    let catalogue = Catalogue::new(&node().registry);
    let tools = Toolbox { catalogue: &catalogue, profile: &CheckedProfile::default() }.list();
    let hints = |name: &str| {
        let tool = tools.iter().find(|tool| tool.name == name).unwrap();
        let hints = tool.annotations.clone().unwrap();
        (hints.read_only_hint.unwrap(), hints.destructive_hint.unwrap())
    };
    assert_eq!(hints("greeting_show"), (true, false));
    assert_eq!(hints("greeting_forget"), (false, true));
    assert_eq!(hints("read_operation"), (true, false));
    assert_eq!(hints("call_operation"), (false, true));
}

#[tokio::test]
async fn an_operation_runs_by_its_own_tool_and_by_the_general_ones() {
    let expected = json!({ "answer": "Hello, Ada!" });
    assert_eq!(call("greeting_show", json!({ "name": "Ada" })).await, expected);
    for arguments in [json!({ "name": "Ada" }), json!(r#"{"name":"Ada"}"#)] {
        let run = json!({ "operation": "greeting.show", "arguments": arguments });
        assert_eq!(call("read_operation", run.clone()).await, expected);
        assert_eq!(call("call_operation", run).await, expected);
    }
    let dry =
        json!({ "operation": "greeting.forget", "arguments": { "name": "Ada" }, "dry_run": true });
    assert!(call("call_operation", dry).await["notes"][0].as_str().unwrap().contains("dry run"));
}

#[tokio::test]
async fn errors_are_problems_with_a_text_for_people() {
    let result = call_as(Role::Read, "", "greeting_show", json!({ "name": "A" })).await;
    assert_eq!(result.is_error, Some(true));
    let text = result.content[0].as_text().unwrap().text.clone();
    assert!(text.starts_with("invalid_input: ") && text.contains("- `name`"), "{text}");
    let problem = result.structured_content.unwrap();
    assert_eq!(
        (&problem["status"], &problem["violations"][0]["name"]),
        (&json!(422), &json!("name"))
    );

    let forget = json!({ "operation": "greeting.forget", "arguments": { "name": "Ada" } });
    let code = async |role, query, tool| {
        let result = call_as(role, query, tool, forget.clone()).await;
        result.structured_content.unwrap()["code"].as_str().unwrap().to_owned()
    };
    assert_eq!(code(Role::Admin, "", "read_operation").await, "invalid_input");
    assert_eq!(code(Role::Read, "", "call_operation").await, "forbidden");
    assert_eq!(code(Role::Admin, "access=read", "call_operation").await, "forbidden");
    let unknown = call("describe_operation", json!({ "operation": "greeting.shw" })).await;
    assert_eq!(unknown["suggestion"], "did you mean greeting.show?");
}

#[tokio::test(start_paused = true)]
async fn a_stream_returns_its_events_and_says_how_it_ended() {
    let result = call("number_watch", json!({})).await;
    assert_eq!(result["answer"]["events"][2], json!({ "id": "3", "data": "3" }), "{result}");
    assert_eq!(result["notes"][0], "the stream has ended", "{result}");

    // A client that continues after the last event misses none.
    let result = call("number_watch", json!({ "length": 20_000 })).await;
    assert_eq!(result["answer"]["events"].as_array().unwrap().len(), 2);
    assert_eq!(result["notes"][0], "the first 2 events; the stream continues");
    assert_eq!(result["notes"][1], "to continue, pass `after_event`: \"2\"");
}

#[tokio::test]
async fn a_long_answer_is_shortened_and_says_so() {
    let result = call("number_all", json!({})).await;
    assert_eq!(result["answer"].as_array().unwrap().len(), 10_000);
    let note = result["notes"][0].as_str().unwrap();
    assert!(note.starts_with("shortened: the list has 20000 items, the first 10000"), "{note}");
}

#[tokio::test]
async fn a_search_finds_operations_by_any_of_its_words() {
    let found = async |text: &str| {
        let found = call("search_operations", json!({ "text": text })).await;
        found["answer"].as_array().unwrap().len()
    };
    assert_eq!((found("greets somebody").await, found("").await), (1, 4));
    assert_eq!((found("please forget all about it").await, found("xyzzy").await), (1, 0));
}

#[tokio::test]
async fn a_search_in_an_unknown_tag_is_refused_with_the_tag_that_was_meant() {
    let refusal = call("search_operations", json!({ "tag": "numbr" })).await.to_string();
    assert!(refusal.contains("unknown tag `numbr`: did you mean `number`?"), "{refusal}");
}

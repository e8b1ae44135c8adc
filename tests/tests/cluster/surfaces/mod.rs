//! Every operation on every surface: the same input has the same answer, and the same mistake has
//! the same problem. The inputs are the examples of the document under `/docs`.
//!
//! The forms of the dashboard are tested in `dashboard/tests/browser/forms.test.mjs`.

mod command_line;
mod commands;
mod first_use;
mod input;
mod same;
mod tools;

use std::{
    fmt::Write as _,
    io::{self, Write as _},
};

use arsenal_client::Client;
use serde_json::{Value, json};

use crate::harness::{self, Cluster, create_counters, until};
use command_line::CommandLine;
use input::Input;
use same::{is_same, mistakes};
use tools::Tools;

/// What a surface answers: the answer of the operation, or its problem document.
pub(crate) type Outcome = Result<Value, Value>;

/// Calls an operation on one surface.
type Call<'a> = &'a dyn Fn(&Input) -> Outcome;

#[test]
fn every_operation_is_the_same_on_every_surface() {
    // An example names nodes b and c.
    let cluster = Cluster::start_all_with(3, &["--allow-faults"]);
    let node = cluster.node("a");
    drop(create_counters(node, 2, &["a", "b"]));
    drop(node.post("/api/v1/traces", &json!({ "type": "Counter" })).ok(201));
    // The example of a group names this child, and a dry run refuses a child that does not exist.
    let child = json!({ "name": "example", "blueprint": "counter" });
    drop(node.post("/api/v1/supervisor/children", &child).ok(201));
    let document = until("the examples are there", || {
        let document = node.request("GET", "/docs/openapi.json").with_token().send().ok(200);
        let process = "/paths/~1api~1v1~1processes~1{pid}/get/parameters/0/example";
        let has_process = document.pointer(process).is_some_and(|id| id != "example");
        if has_process { Ok(document) } else { Err(String::from("no process")) }
    });
    let inputs = input::all(&document);
    assert!(inputs.len() > 100, "{}", inputs.len());
    let client = Client::new(node.address()).unwrap().with_token(node.token()).unwrap();
    let runtime =
        tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build();
    let runtime = runtime.unwrap();
    let tools = runtime.block_on(Tools::connect(node, &inputs));
    let commands = CommandLine::new(node, cluster.folder());

    let (mut table, mut failed) = (String::new(), Vec::new());
    for input in &inputs {
        let plain = |input: &Input| plain(node, input);
        let surfaces: [(&str, Call<'_>); 3] = [
            ("Rust client", &|input| runtime.block_on(sent(&client, input))),
            ("command line", &|input| commands.run(input)),
            ("tool", &|input| runtime.block_on(tools.run(input))),
        ];
        write!(table, "\n{:32}", input.name).unwrap();
        for (surface, run) in surfaces {
            let compared = compared(input, &plain, run);
            write!(table, " {surface}: {}", if compared.is_ok() { "same" } else { "DIFFERS" })
                .unwrap();
            failed.extend(compared.err().map(|why| format!("{} ({surface}): {why}", input.name)));
        }
    }
    drop(writeln!(io::stderr(), "{table}"));
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}

/// Compares a surface with plain HTTP, for an input that is right and one that is wrong.
fn compared(
    input: &Input,
    plain: &impl Fn(&Input) -> Outcome,
    surface: Call<'_>,
) -> Result<(), String> {
    // The cluster lives on between two requests, so that numbers and lists may differ for a moment.
    let mut last = String::new();
    let is_same = (0..5).any(|_| {
        let (expected, found) = (plain(input), surface(input));
        last = format!("{expected:?}\n  instead of {found:?}");
        is_same(&expected, &found)
    });
    if !is_same {
        return Err(last);
    }
    if let Err(problem) = plain(input)
        && ["malformed", "invalid_input"].iter().any(|code| problem["code"] == *code)
    {
        return Err(format!("the example of the document is refused: {problem}"));
    }
    let Some(wrong) = input.mistaken() else { return Ok(()) };
    let (expected, found) = (plain(&wrong), surface(&wrong));
    let (Err(expected), Err(found)) = (&expected, &found) else {
        return Err(format!("{wrong:?} is accepted: {expected:?}, {found:?}"));
    };
    if mistakes(expected) == mistakes(found) {
        Ok(())
    } else {
        Err(format!("{expected}\n  instead of {found}"))
    }
}

/// Sends a request as any HTTP client does.
fn plain(node: &harness::Client, input: &Input) -> Outcome {
    let request = node.request(&input.method, &input.request().path_and_query()).with_token();
    let request =
        if input.is_change() { request.header("arsenal-dry-run", "true") } else { request };
    let request = match input.body() {
        Some(body) => request.json(&body),
        None => request,
    };
    if input.is_stream && input.is_valid {
        drop(request.events());
        return Ok(Value::Null);
    }
    let answer = request.send();
    let value = serde_json::from_slice(&answer.body).unwrap_or_else(|_| answer.text().into());
    if answer.status < 300 { Ok(value) } else { Err(value) }
}

/// Sends a request with the Rust client.
async fn sent(client: &Client, input: &Input) -> Outcome {
    let request = input.request();
    let answer = if input.is_stream {
        client.events(&request).await.map(|_events| Value::Null)
    } else {
        client.bytes(&request).await.map(|answer| {
            serde_json::from_slice(&answer.value)
                .unwrap_or_else(|_| String::from_utf8_lossy(&answer.value).into_owned().into())
        })
    };
    answer.map_err(|error| {
        let problem = error.problem().unwrap_or_else(|| panic!("{}: {error}", input.name));
        serde_json::to_value(problem).unwrap()
    })
}

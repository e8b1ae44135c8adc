//! Resources: data that people attach to a conversation.

use arsenal_core::lean::CollectInserting as _;
use rmcp::model::{ErrorData, ReadResourceResult, Resource, ResourceContents, ResourceTemplate};
use serde_json::{Map, Value, json};

use crate::{
    calls::{Answer, Call, Caller},
    catalogue::Catalogue,
    echo::echoed,
    problem::WholeProblem,
    tools::{description, operation_of, shortened, text_of},
};

const TOPOLOGY: &str = "arsenal://topology";
const FINDINGS: &str = "arsenal://findings";
const OPERATIONS: &str = "arsenal://operations";

/// Returns all resources.
pub(crate) fn list(catalogue: &Catalogue) -> Vec<Resource> {
    let resource = |uri, name, description| {
        Resource::new(uri, name).with_description(description).with_mime_type("application/json")
    };
    let mut all = vec![
        resource(
            TOPOLOGY,
            "topology",
            "The nodes of the cluster and the connections between them.",
        ),
        resource(FINDINGS, "findings", "The problems of the cluster, the worst first."),
        resource(OPERATIONS, "operations", "All operations, each with its summary."),
    ];
    all.retain(|resource| catalogue.has_cluster || resource.uri == OPERATIONS);
    all
}

/// Returns the templates of resources.
pub(crate) fn templates() -> Vec<ResourceTemplate> {
    let template = ResourceTemplate::new(format!("{OPERATIONS}/{{name}}"), "operation");
    let template = template.with_description("An operation with the schemas of its arguments.");
    vec![template.with_mime_type("application/json")]
}

/// Reads a resource. Remarks, for instance that a part is missing, are returned as a separate text.
pub(crate) async fn read(
    catalogue: &Catalogue,
    caller: &Caller,
    uri: &str,
) -> Result<ReadResourceResult, ErrorData> {
    let run = async |operation| {
        let spec = operation_of(catalogue, operation)?;
        caller.run(Call::new(spec, Map::new())).await
    };
    let answer = match uri {
        TOPOLOGY if catalogue.has_cluster => run("cluster.topology").await,
        FINDINGS if catalogue.has_cluster => run("cluster.findings").await,
        OPERATIONS => Ok(summaries(catalogue).into()),
        _ => match uri.strip_prefix(OPERATIONS).and_then(|rest| rest.strip_prefix('/')) {
            Some(name) => {
                operation_of(catalogue, name).map(|spec| description(catalogue, spec).into())
            }
            None => {
                return Err(ErrorData::resource_not_found(
                    format!("no resource `{}`", echoed(uri)),
                    None,
                ));
            }
        },
    };
    let answer = answer.and_then(shortened).map_err(|problem| failed(&problem))?;
    let Answer { value, notes, .. } = answer;
    let json = ResourceContents::text(value.to_string(), uri).with_mime_type("application/json");
    let mut contents = vec![json];
    if !notes.is_empty() {
        let notes = ResourceContents::text(notes.join("\n"), uri);
        contents.push(notes.with_mime_type("text/plain"));
    }
    Ok(ReadResourceResult::new(contents))
}

fn summaries(catalogue: &Catalogue) -> Value {
    let rows = catalogue.operations().iter().map(|spec| (spec.name.clone(), json!(spec.summary)));
    Value::Object(rows.collect_inserting())
}

pub(crate) fn failed(problem: &WholeProblem) -> ErrorData {
    ErrorData::internal_error(text_of(problem), Some(problem.to_json()))
}

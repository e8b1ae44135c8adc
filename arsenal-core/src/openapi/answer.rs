//! The response of an operation that succeeds.

use schemars::{JsonSchema as _, SchemaGenerator};
use serde_json::{Map, Value, json};

use super::{frame, schemas::Schemas};
use crate::{
    answer::{
        DRY_RUN_MEDIA_TYPE, DryRun, EVENTS_MEDIA_TYPE, FanOut, Gather, JSON_MEDIA_TYPE, NodeEvent,
        Run, SchemaFn,
    },
    spec::{OperationSpec, Target},
};

/// The status of a response without a body.
const NO_CONTENT: u16 = 204;

const EVENTS_OF_ONE: &str = "Server-sent events, as they happen. The `data` of each event is one \
    JSON value of this schema. If there are no events, comments are sent as heartbeats. The last \
    event is `end`, or `problem` with a problem document as `data`: the client then closes the \
    connection. A client reconnects only if neither arrived.";

const EVENTS_OF_ALL: &str = "Server-sent events of all nodes, as they happen. A node that joins \
    later is not included. The `data` of each event is one JSON value of this schema. An event \
    `failure` names a node that sends no more events; the other nodes continue. If there are no \
    events, comments are sent as heartbeats. The last event is `end`, or `problem` with a problem \
    document as `data`: the client then closes the connection. A client reconnects only if neither \
    arrived.";

const RUN: &str = "The run, which is still in progress. `GET /api/v1/operations/runs/{id}` \
                   returns its progress, and finally its `result` or its `error`.";

/// Returns the response object.
pub(super) fn response(spec: &'static OperationSpec, schemas: &mut Schemas) -> Value {
    let mut headers = usual_headers(spec);
    if spec.is_long() {
        let about = "The address of the run, relative to that of the request.";
        let location = json!({ "description": about, "schema": { "type": "string" } });
        headers.insert(String::from("Location"), location);
    }
    let mut response = json!({ "description": description(spec), "headers": headers });
    if spec.status != NO_CONTENT
        && let Value::Object(members) = &mut response
    {
        let media_type = if spec.is_stream() { EVENTS_MEDIA_TYPE } else { JSON_MEDIA_TYPE };
        let content = json!({ media_type: { "schema": schema(spec, schemas) } });
        members.insert(String::from("content"), content);
    }
    response
}

/// Returns the headers of each success. The public is told only of those that the operation has asked for.
pub(super) fn usual_headers(spec: &OperationSpec) -> Map<String, Value> {
    let of_arsenal = frame::ANSWER_HEADERS.into_iter().chain(frame::OUTCOME_HEADERS);
    frame::header_refs(
        of_arsenal.filter(|_| !spec.is_open()).chain(frame::outcome_headers_of(spec)),
    )
}

/// Returns the response of any operation to a dry run. It is documented once: a second type of
/// success at each operation would appear in the generated types of every caller.
pub(super) fn dry_run(schemas: &mut Schemas) -> Value {
    let names = frame::ANSWER_HEADERS.into_iter().chain(frame::OUTCOME_HEADERS);
    let schema = schemas.of(SchemaGenerator::subschema_for::<DryRun>);
    json!({
        "description": "With `Arsenal-Dry-Run: true`: the nodes on which the operation would run.",
        "headers": frame::header_refs(names),
        "content": { DRY_RUN_MEDIA_TYPE: { "schema": schema } },
    })
}

/// Returns the schema of the whole answer: the plain output for one node, [`FanOut`] for many. For
/// a stream, returns the schema of the data of one event: the plain output for one node,
/// [`NodeEvent`] for many.
pub(super) fn schema(spec: &'static OperationSpec, schemas: &mut Schemas) -> Value {
    match (spec.target, spec.gather) {
        _ if spec.is_long() => {
            let result = output(spec.output, schemas);
            framed(Run::json_schema, "result", result, schemas)
        }
        (Target::AllNodes { .. }, _) if spec.is_stream() => {
            let data = output(spec.output, schemas);
            framed(NodeEvent::<bool>::json_schema, "data", data, schemas)
        }
        (Target::AllNodes { .. }, Gather::PerNode) => {
            let one = output(spec.output, schemas);
            framed(
                FAN_OUT,
                "data",
                json!({ "type": "object", "additionalProperties": one }),
                schemas,
            )
        }
        (Target::AllNodes { .. }, Gather::Pages) => {
            let page = output(spec.output, schemas);
            framed(FAN_OUT, "data", page, schemas)
        }
        (Target::AllNodes { .. }, Gather::With(gather)) => {
            let gathered = output(gather.output, schemas);
            framed(FAN_OUT, "data", gathered, schemas)
        }
        (Target::Here | Target::Node { .. } | Target::Owner { .. } | Target::Any, _) => {
            output(spec.output, schemas)
        }
    }
}

/// Returns the schema of an operation's output. Client generators fail on a type that is only
/// `null`, such as that of `()`, and on the schema `true`.
pub(super) fn output(schema: SchemaFn, schemas: &mut Schemas) -> Value {
    let schema = schemas.of(schema);
    if schema == json!({ "type": "null" }) {
        return json!({ "description": "No value: `null`." });
    }
    if schema == true {
        return json!({ "description": "Any JSON value." });
    }
    schema
}

const FAN_OUT: SchemaFn = FanOut::<bool>::json_schema;

/// Returns the schema of a frame, with the schema of one member inserted.
fn framed(frame: SchemaFn, member: &str, data: Value, schemas: &mut Schemas) -> Value {
    let mut frame = schemas.of(frame);
    if let Some(place) = frame.pointer_mut(&format!("/properties/{member}"))
        && let Value::Object(mut data) = data
    {
        if !data.contains_key("description")
            && let Some(text) = place.get("description")
        {
            data.insert(String::from("description"), text.clone());
        }
        *place = Value::Object(data);
    }
    frame
}

fn description(spec: &OperationSpec) -> &'static str {
    match spec.target {
        Target::AllNodes { .. } if spec.is_stream() => EVENTS_OF_ALL,
        _ if spec.is_stream() => EVENTS_OF_ONE,
        Target::AllNodes { .. } => "The answers; `failures` lists the nodes that did not answer.",
        _ if spec.is_long() => RUN,
        _ if spec.status == NO_CONTENT => "The operation succeeded.",
        Target::Here | Target::Node { .. } | Target::Owner { .. } | Target::Any => {
            "The answer of the operation."
        }
    }
}

//! Components that operations share: headers of requests and responses, problems, and the response to
//! a dry run.

use serde_json::{Map, Value, json};

use super::{answer, frame, problems, schemas::Schemas};
use crate::{
    headers::shown::{
        API_VERSION, DEADLINE_MS, DEPRECATION, DRY_RUN, IDEMPOTENCY_KEY, IDEMPOTENCY_REPLAYED,
        LAST_EVENT_ID, MODE, NODE, PARTIAL, REQUEST_ID, RETRY_AFTER, STALE, SUNSET,
    },
    lean::inserted,
    limits::{IDEMPOTENCY_KEY_LENGTH_MAX, MERGED_EVENT_ID_BYTES_MAX},
    versions,
};

/// The pattern by which a request names a cluster. A node without a simulated cluster accepts only
/// the first form.
const MODE_PATTERN: &str = "^(cluster|simulated(; ?node=[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?)$";

/// Returns the headers that operations refer to, and the responses that many of them have.
pub(super) fn components(schemas: &mut Schemas) -> Map<String, Value> {
    let mut responses = problems::shared();
    responses.insert(frame::DRY_RUN_RESPONSE.to_owned(), answer::dry_run(schemas));
    inserted::<_, Map<_, _>>([
        (String::from("headers"), headers()),
        (String::from("parameters"), parameters()),
        (String::from("responses"), responses.into()),
    ])
}

/// Returns the headers of responses.
fn headers() -> Value {
    let boolean = json!({ "type": "boolean" });
    let request_id =
        json!({ "type": "string", "minLength": 1, "maxLength": 128, "pattern": "^[!-~]+$" });
    json!({
        NODE: header("The node that answered.", json!({ "type": "string" })),
        MODE: header(
            "`cluster` if real nodes answered, `simulated` if simulated nodes did.",
            json!({ "type": "string", "enum": ["cluster", "simulated"] }),
        ),
        REQUEST_ID: header("The id of the request, as in the logs.", request_id),
        PARTIAL: header("True if at least one node did not answer.", boolean.clone()),
        STALE: header(
            "True if the node is cut off from the majority: the answer may be out of date.",
            boolean,
        ),
        DEPRECATION: header(
            "The date of deprecation of the operation (RFC 9745); `@0` if no date is known.",
            json!({ "type": "string", "pattern": "^@[0-9]+$" }),
        ),
        SUNSET: header("The removal date of the operation (RFC 8594).", json!({ "type": "string" })),
        IDEMPOTENCY_REPLAYED: header(
            "Set if this is the answer to an earlier request with the same key.",
            json!({ "type": "boolean", "enum": [true] }),
        ),
        RETRY_AFTER: header(
            "Number of seconds to wait before a retry.",
            json!({ "type": "integer", "minimum": 1 }),
        ),
    })
}

/// Returns the headers of requests.
fn parameters() -> Value {
    json!({
        DEADLINE_MS: control(
            DEADLINE_MS,
            "The client's timeout in milliseconds; at most the timeout of the operation.",
            json!({ "type": "integer", "minimum": 1 }),
        ),
        MODE: control(
            MODE,
            "The cluster for the request, if there is a simulated one beside the real one: \
             `cluster`, `simulated`, or `simulated; node=NAME` through a node of the client's choice. \
             A cluster that does not exist is refused. If absent, the cluster that `POST /api/v1/cluster/mode` selected.",
            json!({ "type": "string", "pattern": MODE_PATTERN }),
        ),
        DRY_RUN: control(
            DRY_RUN,
            "If true, only checks the request and says where it would run.",
            json!({ "type": "boolean" }),
        ),
        IDEMPOTENCY_KEY: control(
            IDEMPOTENCY_KEY,
            "A key that the client chooses. If a request is repeated with the same key, it gets the \
             answer of the first one and does not run again, on a server that remembers the key.",
            json!({
                "type": "string",
                "minLength": 1,
                "maxLength": IDEMPOTENCY_KEY_LENGTH_MAX,
                "pattern": "^[!-~]+$",
            }),
        ),
        REQUEST_ID: control(
            REQUEST_ID,
            "An id for the request. The server generates one unless this is 1 to 128 visible ASCII \
            characters.",
            json!({ "type": "string" }),
        ),
        LAST_EVENT_ID: control(
            LAST_EVENT_ID,
            "The id of the last event that the client received. The stream resumes after it.",
            json!({ "type": "string", "maxLength": MERGED_EVENT_ID_BYTES_MAX }),
        ),
        API_VERSION: control(
            API_VERSION,
            "The requested version of the API; the newest if absent.",
            json!({ "type": "string", "pattern": versions::PATTERN }),
        ),
    })
}

#[expect(clippy::needless_pass_by_value, reason = "callers build the schema in place")]
fn header(description: &str, schema: Value) -> Value {
    json!({ "description": description, "schema": schema })
}

#[expect(clippy::needless_pass_by_value, reason = "callers build the schema in place")]
fn control(name: &str, description: &str, schema: Value) -> Value {
    json!({
        "name": name,
        "in": "header",
        "required": false,
        "description": description,
        "schema": schema,
    })
}

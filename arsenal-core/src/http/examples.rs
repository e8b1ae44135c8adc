//! The document for Swagger UI, with examples that work when they are sent.

use std::{sync::Arc, time::Duration};

use axum::{
    extract::Request,
    response::Response,
    routing::{self, MethodRouter},
};
use futures_util::future::join_all;
use http::{HeaderValue, StatusCode, header::CACHE_CONTROL};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::{
    outsiders::is_outside,
    refused::MethodNotAllowed,
    respond::{Responder, Surface},
};
use crate::{
    answer::JSON_MEDIA_TYPE,
    arguments::Arguments,
    context::{Invocation, NodeContext},
    dispatch::dispatch,
    lean::CollectInserting as _,
    openapi::{Live, fill, sources, unfinished},
    principal::Principal,
};

/// The pages wait for the examples no longer than this.
const WAIT_MAX: Duration = Duration::from_secs(2);

/// The fields that identify a row, as in forms.
const IDS: [&str; 3] = ["id", "pid", "name"];

/// Returns the route of the document.
pub(super) fn route(surface: &Arc<Surface>) -> MethodRouter {
    let refused = MethodNotAllowed::of_page(Arc::clone(surface));
    let surface = Arc::clone(surface);
    let handler = move |request: Request| answer(Arc::clone(&surface), request);
    routing::get(handler).fallback_service(refused)
}

async fn answer(surface: Arc<Surface>, request: Request) -> Response {
    let responder = Responder::new(Arc::clone(&surface), request.headers());
    let caller = request.extensions().get::<Principal>().cloned();
    let mut document = if is_outside(surface.node(), caller.as_ref()) {
        unfinished(&surface.registry().for_outsiders())
    } else {
        unfinished(surface.registry())
    };
    let live =
        live(&surface, &responder, caller.unwrap_or_else(Principal::nobody), &document).await;
    fill(&mut document, &live);
    // The address of the server is relative to the document, which is in a folder here.
    if let Some(servers) = document.get_mut("servers") {
        *servers = json!([{ "url": ".." }]);
    }
    let media_type = HeaderValue::from_static(JSON_MEDIA_TYPE);
    let text = document.to_string();
    let mut response = responder.response(StatusCode::OK.as_u16(), media_type, text.into());
    response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

/// Asks the operations that list values, on behalf of the caller, for one value each.
async fn live(
    surface: &Surface,
    responder: &Responder,
    caller: Principal,
    document: &Value,
) -> Live {
    let deadline = Instant::now() + WAIT_MAX;
    let found = sources(document).into_iter().map(|name| {
        let caller = caller.clone();
        async move {
            let spec = surface.registry().get(&name)?;
            let invocation = Invocation::new(caller, responder.request_id().clone(), deadline);
            let context = NodeContext::new(Arc::clone(surface.node()), invocation);
            let answered = dispatch(spec, context, Arguments::Json(b"{}")).await.ok()?;
            let answer = serde_json::from_slice(&answered.reply.into_json().ok()?).ok()?;
            Some((name, first(&answer)?))
        }
    });
    join_all(found).await.into_iter().flatten().collect_inserting()
}

/// Returns the value that identifies the first row of a list, whatever its envelope.
fn first(answer: &Value) -> Option<Value> {
    let data = answer.get("data").unwrap_or(answer);
    let lists = [data.get("items"), data.get("nodes"), Some(data)];
    let row = lists.into_iter().flatten().find_map(Value::as_array)?.first()?;
    if row.is_string() {
        return Some(row.clone());
    }
    IDS.iter().find_map(|name| row.get(*name).filter(|id| id.is_string())).cloned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_row_is_found_in_every_envelope() {
        for (answer, expected) in [
            (json!({ "nodes": [{ "name": "a" }] }), Some(json!("a"))),
            (
                json!({ "data": { "items": [{ "name": "n", "pid": "a.1.2" }] }, "nodes": {} }),
                Some(json!("a.1.2")),
            ),
            (json!(["x"]), Some(json!("x"))),
            (json!({ "items": [] }), None),
        ] {
            assert_eq!(first(&answer), expected, "{answer}");
        }
    }
}

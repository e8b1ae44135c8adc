//! The steps that only some operations need before the usual ones: they identify a caller of the program's own, read a form or
//! files, and pick cookies. Operations with plain JSON for operators never come here.

use std::sync::Arc;

use axum::{body::Body, extract::Request, response::Response};
use bytes::Bytes;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode, request::Parts};
use tokio::time::Instant;

use super::{
    conditional::Conditions,
    form::{BodyReader, ConvertedBody},
    identify,
    json::JsonArguments,
    respond::Responder,
    service::{ServedOperation, in_steps, read},
};
use crate::{
    answer::HttpReply,
    context::{Invocation, NodeContext},
    cookies,
    decode::UnknownNames,
    error::OperationError,
    principal::Principal,
    request::Uploads,
    spec::{OperationSpec, Parameter, supplement::BodyFormats},
};

/// The results of these steps.
pub(super) struct Prepared {
    /// The body as the decoder reads it, or the reason why it cannot be read.
    pub(super) body: Result<Bytes, OperationError>,
    /// The files of the body.
    pub(super) uploads: Uploads,
    conditions: Conditions,
}

impl Prepared {
    /// Fits an answer to its request.
    pub(super) fn finish(&self, spec: &OperationSpec, reply: &mut HttpReply) {
        if reply.status.unwrap_or(spec.status) == StatusCode::OK {
            self.conditions.apply(reply);
        }
    }
}

/// Returns true if the requests for an operation need any of these steps.
pub(super) fn is_needed(route: &ServedOperation) -> bool {
    let ServedOperation { spec, supplement, surface, .. } = route;
    !surface.registry().callers_of(spec).is_empty()
        || supplement.body_formats != BodyFormats::JSON
        || supplement.answer.is_some()
        || supplement.unknown_names == UnknownNames::Ignored
        || spec.parameters.iter().any(Parameter::is_cookie)
}

/// Answers a request.
pub(super) async fn answer(
    route: Arc<ServedOperation>,
    mut caller: Principal,
    request: Request,
    mut responder: Responder,
) -> Response {
    let (head, body) = request.into_parts();
    let identified = identify_caller(&route, &mut caller, &head, &responder).await;
    let request = Request::from_parts(head, body);
    let mut context = match identified.and_then(|()| route.admit(&caller, &request)) {
        Ok(controls) => route.context(caller, controls, &responder, request.headers()),
        Err(error) => {
            let Ok(response) = route.refuse(caller, request, &mut responder, error).await;
            return response;
        }
    };
    let (mut head, body) = request.into_parts();
    let converted = match head.extensions.get::<JsonArguments>() {
        Some(_) => Ok(ConvertedBody::default()),
        None => read_body(&route, &mut context, &head.headers, body).await,
    };
    let (body, uploads) = match converted {
        Ok(ConvertedBody { json, uploads }) => (Ok(json), uploads),
        Err(error) => (Err(error), Uploads::default()),
    };
    let conditions = Conditions::of(&head.method, &head.headers);
    let prepared = Prepared { body, uploads, conditions };
    pick_cookies(route.spec, &mut head.headers);
    let request = Request::from_parts(head, Body::empty());
    in_steps(route, context, request, responder, Some(Box::new(prepared))).await
}

/// Replaces the caller that the server has found, if the program identifies it.
async fn identify_caller(
    route: &ServedOperation,
    caller: &mut Principal,
    head: &Parts,
    responder: &Responder,
) -> Result<(), OperationError> {
    if route.surface.registry().callers_of(route.spec).is_empty() {
        return Ok(());
    }
    let deadline = Instant::now() + route.spec.timeout;
    let invocation = Invocation::new(caller.clone(), responder.request_id().clone(), deadline);
    let context = NodeContext::new(Arc::clone(route.surface.node()), invocation);
    *caller = identify::caller_of(route.spec, &context, head).await?;
    Ok(())
}

async fn read_body(
    route: &ServedOperation,
    context: &mut NodeContext,
    headers: &HeaderMap,
    body: Body,
) -> Result<ConvertedBody, OperationError> {
    if route.supplement.body_formats != BodyFormats::JSON {
        let reader = route.body_reader.get_or_init(|| BodyReader::new(route.spec));
        return Box::pin(reader.read(context, headers, body)).await;
    }
    if !route.spec.has_body() && route.supplement.unknown_names == UnknownNames::Ignored {
        super::body::discard(headers, body).await;
        return Ok(ConvertedBody::default());
    }
    let json = read(route.spec, headers, body, context.invocation.deadline).await?;
    Ok(ConvertedBody { json, ..ConvertedBody::default() })
}

/// Puts each cookie that is a parameter into a header of its name, still encoded. From here on it is a header parameter, so
/// that only these cookies reach the audit and other nodes.
fn pick_cookies(spec: &OperationSpec, headers: &mut HeaderMap) {
    let parameters = spec.parameters.iter().filter(|parameter| parameter.is_cookie());
    let picked = parameters.filter_map(|parameter| {
        let name = HeaderName::try_from(parameter.name).ok()?;
        let value = cookies::find_encoded(headers, parameter.name);
        Some((name, value.and_then(|value| HeaderValue::from_bytes(value).ok())))
    });
    for (name, value) in picked.collect::<Vec<_>>() {
        // A real header with the name must not pass for the cookie.
        headers.remove(&name);
        headers.extend(value.map(|value| (name, value)));
    }
}

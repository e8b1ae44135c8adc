//! Runs operations that a node starts by itself, such as the call of a remedy.
//!
//! No client sends these requests, but they take the same path: they are authorised and checked by
//! `dispatch`, and recorded in the audit.

use bytes::Bytes;
use http::{HeaderMap, Uri};
use tokio::time::Instant;

pub use crate::audited::may_have_run;
use crate::{
    arguments::{HttpArguments, OwnedArguments},
    audited::Audited,
    context::NodeContext,
    dispatch::{Answered, dispatch, dispatch_to},
    error::{Code, OperationError},
    name::NodeName,
    spec::{OperationSpec, Target},
    telemetry::audit::Given,
};

/// Returns the arguments that an HTTP request to an operation would have. `address` is its path and query.
pub fn request(spec: &OperationSpec, address: &str, body: Bytes) -> OwnedArguments {
    let (path, query) = address.split_once('?').unwrap_or((address, ""));
    let request = HttpArguments {
        template: spec.path.to_owned(),
        path: path.to_owned(),
        query: query.to_owned(),
    };
    OwnedArguments::Http { request, headers: HeaderMap::new(), body }
}

/// Runs an operation and records it in the audit. Fails with `overloaded` if the operation cannot begin
/// before `start_deadline`.
///
/// If an operation of the program does not choose its nodes itself, it runs on `preferred_node`.
pub async fn run(
    spec: &'static OperationSpec,
    context: NodeContext,
    preferred_node: Option<&NodeName>,
    arguments: &OwnedArguments,
    start_deadline: Instant,
) -> Result<Answered, OperationError> {
    let Some(queue) = context.node.audit().cloned() else {
        return dispatch_in_time(spec, context, preferred_node, arguments, start_deadline).await;
    };
    let mut audited = Audited { queue: &queue, record: None };
    audited.begin(spec, &context, &recorded_uri(spec, arguments), recorded_body(spec, arguments));
    // The change is announced even if the audit is not strict. If the node ends during the change, there
    // is no client that could tell of it.
    let outcome = match audited.announce().await {
        Err(unwritten) if queue.is_strict() => Err(unwritten),
        Ok(()) | Err(_) => {
            dispatch_in_time(spec, context, preferred_node, arguments, start_deadline).await
        }
    };
    if let Some(ticket) = audited.end(&outcome) {
        queue.written(ticket).await;
    }
    outcome
}

/// Dispatches an operation as [`run`] describes it, without the audit.
async fn dispatch_in_time(
    spec: &'static OperationSpec,
    context: NodeContext,
    preferred_node: Option<&NodeName>,
    arguments: &OwnedArguments,
    start_deadline: Instant,
) -> Result<Answered, OperationError> {
    if Instant::now() >= start_deadline {
        return Err(OperationError::new(
            Code::Overloaded,
            "the operation did not run, because the node could not start it in time",
        ));
    }
    let is_movable = !spec.is_built_in() && matches!(spec.target, Target::Here | Target::Any);
    let other_node = preferred_node.filter(|node| is_movable && *node != context.node());
    let Some(other_node) = other_node else {
        return dispatch(spec, context, arguments.borrowed()).await;
    };
    let membership = context.membership();
    let Some(member) = membership.member(other_node.as_str()) else {
        return Err(OperationError::not_found(format!("no node `{other_node}` in this cluster")));
    };
    dispatch_to(spec, context, member, arguments.borrowed()).await
}

/// Returns the path and the query that the audit records for these arguments.
fn recorded_uri(spec: &'static OperationSpec, arguments: &OwnedArguments) -> Uri {
    let address = match arguments {
        OwnedArguments::Json(_) => arguments.borrowed().path(spec).into_owned(),
        OwnedArguments::Http { request, .. } => format!("{}?{}", request.path, request.query),
    };
    Uri::try_from(address).unwrap_or_default()
}

/// Returns the body that the audit records for these arguments.
fn recorded_body(spec: &'static OperationSpec, arguments: &OwnedArguments) -> Given {
    match arguments {
        OwnedArguments::Json(object) => Given::Json(object.clone()),
        OwnedArguments::Http { body, .. } => {
            Given::Http { template: spec.path, headers: None, body: body.clone() }
        }
    }
}

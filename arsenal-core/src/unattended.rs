//! Changes that a node makes without a client. They pass the checks of a request, and are in the audit.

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

/// Returns the arguments of a request to this path and query.
pub fn request(spec: &OperationSpec, address: &str, body: Bytes) -> OwnedArguments {
    let (path, query) = address.split_once('?').unwrap_or((address, ""));
    let request = HttpArguments {
        template: spec.path.to_owned(),
        path: path.to_owned(),
        query: query.to_owned(),
    };
    OwnedArguments::Http { request, headers: HeaderMap::new(), body }
}

/// Runs an operation, unless it is `too_late` to begin. One of the program that names no node runs on `node`.
pub async fn run(
    spec: &'static OperationSpec,
    context: NodeContext,
    node: Option<&NodeName>,
    arguments: &OwnedArguments,
    too_late: Instant,
) -> Result<Answered, OperationError> {
    let queue = context.node.audit().cloned();
    let mut audited = queue.as_deref().map(|queue| Audited { queue, record: None });
    let mut allowed = Ok(());
    if let Some(audited) = &mut audited {
        let (address, given) = recorded(spec, arguments);
        audited.begin(spec, &context, &Uri::try_from(address).unwrap_or_default(), given);
        // Always announced: no client is there to tell of a change during which the node ends.
        allowed = audited
            .announce()
            .await
            .or_else(|error| if audited.queue.is_strict() { Err(error) } else { Ok(()) });
    }
    let is_movable = !spec.is_built_in() && matches!(spec.target, Target::Here | Target::Any);
    let view = context.membership();
    let outcome = match (allowed, node.filter(|node| is_movable && *node != context.node())) {
        (Err(error), _) => Err(error),
        _ if Instant::now() >= too_late => {
            Err(OperationError::new(Code::Overloaded, "the node was too slow to begin"))
        }
        (Ok(()), None) => dispatch(spec, context, arguments.borrowed()).await,
        (Ok(()), Some(node)) => match view.member(node.as_str()) {
            Some(member) => dispatch_to(spec, context, member, arguments.borrowed()).await,
            None => Err(OperationError::not_found(format!("no node `{node}` in this cluster"))),
        },
    };
    if let Some(audited) = &mut audited
        && let Some(ticket) = audited.end(&outcome)
    {
        audited.queue.written(ticket).await;
    }
    outcome
}

fn recorded(spec: &'static OperationSpec, arguments: &OwnedArguments) -> (String, Given) {
    match arguments {
        OwnedArguments::Json(object) => {
            (arguments.borrowed().path(spec).into_owned(), Given::Json(object.clone()))
        }
        OwnedArguments::Http { request, body, .. } => (
            format!("{}?{}", request.path, request.query),
            Given::Http { template: spec.path, headers: None, body: body.clone() },
        ),
    }
}

//! What the handlers of a program's own axum routes can ask for and return: the context, the caller, the signal to end, and
//! the errors of operations.

use std::sync::Arc;

use axum::{
    extract::{FromRequestParts, OptionalFromRequestParts},
    response::{IntoResponse, Response},
};
use http::{HeaderMap, StatusCode, request::Parts};

use super::{identify::caller_of_route, problem, respond::set_challenges};
use crate::{
    authorize::access_ended,
    caller::{CallerKind, Identity, Scheme},
    context::NodeContext,
    error::OperationError,
};

/// The context has the states of the program, and the operator who calls.
impl<S: Sync> FromRequestParts<S> for NodeContext {
    type Rejection = OperationError;

    async fn from_request_parts(head: &mut Parts, _: &S) -> Result<Self, OperationError> {
        context_of(head).cloned()
    }
}

/// An extractor for the program's own routes that identifies their caller, as `#[caller]` does for an operation.
///
/// A request without credentials gets the status 401, unless the handler takes an `Option<Caller<T>>`.
#[derive(Clone, Debug)]
pub struct Caller<T>(pub T);

impl<T: Identity> Caller<T> {
    async fn identify(head: &Parts, is_optional: bool) -> Result<Option<Self>, OperationError> {
        let kind = CallerKind::of::<T>();
        let identity = caller_of_route(kind, context_of(head)?, head, is_optional).await?;
        Ok(identity.and_then(|identity| identity.value()).map(Self))
    }
}

impl<T: Identity, S: Sync> FromRequestParts<S> for Caller<T> {
    type Rejection = Response;

    async fn from_request_parts(head: &mut Parts, _: &S) -> Result<Self, Response> {
        let is_optional = false;
        let found = Self::identify(head, is_optional).await;
        let caller = found.and_then(|found| found.ok_or_else(|| CallerKind::of::<T>().missing()));
        caller.map_err(|error| refusal(error, T::SCHEMES, head))
    }
}

impl<T: Identity, S: Sync> OptionalFromRequestParts<S> for Caller<T> {
    type Rejection = Response;

    async fn from_request_parts(head: &mut Parts, _: &S) -> Result<Option<Self>, Response> {
        let is_optional = true;
        Self::identify(head, is_optional).await.map_err(|error| refusal(error, T::SCHEMES, head))
    }
}

/// Returns the response that refuses a caller. It asks for the credentials of these schemes, and not for a token of Arsenal.
fn refusal(error: OperationError, schemes: &[Scheme], head: &Parts) -> Response {
    let mut response = error.into_response();
    if response.status() == StatusCode::UNAUTHORIZED
        && let Ok(context) = context_of(head)
    {
        set_challenges(context.registry(), schemes.iter().collect(), response.headers_mut());
    }
    response
}

/// An extractor for the program's own routes that tells a WebSocket when to say goodbye.
#[derive(Clone, Debug)]
pub struct Closing(NodeContext);

impl Closing {
    /// Returns the signal for the request of this context.
    #[doc(hidden)]
    pub const fn of(context: NodeContext) -> Self {
        Self(context)
    }

    /// Resolves when the program begins to stop, or when the token or the sign-in of the operator who calls has ended. The
    /// server cuts the connection shortly afterwards.
    pub async fn requested(&self) {
        let Self(context) = self;
        tokio::select! {
            _stops = context.parts().streams_closed() => {}
            _has_ended = access_ended(context.principal().clone()) => {}
        }
    }
}

impl<S: Sync> FromRequestParts<S> for Closing {
    type Rejection = OperationError;

    async fn from_request_parts(head: &mut Parts, _: &S) -> Result<Self, OperationError> {
        context_of(head).cloned().map(Self)
    }
}

/// A response extension with the error that a handler has returned. The server knows the request and the program, so it logs
/// the error and gives it the shape of the program's errors.
#[derive(Clone, Debug)]
pub struct RouteFailure(pub Arc<OperationError>);

/// The response is a problem document, or has the shape that `Program::errors` gives it.
impl IntoResponse for OperationError {
    fn into_response(self) -> Response {
        let mut response = problem(&self, &HeaderMap::new());
        response.extensions_mut().insert(RouteFailure(Arc::new(self)));
        response
    }
}

fn context_of(head: &Parts) -> Result<&NodeContext, OperationError> {
    head.extensions.get().ok_or_else(|| {
        let reason =
            "only the routes of `Program::routes` and `Program::public_routes` have a context";
        OperationError::internal().because(reason)
    })
}

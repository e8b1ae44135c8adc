//! The response to a method that a path does not support.

use std::{
    convert::Infallible,
    sync::Arc,
    task::{Context, Poll},
};

use axum::{extract::Request, response::Response};
use http::{HeaderValue, header::ALLOW};
use tower_service::Service;

use super::{
    drain::Refusal,
    near::Routes,
    outsiders::is_outside,
    respond::{Responder, Surface},
    router::methods_of,
    service::Running,
    shadowed::ShadowedRoutes,
};
use crate::{
    error::{Code, OperationError},
    spec::{Method, OperationSpec},
};

/// Names the methods of the path, their purpose, and a similar path that supports the requested
/// method. If a less specific template has the method, its operation answers instead.
#[derive(Clone)]
pub(super) struct MethodNotAllowed {
    surface: Arc<Surface>,
    allowed: Arc<str>,
    /// The purpose of the documented methods; empty for a page.
    does: Arc<str>,
    routes: Option<Arc<Routes>>,
    shadowed: Option<Arc<ShadowedRoutes>>,
}

impl MethodNotAllowed {
    pub(super) fn new(
        surface: Arc<Surface>,
        operations: &[&'static OperationSpec],
        routes: Arc<Routes>,
        shadowed: Arc<ShadowedRoutes>,
    ) -> Self {
        let methods = methods_of(operations);
        let allowed: Vec<&str> = methods.iter().copied().map(name).collect();
        // If there are several versions of an operation, the last one provides the summary.
        let documented =
            |method| operations.iter().rfind(|spec| spec.method == method && !spec.is_internal);
        let does: Vec<String> =
            methods.into_iter().filter_map(documented).map(|spec| sentence(spec)).collect();
        let allowed = allowed.join(", ").into();
        let does = does.join(" ").into();
        Self { surface, allowed, does, routes: Some(routes), shadowed: Some(shadowed) }
    }

    /// Creates the service for a page.
    pub(super) fn of_page(surface: Arc<Surface>) -> Self {
        Self {
            surface,
            allowed: name(Method::Get).into(),
            does: "".into(),
            routes: None,
            shadowed: None,
        }
    }

    fn bare_error(&self, method: &str) -> OperationError {
        let detail = format!("this path does not support {method}; it supports {}", self.allowed);
        OperationError::new(Code::MethodNotAllowed, detail)
    }

    fn error(&self, method: &str, path: &str) -> OperationError {
        let error = self.bare_error(method);
        let alike = self.routes.as_ref().and_then(|routes| routes.alike(method, path));
        let alike = alike.map(|route| format!("did you mean {}?", route.shown_for(method)));
        match (&*self.does, alike) {
            ("", None) => error,
            ("", Some(alike)) => error.suggest(alike),
            (does, None) => error.suggest(does),
            (does, Some(alike)) => error.suggest(format!("{alike} {does}")),
        }
    }
}

fn sentence(spec: &OperationSpec) -> String {
    format!("{}: {}.", spec.method.as_str(), spec.summary.trim_end_matches('.'))
}

/// Returns the name for the header `Allow`. A route for GET also serves HEAD.
const fn name(method: Method) -> &'static str {
    if let Method::Get = method { "GET, HEAD" } else { method.as_str() }
}

impl Service<Request> for MethodNotAllowed {
    type Response = Response;
    type Error = Infallible;
    type Future = Running;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request) -> Self::Future {
        let shadowed = self.shadowed.as_ref();
        let found = shadowed.and_then(|routes| routes.find(request.method(), request.uri().path()));
        if let Some(mut operation) = found {
            return operation.call(request);
        }
        let responder = Responder::new(Arc::clone(&self.surface), request.headers());
        let method = request.method().as_str();
        let mut response = if is_outside(responder.node(), request.extensions().get()) {
            // The suggestions could name closed operations.
            responder.in_own_shape(&self.bare_error(method))
        } else {
            responder.problem(&self.error(method, request.uri().path()))
        };
        if let Ok(allowed) = HeaderValue::from_str(&self.allowed) {
            response.headers_mut().insert(ALLOW, allowed);
        }
        Running::Refused(Refusal::new(request, response))
    }
}

//! Routes whose captures have text around them, such as `/reports/{name}.csv`.
//!
//! axum captures only whole segments. All templates with the same pattern therefore share one of its routes, behind which
//! this service chooses.

use std::{
    convert::Infallible,
    sync::Arc,
    task::{Context, Poll},
};

use axum::{extract::Request, response::Response, routing::MethodRouter};
use futures_util::{FutureExt as _, future::BoxFuture};
use tower_service::Service;

use super::{not_found::NotFound, shadowed::ShadowedRoutes};
use crate::{lean::SharedSort as _, path_template};

/// The templates that have one pattern.
#[derive(Clone)]
pub(super) struct AffixedRoutes {
    /// The templates with their methods, the most specific first.
    templates: Arc<[(&'static str, MethodRouter)]>,
    /// Has the templates of other patterns, one of which may match if none of these does.
    shadowed: Arc<ShadowedRoutes>,
    not_found: NotFound,
}

impl AffixedRoutes {
    pub(super) fn new(
        mut templates: Vec<(&'static str, MethodRouter)>,
        shadowed: Arc<ShadowedRoutes>,
        not_found: NotFound,
    ) -> Self {
        templates.shared_sort_by_key(|(template, _)| path_template::precedence(template));
        Self { templates: templates.into(), shadowed, not_found }
    }
}

impl Service<Request> for AffixedRoutes {
    type Response = Response;
    type Error = Infallible;
    type Future = BoxFuture<'static, Result<Response, Infallible>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request) -> Self::Future {
        let path = request.uri().path();
        let matching =
            self.templates.iter().find(|(template, _)| path_template::matches(template, path));
        if let Some((_, methods)) = matching {
            return methods.clone().call(request).boxed();
        }
        match self.shadowed.find(request.method(), path) {
            Some(mut operation) => operation.call(request).boxed(),
            None => self.not_found.call(request).boxed(),
        }
    }
}

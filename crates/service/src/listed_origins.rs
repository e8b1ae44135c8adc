//! CORS for the web pages that `--http-origin` names.

use std::{
    sync::Arc,
    task::{Context, Poll},
};

use arsenal_http::middleware::cors_layer;
use axum::{extract::Request, response::Response};
use futures_util::future::Either;
use http::{HeaderValue, Method, header::ORIGIN};
use tower::Layer as _;
use tower_http::cors::{Cors, ResponseFuture};
use tower_service::Service;

/// Routes that the pages of some other origins may call.
#[derive(Clone, Debug)]
pub struct ListedOrigins<S> {
    with_cors: Cors<S>,
    origins: Arc<[HeaderValue]>,
    /// `Cors` answers every OPTIONS request itself. The routes and the layers of a program must get those of other senders.
    passes_on_options: bool,
}

impl<S> ListedOrigins<S> {
    pub(crate) fn new(origins: Vec<HeaderValue>, passes_on_options: bool, routes: S) -> Self {
        let with_cors = cors_layer(origins.clone()).layer(routes);
        Self { with_cors, origins: origins.into(), passes_on_options }
    }

    fn is_passed_on(&self, request: &Request) -> bool {
        let is_listed = |origin| self.origins.contains(origin);
        self.passes_on_options
            && request.method() == Method::OPTIONS
            && !request.headers().get(ORIGIN).is_some_and(is_listed)
    }
}

impl<S: Service<Request, Response = Response>> Service<Request> for ListedOrigins<S> {
    type Response = Response;
    type Error = S::Error;
    type Future = Either<S::Future, ResponseFuture<S::Future>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.with_cors.get_mut().poll_ready(context)
    }

    fn call(&mut self, request: Request) -> Self::Future {
        if self.is_passed_on(&request) {
            Either::Left(self.with_cors.get_mut().call(request))
        } else {
            Either::Right(self.with_cors.call(request))
        }
    }
}

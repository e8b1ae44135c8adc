//! Requests to a router, without a network.

use std::convert::Infallible;

use arsenal_core::telemetry::SpansOnDemand;
use axum::{
    body::Body,
    http::{Method, Request},
    response::Response,
};
use tower::{Service, ServiceExt as _};
use tracing_subscriber::util::SubscriberInitExt as _;

const BODY: &str = r#"{"name":"Blue bicycle","sku":"BIKE-0042","quantity":12,"price_cents":129900,"active":true,"category":"vehicles","tags":["new","two wheels","blue"],"notes":"Arrives in a box; the pedals are mounted by hand."}"#;

/// Returns a log that writes nowhere, with spans at the level `info`.
pub fn log() -> impl tracing::Subscriber + Send + Sync {
    tracing_subscriber::fmt()
        .with_max_level(tracing::Level::INFO)
        .with_writer(std::io::sink)
        .with_ansi(false)
        .finish()
}

/// Starts that log. Arsenal wraps it as its program does.
pub fn start_log(of_arsenal: bool) {
    contract::observe();
    if of_arsenal { SpansOnDemand::new(log()).init() } else { log().init() }
}

/// Sends one request, and reads its answer.
///
/// # Errors
///
/// The server refused the request.
pub async fn ask<S>(app: &S, method: &Method) -> Result<(), Box<dyn std::error::Error>>
where
    S: Service<Request<Body>, Response = Response, Error = Infallible> + Clone,
{
    let request = Request::builder().method(method.clone()).header("host", "127.0.0.1:18250");
    let request = if method == Method::GET {
        request.uri("/bench/items/7?verbose=true&limit=50").body(Body::empty())?
    } else {
        let typed = request.uri("/bench/items").header("content-type", "application/json");
        typed.header("content-length", BODY.len()).body(Body::from(BODY))?
    };
    let response = app.clone().oneshot(request).await?;
    if !response.status().is_success() {
        return Err(format!("the server returned {}", response.status()).into());
    }
    let _bytes = axum::body::to_bytes(response.into_body(), usize::MAX).await?;
    Ok(())
}

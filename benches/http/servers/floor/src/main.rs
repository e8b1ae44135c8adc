//! The two routes without any work: what a request costs on axum before a handler does anything.

use axum::{
    Router,
    body::Bytes,
    routing::{get, post},
};

const ITEM: &str =
    r#"{"id":7,"name":"item-7","verbose":true,"limit":50,"tags":["a","b"],"note":null}"#;

#[tokio::main]
async fn main() -> std::io::Result<()> {
    let app = Router::new()
        .route("/bench/items/{id}", get(async || ITEM))
        .route("/bench/items", post(async |body: Bytes| body));
    axum::serve(tokio::net::TcpListener::bind(contract::address()).await?, app).await
}

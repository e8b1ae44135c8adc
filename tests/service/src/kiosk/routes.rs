//! The routes and a layer of the program.

use std::convert::Infallible;

use arsenal_core::{
    caller::{Credentials, Identity, Scheme},
    http::{Caller, Closing},
    prelude::*,
};
use axum::{
    Router,
    body::{Body, Bytes},
    extract::{
        Request,
        ws::{Message, WebSocket, WebSocketUpgrade},
    },
    http::StatusCode,
    middleware::Next,
    response::{Response, Sse, sse},
    routing::{get, post},
};
use futures_util::{StreamExt as _, stream};
use serde::{Deserialize, Serialize};
use tower_http::services::ServeDir;

use crate::{settings::Sign, tasks::Journal};

/// A caller whom no operation takes.
#[derive(Clone, Serialize, Deserialize)]
struct Reader(String);

impl Identity for Reader {
    const SCHEMES: &'static [Scheme] = &[Scheme::authorization("Card"), Scheme::cookie("card")];

    async fn identify(card: Credentials, _: &NodeContext) -> Result<Self, OperationError> {
        let name = card.secret().strip_prefix("of-");
        let name = name.ok_or_else(|| OperationError::unauthenticated("the card is unknown"))?;
        Ok(Self(name.to_owned()))
    }

    fn id(&self) -> String {
        self.0.clone()
    }
}

pub(crate) fn closed() -> Router {
    Router::new()
        .route("/till", get(operator).post(operator))
        .route("/till/live", get(echo))
        .route("/till/deaf", get(ignore_closing))
        .route("/hello", post(operator))
}

pub(crate) fn public() -> Router {
    let events = || stream::once(async { Ok::<_, Infallible>(sse::Event::default().data("open")) });
    Router::new()
        .route("/hello", get(operator))
        .route("/me", get(async |Caller(reader): Caller<Reader>| reader.0))
        .route("/maybe", get(async |reader: Option<Caller<Reader>>| reader.is_some().to_string()))
        .route("/chat", get(echo))
        .route("/flood", get(flood))
        .route("/club", get(async |_: Caller<Reader>, socket, closing| echo(socket, closing).await))
        .route("/news", get(async move || Sse::new(events().chain(stream::pending()))))
        .route("/upload", post(upload))
        .route("/large", get(async || Bytes::from(vec![b'x'; 24 << 20])))
        .route("/gone", get(async || StatusCode::NOT_FOUND))
        .route("/broken", get(async || OperationError::internal().because("the shelf fell")))
        .route("/panic", get(fall))
        .route("/papers/today", get(async || "hidden by an operation"))
        .route("/docs/mine", get(async || "hidden by Arsenal"))
        .nest_service("/static", ServeDir::new("site"))
}

pub(crate) async fn add_sign(
    context: NodeContext,
    request: Request,
    next: Next,
) -> Result<Response, OperationError> {
    let Sign(sign) = context.state()?;
    let mut response = next.run(request).await;
    response.headers_mut().extend(sign.parse().ok().map(|sign| (axum::http::header::SERVER, sign)));
    Ok(response)
}

async fn operator(context: NodeContext) -> String {
    context.principal().name().to_owned()
}

async fn fall() -> String {
    panic!("the roof fell")
}

/// Counts the bytes of a body without keeping them.
async fn upload(context: NodeContext, body: Body) -> Result<String, OperationError> {
    let journal = context.state::<Journal>()?;
    journal.note("upload begins").map_err(|error| OperationError::internal().because(error))?;
    let mut chunks = body.into_data_stream();
    let mut length = 0;
    while let Some(chunk) = chunks.next().await {
        length += chunk.map_err(|error| OperationError::internal().because(error))?.len();
    }
    journal.note("upload ends").map_err(|error| OperationError::internal().because(error))?;
    Ok(format!("{length} bytes"))
}

async fn echo(upgrade: WebSocketUpgrade, closing: Closing) -> Response {
    upgrade.on_upgrade(async move |mut socket: WebSocket| {
        loop {
            let message = tokio::select! {
                message = socket.recv() => message,
                () = closing.requested() => return drop(socket.send(Message::text("goodbye")).await),
            };
            let Some(Ok(message)) = message else { return };
            drop(socket.send(message).await);
        }
    })
}

/// Sends without reading, until the connection fails.
async fn flood(context: NodeContext, upgrade: WebSocketUpgrade) -> Response {
    upgrade.on_upgrade(async move |mut socket: WebSocket| {
        while socket.send(Message::binary(vec![0; 1 << 20])).await.is_ok() {}
        drop(context.state::<Journal>().map(|journal| journal.note("flood ends")));
    })
}

async fn ignore_closing(upgrade: WebSocketUpgrade) -> Response {
    upgrade.on_upgrade(async |mut socket: WebSocket| while let Some(Ok(_)) = socket.recv().await {})
}

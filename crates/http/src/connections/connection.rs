//! Serves the requests of one HTTP connection with hyper, and closes the connection on shutdown or eviction.

use std::{convert::Infallible, net::SocketAddr, pin::pin, sync::Arc, time::Duration};

use axum::{body::Body, extract::ConnectInfo, response::Response};
use futures_util::{
    FutureExt as _, StreamExt as _, TryFutureExt as _,
    future::{BoxFuture, Either, ready},
    stream::FuturesUnordered,
};
use http::{HeaderValue, Request, StatusCode, header::CONNECTION};
use http_body_util::BodyExt as _;
use hyper::{
    body::{Body as _, Incoming},
    server::conn::http1,
    service::service_fn,
};
use hyper_util::rt::TokioIo;
use tokio::{
    io::{AsyncRead, AsyncWrite},
    sync::watch,
    time::timeout,
};
use tower_service::Service;

use super::{
    large_head, self_wake::PolledAgain, slots::Slot, stream::TimedStream, upgrade::Upgrade,
};
use crate::middleware::{OnlyProbes, Shortcut};

/// Maximum size of each buffer of one connection, for reading and for writing. hyper refuses a request head that does not fit.
pub const BUFFER_BYTES_MAX: usize = 64 * 1024;

/// The same in a program with uploads, which lose a quarter of their speed with smaller reads. Other programs do without,
/// because any client can fill the buffer with a head that never ends.
pub const UPLOAD_BUFFER_BYTES_MAX: usize = 256 * 1024;

/// Maximum time for a connection to finish its current response after it was evicted.
const LEAVE_MAX: Duration = Duration::from_secs(10);

/// Time for which an idle connection accepts a last request on shutdown.
///
/// A client may send a request before it learns that the connection closes. It cannot know whether
/// the request was received, so a proxy answers a change with an error instead of repeating it.
const LAST_REQUEST_MAX: Duration = Duration::from_millis(500);

/// An accepted connection.
pub(super) struct Connection {
    pub(super) peer: SocketAddr,
    pub(super) slot: Arc<Slot>,
    /// The time after which the connection is closed if no request arrives.
    pub(super) idle_max: Duration,
    /// True if the connection may carry uploads.
    pub(super) has_uploads: bool,
    /// True if the connection is served by the runtime that accepts connections. It then closes after its first request,
    /// because the next request may be slow.
    pub(super) is_probe: bool,
    /// Changes when the node shuts down.
    pub(super) closing: watch::Receiver<()>,
    /// The short way to the operations, if the requests of this connection may take it.
    pub(super) shortcut: Option<Shortcut>,
}

/// The reason why the server ends a connection.
enum Dismissal {
    Shutdown,
    Eviction,
}

/// Guard: a request is being answered until this value is dropped.
struct RequestInProgress(Arc<Slot>);

impl Drop for RequestInProgress {
    fn drop(&mut self) {
        self.0.request_ends();
    }
}

impl Connection {
    /// Serves the connection. On shutdown, the connection closes after the current response, or
    /// after the next one if it is idle: see [`LAST_REQUEST_MAX`]. After an upgrade, for example to
    /// a WebSocket, the connection belongs to the handler that accepted the upgrade, and this
    /// method returns when that handler is done with it.
    pub(super) async fn serve<T, S>(self, transport: T, service: S)
    where
        T: AsyncRead + AsyncWrite + Unpin + Send + 'static,
        S: Service<Request<Body>, Response = Response, Error = Infallible> + Clone + Send + 'static,
        S::Future: Send,
    {
        let phase = self.slot.phase.clone();
        let stream = TimedStream::new(transport, phase, self.idle_max, self.closing.clone());
        let upgrade = Arc::clone(&stream.upgrade);
        self.serve_requests(stream, service, &upgrade).await;
        // A WebSocket keeps its slot, so that it counts towards the limit.
        upgrade.ended().await;
    }

    /// Answers requests until the connection closes or is upgraded.
    async fn serve_requests<T, S>(self, stream: TimedStream<T>, service: S, upgrade: &Upgrade)
    where
        T: AsyncRead + AsyncWrite + Unpin + Send + 'static,
        S: Service<Request<Body>, Response = Response, Error = Infallible> + Clone + Send + 'static,
        S::Future: Send,
    {
        let Self { peer, slot, has_uploads, is_probe, closing, shortcut, .. } = self;
        let slot = &slot;
        let shortcut = shortcut.as_ref();
        let mut dismissal = dismissal(slot, closing.clone());
        let handle_request = service_fn(move |request: Request<Incoming>| {
            slot.request_begins();
            let is_last_request = closing.has_changed().unwrap_or(true);
            let mut request = request.map(boxed_unless_empty);
            let response = if large_head::is_too_large(&request) {
                Either::Left(ready(Ok(large_head::refusal())))
            } else if let Some(admitted) = shortcut.and_then(|shortcut| shortcut.admit(&request)) {
                Either::Right(Either::Left(admitted.answer(request)))
            } else {
                request.extensions_mut().insert(ConnectInfo(peer));
                if slot.is_spare {
                    request.extensions_mut().insert(OnlyProbes);
                }
                Either::Right(Either::Right(service.clone().call(request)))
            };
            response
                .map_ok(move |response| track_response(response, slot, upgrade, is_last_request))
        });
        let connection = protocol(has_uploads)
            .keep_alive(!slot.is_spare && !is_probe)
            .serve_connection(TokioIo::new(stream), handle_request)
            .with_upgrades();
        let mut connection = pin!(connection);
        let ended = tokio::select! {
            biased;
            ended = PolledAgain::new(connection.as_mut()) => ended,
            Some(dismissal) = dismissal.next() => match dismissal {
                Dismissal::Shutdown => {
                    if slot.phase.is_idle()
                        && let Ok(ended) = timeout(LAST_REQUEST_MAX, connection.as_mut()).await
                    {
                        ended
                    } else {
                        connection.as_mut().graceful_shutdown();
                        connection.await
                    }
                }
                // No response is worth waiting for if the connection has sent no request, or may only request probes.
                Dismissal::Eviction if slot.is_spare || slot.is_unused() => return,
                Dismissal::Eviction => {
                    connection.as_mut().graceful_shutdown();
                    match timeout(LEAVE_MAX, connection).await {
                        Ok(ended) => ended,
                        Err(_elapsed) => return,
                    }
                }
            },
        };
        if let Err(error) = ended {
            tracing::debug!(%peer, %error, "connection ended");
        }
    }
}

/// Waits until the server wants a connection to end. To poll the two signals takes two locks, one of which other connections
/// share. So they are in a set, which polls them only when they have woken it, and not with each request.
fn dismissal(
    slot: &Slot,
    mut closing: watch::Receiver<()>,
) -> FuturesUnordered<BoxFuture<'_, Dismissal>> {
    let signals = async move {
        tokio::select! {
            biased;
            _ = closing.changed() => Dismissal::Shutdown,
            () = slot.evicted() => Dismissal::Eviction,
        }
    };
    FuturesUnordered::from_iter([signals.boxed()])
}

/// Converts the body of a request. Most requests have none, which needs no allocation.
fn boxed_unless_empty(body: Incoming) -> Body {
    if body.is_end_stream() { Body::empty() } else { Body::new(body) }
}

/// Arranges that the slot becomes idle when the response ends, and tells the client if no further request is accepted.
fn track_response(
    mut response: Response,
    slot: &Arc<Slot>,
    upgrade: &Upgrade,
    is_last_request: bool,
) -> Response {
    // An upgraded connection never becomes idle again.
    if response.status() == StatusCode::SWITCHING_PROTOCOLS {
        upgrade.begin(response.extensions_mut().remove());
        return response;
    }
    if is_last_request {
        response.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
    }
    // A body of known size is complete, so the request ends now.
    if response.body().size_hint().exact().is_some() {
        slot.request_ends();
        return response;
    }
    let in_progress = RequestInProgress(Arc::clone(slot));
    // A streamed response ends with its body. The closure owns the guard, and is dropped with the body.
    let hold_guard = move |frame| {
        let _owned_by_closure = &in_progress;
        frame
    };
    response.map(|body| Body::new(body.map_frame(hold_guard)))
}

/// Returns the HTTP/1 settings of a connection. The stream has the timeouts.
fn protocol(has_uploads: bool) -> http1::Builder {
    let buffer_bytes_max = if has_uploads { UPLOAD_BUFFER_BYTES_MAX } else { BUFFER_BYTES_MAX };
    let mut protocol = http1::Builder::new();
    protocol.header_read_timeout(None).max_buf_size(buffer_bytes_max);
    protocol
}

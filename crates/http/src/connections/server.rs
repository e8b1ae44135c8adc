//! Accepts connections up to a limit, and lets running requests finish on shutdown.

use std::{
    convert::Infallible,
    io, iter,
    net::SocketAddr,
    pin::pin,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use axum::{body::Body, response::Response};
use futures_util::FutureExt as _;
use http::Request;
use tokio::{
    net::{TcpListener, TcpStream},
    runtime::Handle,
    sync::watch,
    task::JoinSet,
    time::{sleep, timeout},
};
use tower_service::Service;

use super::{
    connection::Connection, encryption::Encryption, handover::serve_on_suitable_runtime,
    slots::Slots,
};
use crate::middleware::DirectGate;

/// Maximum time for running responses to finish on shutdown.
const DRAIN_MAX: Duration = Duration::from_secs(3);

/// Pause after the system failed to accept a connection, for example because no file descriptor was
/// free.
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);

/// The limits and settings for the connections of a listener.
#[derive(Clone, Debug)]
pub struct ListenerSettings {
    /// Maximum number of open connections. Beyond this number, idle connections are closed; if no connection is
    /// idle, only probes are answered.
    pub connections_max: usize,
    /// Idle timeout of a connection. Load balancers reuse their connections for up to a minute.
    pub idle_max: Duration,
    /// True if an operation takes uploads. Connections then have larger buffers.
    pub has_uploads: bool,
    /// The certificate; `None` without encryption.
    pub encryption: Option<Encryption>,
    /// The runtime for requests that may take long.
    pub work: Handle,
    /// Receives the current number of open connections, for the metrics.
    pub open: Arc<AtomicUsize>,
    /// The same routes as those that are served, if operators can reach their operations on a shorter way.
    pub direct_gate: Option<DirectGate>,
}

/// Serves until `shutdown` resolves, then waits for running requests, for a limited time.
pub async fn serve<S>(
    listener: TcpListener,
    settings: ListenerSettings,
    service: S,
    shutdown: impl Future<Output = ()>,
) where
    S: Service<Request<Body>, Response = Response, Error = Infallible> + Clone + Send + 'static,
    S::Future: Send,
{
    let mut shutdown = pin!(shutdown);
    // The channel announces the shutdown. Each connection holds a receiver, so the sender also sees when all have closed.
    let (announce_closing, closing) = watch::channel(());
    let mut slots = Slots::new(settings.connections_max);
    let mut connections = JoinSet::new();
    let spawn_connection = |slots: &mut Slots, connections: &mut JoinSet<u64>, stream, peer| {
        let slot = slots.take();
        let id = slot.id();
        let direct_gate = settings.direct_gate.as_ref().filter(|_| !slot.is_spare);
        let connection = Connection {
            shortcut: direct_gate.and_then(|gate| gate.shortcut_for(peer)),
            peer,
            slot,
            idle_max: settings.idle_max,
            has_uploads: settings.has_uploads,
            is_probe: false,
            closing: closing.clone(),
        };
        let serving = serve_on_suitable_runtime(
            connection,
            stream,
            settings.encryption.clone(),
            service.clone(),
            settings.work.clone(),
        );
        connections.spawn(serving.map(move |()| id));
    };
    loop {
        tokio::select! {
            () = &mut shutdown => break,
            Some(ended) = connections.join_next() => {
                // Connection tasks do not panic, because panics of handlers are caught earlier.
                if let Ok(id) = ended {
                    slots.end(id);
                }
            }
            accepted = listener.accept(), if slots.has_room() => match accepted {
                Ok((stream, peer)) => spawn_connection(&mut slots, &mut connections, stream, peer),
                Err(error) => pause_after(&error).await,
            }
        }
        settings.open.store(slots.len(), Ordering::Relaxed);
    }
    for (stream, peer) in already_connected(listener) {
        spawn_connection(&mut slots, &mut connections, stream, peer);
    }
    drop(closing);
    announce_closing.send_replace(());
    // The wait includes WebSockets: they run in tasks of their handlers, which may still send a last
    // message.
    if timeout(DRAIN_MAX, announce_closing.closed()).await.is_err() {
        while connections.try_join_next().is_some() {}
        let still_open = connections.len();
        tracing::warn!("shutdown timeout: closed {still_open} HTTP connections");
    }
}

/// Returns the connections that the operating system has established but that were not yet
/// accepted. Their clients may have sent a request, and would otherwise only see the connection
/// close.
fn already_connected(listener: TcpListener) -> Vec<(TcpStream, SocketAddr)> {
    let Ok(listener) = listener.into_std() else { return Vec::new() };
    // The listener does not block, so the iterator ends when the backlog is empty.
    let accepted = iter::from_fn(|| listener.accept().ok());
    let ready = accepted.filter_map(|(stream, peer)| {
        stream.set_nonblocking(true).ok()?;
        Some((TcpStream::from_std(stream).ok()?, peer))
    });
    ready.collect()
}

/// Pauses after an accept error, unless the client caused it by disconnecting.
async fn pause_after(error: &io::Error) {
    let is_caused_by_client = matches!(
        error.kind(),
        io::ErrorKind::ConnectionAborted
            | io::ErrorKind::ConnectionReset
            | io::ErrorKind::Interrupted
    );
    if !is_caused_by_client {
        tracing::warn!(%error, "cannot accept an HTTP connection");
        sleep(ACCEPT_PAUSE).await;
    }
}

#[cfg(test)]
mod tests {
    use arsenal_test_support::reserved_port;
    use axum::{Router, extract::ConnectInfo, routing::get};
    use tokio::{
        io::{AsyncReadExt as _, AsyncWriteExt as _},
        sync::oneshot,
        time::Instant,
    };

    use super::{super::stream::HEAD_MAX, *};

    /// Starts a server on a free port. It runs until the sender is used or dropped.
    async fn start(routes: Router) -> (SocketAddr, oneshot::Sender<()>, JoinSet<()>) {
        let listener = TcpListener::bind(("127.0.0.1", reserved_port())).await.unwrap();
        let address = listener.local_addr().unwrap();
        let (end, ended) = oneshot::channel();
        let mut server = JoinSet::new();
        let settings = ListenerSettings {
            connections_max: 8,
            idle_max: Duration::from_secs(75),
            has_uploads: false,
            encryption: None,
            work: Handle::current(),
            open: Arc::default(),
            direct_gate: None,
        };
        server.spawn(serve(listener, settings, routes, async { _ = ended.await }));
        (address, end, server)
    }

    async fn read_to_end(stream: &mut TcpStream) -> String {
        let mut text = String::new();
        timeout(Duration::from_secs(30), stream.read_to_string(&mut text)).await.unwrap().unwrap();
        text
    }

    #[tokio::test]
    async fn a_route_gets_the_address_of_its_peer() {
        let peer = |ConnectInfo(peer): ConnectInfo<SocketAddr>| async move { peer.to_string() };
        let (address, _end, _server) = start(Router::new().route("/", get(peer))).await;
        let mut stream = TcpStream::connect(address).await.unwrap();
        let own = stream.local_addr().unwrap().to_string();
        stream.write_all(b"GET / HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n").await.unwrap();
        assert!(read_to_end(&mut stream).await.ends_with(&own));
    }

    #[tokio::test(start_paused = true)]
    async fn a_client_that_never_ends_its_head_is_cut_off() {
        let (address, _end, _server) = start(Router::new()).await;
        let before = Instant::now();
        let mut stream = TcpStream::connect(address).await.unwrap();
        stream.write_all(b"GET / HTTP/1.1\r\nhost: ").await.unwrap();
        drop(read_to_end(&mut stream).await);
        assert!(before.elapsed() >= HEAD_MAX);
    }

    #[tokio::test]
    async fn a_running_request_ends_before_the_server_does() {
        let (started, mut starts) = tokio::sync::mpsc::channel::<()>(1);
        let slow = move || async move {
            started.send(()).await.unwrap();
            sleep(Duration::from_millis(50)).await;
            "done"
        };
        let (address, end, mut server) = start(Router::new().route("/", get(slow))).await;
        let mut stream = TcpStream::connect(address).await.unwrap();
        stream.write_all(b"GET / HTTP/1.1\r\nhost: x\r\n\r\n").await.unwrap();
        starts.recv().await.unwrap();
        end.send(()).unwrap();
        assert!(read_to_end(&mut stream).await.ends_with("done"));
        server.join_next().await.unwrap().unwrap();
        assert!(TcpStream::connect(address).await.is_err());
    }

    #[tokio::test]
    async fn a_request_that_crosses_the_shutdown_is_answered_as_the_last_one() {
        let routes = Router::new().route("/", get(async || "done"));
        let (address, end, mut server) = start(routes).await;
        let mut stream = TcpStream::connect(address).await.unwrap();
        let request = b"GET / HTTP/1.1\r\nhost: x\r\n\r\n";
        stream.write_all(request).await.unwrap();
        let mut first = Vec::new();
        while !first.ends_with(b"done") {
            assert_ne!(stream.read_buf(&mut first).await.unwrap(), 0, "it stays open");
        }
        let first = String::from_utf8(first).unwrap();
        assert!(!first.contains("connection: close"), "{first}");
        end.send(()).unwrap();
        while TcpStream::connect(address).await.is_ok() {}
        stream.write_all(request).await.unwrap();
        let last = read_to_end(&mut stream).await;
        assert!(last.ends_with("done") && last.contains("connection: close"), "{last}");
        server.join_next().await.unwrap().unwrap();
    }
}

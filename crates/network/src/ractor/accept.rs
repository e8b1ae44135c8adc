//! Accepts the connections of other nodes.

use std::{io, net::SocketAddr, sync::Arc, time::Duration};

use futures_util::FutureExt as _;
use tokio::{
    net::{TcpListener, TcpStream},
    task::JoinSet,
    time::{Instant, sleep, timeout},
};

use super::{
    connection::{RactorConnection, set_up},
    core::Core,
    reason::Reason,
    tls::ClusterTls,
    tls_errors::failed_accept,
};
use crate::dialling::HANDSHAKE_MAX;

/// The pause after a failed accept. While no file descriptor is free, each accept fails at once.
const PAUSE: Duration = Duration::from_millis(100);

/// Accepts connections until the task is aborted, or the network is shut down.
pub(super) async fn keep_accepting(listener: TcpListener, core: Arc<Core>) {
    // At most as many as there may be unauthenticated connections. They end with this function.
    let mut handshakes = JoinSet::new();
    while !core.state().is_shut {
        match listener.accept().await {
            Ok((stream, from)) => admit(&core, stream, from, &mut handshakes),
            Err(error) => {
                core.turned_away.count(Reason::NotAccepted, None, format_args!(": {error}"));
                sleep(PAUSE).await;
            }
        }
        while handshakes.try_join_next().is_some() {}
    }
}

/// Admits a connection. An error here concerns only this connection.
fn admit(core: &Arc<Core>, stream: TcpStream, from: SocketAddr, handshakes: &mut JoinSet<()>) {
    if !core.state().sessions.admit(from, Instant::now()) {
        core.turned_away.count(Reason::TooMany, Some(from), "");
        return;
    }
    let Some(tls) = core.tls.clone() else {
        let handed = set_up(stream)
            .and_then(|socket| core.hand_over(RactorConnection::Plain(socket), from, true));
        return finish(core, from, handed.map_err(|error| not_accepted(&error)));
    };
    // Each connection has its own task, so that a silent one does not block the others.
    let core = Arc::clone(core);
    handshakes.spawn(
        async move {
            let handed = encrypt(&tls, stream).await.and_then(|connection| {
                core.state().sessions.encrypted(from, connection.certificate(), Instant::now());
                core.hand_over(connection, from, true).map_err(|error| not_accepted(&error))
            });
            finish(&core, from, handed);
        }
        .boxed(),
    );
}

/// The reason why a connection was not handed over, and details for the log.
type Failure = (Reason, String);

/// Finishes an admission. A connection that will not become a session frees its slot, and is
/// counted.
fn finish(core: &Core, from: SocketAddr, handed: Result<(), Failure>) {
    let Err((reason, why)) = handed else { return };
    core.state().sessions.turned_away(from);
    core.turned_away.count(reason, Some(from), format_args!(": {why}"));
}

/// Returns the failure for an error that the other end did not cause, or that shows that the other
/// end is gone already.
fn not_accepted(error: &io::Error) -> Failure {
    (Reason::NotAccepted, error.to_string())
}

async fn encrypt(tls: &ClusterTls, stream: TcpStream) -> Result<RactorConnection, Failure> {
    let stream = set_up(stream).map_err(|error| not_accepted(&error))?;
    match timeout(HANDSHAKE_MAX, tls.accept(stream)).await {
        Ok(Ok((stream, certificate))) => {
            Ok(RactorConnection::Accepted(Box::new(stream), certificate))
        }
        Ok(Err(error)) => Err((Reason::NoTls, failed_accept(&error))),
        Err(_elapsed) => {
            Err((Reason::HandshakeTimedOut, String::from("the TLS handshake did not finish")))
        }
    }
}

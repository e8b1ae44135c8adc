//! A connection between two nodes, plain or encrypted, before it becomes a session.

use std::{io, time::Duration};

use ractor_cluster::{BoxRead, BoxWrite};
use socket2::{SockRef, TcpKeepalive};
use tokio::{io::split, net::TcpStream};
use tokio_rustls::{client, server};

use super::{socket::Socket, tls::NodeCertificate};

/// The TCP keepalive: the idle time before the first probe, the interval of the probes, and their
/// number. The pings of the node are sooner. The keepalive ends connections that the pings never
/// reach, such as sessions without a path.
const KEEPALIVE_AFTER: Duration = Duration::from_secs(10);
const KEEPALIVE_EVERY: Duration = Duration::from_secs(5);
#[cfg(target_os = "linux")]
const KEEPALIVE_RETRIES: u32 = 3;

/// The maximum time that sent bytes may stay unacknowledged before the kernel gives up a
/// connection.
#[cfg(target_os = "linux")]
const UNACKNOWLEDGED_MAX: Duration = Duration::from_secs(20);

/// The byte stream of a connection, and the certificate of its other end.
pub(super) enum RactorConnection {
    Plain(Socket),
    Accepted(Box<server::TlsStream<Socket>>, NodeCertificate),
    Dialled(Box<client::TlsStream<Socket>>, NodeCertificate),
}

impl RactorConnection {
    /// Returns the certificate that the other end presented.
    pub(super) const fn certificate(&self) -> Option<&NodeCertificate> {
        match self {
            Self::Plain(_) => None,
            Self::Accepted(_, certificate) | Self::Dialled(_, certificate) => Some(certificate),
        }
    }

    /// Divides the connection into its reading and its writing half.
    pub(super) fn into_halves(self) -> (BoxRead, BoxWrite) {
        match self {
            Self::Plain(Socket { reading, writing }) => (Box::new(reading), Box::new(writing)),
            Self::Accepted(stream, _) => {
                let (reader, writer) = split(*stream);
                (Box::new(reader), Box::new(writer))
            }
            Self::Dialled(stream, _) => {
                let (reader, writer) = split(*stream);
                (Box::new(reader), Box::new(writer))
            }
        }
    }
}

/// Prepares a socket, right after it was connected.
pub(super) fn set_up(stream: TcpStream) -> io::Result<Socket> {
    set_options(&stream)?;
    Socket::new(stream)
}

fn set_options(stream: &TcpStream) -> io::Result<()> {
    // Small frames must not wait for the acknowledgement of the last one.
    stream.set_nodelay(true)?;
    let socket = SockRef::from(stream);
    let keepalive = TcpKeepalive::new().with_time(KEEPALIVE_AFTER).with_interval(KEEPALIVE_EVERY);
    #[cfg(target_os = "linux")]
    let keepalive = keepalive.with_retries(KEEPALIVE_RETRIES);
    socket.set_tcp_keepalive(&keepalive)?;
    #[cfg(target_os = "linux")]
    socket.set_tcp_user_timeout(Some(UNACKNOWLEDGED_MAX))?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[cfg(target_os = "linux")]
    #[tokio::test]
    async fn the_kernel_notices_an_end_that_is_gone() {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let stream = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        set_options(&stream).unwrap();
        let socket = SockRef::from(&stream);
        assert!(socket.keepalive().unwrap() && stream.nodelay().unwrap());
        assert_eq!(socket.tcp_keepalive_time().unwrap(), KEEPALIVE_AFTER);
        assert_eq!(socket.tcp_keepalive_interval().unwrap(), KEEPALIVE_EVERY);
        assert_eq!(socket.tcp_keepalive_retries().unwrap(), KEEPALIVE_RETRIES);
        assert_eq!(socket.tcp_user_timeout().unwrap(), Some(UNACKNOWLEDGED_MAX));
    }
}

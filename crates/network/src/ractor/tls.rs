//! Encrypted connections: both ends present a certificate of the cluster's authority.
//!
//! The name in a certificate is compared with the name of its owner once that is known: the peer
//! proves its name in the handshake of the session. So a node that dials an address need not know
//! which node is there.

use std::{
    fmt,
    net::SocketAddr,
    sync::{Arc, RwLock},
    time::SystemTime,
};

use arsenal_core::{locks::IgnorePoison as _, name::NodeName};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio_rustls::{
    TlsAcceptor, TlsConnector, client, rustls,
    rustls::{
        ClientConfig, RootCertStore, ServerConfig,
        client::{Resumption, danger::ServerCertVerifier as _, verify_server_name},
        crypto::{CryptoProvider, aws_lc_rs},
        pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime, pem::PemObject as _},
        server::{ParsedCertificate, WebPkiClientVerifier, danger::ClientCertVerifier},
        version::TLS13,
    },
    server,
};

use super::socket::Socket;
use super::{
    authority::Authority,
    tls_errors::{TlsError, failed_dial, not_accepted},
};
use crate::DialError;

/// The first byte that the accepting side sends. Without it, the dialling side would notice only
/// later that its certificate was refused.
const WELCOME: u8 = b'A';

/// The certificate of a node, its key, and the authority that signs the certificates of all nodes.
/// Clones share them.
#[derive(Clone)]
pub struct ClusterTls(Arc<RwLock<Ends>>);

/// The TLS configurations for both ends of a connection.
#[derive(Clone)]
struct Ends {
    acceptor: TlsAcceptor,
    connector: TlsConnector,
}

impl ClusterTls {
    /// Returns true if a certificate can carry this name. A number alone is not a DNS name.
    pub fn can_name(node: &NodeName) -> bool {
        ServerName::try_from(node.as_str()).is_ok()
    }

    /// Creates the configuration from PEM texts: the certificates of the authority, the node's own
    /// certificate with its chain up to the authority, and the node's key. A certificate that other
    /// nodes would refuse is refused here.
    ///
    /// # Errors
    ///
    /// Fails in these cases:
    ///
    /// * A text cannot be read.
    /// * The key belongs to another certificate.
    /// * The certificate does not contain the name of the node as a DNS name (`subjectAltName`). A
    ///   number alone cannot be a DNS name.
    /// * The authority did not sign the certificate, or not for both ends of a connection, or not
    ///   for the time `now`.
    pub fn new(
        node: &NodeName,
        ca: &[u8],
        certificate: &[u8],
        key: &[u8],
        now: SystemTime,
    ) -> Result<Self, TlsError> {
        if !Self::can_name(node) {
            return Err(TlsError::Name(node.clone()));
        }
        let provider = Arc::new(aws_lc_rs::default_provider());
        let roots = Arc::new(roots(ca)?);
        let chain = certificates(certificate).map_err(TlsError::Certificate)?;
        if !chain.first().is_some_and(|first| NodeCertificate(first.clone()).names(node)) {
            return Err(TlsError::Certificate(format!(
                "it does not name this node: it needs `{node}` as a DNS name (subjectAltName)"
            )));
        }
        let key =
            PrivateKeyDer::from_pem_slice(key).map_err(|error| TlsError::Key(error.to_string()))?;
        let acceptor = acceptor(&provider, &roots, chain.clone(), key.clone_key())?;
        let connector = connector(&provider, Arc::clone(&roots), chain.clone(), key)?;
        check_own(&provider, &roots, &chain, now)?;
        Ok(Self(Arc::new(RwLock::new(Ends { acceptor, connector }))))
    }

    /// Uses the certificates of `other` for new connections. Open connections keep theirs.
    pub fn replace(&self, other: &Self) {
        let ends = other.ends();
        *self.0.write().ignore_poison() = ends;
    }

    fn ends(&self) -> Ends {
        self.0.read().ignore_poison().clone()
    }

    /// Performs the server's side of a handshake. Waits for the other end, which may never answer.
    pub(super) async fn accept(
        &self,
        stream: Socket,
    ) -> std::io::Result<(server::TlsStream<Socket>, NodeCertificate)> {
        let mut stream = self.ends().acceptor.accept(stream).await?;
        stream.write_u8(WELCOME).await?;
        stream.flush().await?;
        let certificate = shown(stream.get_ref().1.peer_certificates());
        Ok((stream, certificate.ok_or(std::io::ErrorKind::InvalidData)?))
    }

    /// Performs the client's side of a handshake. Waits for the other end, which may never answer.
    pub(super) async fn connect(
        &self,
        stream: Socket,
        address: SocketAddr,
    ) -> Result<(client::TlsStream<Socket>, NodeCertificate), DialError> {
        let name = ServerName::IpAddress(address.ip().into());
        let shaken = self.ends().connector.connect(name, stream).await;
        let mut stream = shaken.map_err(|error| failed_dial(&error))?;
        stream.read_u8().await.map_err(|error| {
            let why = failed_dial(&error);
            // The other end has already spoken TLS.
            if why == DialError::NoTls { DialError::HandshakeClosed } else { why }
        })?;
        let certificate = shown(stream.get_ref().1.peer_certificates());
        Ok((stream, certificate.ok_or(DialError::NoTls)?))
    }
}

/// The certificate that a peer presented, signed by the authority.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct NodeCertificate(CertificateDer<'static>);

impl NodeCertificate {
    /// Returns true if the certificate was issued to this node, or to the one that started it for a sandbox.
    pub(super) fn names(&self, node: &NodeName) -> bool {
        self.names_exactly(node)
            || node.sandbox_host().is_some_and(|host| self.names_exactly(&host))
    }

    fn names_exactly(&self, node: &NodeName) -> bool {
        let (Ok(certificate), Ok(name)) =
            (ParsedCertificate::try_from(&self.0), ServerName::try_from(node.as_str()))
        else {
            return false;
        };
        verify_server_name(&certificate, &name).is_ok()
    }
}

fn shown(chain: Option<&[CertificateDer<'static>]>) -> Option<NodeCertificate> {
    Some(NodeCertificate(chain?.first()?.clone()))
}

/// Checks the certificate of this node as other nodes will, both those that it dials and those that
/// dial it. Otherwise they would refuse every connection, and this node would stay alone.
fn check_own(
    provider: &Arc<CryptoProvider>,
    roots: &Arc<RootCertStore>,
    chain: &[CertificateDer<'static>],
    now: SystemTime,
) -> Result<(), TlsError> {
    let refused = |error: rustls::Error| TlsError::Certificate(not_accepted(&error));
    let Some((own, intermediates)) = chain.split_first() else { return Ok(()) };
    let now =
        UnixTime::since_unix_epoch(now.duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default());
    let anybody = ServerName::IpAddress(std::net::Ipv4Addr::LOCALHOST.into());
    Authority::new(Arc::clone(roots), Arc::clone(provider))
        .verify_server_cert(own, intermediates, &anybody, &[], now)
        .map_err(refused)?;
    who_dials(provider, roots)?.verify_client_cert(own, intermediates, now).map_err(refused)?;
    Ok(())
}

/// Returns the verifier for the certificates of nodes that dial this node.
fn who_dials(
    provider: &Arc<CryptoProvider>,
    roots: &Arc<RootCertStore>,
) -> Result<Arc<dyn ClientCertVerifier>, TlsError> {
    WebPkiClientVerifier::builder_with_provider(Arc::clone(roots), Arc::clone(provider))
        .build()
        .map_err(|error| TlsError::Authority(error.to_string()))
}

fn key_error(error: &rustls::Error) -> TlsError {
    let is_foreign = matches!(error, rustls::Error::InconsistentKeys(_));
    let meant = if is_foreign {
        "it does not belong to the certificate of --cluster-cert"
    } else {
        "it cannot be used"
    };
    TlsError::Key(format!("{meant} ({error})"))
}

fn acceptor(
    provider: &Arc<CryptoProvider>,
    roots: &Arc<RootCertStore>,
    chain: Vec<CertificateDer<'static>>,
    key: PrivateKeyDer<'static>,
) -> Result<TlsAcceptor, TlsError> {
    let verifier = who_dials(provider, roots)?;
    let mut config = ServerConfig::builder_with_provider(Arc::clone(provider))
        .with_protocol_versions(&[&TLS13])
        .map_err(|error| TlsError::Versions(error.to_string()))?
        .with_client_cert_verifier(verifier)
        .with_single_cert(chain, key)
        .map_err(|error| key_error(&error))?;
    // A resumed session does not present its certificate again, which may have expired since.
    config.send_tls13_tickets = 0;
    Ok(TlsAcceptor::from(Arc::new(config)))
}

fn connector(
    provider: &Arc<CryptoProvider>,
    roots: Arc<RootCertStore>,
    chain: Vec<CertificateDer<'static>>,
    key: PrivateKeyDer<'static>,
) -> Result<TlsConnector, TlsError> {
    let authority = Authority::new(roots, Arc::clone(provider));
    let mut config = ClientConfig::builder_with_provider(Arc::clone(provider))
        .with_protocol_versions(&[&TLS13])
        .map_err(|error| TlsError::Versions(error.to_string()))?
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(authority))
        .with_client_auth_cert(chain, key)
        .map_err(|error| key_error(&error))?;
    config.resumption = Resumption::disabled();
    Ok(TlsConnector::from(Arc::new(config)))
}

fn roots(ca: &[u8]) -> Result<RootCertStore, TlsError> {
    let mut roots = RootCertStore::empty();
    for certificate in certificates(ca).map_err(TlsError::Authority)? {
        roots.add(certificate).map_err(|error| TlsError::Authority(error.to_string()))?;
    }
    Ok(roots)
}

fn certificates(pem: &[u8]) -> Result<Vec<CertificateDer<'static>>, String> {
    let read: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(pem).collect();
    let certificates = read.map_err(|error| error.to_string())?;
    if certificates.is_empty() {
        return Err(String::from("the file contains no certificate (PEM)"));
    }
    Ok(certificates)
}

impl fmt::Debug for ClusterTls {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("ClusterTls(..)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_alone_is_refused_before_any_file_is_read() {
        let refused = |name: &str| {
            ClusterTls::new(&name.parse().unwrap(), b"", b"", b"", SystemTime::UNIX_EPOCH)
        };
        let why = refused("1").unwrap_err().to_string();
        assert!(why.contains("no certificate can carry the name `1`"), "{why}");
        assert!(matches!(refused("n1"), Err(TlsError::Authority(_))));
    }
}

//! The HTTP server of Arsenal as a guest in a program, which keeps its signals, its log and its limit of open files.

use std::{
    future::pending,
    io::{self, ErrorKind},
    net::SocketAddr,
    sync::Arc,
};

use arsenal_core::{context::NodeParts, http::Direct, telemetry::MetricsSource};
use arsenal_http::connections::{self, ListenerSettings};
use axum::Router;
use futures_util::{FutureExt as _, future::BoxFuture};
use tokio::net::TcpListener;

use crate::{
    StartError,
    clock::now,
    config::ServiceConfig,
    expiry::CertificateExpiries,
    guard::Guarded,
    metrics::ServerMetrics,
    server::{ListenerRoutes, bind, listener_settings, probe_pages, probe_settings},
};

/// Number of ports that are tried, from the default one upwards, so that each program on a machine gets its own.
const PORTS_TRIED: u16 = 100;

/// An address that is bound, and does not answer yet.
#[derive(Debug)]
pub struct GuestListener {
    listener: TcpListener,
    address: SocketAddr,
    settings: ListenerSettings,
}

impl GuestListener {
    /// Binds the address of the dashboard. If `may_move` is set, a port that is taken gives way to the next free one.
    pub fn bind(config: &ServiceConfig, may_move: bool) -> Result<Self, StartError> {
        let settings = listener_settings(&config.http_rules, config.http_rules.connections_max)?;
        let last_port = config.http.port().saturating_add(PORTS_TRIED - 1);
        let mut address = config.http;
        loop {
            match bind(address, "ARSENAL_HTTP sets another address") {
                Err(error) if may_move && is_taken(&error) && address.port() < last_port => {
                    address.set_port(address.port() + 1);
                }
                bound => return Self::new(bound?, settings),
            }
        }
    }

    /// Binds the address for probes, if the settings have one.
    pub fn for_probes(config: &ServiceConfig) -> Result<Option<Self>, StartError> {
        let Some(address) = config.http_rules.probes else { return Ok(None) };
        let settings =
            probe_settings(config.http_rules.idle_max, tokio::runtime::Handle::current());
        Self::new(bind(address, "ARSENAL_PROBES")?, settings).map(Some)
    }

    fn new(listener: TcpListener, settings: ListenerSettings) -> Result<Self, StartError> {
        let address = listener.local_addr().map_err(anyhow::Error::new)?;
        Ok(Self { listener, address, settings })
    }

    /// Returns the address, with the port that it has got.
    pub const fn address(&self) -> SocketAddr {
        self.address
    }

    /// Returns the metrics of the connections and of the certificate, which a guest reads only once.
    pub fn metrics(&self, config: &ServiceConfig) -> Arc<dyn MetricsSource> {
        let files = config
            .http_rules
            .certificate
            .iter()
            .map(|files| ("http-cert", files.certificate.clone()));
        let certificates = Arc::new(CertificateExpiries::new(files.collect()));
        certificates.check(now());
        Arc::new(ServerMetrics {
            connections: Arc::clone(&self.settings.open),
            connections_max: self.settings.connections_max,
            log: None,
            certificates,
        })
    }

    /// Returns the future that answers requests for as long as the program runs.
    pub fn serve(self, routes: Router) -> BoxFuture<'static, ()> {
        // This is the type that a standalone server has, so hyper is not compiled a second time.
        let routes = ListenerRoutes::<Guarded<Direct>>::Right(routes);
        connections::serve(self.listener, self.settings, routes, pending().boxed()).boxed()
    }

    /// Does the same for the probes and the metrics of a node, which waits for no other node and so is always ready.
    pub fn serve_probes(self, node: Arc<NodeParts>) -> BoxFuture<'static, ()> {
        self.serve(probe_pages(node, Arc::new(|| Ok(()))))
    }
}

fn is_taken(error: &anyhow::Error) -> bool {
    error.downcast_ref::<io::Error>().is_some_and(|error| error.kind() == ErrorKind::AddrInUse)
}

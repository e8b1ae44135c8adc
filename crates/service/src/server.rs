//! The life of the HTTP server: it binds its addresses, answers, reloads its files, and stops in order.

use std::{
    convert::Infallible, fmt, io, net::SocketAddr, path::PathBuf, pin::pin, sync::Arc,
    time::Duration,
};

use anyhow::Context as _;
use arsenal_core::{
    context::NodeParts,
    http::metrics_router,
    local::{Announcement, LocalNode},
    principal::{Principal, Role},
    telemetry::MetricsSource,
};
use arsenal_http::{
    connections::{self, Encryption, ListenerSettings},
    middleware::DirectGate,
    probes::{self, Readiness},
    sessions::Sessions,
    thread_apart::ThreadApart,
};
use axum::{Extension, Router, extract::Request, response::Response};
use futures_util::{FutureExt as _, future::BoxFuture};
use tokio::{
    net::{TcpListener, TcpSocket},
    runtime::Handle,
    sync::oneshot,
    task::JoinSet,
};
use tower::util::Either;
use tower_service::Service;

use crate::{
    StartError,
    clock::now,
    config::{HttpConfig, ServiceConfig},
    equipment::has_uploads,
    expiry::CertificateExpiries,
    files_open::connections_max,
    logs::Log,
    metrics::ServerMetrics,
    reload::{Reloaded, ReloadedFiles, Reloader, Reread},
    service_manager,
    settings::ConfigError,
    signals::{Reload, Shutdown},
};

/// Size of the backlog of the HTTP listener. If the backlog is full, a client retries after a
/// second, which is too late for a probe. The operating system may have a lower limit
/// (`net.core.somaxconn`).
const LISTEN_BACKLOG: u32 = 4096;

/// Maximum number of bytes that wait in the kernel for a client to take them. By default these are megabytes, and the kernel
/// asks for more only when a third of them has gone. The download of a slow client would then seem to have stalled.
#[cfg(target_os = "linux")]
const UNSENT_BYTES_MAX: u32 = 256 << 10;

/// Maximum number of connections to the separate address for probes.
const PROBE_CONNECTIONS_MAX: usize = 64;

/// All routes `S`, or the pages at the address for probes. hyper is compiled once for each type that it serves, so both
/// listeners have this one.
pub(crate) type ListenerRoutes<S> = Either<S, Router>;

/// A server that has its addresses, and does not answer yet.
pub struct Server<'a> {
    config: ServiceConfig,
    log: &'a Log,
    /// Resolves when the process is asked to stop.
    stop_requested: BoxFuture<'static, ()>,
    reload: Reload,
    listener: TcpListener,
    /// The address that `listener` got, with the actual port if the settings ask for port 0.
    address: SocketAddr,
    /// The listener on the separate address for probes and metrics, if the settings name that address.
    probe_listener: Option<TcpListener>,
    /// The limits and the encryption of connections.
    listener_settings: ListenerSettings,
    expiries: Arc<CertificateExpiries>,
}

/// The routes of a server, and the parts that it reloads.
pub struct Served<S> {
    /// The node whose metrics the address for probes serves.
    pub node: Arc<NodeParts>,
    /// All routes, behind their access rules.
    pub routes: S,
    /// The same routes, if they allow for a shorter way to the operations.
    pub direct_gate: Option<DirectGate>,
    /// The readiness of the node.
    pub readiness: Readiness,
    /// The sessions of the access rules, which get reloaded tokens.
    pub sessions: Sessions,
    /// Loads the settings again.
    pub reread: Reread,
    /// The further files of the program that a reload reads again.
    pub further: Vec<Reloaded>,
}

impl<'a> Server<'a> {
    /// Binds the addresses. The server watches the expiry of its own certificate, and of the further
    /// `certificates`, each of which comes with the name of the flag that has set it.
    pub fn bind(
        config: &ServiceConfig,
        log: &'a Log,
        shutdown: Shutdown,
        mut certificates: Vec<(&'static str, PathBuf)>,
    ) -> Result<Self, StartError> {
        let reload = Reload::listen()?;
        let rules = &config.http_rules;
        let listener_settings = listener_settings(rules, connections_max(rules))?;
        let listener = bind(config.http, "--http")?;
        let probe_listener = rules.probes.map(|address| bind(address, "--probes")).transpose()?;
        certificates
            .extend(rules.certificate.clone().map(|files| ("http-cert", files.certificate)));
        let expiries = Arc::new(CertificateExpiries::new(certificates));
        expiries.check(now());
        Ok(Self {
            config: config.clone(),
            log,
            stop_requested: shutdown.requested().boxed(),
            reload,
            address: listener.local_addr().map_err(anyhow::Error::new)?,
            listener,
            probe_listener,
            listener_settings,
            expiries,
        })
    }

    /// Returns the address of the server.
    pub const fn address(&self) -> SocketAddr {
        self.address
    }

    /// Returns the metrics of connections, log and certificates.
    pub fn metrics(&self) -> Arc<dyn MetricsSource> {
        Arc::new(ServerMetrics {
            connections: Arc::clone(&self.listener_settings.open),
            connections_max: self.listener_settings.connections_max,
            log: Some(self.log.output().clone()),
            certificates: Arc::clone(&self.expiries),
        })
    }

    /// Waits for the start of a program, which may take its time; `None` if it is asked to stop first.
    pub async fn unless_stopped<T>(&mut self, starting: impl Future<Output = T>) -> Option<T> {
        tokio::select! {
            biased;
            started = starting => Some(started),
            () = &mut self.stop_requested => None,
        }
    }

    /// Answers until the program is asked to stop. Then awaits `leave`, still answering, and lets the
    /// running requests finish.
    pub async fn run<S>(
        self,
        served: Served<S>,
        leave: impl Future<Output = ()>,
    ) -> Result<(), StartError>
    where
        S: Service<Request, Response = Response, Error = Infallible>
            + Clone
            + Send
            + Sync
            + 'static,
        S::Future: Send,
    {
        let Served { node, routes, direct_gate, readiness, sessions, reread, further } = served;
        let _announced = announce(&self.config, self.address, &node);
        let Self {
            config,
            log,
            stop_requested,
            reload,
            listener,
            probe_listener,
            listener_settings,
            expiries,
            ..
        } = self;
        // Connections are accepted on a thread of their own, so that they do not wait behind the work of the node.
        let http_thread = ThreadApart::start("http").map_err(anyhow::Error::new)?;
        if let Some(listener) = probe_listener {
            let pages = probe_pages(node, readiness);
            serve_probes(
                &http_thread,
                listener,
                &listener_settings,
                ListenerRoutes::<S>::Right(pages),
            )?;
        }
        let files = ReloadedFiles {
            config,
            sessions,
            encryption: listener_settings.encryption.clone(),
            further,
            expiries,
        };
        let listener =
            move_to_runtime(http_thread.handle(), listener).map_err(anyhow::Error::new)?;
        let (stop_serving, serving_stopped) = oneshot::channel::<()>();
        let routes = ListenerRoutes::Left(routes);
        let shutdown = serving_stopped.map(drop).boxed();
        let listener_settings = ListenerSettings { direct_gate, ..listener_settings };
        let serving = connections::serve(listener, listener_settings, routes, shutdown);
        let serving = http_thread.handle().spawn(serving.boxed());
        service_manager::notify_ready();
        // The watchdog of systemd is fed from the runtime that does the work, so that systemd notices if that runtime
        // hangs. Dropping the set ends the task.
        let mut watchdog = JoinSet::new();
        watchdog.spawn(service_manager::feed_watchdog().boxed());
        let stopped = pin!(async {
            stop_requested.await;
            service_manager::notify_stopping();
            leave.await;
            // Dropping the sender resolves `serving_stopped`.
            drop(stop_serving);
            serving.await
        });
        // Reloads are handled until the server has stopped.
        tokio::select! {
            outcome = stopped => outcome.map_err(anyhow::Error::new)?,
            () = Reloader { log, reread, files }.run(reload) => {}
        }
        Ok(())
    }
}

/// Returns the limits and the encryption of connections, whose requests run on the current runtime.
pub fn listener_settings(
    rules: &HttpConfig,
    connections_max: usize,
) -> Result<ListenerSettings, ConfigError> {
    let encryption = rules.certificate.as_ref().map(Encryption::read);
    Ok(ListenerSettings {
        connections_max,
        idle_max: rules.idle_max,
        has_uploads: has_uploads(),
        encryption: encryption.transpose().map_err(ConfigError::new)?,
        work: Handle::current(),
        open: Arc::default(),
        direct_gate: None,
    })
}

/// Announces the server on this machine, so that commands of the same user find it without any settings.
/// The announcement lasts until the result is dropped.
pub fn announce(
    config: &ServiceConfig,
    http: SocketAddr,
    node: &NodeParts,
) -> Option<Announcement> {
    let local = LocalNode {
        http,
        is_encrypted: config.http_rules.certificate.is_some(),
        name: node.name.to_string(),
        token_file: std::path::absolute(config.token_file()).ok()?,
    };
    match local.announce() {
        Ok(announcement) => Some(announcement),
        Err(error) => {
            tracing::debug!(%error, "commands do not find this server");
            None
        }
    }
}

impl fmt::Debug for Server<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Server").field("address", &self.address).finish_non_exhaustive()
    }
}

impl<S> fmt::Debug for Served<S> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Served").field("node", &self.node).finish_non_exhaustive()
    }
}

/// Returns the pages at the address for probes. It has no access rules: whoever reaches it may read probes and metrics.
pub(crate) fn probe_pages(node: Arc<NodeParts>, readiness: Readiness) -> Router {
    let reader = Extension(Principal::new("probe", Role::Read));
    probes::routes(readiness).merge(metrics_router(node)).layer(reader)
}

/// Returns the limits of the address for probes, whose requests run on `work`.
pub(crate) fn probe_settings(idle_max: Duration, work: Handle) -> ListenerSettings {
    ListenerSettings {
        connections_max: PROBE_CONNECTIONS_MAX,
        idle_max,
        has_uploads: false,
        encryption: None,
        work,
        open: Arc::default(),
        direct_gate: None,
    }
}

/// Serves the probes on the thread that accepts connections, so that they answer while the node is busy.
fn serve_probes<S>(
    http_thread: &ThreadApart,
    listener: TcpListener,
    listener_settings: &ListenerSettings,
    pages: S,
) -> anyhow::Result<()>
where
    S: Service<Request, Response = Response, Error = Infallible> + Clone + Send + Sync + 'static,
    S::Future: Send,
{
    let listener_settings =
        probe_settings(listener_settings.idle_max, http_thread.handle().clone());
    let listener = move_to_runtime(http_thread.handle(), listener)?;
    let no_shutdown = std::future::pending().boxed();
    let serving = connections::serve(listener, listener_settings, pages, no_shutdown);
    http_thread.handle().spawn(serving.boxed());
    Ok(())
}

/// Moves a listener to another runtime. A tokio socket is driven by the runtime in which it was created.
fn move_to_runtime(runtime: &Handle, listener: TcpListener) -> io::Result<TcpListener> {
    let _registered_there = runtime.enter();
    TcpListener::from_std(listener.into_std()?)
}

/// Listens on an address. The error names the setting `flag`.
pub fn bind(address: SocketAddr, flag: &str) -> anyhow::Result<TcpListener> {
    let listen = || {
        let socket = if address.is_ipv4() { TcpSocket::new_v4()? } else { TcpSocket::new_v6()? };
        // Allows a restarted node to bind while the operating system still holds old connections.
        #[cfg(unix)]
        socket.set_reuseaddr(true)?;
        // Connections inherit this. Otherwise a silent WebSocket whose client has vanished would keep its slot for ever.
        socket.set_keepalive(true)?;
        // Sandboxed kernels may lack this option, and the server works without it.
        #[cfg(target_os = "linux")]
        drop(socket2::SockRef::from(&socket).set_tcp_notsent_lowat(UNSENT_BYTES_MAX));
        socket.bind(address)?;
        socket.listen(LISTEN_BACKLOG)
    };
    listen().with_context(|| format!("cannot serve HTTP on {address} ({flag})"))
}

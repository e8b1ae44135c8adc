//! The composition root, which creates and connects the concrete parts of a node.

use std::{io, net::SocketAddr, pin::pin, sync::Arc, time::Duration};

use anyhow::Context as _;
use arsenal_cluster::{
    directory::agreement::Storage,
    network::{
        Network as _, PeerId,
        ractor::{ClusterSecret, RactorConfig, RactorNetwork, SessionServer},
    },
    node::{Node, NodeBuilder, NodeRuntime},
};
use arsenal_core::{
    http,
    principal::{Principal, Role},
    registry::Registry,
    telemetry::MetricsSource,
};
use arsenal_http::{
    connections,
    connections::{Encryption, Terms},
    middleware::{AnsweredBy, Gate, GateRules, for_pages_of},
    probes, sessions,
    sessions::Sessions,
    thread_apart::ThreadApart,
};
use axum::{Extension, Router};
use futures_util::{
    FutureExt as _,
    future::{self, select},
};
use ractor::ActorRef;
use ractor_cluster::NodeServerMessage;
use tokio::{
    net::{TcpListener, TcpSocket},
    runtime::Handle,
    sync::oneshot,
    task::JoinSet,
};
use tower::{Layer as _, util::Either};
use tower_http::cors::Cors;

use crate::{
    clock::now,
    config::{AlertConfig, ConfigError, HttpConfig, ServeConfig},
    credentials::{Credentials, Expiries},
    data_dir::DataDir,
    discovery,
    equipment::{Equipment, TROUBLESOME},
    files_open::connections_max,
    known_peers::KnownPeers,
    logs::Log,
    metrics::ServerMetrics,
    mode::ModeSwitch,
    notices::{
        tell_addresses, tell_chosen_voters, tell_packages, warn_of_exposure, warn_of_second_secret,
    },
    notify::{Notifier, SigningKey, Targets},
    reload::{Files, Reloading, Reread},
    routes::{readiness, readiness_of, routes},
    service_manager,
    shutdown::{Reload, Shutdown},
};

/// Maximum time to wait for the cluster to form before the first request is answered. Proxies send
/// requests as soon as the port is open, and mutating requests would be refused without a quorum.
const FORMING_MAX: Duration = Duration::from_secs(1);

/// Size of the backlog of the HTTP listener. If the backlog is full, a client retries after a
/// second, which is too late for a probe. The operating system may have a lower limit
/// (`net.core.somaxconn`).
const WAITING_CONNECTIONS: u32 = 4096;

/// Maximum number of connections to the separate address for probes.
const PROBES_MAX: usize = 64;

/// Runs one node until it is asked to stop.
pub(crate) async fn serve(
    config: ServeConfig,
    reread: Reread,
    log: Log,
    equipment: Equipment,
) -> Result<(), StartError> {
    let (shutdown, reload) = (Shutdown::listen()?, Reload::listen()?);
    let data_dir = DataDir::open(&config.data_dir).map_err(anyhow::Error::new)?;
    let certificate = config.http_rules.certificate.as_ref();
    let encryption = certificate.map(Encryption::read).transpose().map_err(ConfigError::new)?;
    let listener = bind(config.http, "--http")?;
    let probed = config.http_rules.probes.map(|address| bind(address, "--probes")).transpose()?;
    let http = listener.local_addr().map_err(anyhow::Error::new)?;
    let terms = Terms {
        connections_max: connections_max(&config.http_rules),
        idle_max: config.http_rules.idle_max,
        encryption: encryption.clone(),
        work: Handle::current(),
        open: Arc::default(),
    };
    let expiries = Arc::<Expiries>::default();
    expiries.look(&config, now());
    let metrics = Arc::new(ServerMetrics {
        connections: Arc::clone(&terms.open),
        connections_max: terms.connections_max,
        log: log.output().clone(),
        certificates: Arc::clone(&expiries),
    });
    let surroundings = Surroundings::of_program(http, metrics);
    // Components of the program may take their time to start.
    let mut stop_requested = pin!(shutdown.requested());
    let starting = start(&config, equipment, data_dir, surroundings);
    let started = match select(pin!(starting), &mut stop_requested).await {
        future::Either::Left((started, _)) => started?,
        future::Either::Right(_) => return Ok(()),
    };
    log.measure(started.node.runtime());
    started.node.until_formed(FORMING_MAX).await;
    let gate = started.guard(routes(&started.node));
    let _told = tell_addresses(&config, started.network.me(), http, &started.credentials);
    if let Err(error) = readiness(&started.node) {
        tracing::warn!("this node refuses mutating requests for now: {error}");
    }
    let door = ThreadApart::start("http").map_err(anyhow::Error::new)?;
    if let Some(listener) = probed {
        serve_probes(&door, listener, &terms, started.probes())?;
    }
    let listener = polled_by(door.handle(), listener).map_err(anyhow::Error::new)?;
    let (end, ended) = oneshot::channel::<()>();
    let serving = connections::serve(listener, terms, gate, ended.map(drop));
    let serving = door.handle().spawn(serving);
    service_manager::tell_ready();
    let mut telling = JoinSet::new();
    telling.spawn(service_manager::keep_telling());
    let files = Files {
        config,
        sessions: started.sessions.clone(),
        encryption,
        cluster: started.credentials.tls.clone(),
        expiries,
    };
    let reloading = Reloading { log: &log, reread, files };
    let served = async {
        stop_requested.await;
        service_manager::tell_stopping();
        // The node still answers requests, for clients that do not know yet that it is leaving.
        started.node.leave().await;
        drop(end);
        serving.await
    };
    tokio::select! {
        ended = served => ended.map_err(anyhow::Error::new)?,
        () = reloading.run(reload) => {}
    }
    started.close().await;
    Ok(())
}

/// Serves the probes on the thread that accepts connections.
fn serve_probes(
    door: &ThreadApart,
    listener: TcpListener,
    terms: &Terms,
    pages: Router,
) -> anyhow::Result<()> {
    let terms = Terms {
        connections_max: PROBES_MAX,
        encryption: None,
        work: door.handle().clone(),
        open: Arc::default(),
        ..terms.clone()
    };
    let listener = polled_by(door.handle(), listener)?;
    door.handle().spawn(connections::serve(listener, terms, pages, std::future::pending()));
    Ok(())
}

/// Registers a listener with another runtime.
fn polled_by(runtime: &Handle, listener: TcpListener) -> io::Result<TcpListener> {
    let _registered_there = runtime.enter();
    TcpListener::from_std(listener.into_std()?)
}

/// All routes behind the access rules, with CORS for pages of other origins if configured.
pub(crate) type Guarded = Either<Cors<Gate<ModeSwitch<Router>>>, Gate<ModeSwitch<Router>>>;

/// A running node with its network and its credentials.
#[derive(Debug)]
pub(crate) struct Started {
    pub(crate) node: Arc<Node>,
    sessions: Sessions,
    network: Arc<RactorNetwork>,
    credentials: Credentials,
    http_rules: HttpConfig,
    /// The task that saves known peers. It ends when this value is dropped.
    _remembering: JoinSet<()>,
    /// The data folder, which stays locked while the node runs.
    _data_dir: DataDir,
    /// Dropped last, because the other parts shut down on these threads.
    _cluster_threads: ThreadApart,
}

impl Started {
    /// Applies the access rules and the mode switch to routes.
    pub(crate) fn guard(&self, routes: Router) -> Guarded {
        let parts = self.node.parts();
        let answered_by = AnsweredBy::new(&parts.name, parts.mode);
        let sessions = self.sessions.clone();
        let routes = routes.merge(sessions::routes(sessions.clone()));
        let HttpConfig { names, trusted, asks_always, origins, .. } = self.http_rules.clone();
        let rules = GateRules { names, trusted, asks_always, sessions, answered_by };
        let gate = Gate::new(rules, ModeSwitch::new(routes, &self.node));
        if origins.is_empty() {
            Either::Right(gate)
        } else {
            Either::Left(for_pages_of(origins).layer(gate))
        }
    }

    /// Returns the health endpoints and the metrics, which need no token on the address for probes.
    fn probes(&self) -> Router {
        let metrics = http::metrics_router(Arc::clone(self.node.parts()));
        let everybody = Extension(Principal::new("probe", Role::Read));
        probes::routes(readiness_of(&self.node)).merge(metrics).layer(everybody)
    }

    /// Stops the node and its network.
    pub(crate) async fn close(self) {
        drop(self.node);
        self.network.close().await;
    }
}

/// The folder in the data folder for what the voters agree on.
const DIRECTORY: &str = "directory";

/// The environment of a node in its program.
pub(crate) struct Surroundings {
    /// The address at which the program serves HTTP.
    pub(crate) http: SocketAddr,
    /// The node server of the program; `None` to start a new one.
    pub(crate) server: Option<ActorRef<NodeServerMessage>>,
    /// True if the program runs `arsenal serve`, so that it can start itself for a sandbox.
    pub(crate) is_program: bool,
    /// An additional source of metrics.
    pub(crate) metrics: Option<Arc<dyn MetricsSource>>,
}

impl Surroundings {
    /// Returns the environment of a node that is a program of its own.
    fn of_program(http: SocketAddr, metrics: Arc<ServerMetrics>) -> Self {
        Self { http, server: None, is_program: true, metrics: Some(metrics) }
    }
}

/// Starts a node.
pub(crate) async fn start(
    config: &ServeConfig,
    equipment: Equipment,
    data_dir: DataDir,
    Surroundings { http, server, is_program, metrics }: Surroundings,
) -> Result<Started, StartError> {
    let generation = data_dir.next_generation(now()).map_err(anyhow::Error::new)?;
    let credentials = Credentials::of(config, &data_dir, now())?;
    warn_of_exposure(config);
    warn_of_second_secret(config);

    let registry = Registry::from_linked().map_err(anyhow::Error::new)?;
    tell_packages(&registry);
    let chosen = data_dir.chosen_voters().map_err(anyhow::Error::new)?;
    if let Some(chosen) = &chosen {
        config.refuse_chosen_observer(chosen, &data_dir.voters_file())?;
        if chosen.voters != config.voters {
            tell_chosen_voters(chosen, &data_dir);
        }
    }
    let builder = equipment(NodeBuilder::new(registry.clone()));
    #[cfg(feature = "simulation")]
    let builder =
        builder.simulated_nodes(Arc::new(move || equipment(NodeBuilder::new(registry.clone()))));
    let builder = builder
        .http_address(http)
        .join(config.join.iter().copied())
        .voters(config.voters.iter().cloned())
        .voter_store(data_dir.voter_store(chosen))
        .data_folder(data_dir.path())
        .storage(Storage::Folder(data_dir.path().join(DIRECTORY)))
        .without_blueprints(if config.allows_faults { &[] } else { &TROUBLESOME });
    let mut builder = discovery::equip(config.equip(builder), config, &credentials)?;
    if is_program {
        builder = with_launcher(builder, config, &data_dir)?;
    }
    if let Some(notifier) = notifier(&config.alerts)? {
        builder = builder.component(|_| notifier);
    }
    let peers = KnownPeers::new(data_dir.peers_file(), data_dir.peers());
    if !peers.are_none() {
        builder = builder.find_again(peers.clone());
    }
    let cluster_threads = ThreadApart::start("cluster").map_err(anyhow::Error::new)?;
    let apart = cluster_threads.handle();
    let network = open_network(config, generation, &credentials, server);
    let network = apart.spawn(network).await.map_err(anyhow::Error::new)??;
    let builder = builder.cluster_runtime(apart.clone());
    let builder = metrics.into_iter().fold(builder, NodeBuilder::metrics);
    let node = builder.start(Arc::clone(&network) as _, now()).await.map_err(anyhow::Error::new)?;
    let node = Arc::new(node);
    let mut remembering = JoinSet::new();
    remembering.spawn(peers.remember(Arc::downgrade(node.runtime())));
    if let Some(count) = config.simulate {
        simulate(node.runtime(), count).await?;
    }
    let sessions = Sessions::new(&credentials.tokens);
    let http_rules = config.http_rules.clone();
    Ok(Started {
        node,
        sessions,
        network,
        credentials,
        http_rules,
        _remembering: remembering,
        _data_dir: data_dir,
        _cluster_threads: cluster_threads,
    })
}

/// Creates the component that notifies others of alerts, if there are any.
fn notifier(config: &AlertConfig) -> Result<Option<Notifier>, StartError> {
    if config.targets.is_empty() {
        return Ok(None);
    }
    let key = config.secret.as_deref().map(SigningKey::read).transpose();
    let key = key.map_err(|error| ConfigError::new(error.to_string()))?;
    Ok(Some(Notifier::new(Targets {
        list: config.targets.clone(),
        key,
        labels: config.labels.clone(),
    })))
}

/// Lets the node start operating system processes for sandboxes.
#[cfg(feature = "sandboxes")]
fn with_launcher(
    builder: NodeBuilder,
    config: &ServeConfig,
    data_dir: &DataDir,
) -> anyhow::Result<NodeBuilder> {
    let launcher =
        crate::sandboxes::Launcher::new(config, data_dir).context("cannot prepare sandboxes")?;
    Ok(crate::sandboxes::equip(builder).sandbox_launcher(Arc::new(launcher)))
}

#[cfg(not(feature = "sandboxes"))]
fn with_launcher(
    builder: NodeBuilder,
    config: &ServeConfig,
    _: &DataDir,
) -> anyhow::Result<NodeBuilder> {
    anyhow::ensure!(
        config.sandbox_programs.is_empty() && std::env::var_os("ARSENAL_SANDBOX").is_none(),
        "a program needs the feature `sandboxes` to use --sandbox-program, or to be one"
    );
    Ok(builder)
}

#[cfg(not(feature = "simulation"))]
async fn simulate(_: &NodeRuntime, _: usize) -> anyhow::Result<()> {
    anyhow::bail!("--simulate needs the feature `simulation`")
}

/// Creates a simulated cluster and addresses requests to it. The real cluster is not affected.
#[cfg(feature = "simulation")]
async fn simulate(runtime: &NodeRuntime, count: usize) -> anyhow::Result<()> {
    let simulations = runtime.simulations();
    let made = simulations.make(count, None, runtime.clock().time());
    let simulation = made.await.context("cannot simulate (--simulate)")?;
    simulations.address_simulated(None).context("cannot simulate (--simulate)")?;
    let seed = simulation.status().await.context("cannot simulate (--simulate)")?.seed;
    tracing::warn!(
        nodes = count,
        seed,
        "requests go to a simulated cluster; to address the real one, use \
         `POST /api/v1/cluster/mode` or the header `Arsenal-Mode: cluster`"
    );
    Ok(())
}

/// Opens the network. The future owns all its data, because it runs on other threads.
fn open_network(
    config: &ServeConfig,
    generation: u64,
    credentials: &Credentials,
    server: Option<ActorRef<NodeServerMessage>>,
) -> impl Future<Output = anyhow::Result<Arc<RactorNetwork>>> + Send + use<> {
    let own = || ClusterSecret::new(credentials.secret.key("ractor_cluster cookie")).into();
    let network = RactorNetwork::open(RactorConfig {
        id: PeerId { name: config.name.clone(), generation },
        listen: config.listen,
        advertise: config.advertise,
        server: server.map_or_else(own, SessionServer::Given),
        datagrams: credentials.datagram_keys("gossip-v1"),
        tls: credentials.tls.clone(),
    });
    async move { network.await.context("cannot serve other nodes (--listen)") }
}

/// The reason why the program ended or did not start. The exit code is 2 for configuration
/// errors and 1 for other failures.
#[derive(Debug)]
pub(crate) enum StartError {
    Config(ConfigError),
    Failed(anyhow::Error),
}

impl From<ConfigError> for StartError {
    fn from(error: ConfigError) -> Self {
        Self::Config(error)
    }
}

impl From<anyhow::Error> for StartError {
    fn from(error: anyhow::Error) -> Self {
        Self::Failed(error)
    }
}

fn bind(address: SocketAddr, flag: &str) -> anyhow::Result<TcpListener> {
    let listen = || {
        let socket = if address.is_ipv4() { TcpSocket::new_v4()? } else { TcpSocket::new_v6()? };
        // Allows a restarted node to bind while the operating system still holds old connections.
        #[cfg(unix)]
        socket.set_reuseaddr(true)?;
        socket.bind(address)?;
        socket.listen(WAITING_CONNECTIONS)
    };
    listen().with_context(|| format!("cannot serve HTTP on {address} ({flag})"))
}

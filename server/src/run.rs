//! The composition root, which creates and connects the concrete parts of a node.

use std::{env, fmt, net::SocketAddr, sync::Arc, time::Duration};

use anyhow::Context as _;
use arsenal_access::{Access, audit::Trail};
use arsenal_cluster::{
    directory::agreement::Storage,
    logs::current_author,
    membership::VoterStore,
    network::{
        Network as _, PeerId,
        ractor::{ClusterSecret, RactorConfig, RactorNetwork, SessionServer},
    },
    node::{Node, NodeBuilder, NodeRuntime},
    with_logs,
};
use arsenal_core::{context::NodeParts, registry::Registry, telemetry::MetricsSource};
use arsenal_export::{AlertSource, Notifier, Otlp};
use arsenal_http::{
    middleware::AnsweredBy,
    probes,
    sessions::{self, Sessions},
    thread_apart::ThreadApart,
};
use arsenal_runtime::node::ClusterNode;
use arsenal_service::{
    OwnRoutes, StartError,
    clock::now,
    config::{HttpConfig, ServiceConfig},
    equipment::{Opened, Planned},
    exit::on_runtime,
    guard::{self, Guarded, guard},
    logs::{ActorLog, Log},
    reload::{Reloaded, Reread},
    server::{Served, Server},
    settings::{Flags, OwnSettings, Settings, Variables},
    signals::Shutdown,
    tasks::RunningTasks,
};
use axum::Router;
use futures_util::FutureExt as _;
use ractor::ActorRef;
use ractor_cluster::NodeServerMessage;
use tokio::task::JoinSet;

use crate::{
    config::{ConfigError, ServeConfig},
    credentials::{Credentials, read_cluster_tls},
    data_dir::DataDir,
    discovery,
    equipment::{Equipment, TROUBLESOME, with_own},
    fleet,
    known_peers::KnownPeers,
    lifeline::parent_is_gone,
    notices::{
        tell_addresses, tell_chosen_voters, tell_labels, tell_packages, warn_of_exposure,
        warn_of_second_secret,
    },
    routes::{Switched, answered_by, readiness, readiness_of, routes, switched},
};

/// Maximum time to wait for the cluster to form before the first request is answered. Proxies send
/// requests as soon as the port is open, and mutating requests would be refused without a quorum.
const FORMING_MAX: Duration = Duration::from_secs(1);

/// Runs one node until it is asked to stop.
pub(crate) fn serve(
    flags: Flags,
    own: OwnSettings,
    (mut planned, equipment): (Planned, Equipment),
) -> Result<(), StartError> {
    let read = move || {
        let mut settings = Settings::read(own.table, flags.clone(), |name| env::var(name).ok())?;
        let values = own.read(&mut settings);
        ServeConfig::of(settings).map(|config| (config, values))
    };
    let (config, values) = read()?;
    planned.setting_values = Some(values.clone());
    let refused = |error: anyhow::Error| ConfigError::new(format!("{error:#}"));
    let name = config.name.as_str();
    let otlp = config.collector.as_ref().map(|collector| Otlp::start(collector, "arsenal", name));
    let otlp = otlp.transpose().map_err(refused)?;
    let spans = otlp.as_ref().map(|otlp| Box::new(otlp.spans()) as _);
    let actors =
        ActorLog { keep_lines: |subscriber| with_logs(subscriber).into(), author: current_author };
    let log = Log::start_with(name, &config.service.log, spans, Some(actors)).map_err(refused)?;
    let first = config.clone();
    let reread: Reread = Arc::new(move || {
        let (new, new_values) = read()?;
        let needs_restart =
            first.differs_beyond_service(&new) || new_values.variables != values.variables;
        Ok((new.service, needs_restart))
    });
    on_runtime(run(&config, reread, (&log, otlp.as_ref()), (planned, equipment)))
}

async fn run(
    config: &ServeConfig,
    reread: Reread,
    (log, otlp): (&Log, Option<&Otlp>),
    (planned, equipment): (Planned, Equipment),
) -> Result<(), StartError> {
    let shutdown = Shutdown::listen(parent_is_gone()?)?;
    let data_dir = DataDir::open(&config.service.data_dir).map_err(anyhow::Error::new)?;
    let files = config.files.certificates.clone().into_iter();
    let files =
        files.flat_map(|files| [("cluster-cert", files.certificate), ("cluster-ca", files.ca)]);
    let mut server = Server::bind(&config.service, log, shutdown, files.collect())?;
    let http = server.address();
    let variables = planned.setting_values.as_ref().map(|values| values.variables.clone());
    let surroundings =
        Surroundings::of_program(http, server.metrics(), variables.unwrap_or_default());
    let starting = async {
        let Opened { equipment: own, routes, tasks } =
            planned.open(|| Ok(config.service.data_dir.clone())).await?;
        let started = start(config, with_own(own, equipment), data_dir, surroundings).await?;
        Ok::<_, StartError>((started, routes, tasks))
    };
    let Some((started, own_routes, tasks)) = server.unless_stopped(starting).await.transpose()?
    else {
        return Ok(());
    };
    // Not in `start`: an embedded node serves no probes.
    probes::check_beside(&started.node.parts().registry).map_err(anyhow::Error::new)?;
    if let Some(otlp) = otlp {
        otlp.measure(
            started.node.runtime().monitor_handle(),
            cluster_name(started.node.parts()).as_deref(),
        );
    }
    started.node.until_formed(FORMING_MAX).await;
    let served = Served {
        node: Arc::clone(started.node.parts()),
        routes: started.guard(routes(&started.node), &own_routes)?,
        // Each request to a node may be meant for another node, another cluster or a simulated one.
        direct_gate: None,
        readiness: readiness_of(&started.node),
        sessions: started.sessions.clone(),
        reread,
        further: certificates_again(config, &started.credentials)
            .into_iter()
            .chain(started.clusters.clone())
            .collect(),
    };
    tell_addresses(config, started.network.me(), http);
    if let Some(member) = started.node.parts().services.get::<Arc<ClusterNode>>() {
        tell_labels(&member.card().placement_labels());
    }
    if let Err(error) = readiness(&started.node) {
        tracing::warn!("this node refuses mutating requests for now: {error}");
    }
    // The process of a sandbox only hosts actors, and its data directory is temporary.
    let is_sandbox = env::var_os("ARSENAL_SANDBOX").is_some();
    let tasks =
        if is_sandbox { RunningTasks::default() } else { tasks.start(started.node.parts()) };
    // The node still answers requests while it leaves, for clients that do not know that yet.
    server.run(served, started.node.leave()).await?;
    tasks.stop().await;
    started.close().await;
    Ok(())
}

fn certificates_again(config: &ServeConfig, credentials: &Credentials) -> Option<Reloaded> {
    let tls = credentials.tls.clone()?;
    let files = config.files.certificates.clone()?;
    let name = config.name.clone();
    Some((
        "the cluster certificate",
        Arc::new(move |_| read_cluster_tls(&name, &files, now()).map(|read| tls.replace(&read))),
    ))
}

/// A running node with its network and its credentials.
pub(crate) struct Started {
    pub(crate) node: Arc<Node>,
    sessions: Sessions,
    network: Arc<RactorNetwork>,
    credentials: Credentials,
    http_rules: HttpConfig,
    answered_by: AnsweredBy,
    clusters: Option<Reloaded>,
    /// The tasks that follow tokens and other programs, and save known peers. They end when this value is dropped.
    _tasks: JoinSet<()>,
    /// The data folder, which stays locked while the node runs.
    _data_dir: DataDir,
    /// Dropped last, because the other parts shut down on these threads.
    _cluster_threads: ThreadApart,
}

impl Started {
    /// Applies the access rules and the switches to routes, and adds the routes and the layers of the program.
    pub(crate) fn guard(
        &self,
        routes: Router,
        own: &OwnRoutes,
    ) -> anyhow::Result<Guarded<Switched>> {
        let node = self.node.parts();
        let mut sessions = self.sessions.clone();
        if own.has_routes() {
            sessions = sessions.leading_to(guard::DASHBOARD_HOME);
        }
        let routes = switched(routes.merge(sessions::routes(sessions.clone())), &self.node);
        let site = guard::with_own_routes(guard::site(&self.http_rules, node), own, node, &routes)?;
        Ok(guard(&self.http_rules, site, sessions, self.answered_by.clone(), routes))
    }

    /// Stops the node and its network.
    pub(crate) async fn close(self) {
        self.sessions.access().finish().await;
        drop(self.node);
        self.network.close().await;
    }
}

impl fmt::Debug for Started {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Started").field("node", &self.node).finish_non_exhaustive()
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
    /// The variables with the program's own settings, if it runs `arsenal serve`, so that it can start itself for a sandbox.
    pub(crate) own_variables: Option<Variables>,
    /// An additional source of metrics.
    pub(crate) metrics: Option<Arc<dyn MetricsSource>>,
}

impl Surroundings {
    /// Returns the environment of a node that is a program of its own.
    fn of_program(http: SocketAddr, metrics: Arc<dyn MetricsSource>, variables: Variables) -> Self {
        Self { http, server: None, own_variables: Some(variables), metrics: Some(metrics) }
    }
}

/// Starts a node.
pub(crate) async fn start(
    config: &ServeConfig,
    equipment: Equipment,
    data_dir: DataDir,
    Surroundings { http, server, own_variables, metrics }: Surroundings,
) -> Result<Started, StartError> {
    let generation = data_dir.next_generation(now()).map_err(anyhow::Error::new)?;
    let credentials = Credentials::of(config, &data_dir, now())?;
    warn_of_exposure(config);
    warn_of_second_secret(config);
    if let Some(warning) = arsenal_http::providers::warning_of_two_providers() {
        tracing::warn!("{warning}");
    }

    let registry = Registry::from_linked().map_err(anyhow::Error::new)?;
    tell_packages(&registry);
    let builder = equipment(NodeBuilder::new(registry.clone()));
    #[cfg(feature = "simulation")]
    let builder =
        builder.simulated_nodes(Arc::new(move || equipment(NodeBuilder::new(registry.clone()))));
    let builder = builder
        .http_address(http)
        .join(config.join.iter().copied())
        .voters(config.voters.iter().cloned())
        .voter_store(voter_store(config, &data_dir)?)
        .data_folder(data_dir.path())
        .storage(Storage::Folder(data_dir.path().join(DIRECTORY)))
        .without_blueprints(if config.allows_faults { &[] } else { &TROUBLESOME });
    let builder = fleet::equip(config.equip(builder), config)?;
    let mut builder = discovery::equip(builder, config, &credentials)?;
    if let Some(variables) = own_variables {
        builder = with_launcher(builder, config, &data_dir, variables)?;
    }
    #[cfg(feature = "experiments")]
    if let Some(socket) = env::var_os(crate::outages::VARIABLE) {
        let dev: Arc<dyn arsenal_experiments::Machines> =
            Arc::new(crate::outages::Dev(socket.into()));
        builder = builder.state(|_| dev);
    }
    let dashboard = format!("{}://{http}", config.service.scheme());
    if let Some(notifier) =
        Notifier::new(&config.alerts, AlertSource::Cluster(cluster_name), dashboard)?
    {
        builder = builder.tool(|assembly| notifier.install(assembly));
    }
    let peers = KnownPeers::new(data_dir.peers_file(), data_dir.peers());
    if !peers.are_none() {
        builder = builder.find_again(peers.clone());
    }
    let cluster_threads = ThreadApart::start("cluster").map_err(anyhow::Error::new)?;
    let apart = cluster_threads.handle();
    let network = open_network(config, generation, &credentials, server);
    let network = apart.spawn(network.boxed()).await.map_err(anyhow::Error::new)??;
    let builder = with_access(builder, &config.service).cluster_runtime(apart.clone());
    let builder = metrics.into_iter().fold(builder, NodeBuilder::metrics);
    let node = builder.start(Arc::clone(&network) as _, now()).await.map_err(anyhow::Error::new)?;
    let node = Arc::new(node);
    node.runtime().monitor_handle().configure_thresholds(&config.thresholds);
    let (sessions, mut tasks) = guard::start(&config.service, &credentials.tokens, node.parts())?;
    tasks.spawn(peers.remember(Arc::downgrade(node.runtime())).boxed());
    if let Some(count) = config.simulate {
        simulate(node.runtime(), count).await?;
    }
    Ok(Started {
        answered_by: answered_by(&node, config.cluster_name.is_some()),
        clusters: fleet::start(&node, config, &mut tasks),
        node,
        sessions,
        network,
        credentials,
        http_rules: config.service.http_rules.clone(),
        _tasks: tasks,
        _data_dir: data_dir,
        _cluster_threads: cluster_threads,
    })
}

fn voter_store(config: &ServeConfig, data_dir: &DataDir) -> Result<VoterStore, StartError> {
    let chosen = data_dir.chosen_voters().map_err(anyhow::Error::new)?;
    if let Some(chosen) = &chosen {
        config.refuse_chosen_observer(chosen, &data_dir.voters_file())?;
        if chosen.voters != config.voters {
            tell_chosen_voters(chosen, data_dir);
        }
    }
    Ok(data_dir.voter_store(chosen))
}

/// Gives the node named tokens, which its voters keep, and an audit.
fn with_access(builder: NodeBuilder, config: &ServiceConfig) -> NodeBuilder {
    let folder = config.data_dir.clone();
    let trail = config.audit.map(|audit| Trail::new(&folder, audit));
    let builder = trail.iter().map(Trail::metrics).fold(builder, NodeBuilder::metrics);
    builder.services(move |services| {
        let node = services.get::<Arc<arsenal_node::Node>>().expect("every node provides it");
        let access = Access::new(Arc::clone(node.settings()), Some(&folder), trail);
        services.with(access)
    })
}

/// Returns the current name of the cluster, which a node may learn from the others.
fn cluster_name(parts: &NodeParts) -> Option<String> {
    Some(parts.services.get::<Arc<ClusterNode>>()?.cluster_name()?.to_string())
}

/// Lets the node start operating system processes for sandboxes.
#[cfg(feature = "sandboxes")]
fn with_launcher(
    builder: NodeBuilder,
    config: &ServeConfig,
    data_dir: &DataDir,
    own_variables: Variables,
) -> anyhow::Result<NodeBuilder> {
    let launcher = crate::sandboxes::Launcher::new(config, data_dir, own_variables)
        .context("cannot prepare sandboxes")?;
    Ok(crate::sandboxes::equip(builder).sandbox_launcher(Arc::new(launcher)))
}

#[cfg(not(feature = "sandboxes"))]
fn with_launcher(
    builder: NodeBuilder,
    config: &ServeConfig,
    _: &DataDir,
    _: Variables,
) -> anyhow::Result<NodeBuilder> {
    anyhow::ensure!(
        config.sandbox_programs.is_empty() && env::var_os("ARSENAL_SANDBOX").is_none(),
        "a program needs the feature `sandboxes` to use --sandbox-program, or to run as the program of a sandbox"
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
         `arsenal cluster set-mode` or the header `Arsenal-Mode: cluster`"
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

//! Starts a node: its parts, in the order of their dependencies.

use std::{
    error::Error,
    fmt,
    sync::{Arc, Mutex, OnceLock, RwLock},
    time::SystemTime,
};

use arsenal_core::{
    clock::WallClock,
    context::{NodeParts, Services},
    hooks::HookError,
    membership::Mode,
    registry::RegistryError,
};
use arsenal_network::uptime::Reading;
use ractor::{Actor as _, ActorCell};
use tokio::{runtime::Handle, sync::watch, time::Instant};

use super::{
    Node, NodeBuilder, NodeRuntime,
    agent::Agent,
    cluster::Leased,
    draining::Departure,
    measurements::Measurements,
    parts::{Built, DirectoryPart, NamesOfNode, Parts},
};
use crate::{
    Uptime,
    activity::Activity,
    blueprint_catalogue::{BlueprintCatalogue, DuplicateBlueprint},
    component::{AnyComponent, ComponentNode, Components, RegisterError},
    discovery::Discoveries,
    endpoint::Endpoint,
    health::HealthMonitor,
    membership::{EventLog, Members, NodeCard, VoterConfig},
    network::{FaultyNetwork, Network, Peer},
    process::{ProcessTable, Supervisor},
    sandbox::Sandboxes,
    simulation::live::Simulations,
    supervisor::{ClusterSupervisor, with_blueprints},
    trace::{SessionNode, Sessions},
};

/// The reason why a node did not start. None of its parts runs.
#[derive(Debug)]
pub enum StartError {
    /// An operation needs a value that the node does not have.
    Registry(RegistryError),
    /// A hook applies to no operation.
    Hooks(HookError),
    /// Two blueprints have the same name.
    Blueprints(DuplicateBlueprint),
    /// The root of the processes did not start.
    Root(ractor::SpawnErr),
    /// The runtime of a simulated node could not be created, or a component did not start: the error then
    /// holds a [`RegisterError`].
    Runtime(std::io::Error),
}

// Not a variant of its own: programs may match all of them.
impl From<RegisterError> for StartError {
    fn from(error: RegisterError) -> Self {
        Self::Runtime(std::io::Error::other(error))
    }
}

impl From<std::io::Error> for StartError {
    fn from(error: std::io::Error) -> Self {
        Self::Runtime(error)
    }
}

impl fmt::Display for StartError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Registry(error) => error.fmt(formatter),
            Self::Hooks(error) => error.fmt(formatter),
            Self::Blueprints(error) => error.fmt(formatter),
            Self::Root(error) => write!(formatter, "the root process did not start: {error}"),
            Self::Runtime(error) if is_of_component(error) => error.fmt(formatter),
            Self::Runtime(error) => write!(formatter, "failed to create a runtime: {error}"),
        }
    }
}

impl Error for StartError {}

fn is_of_component(error: &std::io::Error) -> bool {
    error.get_ref().is_some_and(<dyn Error + Send + Sync>::is::<RegisterError>)
}

/// The network of a node.
struct NodeNetwork {
    network: Arc<dyn Network>,
    /// The same network, if its links can be cut.
    faulty: Option<Arc<FaultyNetwork>>,
}

/// A component of any type.
type AnyPart = Arc<dyn AnyComponent>;

impl NodeBuilder {
    /// Starts the node on a network, in the current tokio runtime. `now` sets its wall clock.
    pub async fn start(
        mut self,
        network: Arc<dyn Network>,
        now: SystemTime,
    ) -> Result<Node, StartError> {
        let is_simulated = self.is_simulated();
        let faulty = (self.allows_faults || is_simulated)
            .then(|| Arc::new(FaultyNetwork::new(Arc::clone(&network))));
        let network = faulty.as_ref().map_or(network, |faulty| Arc::clone(faulty) as _);
        let uptime = self.uptime.clone().unwrap_or_else(|| {
            if is_simulated { Uptime::of_runtime() } else { Uptime::of_machine() }
        });
        let cluster_runtime = self.cluster_runtime.take();
        let blueprints = BlueprintCatalogue::from_linked().map_err(StartError::Blueprints)?;
        let blueprints = blueprints.without(self.without_blueprints);
        let wires = NodeNetwork { network: Arc::clone(&network), faulty };
        let (runtime, built_in) = self.runtime(wires, blueprints, &uptime, now);
        runtime.share_process_names();
        runtime.be_current();
        runtime.processes().set_cluster_names(NamesOfNode(Arc::downgrade(&runtime)));
        let (parts, own) = self.parts(&runtime, now)?;
        let root = start_root(&runtime).await?;
        let agent = Arc::new(Agent { parts: Arc::clone(&parts), runtime: Arc::clone(&runtime) });
        let urgent = cluster_runtime.unwrap_or_else(Handle::current);
        let endpoint = {
            let work = Handle::current();
            let _its_tasks_run_there = urgent.enter();
            Endpoint::start_apart(network, agent, uptime, work)
        };
        let _only_once = runtime.endpoint.set(Arc::downgrade(&endpoint));
        // If a component does not start, dropping the node ends all that has started already.
        let node = Node { runtime, parts, root, endpoint };
        let context =
            ComponentNode { runtime: Arc::clone(&node.runtime), parts: Arc::clone(&node.parts) };
        let components = node.runtime.components();
        components.start(&context, urgent, built_in, own).await?;
        Ok(node)
    }

    /// Creates the state that the parts of the node share, and the components that every node has.
    fn runtime(
        &mut self,
        NodeNetwork { network, faulty }: NodeNetwork,
        blueprints: BlueprintCatalogue,
        uptime: &Uptime,
        now: SystemTime,
    ) -> (Arc<NodeRuntime>, Vec<AnyPart>) {
        let me = network.me().clone();
        // The program of a sandbox belongs to the cluster of its host, whichever name it has built in.
        let cluster_name = self.cluster_name.take().filter(|_| self.sandbox.is_none());
        network.set_cluster_name(cluster_name.clone());
        let read_at = Reading::of(uptime);
        let started_at = read_at.instant();
        let clock = if self.is_simulated() {
            (self.simulated_clock)(now)
        } else {
            WallClock::of_machine(now)
        };
        let members = self.first_members(&me, started_at);
        let (is_simulated, store) = (self.is_simulated(), std::mem::take(&mut self.voter_store));
        let mut strategies = std::mem::take(&mut self.strategies);
        strategies.append(&mut self.former);
        let (name, generation) = (me.id.name.clone(), me.id.generation);
        let processes = ProcessTable::new(name.clone(), generation, is_simulated, clock);
        processes.set_network(network.actors());
        let simulated_actors = Arc::clone(processes.elsewhere());
        let Parts { states, components } = Parts::of_node(Built {
            discoveries: Discoveries::new(&me, &self.join, strategies, started_at),
            simulations: Simulations::new(self.simulated_nodes.take(), simulated_actors),
            sessions: Sessions::new(SessionNode { node: name.clone(), generation, clock }),
            supervisor: ClusterSupervisor::new(
                std::mem::take(&mut self.strategies_of_children),
                &self.storage,
            ),
            health: HealthMonitor::new(self.data_folder.clone()),
            directory: DirectoryPart::new(&me.id, std::mem::take(&mut self.storage), uptime),
            sandboxes: Sandboxes::new(self.sandbox_launcher.take(), self.data_folder.as_deref()),
        });
        let runtime = NodeRuntime {
            processes: Arc::new(processes),
            actor_quota: Arc::new(self.actor_quota(is_simulated)),
            events: Arc::new(EventLog::new(name.clone(), generation)),
            activity: Arc::new(Activity::new(name.clone(), generation, clock)),
            components: Components::new(name, clock),
            parts: states,
            network,
            faulty,
            voter_store: if is_simulated { store.on_virtual_time() } else { store },
            card: with_blueprints(self.card(&me, clock.at(started_at)), &blueprints),
            me,
            cluster_name,
            clock,
            uptime: uptime.clone(),
            root: OnceLock::new(),
            endpoint: OnceLock::new(),
            view: RwLock::new(Leased {
                view: Arc::new(members.view(|instant| clock.at(instant))),
                expires_at: members.holds_until(),
                read_at,
            }),
            members: Mutex::new(members),
            members_changed: watch::Sender::new(()),
            measurements: Measurements::default(),
            background: Mutex::default(),
            departure: Departure::default(),
            blueprints,
        };
        (Arc::new(runtime), components)
    }

    /// Creates the parts that servers and other nodes need to run the operations of this node. Also
    /// returns the components of the program.
    fn parts(
        self,
        runtime: &Arc<NodeRuntime>,
        now: SystemTime,
    ) -> Result<(Arc<NodeParts>, Vec<AnyPart>), StartError> {
        let is_simulated = self.is_simulated();
        let mut services = Services::default().with(Arc::clone(runtime));
        let mut components = Vec::new();
        for make in self.components {
            let component;
            (services, component) = make(runtime, services);
            components.push(component);
        }
        let services =
            self.states.into_iter().fold(services, |services, factory| factory(runtime, services));
        self.registry.check_states(&services).map_err(StartError::Registry)?;
        let name = runtime.me().id.name.clone();
        let (cluster, registry) = (Arc::clone(runtime) as _, Arc::new(self.registry));
        let parts = NodeParts::new(name, cluster, registry, services, self.mode)
            .with_change_log(Arc::clone(runtime.activity()) as _)
            .with_metrics(Arc::clone(runtime) as _);
        let parts = self.metrics.into_iter().fold(parts, NodeParts::with_metrics);
        let parts = if is_simulated { parts.with_wall_clock(now) } else { parts };
        let parts = parts.with_hooks(&self.hooks).map_err(StartError::Hooks)?;
        Ok((Arc::new(parts), components))
    }

    /// Returns the facts of this node that do not change, which are published once.
    fn card(&self, me: &Peer, started_at: String) -> NodeCard {
        NodeCard {
            http_address: self.http_address,
            cluster_address: me.address,
            version: env!("CARGO_PKG_VERSION").to_owned(),
            program: self.registry.program().map(|(name, version)| format!("{name} {version}")),
            os_process: (!self.is_simulated()).then(std::process::id),
            started_at,
            is_observer: self.is_observer,
            zone: self.zone.clone(),
            labels: self.labels.clone(),
            adds_epoch_offsets: true,
            follows_sandboxes: self.sandbox.is_none(),
            sandbox: self.sandbox.clone(),
            blueprints: None,
        }
    }

    /// Creates the members as they are known before this node has met any other node.
    fn first_members(&self, me: &Peer, now: Instant) -> Members {
        let config = VoterConfig {
            me: me.id.name.clone(),
            voters: self.voters.clone(),
            has_join: !self.join.is_empty() || !self.strategies.is_empty() || self.is_observer,
        };
        let chosen = self.voter_store.remembered().cloned().unwrap_or_default();
        Members::remembering(chosen, config, me.id.generation, now)
    }

    fn is_simulated(&self) -> bool {
        self.mode == Mode::Simulated
    }
}

async fn start_root(runtime: &Arc<NodeRuntime>) -> Result<ActorCell, StartError> {
    let (root, _) = Supervisor::spawn(None, Supervisor, runtime.child_ended())
        .await
        .map_err(StartError::Root)?;
    let root = root.get_cell();
    let local = root.get_id().pid();
    runtime.processes().started(local, None);
    runtime.processes().set_label(local, "Root");
    runtime.processes().set_root(root.clone());
    let _only_once = runtime.root.set(root.clone());
    Ok(root)
}

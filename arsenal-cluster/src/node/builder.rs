//! The configuration of a node before it starts.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    net::SocketAddr,
    path::PathBuf,
    sync::Arc,
    time::SystemTime,
};

use arsenal_core::{
    clock::WallClock, context::Services, hooks::Hooks, membership::Mode, name::NodeName,
    registry::Registry, spec::Version, telemetry::MetricsSource,
};

use arsenal_directory::agreement::Storage;
use arsenal_network::uptime::Uptime;
use tokio::runtime::Handle;

use super::NodeRuntime;
use crate::{
    component::{AnyComponent, Component},
    discovery::Strategy,
    membership::{VoterStore, Zone},
    network::ClusterName,
    sandbox::{SandboxId, SandboxLauncher},
    simulation::live::MakeBuilder,
    supervisor::{Place, Strategies},
};

/// The configuration of a node. [`Self::start`] starts it.
pub struct NodeBuilder {
    pub(super) registry: Registry,
    pub(super) http_address: Option<SocketAddr>,
    pub(super) join: Vec<SocketAddr>,
    pub(super) strategies: Vec<Box<dyn Strategy>>,
    /// Strategies that look for the nodes known before this start.
    pub(super) former: Vec<Box<dyn Strategy>>,
    pub(super) voters: BTreeSet<NodeName>,
    pub(super) voter_store: VoterStore,
    pub(super) is_observer: bool,
    pub(super) zone: Option<Zone>,
    pub(super) cluster_name: Option<ClusterName>,
    pub(super) allows_faults: bool,
    /// Creates the clock of a simulated node.
    pub(super) simulated_clock: fn(SystemTime) -> WallClock,
    pub(super) mode: Mode,
    pub(super) uptime: Option<Uptime>,
    pub(super) states: Vec<StateFactory>,
    pub(super) hooks: Hooks,
    pub(super) simulated_nodes: Option<MakeBuilder>,
    pub(super) cluster_runtime: Option<Handle>,
    pub(super) metrics: Vec<Arc<dyn MetricsSource>>,
    pub(super) without_blueprints: &'static [&'static str],
    pub(super) components: Vec<ComponentFactory>,
    pub(super) storage: Storage,
    pub(super) data_folder: Option<PathBuf>,
    pub(super) labels: BTreeMap<String, String>,
    pub(super) strategies_of_children: Strategies,
    pub(super) actors_max: Option<usize>,
    pub(super) sandbox: Option<SandboxId>,
    pub(super) sandbox_launcher: Option<Arc<dyn SandboxLauncher>>,
}

/// Adds a value for the operations of a node.
type StateFactory = Box<dyn FnOnce(&Arc<NodeRuntime>, Services) -> Services + Send>;

/// Creates a component, and adds it to the values for the operations of a node.
type ComponentFactory =
    Box<dyn FnOnce(&Arc<NodeRuntime>, Services) -> (Services, Arc<dyn AnyComponent>) + Send>;

impl NodeBuilder {
    /// Creates the configuration of a node that serves these operations.
    pub fn new(registry: Registry) -> Self {
        Self {
            registry,
            http_address: None,
            join: Vec::new(),
            strategies: Vec::new(),
            former: Vec::new(),
            voters: BTreeSet::new(),
            voter_store: VoterStore::default(),
            is_observer: false,
            zone: None,
            cluster_name: None,
            allows_faults: false,
            simulated_clock: WallClock::set,
            mode: Mode::Cluster,
            uptime: None,
            states: Vec::new(),
            hooks: Hooks::new(),
            simulated_nodes: None,
            cluster_runtime: None,
            metrics: Vec::new(),
            without_blueprints: &[],
            components: Vec::new(),
            storage: Storage::default(),
            data_folder: None,
            labels: BTreeMap::new(),
            strategies_of_children: Strategies::default(),
            actors_max: None,
            sandbox: None,
            sandbox_launcher: None,
        }
    }

    /// Sets the name and the version of the program, which the documents of its operations show.
    #[must_use]
    pub fn called(mut self, name: &'static str, version: &'static str) -> Self {
        self.registry = self.registry.of_program(name, version);
        self
    }

    /// Sets the version of the API, which applies to requests that name none. By default, this is
    /// the newest version that an operation names in `since`.
    #[must_use]
    pub fn api_version(mut self, version: Version) -> Self {
        self.registry = self.registry.with_api_version(version);
        self
    }

    /// Lets a test set the clock of a simulated node while it runs, with [`WallClock::compare`].
    #[must_use]
    pub fn adjustable_clock(mut self) -> Self {
        self.simulated_clock = WallClock::adjustable;
        self
    }

    /// Sets the address at which the node serves HTTP. The node publishes it to the other nodes.
    #[must_use]
    pub fn http_address(mut self, address: SocketAddr) -> Self {
        self.http_address = Some(address);
        self
    }

    /// Adds addresses of nodes to connect to.
    #[must_use]
    pub fn join(mut self, addresses: impl IntoIterator<Item = SocketAddr>) -> Self {
        self.join.extend(addresses);
        self
    }

    /// Adds a strategy that looks up addresses of nodes to connect to, in addition to those of
    /// [`join`](Self::join).
    #[must_use]
    pub fn discover(mut self, strategy: impl Strategy) -> Self {
        self.strategies.push(Box::new(strategy));
        self
    }

    /// Adds a strategy that looks for the nodes that this node knew before it was restarted. The
    /// node does not wait for them: a node that is its own only voter decides without them.
    #[must_use]
    pub fn find_again(mut self, strategy: impl Strategy) -> Self {
        self.former.push(Box::new(strategy));
        self
    }

    /// Adds voters: the nodes whose majority decides. For a node without configured voters, see
    /// [`VoterConfig`](crate::membership::VoterConfig).
    #[must_use]
    pub fn voters(mut self, voters: impl IntoIterator<Item = NodeName>) -> Self {
        self.voters.extend(voters);
        self
    }

    /// Sets the store for the voters that an operator chooses. Without a store, the choice is lost
    /// when the node ends.
    #[must_use]
    pub fn voter_store(mut self, store: VoterStore) -> Self {
        self.voter_store = store;
        self
    }

    /// Sets the place where the node keeps what the voters of its cluster agreed on: strict names and
    /// desired state. Without it, the node keeps them in memory, and they are lost if all voters end.
    #[must_use]
    pub fn storage(mut self, storage: Storage) -> Self {
        self.storage = storage;
        self
    }

    /// Sets the folder in which the node keeps its measurements and the alerts of the cluster. The free space of
    /// its disk is watched. Without a folder, they are kept in memory.
    #[must_use]
    pub fn data_folder(mut self, folder: impl Into<PathBuf>) -> Self {
        self.data_folder = Some(folder.into());
        self
    }

    /// Makes the node an observer, which follows the decisions of the voters and never votes.
    #[must_use]
    pub fn observer(mut self) -> Self {
        self.is_observer = true;
        self
    }

    /// Sets the name of the cluster. Nodes with different names refuse each other. A node without a
    /// name joins any cluster, and adopts its name. So does the node of a sandbox, whatever is set
    /// here.
    #[must_use]
    pub fn cluster_name(mut self, name: ClusterName) -> Self {
        self.cluster_name = Some(name);
        self
    }

    /// Sets the zone that the node runs in. The node publishes it to the other nodes.
    #[must_use]
    pub fn zone(mut self, zone: Zone) -> Self {
        self.zone = Some(zone);
        self
    }

    /// Adds a label to the node, by which children of the supervisor can be placed.
    #[must_use]
    pub fn label(mut self, key: impl Into<String>, value: impl Into<String>) -> Self {
        self.labels.insert(key.into(), value.into());
        self
    }

    /// Adds a rule that chooses the nodes of children. All nodes need the same rules.
    #[must_use]
    pub fn placement(mut self, name: &str, rule: impl Place) -> Self {
        self.strategies_of_children.add(name, rule);
        self
    }

    /// Sets the maximum number of actors that are started through the node, with the instrumented actors that these
    /// start. By default, there is one for each [`ACTOR_BYTES`](super::ACTOR_BYTES) of the memory that the process may
    /// use. Actors that the program spawns by itself do not count, and are never refused.
    #[must_use]
    pub fn max_actors(mut self, most: usize) -> Self {
        self.actors_max = Some(most);
        self
    }

    /// Makes the node one that another node starts for a sandbox alone. It gets no other processes.
    #[must_use]
    pub fn for_sandbox(mut self, sandbox: SandboxId) -> Self {
        self.sandbox = Some(sandbox);
        self
    }

    /// Sets the way to start operating system processes for sandboxes with `isolation` = `process`. Without it, the
    /// node has none.
    #[must_use]
    pub fn sandbox_launcher(mut self, launcher: Arc<dyn SandboxLauncher>) -> Self {
        self.sandbox_launcher = Some(launcher);
        self
    }

    /// Allows operators to cut the links of the node for a limited time, to test the cluster. A
    /// simulated node always allows this.
    #[must_use]
    pub fn allow_faults(mut self) -> Self {
        self.allows_faults = true;
        self
    }

    /// Makes the node one of several nodes in this OS process, on virtual time. Its processes are
    /// those below its root, and it does not measure the machine.
    #[must_use]
    pub fn simulated(mut self) -> Self {
        self.mode = Mode::Simulated;
        self
    }

    /// Sets the clock by which the node detects that the machine slept. By default, this is the
    /// clock of the machine, or the virtual clock for a simulated node.
    #[must_use]
    pub fn uptime(mut self, uptime: Uptime) -> Self {
        self.uptime = Some(uptime);
        self
    }

    /// Sets the function that configures simulated nodes beside this one. Without it, there can be
    /// none.
    #[must_use]
    pub fn simulated_nodes(mut self, make: MakeBuilder) -> Self {
        self.simulated_nodes = Some(make);
        self
    }

    /// Sets a runtime for heartbeats, gossip and the quorum verdict. Without it, they share the
    /// runtime of all other work, and a busy node may look dead to the other nodes. The network
    /// must be opened on this runtime, too.
    #[must_use]
    pub fn cluster_runtime(mut self, runtime: Handle) -> Self {
        self.cluster_runtime = Some(runtime);
        self
    }

    /// Adds a source of metrics for `/metrics`.
    #[must_use]
    pub fn metrics(mut self, source: Arc<dyn MetricsSource>) -> Self {
        self.metrics.push(source);
        self
    }

    /// Removes built-in blueprints of Arsenal, so that they cannot be started on this node.
    #[must_use]
    pub fn without_blueprints(mut self, names: &'static [&'static str]) -> Self {
        self.without_blueprints = names;
        self
    }

    /// Adds a value for operations that take `#[state] T`. The value is created when the node
    /// starts.
    #[must_use]
    pub fn state<T: Send + Sync + 'static>(
        mut self,
        make: impl FnOnce(&Arc<NodeRuntime>) -> T + Send + 'static,
    ) -> Self {
        self.states.push(Box::new(move |runtime, services| services.with(make(runtime))));
        self
    }

    /// Adds a component, which is created when the node starts. Operations access it as `#[state]
    /// x: Arc<C>`, or through [`ComponentExt`](crate::component::ComponentExt), which reports if
    /// the component is down.
    #[must_use]
    pub fn component<C: Component>(
        mut self,
        make: impl FnOnce(&Arc<NodeRuntime>) -> C + Send + 'static,
    ) -> Self {
        self.components.push(Box::new(move |runtime, services| {
            let component = Arc::new(make(runtime));
            (services.with(Arc::clone(&component)), component)
        }));
        self
    }

    /// Sets the hooks that run before and after operations on this node.
    #[must_use]
    pub fn hooks(mut self, hooks: Hooks) -> Self {
        self.hooks = hooks;
        self
    }
}

impl fmt::Debug for NodeBuilder {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("NodeBuilder").field("join", &self.join).finish_non_exhaustive()
    }
}

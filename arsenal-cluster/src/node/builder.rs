//! The configuration of a node before it starts.

use std::{fmt, net::SocketAddr, path::PathBuf, sync::Arc, time::SystemTime};

#[cfg(feature = "sandboxes")]
use arsenal_core::process::SandboxId;
use arsenal_core::{
    clock::WallClock, context::Services, hooks::Hooks, membership::Mode, name::NodeName,
    registry::Registry, spec::Version, telemetry::MetricsSource,
};
use arsenal_directory::agreement::Storage;
use arsenal_network::uptime::Uptime;
use arsenal_node::{Assembly, component::Component as AnyComponent};
use arsenal_runtime::start::{AddTool, Config};
#[cfg(feature = "sandboxes")]
use arsenal_sandbox::SandboxLauncher;
#[cfg(feature = "simulation")]
use arsenal_simulation::live::MakeBuilder;
#[cfg(feature = "supervisor")]
use arsenal_supervisor::{Declaration, Strategies};
use tokio::runtime::Handle;

use super::{
    Node, NodeRuntime, StartError,
    component::{Adapter, Component},
};
#[cfg(feature = "supervisor")]
use crate::supervisor::Place;
use crate::{
    discovery::Strategy,
    membership::{VoterStore, Zone},
    network::{ClusterName, Network},
};

/// The configuration of a node. [`Self::start`] starts it.
pub struct NodeBuilder {
    config: Config,
    tools: ToolSettings,
    states: Vec<StateFactory>,
    components: Vec<ComponentFactory>,
}

/// The settings of the tools.
#[derive(Default)]
struct ToolSettings {
    #[cfg(feature = "supervisor")]
    placement: Strategies,
    #[cfg(feature = "supervisor")]
    declarations: Vec<Declaration>,
    #[cfg(feature = "sandboxes")]
    sandbox_launcher: Option<Arc<dyn SandboxLauncher>>,
    #[cfg(feature = "simulation")]
    simulated_nodes: Option<MakeBuilder<NodeBuilder>>,
    #[cfg(feature = "profiles")]
    profiler: arsenal_profiler::ProfilerSettings,
}

impl ToolSettings {
    /// Returns the `install` of each tool that is compiled in, in the order in which the tools start.
    #[cfg_attr(
        not(any(feature = "supervisor", feature = "simulation", feature = "profiles")),
        expect(clippy::unused_self, reason = "only tools have settings")
    )]
    fn into_tools(self) -> Vec<AddTool> {
        vec![
            #[cfg(feature = "supervisor")]
            Box::new(|assembly| {
                arsenal_supervisor::install(assembly, self.placement, self.declarations);
            }),
            #[cfg(feature = "sandboxes")]
            Box::new(|assembly| arsenal_sandbox::install(assembly, self.sandbox_launcher)),
            #[cfg(feature = "simulation")]
            Box::new(|assembly| arsenal_simulation::install(assembly, self.simulated_nodes)),
            #[cfg(feature = "profiles")]
            Box::new(move |assembly| {
                arsenal_profiler::install(
                    &mut assembly.base,
                    assembly.node.processes(),
                    self.profiler,
                );
            }),
            #[cfg(feature = "experiments")]
            Box::new(super::experiments::install),
            #[cfg(feature = "remedies")]
            Box::new(super::remedies::install),
        ]
    }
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
            config: Config::new(registry),
            tools: ToolSettings::default(),
            states: Vec::new(),
            components: Vec::new(),
        }
    }

    /// Starts the node on a network, in the current tokio runtime. `now` sets its wall clock.
    pub async fn start(
        self,
        network: Arc<dyn Network>,
        now: SystemTime,
    ) -> Result<Node, StartError> {
        Config::from(self).start(network, now).await.map(Node::from)
    }

    /// Sets the name and the version of the program, which the documents of its operations show.
    #[must_use]
    pub fn called(mut self, name: &'static str, version: &'static str) -> Self {
        self.config.registry = self.config.registry.of_program(name, version);
        self
    }

    /// Sets the version of the API, which applies to requests that name none. By default, this is
    /// the newest version that an operation names in `since`.
    #[must_use]
    pub fn api_version(mut self, version: Version) -> Self {
        self.config.registry = self.config.registry.with_api_version(version);
        self
    }

    /// Lets a test set the clock of a simulated node while it runs, with [`WallClock::compare`].
    #[must_use]
    pub fn adjustable_clock(mut self) -> Self {
        self.config.simulated_clock = WallClock::adjustable;
        self
    }

    /// Sets the address at which the node serves HTTP. The node publishes it to the other nodes.
    #[must_use]
    pub fn http_address(mut self, address: SocketAddr) -> Self {
        self.config.http_address = Some(address);
        self
    }

    /// Adds addresses of nodes to connect to.
    #[must_use]
    pub fn join(mut self, addresses: impl IntoIterator<Item = SocketAddr>) -> Self {
        self.config.join.extend(addresses);
        self
    }

    /// Adds a strategy that looks up addresses of nodes to connect to, in addition to those of
    /// [`join`](Self::join).
    #[must_use]
    pub fn discover(mut self, strategy: impl Strategy) -> Self {
        self.config.strategies.push(Box::new(strategy));
        self
    }

    /// Adds a strategy that looks for the nodes that this node knew before it was restarted. The
    /// node does not wait for them: a node that is its own only voter decides without them.
    #[must_use]
    pub fn find_again(mut self, strategy: impl Strategy) -> Self {
        self.config.former.push(Box::new(strategy));
        self
    }

    /// Adds voters: the nodes whose majority decides. For a node without configured voters, see
    /// [`VoterConfig`](crate::membership::VoterConfig).
    #[must_use]
    pub fn voters(mut self, voters: impl IntoIterator<Item = NodeName>) -> Self {
        self.config.voters.extend(voters);
        self
    }

    /// Sets the store for the voters that an operator chooses. Without a store, the choice is lost
    /// when the node ends.
    #[must_use]
    pub fn voter_store(mut self, store: VoterStore) -> Self {
        self.config.voter_store = store;
        self
    }

    /// Sets the place where the node keeps what the voters of its cluster agreed on: strict names and
    /// desired state. Without it, the node keeps them in memory, and they are lost if all voters end.
    #[must_use]
    pub fn storage(mut self, storage: Storage) -> Self {
        self.config.storage = storage;
        self
    }

    /// Sets the folder in which the node keeps its measurements and the alerts of the cluster. The free space of
    /// its disk is watched. Without a folder, they are kept in memory.
    #[must_use]
    pub fn data_folder(mut self, folder: impl Into<PathBuf>) -> Self {
        self.config.data_folder = Some(folder.into());
        self
    }

    /// Makes the node an observer, which follows the decisions of the voters and never votes.
    #[must_use]
    pub fn observer(mut self) -> Self {
        self.config.is_observer = true;
        self
    }

    /// Sets the name of the cluster. Nodes with different names refuse each other. A node without a
    /// name joins any cluster, and adopts its name. So does the node of a sandbox, whatever is set
    /// here.
    #[must_use]
    pub fn cluster_name(mut self, name: ClusterName) -> Self {
        self.config.cluster_name = Some(name);
        self
    }

    /// Sets the zone that the node runs in. The node publishes it to the other nodes.
    #[must_use]
    pub fn zone(mut self, zone: Zone) -> Self {
        self.config.zone = Some(zone);
        self
    }

    /// Adds a label to the node, by which children of the supervisor can be placed.
    #[must_use]
    pub fn label(mut self, key: impl Into<String>, value: impl Into<String>) -> Self {
        self.config.labels.insert(key.into(), value.into());
        self
    }

    /// Adds a rule that chooses the nodes of children. All nodes need the same rules.
    #[cfg(feature = "supervisor")]
    #[must_use]
    pub fn placement(mut self, name: &str, rule: impl Place) -> Self {
        self.tools.placement.add(name, rule);
        self
    }

    /// Declares [`Entities`](crate::supervisor::Entities), a [`Singleton`](crate::supervisor::Singleton) or a
    /// [`Pool`](crate::supervisor::Pool). With a mistake in a declaration, the node does not start.
    #[cfg(feature = "supervisor")]
    #[must_use]
    pub fn declare(mut self, declaration: impl Into<Declaration>) -> Self {
        self.tools.declarations.push(declaration.into());
        self
    }

    /// Sets the maximum number of actors that are started through the node, with the instrumented actors that these
    /// start. By default, there is one for each [`ACTOR_BYTES`](super::ACTOR_BYTES) of the memory that the process may
    /// use. Actors that the program spawns by itself do not count, and are never refused.
    #[must_use]
    pub fn max_actors(mut self, most: usize) -> Self {
        self.config.actors_max = Some(most);
        self
    }

    /// Makes the node one that another node starts for a sandbox alone. It gets no other processes.
    #[cfg(feature = "sandboxes")]
    #[must_use]
    pub fn for_sandbox(mut self, sandbox: SandboxId) -> Self {
        self.config.sandbox = Some(sandbox);
        self
    }

    /// Sets the way to start operating system processes for sandboxes with `isolation` = `process`. Without it, the
    /// node has none.
    #[cfg(feature = "sandboxes")]
    #[must_use]
    pub fn sandbox_launcher(mut self, launcher: Arc<dyn SandboxLauncher>) -> Self {
        self.tools.sandbox_launcher = Some(launcher);
        self
    }

    /// Allows operators to cut the links of the node for a limited time, to test the cluster. A
    /// simulated node always allows this.
    #[must_use]
    pub fn allow_faults(mut self) -> Self {
        self.config.allows_faults = true;
        self
    }

    /// Makes the node one of several nodes in this OS process, on virtual time. Its processes are
    /// those below its root, and it does not measure the machine.
    #[must_use]
    pub fn simulated(mut self) -> Self {
        self.config.mode = Mode::Simulated;
        self
    }

    /// Sets the clock by which the node detects that the machine slept. By default, this is the
    /// clock of the machine, or the virtual clock for a simulated node.
    #[must_use]
    pub fn uptime(mut self, uptime: Uptime) -> Self {
        self.config.uptime = Some(uptime);
        self
    }

    /// Sets the function that configures simulated nodes beside this one. Without it, there can be
    /// none.
    ///
    /// They leave out the declarations whose blueprints take a `#[state]`, which may be the real database.
    #[cfg(feature = "simulation")]
    #[must_use]
    pub fn simulated_nodes(mut self, make: MakeBuilder<Self>) -> Self {
        #[cfg(feature = "supervisor")]
        let make: MakeBuilder<Self> = Arc::new(move || {
            let mut builder = make();
            builder.tools.declarations.retain(|declaration| !declaration.takes_states());
            builder
        });
        self.tools.simulated_nodes = Some(make);
        self
    }

    /// Samples the CPU time of the process all the time, so that `profile.create` can show the last 15 minutes.
    #[cfg(feature = "profiles")]
    #[must_use]
    pub const fn always_profile(mut self) -> Self {
        self.tools.profiler.is_always_on = true;
        self
    }

    /// Sets a runtime for heartbeats, gossip and the quorum verdict. Without it, they share the
    /// runtime of all other work, and a busy node may look dead to the other nodes. The network
    /// must be opened on this runtime, too.
    #[must_use]
    pub fn cluster_runtime(mut self, runtime: Handle) -> Self {
        self.config.cluster_runtime = Some(runtime);
        self
    }

    /// Adds a source of metrics for `/metrics`.
    #[must_use]
    pub fn metrics(mut self, source: Arc<dyn MetricsSource>) -> Self {
        self.config.metrics.push(source);
        self
    }

    /// Removes built-in blueprints of Arsenal, so that they cannot be started on this node.
    #[must_use]
    pub fn without_blueprints(mut self, names: &'static [&'static str]) -> Self {
        self.config.without_blueprints = names;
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

    /// Adds a tool of a crate that this crate does not know, by the `install` of that tool.
    #[doc(hidden)]
    #[must_use]
    pub fn tool(mut self, install: impl FnOnce(&mut Assembly) + Send + 'static) -> Self {
        self.config.tools.push(Box::new(|assembly| install(&mut assembly.base)));
        self
    }

    /// Adds values whose types the caller does not know.
    #[doc(hidden)]
    #[must_use]
    pub fn services(mut self, add: impl FnOnce(Services) -> Services + Send + 'static) -> Self {
        self.states.push(Box::new(|_, services| add(services)));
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
            (services.with(Arc::clone(&component)), Arc::new(Adapter(component)))
        }));
        self
    }

    /// Sets the hooks that run before and after operations on this node.
    #[must_use]
    pub fn hooks(mut self, hooks: Hooks) -> Self {
        self.config.hooks = hooks;
        self
    }
}

#[doc(hidden)]
impl From<NodeBuilder> for Config {
    fn from(builder: NodeBuilder) -> Self {
        let NodeBuilder { mut config, tools, states, components } = builder;
        let program = Box::new(|services: Services| {
            let runtime = NodeRuntime::new(&services);
            let mut services = services.with(Arc::clone(&runtime));
            let mut program_components = Vec::new();
            for create_component in components {
                let (with_component, component) = create_component(&runtime, services);
                services = with_component;
                program_components.push(component);
            }
            for add_state in states {
                services = add_state(&runtime, services);
            }
            (services, program_components)
        });
        let mut installs = tools.into_tools();
        installs.append(&mut config.tools);
        Self { tools: installs, program, ..config }
    }
}

impl fmt::Debug for NodeBuilder {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("NodeBuilder")
            .field("join", &self.config.join)
            .finish_non_exhaustive()
    }
}

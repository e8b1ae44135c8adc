//! The services of a node that its operations and its components share.

use std::{fmt, sync::Arc, time::Duration};

use arsenal_core::{
    context::{NodeContext, Services},
    error::OperationError,
    membership::{CallError, Cluster, MembershipView, Named, PeerStream},
    name::NodeName,
    telemetry::{Exposition, MetricsSource},
};
use arsenal_node::{
    alerts::Alerts,
    findings::{ClusterClock, Inspection},
    health::Monitor,
};
use arsenal_runtime::{
    faults,
    faults::{Fault, NodeFaults},
    node::ClusterNode,
    voters::Voters,
};
#[cfg(feature = "sandboxes")]
use arsenal_sandbox::Sandboxes;
#[cfg(feature = "simulation")]
use arsenal_simulation::live::Simulations;
#[cfg(feature = "supervisor")]
use arsenal_supervisor::Supervisor;
use bytes::Bytes;
use futures_util::future::BoxFuture;

use super::component::Components;
use crate::{findings::ClusterFacts, health::Moment};

/// The state and the services of one node.
pub struct NodeRuntime {
    pub(super) node: Arc<ClusterNode>,
    pub(super) voters: Arc<Voters>,
    pub(super) monitor: Arc<Monitor>,
    pub(super) cluster_clock: Arc<ClusterClock>,
    inspection: Arc<Inspection>,
    pub(super) alerts: Arc<Alerts>,
    components: Components,
    #[cfg(feature = "supervisor")]
    pub(super) supervisor: Arc<Supervisor>,
    #[cfg(feature = "sandboxes")]
    pub(crate) sandboxes: Arc<Sandboxes>,
    #[cfg(feature = "simulation")]
    simulations: Arc<Simulations>,
}

fn handle<T: Send + Sync + 'static>(services: &Services) -> Arc<T> {
    Arc::clone(services.get().expect("the builder has added all parts"))
}

impl NodeRuntime {
    /// Collects the handles of a node that has been put together.
    pub(super) fn new(services: &Services) -> Arc<Self> {
        let runtime = Arc::new(Self {
            node: handle(services),
            voters: handle(services),
            monitor: handle(services),
            cluster_clock: handle(services),
            inspection: handle(services),
            alerts: handle(services),
            components: Components(handle(services)),
            #[cfg(feature = "supervisor")]
            supervisor: handle(services),
            #[cfg(feature = "sandboxes")]
            sandboxes: handle(services),
            #[cfg(feature = "simulation")]
            simulations: handle(services),
        });
        runtime.node.set_facade(&runtime);
        runtime
    }

    /// Returns the runtime among the services of a node that has started.
    pub(crate) fn with(services: &Services) -> Arc<Self> {
        handle(services)
    }

    /// Returns the node that runs the current code: an actor of a simulated node gets that node, all other
    /// code the real node of the program, if there is one.
    pub fn current() -> Option<Arc<Self>> {
        ClusterNode::current()?.facade()
    }

    /// Returns the name of this node.
    pub fn name(&self) -> &NodeName {
        &self.node.me().id.name
    }

    /// Runs long work on a separate thread, so that no actor waits for it. Long work on processes counts towards the
    /// same limit; beyond it, the work waits for its turn.
    ///
    /// # Errors
    ///
    /// `internal` if the work panicked, or the node is shutting down.
    pub async fn run_blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, OperationError> {
        self.node.run_blocking(work).await
    }

    /// The former name of [`Self::run_blocking`].
    ///
    /// # Errors
    ///
    /// The same.
    #[deprecated(note = "renamed to `run_blocking`")]
    pub async fn aside<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, OperationError> {
        self.run_blocking(work).await
    }

    /// Returns the components of this node.
    pub const fn components(&self) -> &Components {
        &self.components
    }

    /// Returns the faults on the links of this node. Also reports if the node allows faults.
    pub fn faults(&self) -> NodeFaults {
        faults::faults_of(&self.node)
    }

    /// See [`faults::cut_link`].
    pub fn cut_link(
        &self,
        peer: &NodeName,
        by: &str,
        duration: Duration,
    ) -> Result<Fault, OperationError> {
        faults::cut_link(&self.node, peer, by, duration)
    }

    /// See [`faults::heal_links`].
    pub fn heal_links(&self, is_meant: impl Fn(&NodeName) -> bool) -> Vec<Fault> {
        faults::heal_links(&self.node, is_meant)
    }

    /// Returns what this node knows about the cluster, without the reports of the nodes and the requested faults.
    pub fn own_cluster_facts(&self) -> ClusterFacts {
        self.inspection.own_facts().read().expect("this node has written all members")
    }

    /// Returns what this node saw at a moment of the last 15 minutes (RFC 3339).
    ///
    /// # Errors
    ///
    /// `invalid_input` if it is no time, and `gone` if the node does not remember it.
    pub fn moment(&self, at: &str) -> Result<Moment, OperationError> {
        self.inspection.moment(at)?.read()
    }

    /// Returns the simulated cluster beside this node.
    #[cfg(feature = "simulation")]
    pub fn simulations(&self) -> &Simulations {
        &self.simulations
    }
}

impl Cluster for NodeRuntime {
    fn view(&self) -> Arc<MembershipView> {
        self.node.view()
    }

    fn call(
        &self,
        node: &NodeName,
        envelope: Bytes,
        timeout: Duration,
    ) -> BoxFuture<'static, Result<Bytes, CallError>> {
        self.node.call(node, envelope, timeout)
    }

    fn open(
        &self,
        node: &NodeName,
        envelope: Bytes,
        timeout: Duration,
    ) -> BoxFuture<'static, Result<PeerStream, CallError>> {
        self.node.open(node, envelope, timeout)
    }

    fn wire_version(&self, node: &NodeName) -> u8 {
        self.node.wire_version(node)
    }

    fn leaving(&self) -> Option<OperationError> {
        self.node.leaving()
    }

    fn owner(
        &self,
        context: NodeContext,
        named: Named,
    ) -> BoxFuture<'static, Result<NodeName, OperationError>> {
        self.node.owner(context, named)
    }
}

impl MetricsSource for NodeRuntime {
    fn write(&self, text: &mut Exposition) {
        self.node.write(text);
        #[cfg(feature = "sandboxes")]
        self.sandboxes.write(text);
        self.alerts.write(text);
        self.monitor.write(text);
    }
}

impl fmt::Debug for NodeRuntime {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("NodeRuntime").field("me", self.me()).finish_non_exhaustive()
    }
}

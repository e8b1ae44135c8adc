//! The services of a node that its operations and its agent share.

use std::{
    collections::BTreeMap,
    fmt,
    net::SocketAddr,
    sync::{Arc, Mutex, MutexGuard, OnceLock, RwLock, Weak},
    time::Duration,
};

use arsenal_core::{
    context::Services,
    error::OperationError,
    locks::IgnorePoison as _,
    membership::{Cluster as _, NodeStatus},
    name::NodeName,
    partition,
};
use arsenal_network::uptime::Uptime;
use bytes::Bytes;
use ractor::ActorCell;
use tokio::{sync::watch, task::JoinSet, time::Instant};

use super::{cluster::Leased, draining::Departure, measurements::Measurements, parts::GossipPart};
use crate::{
    WallClock,
    activity::Activity,
    blueprint_catalogue::BlueprintCatalogue,
    component::{Component, Components},
    discovery::{Discoveries, Discovery},
    endpoint::Endpoint,
    instrument::ActorQuota,
    membership::{Chitchat, Electorate, EventLog, Gossip as _, Members, NodeCard, VoterStore},
    network::{ClusterName, Down, FaultyNetwork, Network, Peer, PeerId},
    process::ProcessTable,
    trace::{SessionShare, Sessions, TracePlan, Traced, check_subject},
};

/// The time for which a node that left or died can come back to its sandboxes on other nodes.
const GONE_AFTER_LEAVING: Duration = Duration::from_mins(1);
const GONE_AFTER_DEATH: Duration = Duration::from_mins(10);

/// The state and the services of one node.
pub struct NodeRuntime {
    pub(super) me: Peer,
    pub(crate) card: NodeCard,
    /// The name of the cluster that the node was started with.
    pub(super) cluster_name: Option<ClusterName>,
    pub(super) clock: WallClock,
    pub(super) uptime: Uptime,
    pub(super) root: OnceLock<ActorCell>,
    /// Weak, because the endpoint owns its handler, which owns this runtime.
    pub(super) endpoint: OnceLock<Weak<Endpoint>>,
    pub(super) members: Mutex<Members>,
    pub(super) view: RwLock<Leased>,
    /// Notifies the directory of members that came, went or changed.
    pub(crate) members_changed: watch::Sender<()>,
    pub(super) measurements: Measurements,
    pub(super) events: Arc<EventLog>,
    pub(super) activity: Arc<Activity>,
    pub(super) network: Arc<dyn Network>,
    /// The same network, if its links can be cut.
    pub(super) faulty: Option<Arc<FaultyNetwork>>,
    pub(super) voter_store: VoterStore,
    pub(super) background: Mutex<JoinSet<()>>,
    pub(super) departure: Departure,
    pub(super) processes: Arc<ProcessTable>,
    pub(crate) actor_quota: Arc<ActorQuota>,
    pub(super) blueprints: BlueprintCatalogue,
    /// The state of the node's own components, by type.
    pub(super) parts: Services,
    pub(super) components: Components,
}

impl NodeRuntime {
    /// Returns the id of this node, and the address at which it serves other nodes.
    pub fn me(&self) -> &Peer {
        &self.me
    }

    /// Returns the name of the cluster: the one that this node was started with, or else the one
    /// that it has adopted from the other nodes.
    pub fn cluster_name(&self) -> Option<ClusterName> {
        self.cluster_name.clone().or_else(|| self.gossip()?.cluster_name())
    }

    /// Returns the wall clock.
    pub fn clock(&self) -> &WallClock {
        &self.clock
    }

    /// Returns the processes of this node.
    pub fn processes(&self) -> &Arc<ProcessTable> {
        &self.processes
    }

    /// Returns the blueprints that can be started on this node.
    pub fn blueprints(&self) -> &BlueprintCatalogue {
        &self.blueprints
    }

    /// Returns the sessions that trace messages on this node.
    pub fn traces(&self) -> &Arc<Sessions> {
        self.part()
    }

    /// Starts to trace messages on this node; see [`Sessions::start`].
    ///
    /// # Errors
    ///
    /// Those of [`Sessions::start`]; `not_found`, `forbidden` or `conflict` if the traced process
    /// does not belong to this node, is internal to Arsenal, or is not instrumented.
    pub async fn start_trace(&self, plan: TracePlan) -> Result<SessionShare, OperationError> {
        self.check_traced(&plan.on, &plan.messages)?;
        let traces = Arc::clone(self.traces());
        self.processes.run_blocking(move |_| traces.start(plan)).await?
    }

    /// Checks that these messages can be traced on this node, and that this is allowed.
    ///
    /// # Errors
    ///
    /// See [`Self::start_trace`].
    pub fn check_traced(&self, on: &Traced, messages: &[String]) -> Result<(), OperationError> {
        check_subject(on, messages, &self.me.id.name, &self.processes)
    }

    /// Runs long work on a separate thread, so that no actor waits for it. The work gets no access
    /// to the node. Long work on processes counts towards the same limit; beyond it, the work waits
    /// for its turn.
    ///
    /// # Errors
    ///
    /// `internal` if the work panicked, or the node is shutting down.
    pub async fn run_blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, OperationError> {
        self.processes.run_blocking(move |_| work()).await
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
    pub fn components(&self) -> &Components {
        &self.components
    }

    /// Returns one of the components that every node has.
    pub(crate) fn part<C: Component>(&self) -> &Arc<C> {
        self.parts.get().expect("`Parts::of_node` has all of them")
    }

    /// Notifies of changes of the members.
    pub fn member_changes(&self) -> watch::Receiver<()> {
        self.members_changed.subscribe()
    }

    /// Returns the gossip of this node; `None` before it has started.
    pub(super) fn gossip(&self) -> Option<&Chitchat> {
        self.part::<GossipPart>().get()
    }

    /// Returns the root, which is above all supervised processes of this node.
    pub(crate) fn root(&self) -> Option<&ActorCell> {
        self.root.get()
    }

    /// Returns the voter list that this node uses.
    pub fn electorate(&self) -> Electorate {
        self.members().electorate().clone()
    }

    /// Returns the other nodes that this node has a path to, with their addresses.
    pub fn peers(&self) -> BTreeMap<NodeName, SocketAddr> {
        let members = self.members();
        let reached = members.others().iter().filter(|(_, state)| state.path.is_some());
        reached.filter_map(|(name, state)| Some((name.clone(), state.address?))).collect()
    }

    /// Returns the state of each source of addresses: first the addresses that the node was given
    /// to join, then its strategies in their order.
    pub fn discoveries(&self) -> Vec<Discovery> {
        self.part::<Discoveries>().describe(Instant::now(), self.clock)
    }

    /// Returns the events of the cluster, as this node saw them.
    pub fn events(&self) -> &Arc<EventLog> {
        &self.events
    }

    /// Returns the activity on this node.
    pub fn activity(&self) -> &Arc<Activity> {
        &self.activity
    }

    /// Returns the endpoint; `None` before the node is connected and after it has ended.
    pub(crate) fn endpoint(&self) -> Option<Arc<Endpoint>> {
        self.endpoint.get().and_then(Weak::upgrade)
    }

    /// Returns true if a node has left, or has been down for so long that the other nodes no longer
    /// wait for it. Only a side with a quorum can determine this.
    pub(crate) fn is_gone_for_good(&self, node: &NodeName) -> bool {
        if partition::refusal(&self.view().quorum).is_some() {
            return false;
        }
        if *node == self.me.id.name {
            return false;
        }
        let members = self.members();
        // An unknown node was a member and has been forgotten.
        let Some(state) = members.others().get(node) else { return true };
        let after = match state.status {
            NodeStatus::Left => GONE_AFTER_LEAVING,
            NodeStatus::Down => GONE_AFTER_DEATH,
            NodeStatus::Up | NodeStatus::Suspect | NodeStatus::Partitioned => return false,
        };
        state.since.elapsed() >= after
    }

    /// Passes a datagram to gossip.
    pub(crate) fn datagram(&self, from: SocketAddr, bytes: Bytes) {
        if let Some(gossip) = self.gossip() {
            gossip.datagram(from, bytes);
        }
    }

    pub(crate) fn path_up(&self, peer: &Peer) {
        let mut taken_in = Ok(());
        self.change(|members, now| taken_in = members.path_up(peer, now));
        if let Err(why) = taken_in {
            // The peer would count this node as a member, but this node would not count the peer.
            tracing::error!(peer = %peer.id, "peer rejected: {why}");
            self.network.reset(&peer.id);
        }
    }

    pub(crate) fn path_down(&self, peer: &PeerId, why: Down) {
        self.change(|members, now| members.path_down(peer, why, now));
    }

    /// Returns the generation that holds the name of a newcomer, if that is another one which is
    /// alive.
    pub(crate) fn holder(&self, newcomer: &PeerId) -> Option<PeerId> {
        self.members().holder(newcomer, Instant::now())
    }

    pub(crate) fn refused(&self, newcomer: &PeerId, holder: &PeerId) {
        self.change(|members, _| members.refused(newcomer, holder));
    }

    pub(crate) fn name_held(&self, holder: &PeerId) {
        self.change(|members, now| members.name_held(holder, now));
    }

    pub(crate) fn members(&self) -> MutexGuard<'_, Members> {
        self.members.lock().ignore_poison()
    }
}

impl fmt::Debug for NodeRuntime {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("NodeRuntime").field("me", &self.me).finish_non_exhaustive()
    }
}

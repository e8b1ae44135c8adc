//! The services of a node that its operations and its agent share.

use std::{
    any::Any,
    collections::BTreeMap,
    fmt,
    net::SocketAddr,
    sync::{Arc, Mutex, MutexGuard, OnceLock, RwLock, Weak},
    time::Duration,
};

use arsenal_actors::{
    blueprint_catalogue::BlueprintCatalogue,
    instrument::ActorQuota,
    process::{ProcessTable, check_subject},
    trace::{SessionShare, Sessions, TracePlan, Traced},
};
use arsenal_core::{
    clock::WallClock,
    context::{NodeContext, NodeParts},
    error::OperationError,
    lean::{CollectInserting as _, ThreadSafe},
    locks::IgnorePoison as _,
    name::NodeName,
};
use arsenal_membership::{
    Chitchat, Electorate, EventLog, Gossip as _, Members, NodeCard, VoterStore,
    discovery::Discovery,
};
use arsenal_network::{
    ClusterName, Down, FaultyNetwork, Network, Peer, PeerId, endpoint::Endpoint, uptime::Uptime,
};
use arsenal_node::{Node, component::Components, service};
use bytes::Bytes;
use ractor::ActorCell;
use tokio::{sync::watch, time::Instant};

use super::{
    Tools,
    cluster::Leased,
    draining::Departure,
    handle::Forwarding,
    measurements::Measurements,
    parts::{DirectoryPart, DiscoveryPart, GossipPart},
};
use crate::activity::Activity;

/// The state and the services of one node.
#[derive(ThreadSafe)]
pub struct ClusterNode {
    /// The id of this node, and the address at which it serves other nodes.
    pub(crate) me: Peer,
    /// The constant facts that this node publishes.
    pub(crate) card: NodeCard,
    /// The name of the cluster that the node was started with.
    pub(crate) cluster_name: Option<ClusterName>,
    pub(crate) clock: WallClock,
    pub(crate) uptime: Uptime,
    pub(crate) started: Instant,
    /// The actor above all supervised processes of this node.
    pub(crate) root: OnceLock<ActorCell>,
    /// The endpoint for calls to other nodes. The reference is weak, because the endpoint owns its
    /// handler, which owns this node.
    pub(crate) endpoint: OnceLock<Weak<Endpoint>>,
    /// The state of all members, as paths and gossip report it.
    pub(crate) members: Mutex<Members>,
    /// The last view of the membership, with the lease of its verdict.
    pub(crate) view: RwLock<Leased>,
    /// Notifies the directory of members that came, went or changed.
    pub(crate) members_changed: watch::Sender<()>,
    pub(crate) measurements: Measurements,
    /// The events of the cluster, as this node saw them.
    pub(crate) events: Arc<EventLog>,
    pub(crate) activity: Arc<Activity>,
    pub(crate) network: Arc<dyn Network>,
    /// The same network as `network`, if this node allows faults.
    pub(crate) faulty: Option<Arc<FaultyNetwork>>,
    /// The store in which the voter list survives a restart.
    pub(crate) voter_store: VoterStore,
    /// The state of this node's own departure from the cluster.
    pub(crate) departure: Departure,
    pub(crate) restarts: super::restarts::Restarts,
    pub(crate) processes: Arc<ProcessTable>,
    pub(crate) actor_quota: Arc<ActorQuota>,
    pub(crate) blueprints: BlueprintCatalogue,
    /// The parts that every node has, with or without a cluster.
    pub(crate) base: Arc<Node>,
    pub(crate) discovery: Arc<DiscoveryPart>,
    pub(crate) gossip: Arc<GossipPart>,
    pub(crate) directory: Arc<DirectoryPart>,
    pub(crate) forwarding: Arc<Forwarding>,
    /// The sessions that trace messages on this node.
    pub(crate) traces: Arc<Sessions>,
    pub(crate) tools: OnceLock<Tools>,
    /// The operations and states of the node. The reference is weak, because they own this node.
    pub(crate) parts: OnceLock<Weak<NodeParts>>,
    /// The object through which the program uses this node.
    pub(crate) facade: OnceLock<Weak<dyn Any + Send + Sync>>,
}

impl ClusterNode {
    /// Returns the node that runs an operation.
    pub fn of(context: &NodeContext) -> Result<&Arc<Self>, OperationError> {
        service(context)
    }

    /// Returns the node that runs a component.
    pub(crate) fn with(parts: &NodeParts) -> &Arc<Self> {
        parts.services.get().expect("the start of a node has added it")
    }

    /// Returns the operations and states of this node; `None` before it has started and after it has ended.
    pub fn parts(&self) -> Option<Arc<NodeParts>> {
        self.parts.get()?.upgrade()
    }

    /// Returns the constant facts that this node publishes.
    pub const fn card(&self) -> &NodeCard {
        &self.card
    }

    /// Returns the limit on the actors that are started through this node.
    pub const fn actor_quota(&self) -> &Arc<ActorQuota> {
        &self.actor_quota
    }

    /// Returns the id of this node, and the address at which it serves other nodes.
    pub fn me(&self) -> &Peer {
        &self.me
    }

    /// Returns the time since the node has started.
    pub fn age(&self) -> Duration {
        self.started.elapsed()
    }

    /// Returns the name of the cluster: the name that this node was started with, or else the name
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
        &self.traces
    }

    /// Starts to trace messages on this node; see [`Sessions::start`].
    ///
    /// # Errors
    ///
    /// The errors of [`Sessions::start`]; `not_found`, `forbidden` or `conflict` if the traced
    /// process does not belong to this node, is internal to Arsenal, or is not instrumented.
    pub async fn start_trace(&self, plan: TracePlan) -> Result<SessionShare, OperationError> {
        arsenal_actors::operations::start_trace(&self.processes, self.traces(), plan).await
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
        self.base.run_blocking(work).await
    }

    /// Returns the components of this node.
    pub fn components(&self) -> &Components {
        self.base.components()
    }

    /// Returns the ticks on which all loops of this node do their periodic work.
    #[doc(hidden)]
    pub const fn ticks(&self) -> &arsenal_network::ticks::Ticks {
        self.uptime.ticks()
    }

    /// Returns a receiver that is notified whenever a member joins, leaves or changes.
    pub fn member_changes(&self) -> watch::Receiver<()> {
        self.members_changed.subscribe()
    }

    /// Returns the gossip of this node; `None` before it has started.
    pub(crate) fn gossip(&self) -> Option<&Chitchat> {
        self.gossip.get()
    }

    /// Returns the root, which is above all supervised processes of this node.
    pub fn root(&self) -> Option<&ActorCell> {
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
        reached.filter_map(|(name, state)| Some((name.clone(), state.address?))).collect_inserting()
    }

    /// Returns the state of each source of addresses: first the addresses that the node was given
    /// to join, then its strategies in their order.
    pub fn discoveries(&self) -> Vec<Discovery> {
        self.discovery.0.describe(Instant::now(), self.clock)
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

    /// Passes a datagram to gossip.
    pub(crate) fn datagram(&self, from: SocketAddr, bytes: Bytes) {
        if let Some(gossip) = self.gossip() {
            gossip.datagram(from, bytes);
        }
    }

    /// Records a new path to a peer, and resets the path if the members reject the peer.
    pub(crate) fn path_up(&self, peer: &Peer) {
        let mut admission = Ok(());
        self.change(|members, now| admission = members.path_up(peer, now));
        if let Err(why) = admission {
            // The peer would count this node as a member, but this node would not count the peer.
            tracing::error!(peer = %peer.id, "peer rejected: {why}");
            self.network.reset(&peer.id);
        }
    }

    /// Records that the path to a peer is gone.
    pub(crate) fn path_down(&self, peer: &PeerId, why: Down) {
        self.change(|members, now| members.path_down(peer, why, now));
    }

    /// Returns the live process that already holds the name of a newcomer, if there is such a
    /// process.
    pub(crate) fn holder(&self, newcomer: &PeerId) -> Option<PeerId> {
        self.members().holder(newcomer, Instant::now())
    }

    /// Records that a newcomer was refused because `holder` has its name.
    pub(crate) fn refused(&self, newcomer: &PeerId, holder: &PeerId) {
        self.change(|members, _| members.refused(newcomer, holder));
    }

    /// Records that another process holds the name of this node.
    pub(crate) fn name_held(&self, holder: &PeerId) {
        self.change(|members, now| members.name_held(holder, now));
    }

    /// Locks the members. No other method of the node may be called while the guard is held,
    /// because many of them take the same lock.
    pub fn members(&self) -> MutexGuard<'_, Members> {
        self.members.lock().ignore_poison()
    }
}

impl fmt::Debug for ClusterNode {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("ClusterNode").field("me", &self.me).finish_non_exhaustive()
    }
}

//! Gossip by chitchat.
//!
//! Pinned to 0.11.2, the last version that lets other transports serialise its messages. chitchat
//! carries keys and values, and counts heartbeats. This module does the rest: it turns names into
//! [`PeerId`]s, and restarts a failed chitchat task with a higher incarnation, because the other
//! nodes would ignore versions that begin again.

#[cfg(test)]
#[path = "chitchat_tests.rs"]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    net::SocketAddr,
    pin::pin,
    sync::{
        Arc, Mutex,
        atomic::{AtomicU32, Ordering},
    },
    time::Duration,
};

use arsenal_core::{lean::CollectInserting as _, locks::IgnorePoison as _};
use arsenal_network::{
    ClusterName, Network, Peer, PeerId,
    ticks::{TICK, Ticks},
};
use bytes::Bytes;
use chitchat::{
    ChitchatConfig, ChitchatHandle, ChitchatId, FailureDetectorConfig, NodeState, spawn_chitchat,
};
use futures_util::{
    FutureExt as _,
    future::{BoxFuture, Either, select},
};
use tokio::{
    sync::Notify,
    task::JoinSet,
    time::{Instant, timeout},
};

use super::{
    Gossip, Heard,
    naming::{ADOPTED, CONFIGURED, Claim, Naming},
    parsed::ParsedFacts,
    socket::{Inbox, OnNetwork},
};
use crate::member::FORGET_AFTER;

/// The interval between gossip rounds, each with three other nodes.
const GOSSIP_EVERY: Duration = TICK;

/// Number of missed heartbeats, in mean intervals, after which a node counts as dead: at most two seconds, with one exchange in
/// each round. It matters only for a node without a path.
const PHI_THRESHOLD: f64 = 8.0;

/// Number of heartbeat intervals that are remembered for each node.
const SAMPLES_MAX: usize = 200;

/// Longer intervals between heartbeats do not count towards the mean.
const INTERVAL_MAX: Duration = Duration::from_secs(10);

/// The first and the longest delay before gossip is restarted.
const RESTART_MIN: Duration = Duration::from_secs(1);
const RESTART_MAX: Duration = Duration::from_secs(30);

/// Gossip that ran for this long counts as healthy: the next restart delay is short again.
const HEALTHY_AFTER: Duration = Duration::from_mins(1);

/// Number of bits for the restart counter in a gossip incarnation: enough for weeks of constant
/// failures. Node generations are milliseconds, which leaves room for these bits.
const RESTART_BITS: u32 = 16;

/// The maximum number of gossip restarts within one run of a node. The other nodes would take a
/// further one for an earlier incarnation and ignore it.
const RESTARTS_MAX: u32 = (1 << RESTART_BITS) - 1;

/// The gossip of one node. Stops when it is dropped.
pub struct Chitchat {
    me: Peer,
    network: Arc<dyn Network>,
    naming: Arc<Mutex<Naming>>,
    running: Arc<Mutex<Running>>,
    restarts: Arc<AtomicU32>,
    /// Notified when a restart is requested.
    requested: Arc<Notify>,
    supervising: Mutex<JoinSet<()>>,
    parsed: Mutex<ParsedFacts>,
}

#[derive(Default)]
struct Running {
    handle: Option<Arc<ChitchatHandle>>,
    inbox: Option<Inbox>,
}

impl Chitchat {
    /// Starts gossip on a network. Must be called inside a runtime.
    pub fn start(network: &Arc<dyn Network>, cluster: &str) -> Self {
        Self::start_named(network, cluster, None)
    }

    /// Like [`Self::start`], for a node with the name of its cluster. `cluster` must be equal on all
    /// nodes; `name` may be missing on some.
    pub fn start_named(
        network: &Arc<dyn Network>,
        cluster: &str,
        name: Option<ClusterName>,
    ) -> Self {
        Self::start_with_ticks(network, cluster, name, Ticks::default())
    }

    /// Like [`Self::start_named`], and moves the ticks of the node to the rounds of gossip.
    #[doc(hidden)]
    pub fn start_with_ticks(
        network: &Arc<dyn Network>,
        cluster: &str,
        name: Option<ClusterName>,
        ticks: Ticks,
    ) -> Self {
        let me = network.me().clone();
        let naming = Arc::new(Mutex::new(Naming::new(name)));
        let running = Arc::<Mutex<Running>>::default();
        let restarts = Arc::<AtomicU32>::default();
        let requested = Arc::<Notify>::default();
        let mut supervising = JoinSet::new();
        let supervised = Supervised {
            network: Arc::clone(network),
            cluster: cluster.to_owned(),
            naming: Arc::clone(&naming),
            running: Arc::clone(&running),
            restarts: Arc::clone(&restarts),
            requested: Arc::clone(&requested),
            ticks,
        };
        supervising.spawn(supervised.keep_running().boxed());
        let network = Arc::clone(network);
        let supervising = Mutex::new(supervising);
        Self {
            me,
            network,
            naming,
            running,
            restarts,
            requested,
            supervising,
            parsed: Mutex::default(),
        }
    }

    /// Returns the name of the cluster: the one that this node was started with, or has adopted.
    pub fn cluster_name(&self) -> Option<ClusterName> {
        self.naming.lock().ignore_poison().name().cloned()
    }

    /// Restarts gossip, also if it waits after a failure.
    pub fn restart(&self) {
        self.running.lock().ignore_poison().handle = None;
        self.requested.notify_one();
    }

    /// True if gossip runs; false while it waits for a restart.
    pub fn is_running(&self) -> bool {
        self.running.lock().ignore_poison().handle.is_some()
    }

    /// Publishes the name of the cluster. As the first entry, it reaches other nodes before all
    /// facts.
    fn publish_name(&self, own: &mut NodeState) {
        let naming = self.naming.lock().ignore_poison();
        if naming.name().is_some() || own.get(naming.key()).is_some() {
            own.set(naming.key(), naming.name().map_or("", ClusterName::as_str));
        }
    }

    /// Adopts a name if this node has none, and ends the paths to nodes of other clusters: they may
    /// have come up while one end had no name yet.
    fn compare_names(&self, claims: &[Claim]) {
        let before = self.cluster_name();
        let foreign = self.naming.lock().ignore_poison().update(&self.me.id.name, claims);
        let name = self.cluster_name();
        if name != before {
            let cluster = name.as_ref().map(ClusterName::as_str);
            tracing::info!(cluster, "adopted the cluster name of the other nodes");
            self.network.set_cluster_name(name);
        }
        for Claim { peer, name, .. } in foreign {
            let cluster = name.as_ref().map(ClusterName::as_str);
            tracing::warn!(%peer, cluster, "peer rejected: it belongs to another cluster (--cluster-name)");
            self.network.reset(peer);
        }
    }
}

impl Gossip for Chitchat {
    fn exchange(&self, own: BTreeMap<&'static str, String>) -> BoxFuture<'_, Vec<Heard>> {
        Box::pin(async move {
            let handle = {
                let running = self.running.lock().ignore_poison();
                let Some(handle) = running.handle.clone() else { return Vec::new() };
                handle
            };
            let chitchat = handle.chitchat();
            let mut chitchat = chitchat.lock().await;
            self.publish_name(chitchat.self_node_state());
            for (key, value) in own {
                // chitchat does not send unchanged values again.
                chitchat.self_node_state().set(key, value);
            }
            let live: BTreeSet<ChitchatId> = chitchat.live_nodes().cloned().collect_inserting();
            let mut parsed = self.parsed.lock().ignore_poison();
            parsed.retain(|id| chitchat.node_states().contains_key(id));
            let others = chitchat.node_states().iter().filter_map(|(id, state)| {
                let peer = peer_of(id).filter(|peer| *peer != self.me.id)?;
                let heard = Heard {
                    facts: parsed.facts_of(&peer, state),
                    id: peer,
                    address: id.gossip_advertise_addr,
                    is_live: live.contains(id),
                    heartbeat: state.heartbeat().into(),
                };
                Some((claim(&heard, state), heard))
            });
            let all: Vec<_> = others.collect();
            drop(parsed);
            drop(chitchat);
            let claims: Vec<Claim> = all.iter().filter_map(|(claim, _)| claim.clone()).collect();
            self.compare_names(&claims);
            let naming = self.naming.lock().ignore_poison();
            // Heartbeats may arrive before the entries, and could be those of another cluster.
            let known =
                all.into_iter().filter(|(claim, _)| claim.is_some() || naming.name().is_none());
            newest(known.map(|(_, heard)| heard).filter(|heard| !naming.is_foreign(&heard.id)))
        })
    }

    fn introduce(&self, to: SocketAddr) {
        let running = self.running.lock().ignore_poison();
        if let Some(Err(error)) = running.handle.as_ref().map(|handle| handle.gossip(to)) {
            tracing::debug!("gossip is not running: {error}");
        }
    }

    fn datagram(&self, from: SocketAddr, bytes: Bytes) {
        let running = self.running.lock().ignore_poison();
        if let Some(Err(error)) = running.inbox.as_ref().map(|inbox| inbox.try_send((from, bytes)))
        {
            tracing::debug!("gossip datagram dropped: {error}");
        }
    }

    fn end(&self) {
        // The supervisor must stop first: it would take this end for a failure.
        self.supervising.lock().ignore_poison().abort_all();
        let running = self.running.lock().ignore_poison();
        if let Some(handle) = &running.handle {
            handle.abort();
        }
    }

    fn restarts(&self) -> u32 {
        self.restarts.load(Ordering::Relaxed)
    }
}

struct Supervised {
    network: Arc<dyn Network>,
    cluster: String,
    naming: Arc<Mutex<Naming>>,
    running: Arc<Mutex<Running>>,
    restarts: Arc<AtomicU32>,
    requested: Arc<Notify>,
    ticks: Ticks,
}

impl Supervised {
    /// Runs gossip and restarts it when it fails. chitchat has assertions on messages from other
    /// nodes, and gossip that ended silently would freeze the view of the cluster.
    async fn keep_running(self) {
        let mut pause = RESTART_MIN;
        loop {
            let began_at = Instant::now();
            let broke = match self.begin().await {
                Ok(handle) => {
                    let end = pin!(handle.termination_watcher());
                    match select(end, pin!(self.requested.notified())).await {
                        Either::Left((end, _)) => end.err(),
                        Either::Right(((), _)) => {
                            handle.abort();
                            tracing::info!("gossip is restarted on request");
                            self.restarts.fetch_add(1, Ordering::Relaxed);
                            continue;
                        }
                    }
                }
                Err(error) => Some(error),
            };
            let reason = broke.map_or_else(|| String::from("it ended"), |error| error.to_string());
            *self.running.lock().ignore_poison() = Running::default();
            if self.restarts.load(Ordering::Relaxed) >= RESTARTS_MAX {
                tracing::error!("gossip failed too often; restart this node: {reason}");
                return;
            }
            if began_at.elapsed() >= HEALTHY_AFTER {
                pause = RESTART_MIN;
            }
            tracing::error!("gossip failed; restarting in {pause:?}: {reason}");
            self.restarts.fetch_add(1, Ordering::Relaxed);
            // A request ends the delay.
            let _requested = timeout(pause, self.requested.notified()).await;
            pause = (pause * 2).min(RESTART_MAX);
        }
    }

    async fn begin(&self) -> anyhow::Result<Arc<ChitchatHandle>> {
        let Peer { id, address } = self.network.me();
        let restarts = self.restarts.load(Ordering::Relaxed);
        let config = ChitchatConfig {
            chitchat_id: ChitchatId::new(id.name.as_str(), incarnation(id, restarts), *address),
            cluster_id: self.cluster.clone(),
            gossip_interval: GOSSIP_EVERY,
            listen_addr: *address,
            seed_nodes: Vec::new(),
            failure_detector_config: FailureDetectorConfig {
                phi_threshold: PHI_THRESHOLD,
                sampling_window_size: SAMPLES_MAX,
                max_interval: INTERVAL_MAX,
                initial_interval: GOSSIP_EVERY * 2,
                dead_node_grace_period: FORGET_AFTER,
            },
            marked_for_deletion_grace_period: FORGET_AFTER,
            catchup_callback: None,
            extra_liveness_predicate: None,
        };
        let (transport, inbox) =
            OnNetwork::new(Arc::clone(&self.network), Arc::clone(&self.naming), self.ticks.clone());
        let handle = Arc::new(spawn_chitchat(config, Vec::new(), &transport).await?);
        *self.running.lock().ignore_poison() =
            Running { handle: Some(Arc::clone(&handle)), inbox: Some(inbox) };
        Ok(handle)
    }
}

/// Combines the generation of a node and the restart counter of its gossip into one number, which
/// grows with both.
fn incarnation(id: &PeerId, restarts: u32) -> u64 {
    (id.generation << RESTART_BITS) | u64::from(restarts.min(RESTARTS_MAX))
}

/// Keeps only the latest gossip incarnation of each generation of a node: chitchat remembers the
/// failed ones for a long time, and their heartbeats stand still. `all` must be sorted by
/// incarnation.
fn newest(all: impl Iterator<Item = Heard>) -> Vec<Heard> {
    let newest: BTreeMap<PeerId, Heard> =
        all.map(|heard| (heard.id.clone(), heard)).collect_inserting();
    newest.into_values().collect()
}

/// Converts the id of a chitchat node. Returns `None` if its name is invalid: only a faulty node of this
/// cluster can spread such a name.
fn peer_of(id: &ChitchatId) -> Option<PeerId> {
    Some(PeerId { name: id.node_id.parse().ok()?, generation: id.generation_id >> RESTART_BITS })
}

/// Reads the name of the cluster that a node has published. Returns `None` until its first entry
/// has arrived.
fn claim(heard: &Heard, state: &NodeState) -> Option<Claim> {
    state.key_values().next()?;
    let read = |key| state.get(key)?.parse::<ClusterName>().ok();
    let configured = read(CONFIGURED);
    let is_configured = configured.is_some();
    let name = configured.or_else(|| read(ADOPTED));
    Some(Claim { peer: heard.id.clone(), is_live: heard.is_live, name, is_configured })
}

impl Drop for Chitchat {
    fn drop(&mut self) {
        self.end();
    }
}

impl fmt::Debug for Chitchat {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Chitchat").field("me", &self.me).finish_non_exhaustive()
    }
}
